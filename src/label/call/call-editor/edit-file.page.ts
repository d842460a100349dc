import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { textCeilings } from '#kit/forms/text-length.ts';
import { jsonText } from '#kit/http/answers.ts';
import { inReadingOrder } from '../calls/call-file.rules.ts';
import { draftCallWords, publishCallWords } from '../calls/editor.messages.ts';
import { saveEditionDraft } from './draft.actions.ts';
import { draftCrumbs, openDraft } from './draft.component.tsx';
import { readDraftFile } from './draft-file.rules.ts';

/** /appels/brouillons/:slug/fichier: the whole draft as one JSON text, to copy or to replace. Its address and version stay. */
export const draftFileForm = actScreens({
  load: openDraft,
  page: ({ lang }, draft) => {
    const w = inLang(draftCallWords, lang);
    return {
      title: w.file,
      lead: w.fileLead,
      crumbs: draftCrumbs(lang, draft),
      hidden: { version: String(draft.version) },
      values: { file: jsonText(inReadingOrder(draft.file)) },
      questions: [
        { kind: 'long', name: 'file', lengthMax: textCeilings.pasted, label: w.fileField, lines: 30 },
      ],
      button: w.replace,
    };
  },
  act: async ({ ctx, viewer, lang }, draft, { form }) => {
    const read = readDraftFile(form.values['file'] ?? '');
    const seen = Number(form.text('version')) || 0;
    if (!read.ok) {
      const w = inLang(publishCallWords, lang);
      const faults = read.refusals.map(({ code, at }) => ({ field: 'file', code, sentence: w[code](at) }));
      // The form comes back with the current version, so a colleague's change is reported now.
      const stale = { code: 'CHANGED', sentence: draftCallWords.STALE[lang] };
      return refuse<FormRefusal<'STALE'>>(...faults, ...(seen === draft.version ? [] : [stale]));
    }
    return saveEditionDraft(ctx, viewer, {
      slug: draft.slug,
      version: seen,
      looksAt: (file) => file,
      write: ({ slug = null, version = null }) => ({ ...read.value, slug, version }),
    });
  },
  refusals: { STALE: draftCallWords.STALE },
  statuses: { STALE: 409 },
});
