import { ok, type Result, refuse } from '#kit/base/result.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import { findFigureChoice } from '../draft.queries.ts';
import { acceptCount, chooseFigure } from './actions.ts';
import { updateWords } from './update.messages.ts';

/** Presents a newer figure in one click: a recorded one by its id, or else the directory's `count`. */
export const figureUpdate = fieldForm({
  load: async (visit) => ({
    slug: (await ownDossier(visit)).slug,
    indicator: visit.params['key'] ?? '',
    figure: await hiddenField(visit, 'figure'),
    count: await hiddenField(visit, 'count'),
    kind: await hiddenField(visit, 'kind'),
    replaces: await hiddenField(visit, 'replaces'),
  }),
  form: ({ lang }, { slug, indicator, ...hidden }) => ({
    path: `/candidatures/${slug}/dossier/chiffres/${indicator}`,
    hidden: { ...hidden, act: 'update' },
    button: { label: updateWords.use[lang], kind: 'secondary' },
  }),
  act: async (
    visit,
    { slug, indicator, figure, count, kind, replaces },
    { key },
  ): Promise<Result<unknown, 'OFFER_CHANGED'>> => {
    const { ctx, viewer, site } = visit;
    const saved = await findFigureChoice(ctx, (await ownDossier(visit)).id, indicator);
    // A second click, or a colleague, has replaced the old figure already.
    if (saved?.figureId !== replaces) return ok(null);
    const done = figure
      ? await chooseFigure(ctx, viewer, {
          slug,
          indicator,
          choice: { figureId: figure },
          version: saved.version,
        })
      : await acceptCount(ctx, viewer, {
          slug,
          indicator,
          kind,
          seen: count,
          once: key,
          publicUrl: site.publicUrl,
        });
    return done.ok ? done : refuse('OFFER_CHANGED');
  },
  refusals: { OFFER_CHANGED: updateWords.changed },
  back: (_, { slug }) => `/candidatures/${slug}/dossier/verification`,
});
