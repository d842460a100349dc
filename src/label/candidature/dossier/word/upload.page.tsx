import type { VNode } from 'preact';
import { refuse } from '#kit/base/result.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { imageRefusals } from '#kit/files/images.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { wordRefusals } from '#kit/word/messages.ts';
import { wordBytesMax } from '#kit/word/model.ts';
import { dossierNavWords, dossierWords } from '../../../core/dossier.messages.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidatures/queries.ts';
import { uploadPath } from './access.page.ts';
import { wordImportWords as w } from './messages.ts';
import { type ListedImport, listImports } from './queries.ts';
import { uploadWordFile } from './upload.actions.ts';

interface Uploading {
  readonly candidature: Candidature;
  readonly imports: readonly ListedImport[];
}

/** /candidatures/:slug/dossier/word */
export const uploadForm: ActScreens = fieldScreens({
  load: async (visit): Promise<Uploading> => {
    const candidature = await ownDossier(visit);
    return { candidature, imports: await listImports(visit.ctx, candidature.id, visit.viewer.personId) };
  },
  // The reader says more precisely what is wrong with another kind of file.
  files: { maxBytes: wordBytesMax, allowed: ['docx'], anyType: true },
  fields: (_visit, { candidature }) => ({
    files: ask.file(w.file, { hint: w.fileHint, accept: '.docx' }),
    ...(candidature.call.content.wordForm && { keepsFormText: ask.tick(w.keepFormText) }),
  }),
  page: (visit, { candidature, imports }) => ({
    title: dossierNavWords.word[visit.lang],
    lead: w.lead[visit.lang],
    ...dossierFrame(visit.lang, candidature),
    closed: mayStillChange(candidature.state) ? null : dossierWords.closed[visit.lang],
    button: w.upload[visit.lang],
    after: imports.length > 0 && <RecentImports visit={visit} candidature={candidature} imports={imports} />,
  }),
  act: async ({ ctx, viewer }, { candidature }, { values }) => {
    const done = await uploadWordFile(ctx, viewer, candidature, values.files, Boolean(values.keepsFormText));
    return done.ok ? done : refuse(...done.refusals.map((code) => ({ code, field: 'files' })));
  },
  refusals: {
    ...wordRefusals,
    IMAGE_BUSY: imageRefusals.IMAGE_BUSY,
    DRAFT_CLOSED: dossierWords.DRAFT_CLOSED,
  },
  next: ({ id, isPlaced }, _, { candidature }) =>
    `${uploadPath(candidature)}/${id}${isPlaced ? '' : '/parties'}`,
});

function RecentImports({ visit, candidature, imports }: Uploading & { readonly visit: Visit }): VNode {
  const { lang } = visit;
  return (
    <DataTable
      caption={w.recent[lang]}
      rows={imports}
      columns={[
        {
          head: w.file[lang],
          cell: ({ id, fileName }) => <a href={visit.href(`${uploadPath(candidature)}/${id}`)}>{fileName}</a>,
        },
        { head: w.sentOn[lang], cell: ({ at }) => formatInstant(at, lang) },
        { head: w.state[lang], cell: ({ state }) => w[state][lang] },
      ]}
    />
  );
}
