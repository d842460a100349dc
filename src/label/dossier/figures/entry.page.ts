// A figure that the team types for its dossier. It is kept with the dossier, and no public page reads it.
import {
  privateFigureQuestions,
  privateFigureRefusals,
  privateFigureValues,
  privateFigureWords,
  readPrivateFigure,
} from '#evidence/parts.tsx';
import type { Figure } from '#evidence/public.ts';
import { newId } from '#kit/base/ids.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidatures/queries.ts';
import { dossierWords } from '../../core/dossier.messages.ts';
import type { CallIndicator } from '../../model/call-content.rules.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { findFigureChoice } from '../draft.queries.ts';
import { chooseFigure, citedIndicator, enterFigure } from './actions.ts';
import { countedFigures } from './queries.ts';

interface Entry {
  readonly candidature: Candidature;
  readonly indicator: CallIndicator;
  readonly corrected: Figure | undefined;
}

async function load(visit: Visit): Promise<Entry> {
  const candidature = await ownDossier(visit);
  const indicator = found(candidature.call.content.indicators.find((one) => one.key === visit.params['key']));
  const id =
    visit.request.method === 'POST'
      ? (await visit.form()).text('replaces')
      : visit.url.searchParams.get('saisie');
  const own = await countedFigures(visit.ctx, candidature.id);
  return { candidature, indicator, corrected: own.find(({ figure }) => figure.id === id)?.figure };
}

/** Chooses the new figure if nothing is chosen yet, or if it corrects the chosen one. A colleague's choice made meanwhile stays. */
async function fillSlot(
  { ctx, viewer }: Visit,
  { candidature, indicator, corrected }: Entry,
  figureId: string,
): Promise<void> {
  const saved = await findFigureChoice(ctx, candidature.id, indicator.key);
  if (saved && saved.figureId !== corrected?.id) return;
  const version = saved?.version ?? 0;
  await chooseFigure(ctx, viewer, {
    slug: candidature.slug,
    indicator: indicator.key,
    choice: { figureId },
    version,
  });
}

/** /candidatures/:slug/dossier/chiffres/:key?saisie=nouveau, or `saisie=<id>` to correct one. */
export const figureEntry: ActScreens = actScreens<Entry, string, string>({
  load,
  page: ({ lang, path }, { candidature, indicator, corrected }) => ({
    kicker: indicator.name[lang],
    title: (corrected ? privateFigureWords.correctFigure : dossierWords.figureNew)[lang],
    lead: `${indicator.definition[lang]} ${dossierWords.figureIsPrivate[lang]}`,
    crumbs: [...dossierFrame(lang, candidature).crumbs, { path, label: indicator.name[lang] }],
    closed: mayStillChange(candidature.state) ? null : dossierWords.closed[lang],
    hidden: { act: 'enter', replaces: corrected?.id ?? '' },
    questions: privateFigureQuestions(lang),
    values: corrected
      ? privateFigureValues(corrected)
      : { perimeterFr: candidature.carrier, sourcePublisher: candidature.carrier },
    button: privateFigureWords.saveFigure[lang],
  }),
  act: async (visit, entry, sent) => {
    const { ctx, viewer } = visit;
    const { candidature, indicator, corrected } = entry;
    const cited = citedIndicator(indicator, ctx.now());
    const ids = { id: newId(ctx.now()), indicatorId: cited.id, replaces: corrected?.id ?? null };
    const figure = readPrivateFigure(sent.form, ids);
    if (!figure.ok) return figure;
    const entered = await enterFigure(
      ctx,
      viewer,
      candidature.id,
      { indicator: cited, figure: figure.value },
      sent,
    );
    if (entered.ok) await fillSlot(visit, entry, entered.value);
    return entered;
  },
  refusals: { ...privateFigureRefusals, DRAFT_CLOSED: dossierWords.DRAFT_CLOSED },
  next: (id, { path }) => `${path}?chiffre=${id}`,
});
