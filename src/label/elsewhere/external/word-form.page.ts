// Reads a call's blank Word form, and shows its questions in the call's own form. Nothing is stored until that one is sent.
import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Visit } from '#kit/http/visit.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { wordRefusals } from '#kit/word/messages.ts';
import { wordBytesMax } from '#kit/word/model.ts';
import { withWordUpload } from '#kit/word/read-upload.ts';
import { dossierFrame, externalCallsPath } from '../../candidature/candidatures/navigation.component.tsx';
import { type BlankForm, readBlankForm } from '../../candidature/dossier/word/blank-form.rules.ts';
import { editCallForm, newExternalForm, readForms } from './call.page.ts';
import { externalWords as w, wordFormRefusals } from './messages.ts';
import { loadExternal } from './outcome.page.tsx';

function blankFormUpload(crumbsOf: (visit: Visit) => Promise<Crumb[]>, callForm: ActScreens): ActScreens {
  return fieldScreens({
    load: crumbsOf,
    files: { maxBytes: wordBytesMax, allowed: ['docx'], anyType: true },
    fields: { files: ask.file(w.wordFile, { hint: w.wordFileHint, accept: '.docx' }) },
    page: ({ lang }, crumbs) => ({
      title: w.fromWord[lang],
      lead: w.fromWordLead[lang],
      crumbs,
      button: w.readWord[lang],
      // It answers with a page, and not with a redirection.
      data: { turbo: 'false' },
    }),
    act: async (_visit, _crumbs, { values }) => {
      const read = await withWordUpload<BlankForm, 'NO_FORM_QUESTION'>(
        values.files.path,
        async ({ blocks }) => {
          const form = readBlankForm(blocks);
          return form.items.some(({ kind }) => kind === 'question') ? ok(form) : refuse('NO_FORM_QUESTION');
        },
      );
      return read.ok ? read : refuse(...read.refusals.map((code) => ({ code, field: 'files' })));
    },
    refusals: { ...wordRefusals, ...wordFormRefusals },
    next: (form, visit) => {
      readForms.set(visit.request, form);
      return callForm.show(visit);
    },
  });
}

/** /candidatures/externes/formulaire */
export const newFromWordForm: ActScreens = blankFormUpload(
  async ({ lang }) => [
    { path: externalCallsPath, label: w.title[lang] },
    { path: `${externalCallsPath}/nouveau`, label: w.start[lang] },
  ],
  newExternalForm,
);

/** /candidatures/:slug/externe/appel/formulaire */
export const editFromWordForm: ActScreens = blankFormUpload(async (visit) => {
  const { candidature } = await loadExternal(visit);
  const call = { path: `/candidatures/${candidature.slug}/externe/appel`, label: w.editCall[visit.lang] };
  return [...dossierFrame(visit.lang, candidature).crumbs, call];
}, editCallForm);
