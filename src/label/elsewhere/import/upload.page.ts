import { refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { importPath } from '../../candidature/candidatures/navigation.component.tsx';
import { forTerritory } from '../../candidature/opening/new.page.tsx';
import { labelWords } from '../../core/messages.ts';
import { originWords } from '../../core/origin.messages.ts';
import { archiveBytesMax } from '../../model/completeness.rules.ts';
import { fileRefusals, importWords as w } from './messages.ts';
import { uploadDossier } from './upload.actions.ts';

/** /candidatures/import?appel=…&pour=… */
export const uploadForm: ActScreens = fieldScreens({
  load: async (visit) => forTerritory(visit, visit.url.searchParams.get('pour')),
  // The archive's reader says more precisely what is wrong with another kind of file.
  files: { maxBytes: archiveBytesMax, allowed: ['zip'], anyType: true },
  fields: { files: ask.file(w.file, { hint: w.fileHint, accept: '.zip' }) },
  page: ({ lang, url }, { viewer }) => ({
    path: importPath + url.search,
    kicker: viewer.acting?.organisationName ?? '',
    title: originWords.import[lang],
    lead: w.lead[lang],
    crumbs: [{ path: '/candidatures', label: labelWords.candidatures[lang] }],
    button: w.upload[lang],
  }),
  act: async ({ url }, acting, { values }) => {
    const done = await uploadDossier(acting, values.files, url.searchParams.get('appel') ?? '');
    return done.ok ? done : refuse(...done.refusals.map((one) => ({ ...one, field: 'files' })));
  },
  refusals: fileRefusals,
  next: (id) => `${importPath}?fichier=${id}`,
});
