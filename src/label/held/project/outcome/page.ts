import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { ownDossier } from '../../../candidature/candidatures/access.page.ts';
import { labelledSince } from '../../../candidature/plan/labelled.queries.ts';
import { projectPath } from '../paths.rules.ts';
import { publishProgress } from './actions.ts';
import { outcomeWords as w } from './messages.ts';
import { planSource } from './queries.ts';

export const publicationScreens: ActScreens = fieldScreens({
  load: async (visit) => {
    const candidature = await ownDossier(visit);
    found(await labelledSince(visit.ctx, candidature));
    return { ...candidature, isPublic: (await planSource(visit.ctx, candidature.id))?.isPublic ?? false };
  },
  fields: { isPublic: ask.tick(w.sharing, { hint: w.sharingHint }) },
  page: ({ lang }, { slug, title, isPublic }) => ({
    title: w.publish[lang],
    crumbs: [{ path: projectPath(slug), label: title[lang] }],
    saved: { isPublic },
    button: w.save[lang],
  }),
  act: ({ ctx }, { id }, { values }) => publishProgress(ctx, id, values.isPublic),
  refusals: {},
});
