// A figure that the team types for its dossier. It is kept with the dossier, and no public page reads it.
import {
  percentageCheck,
  privateFigureQuestions,
  privateFigureRefusals,
  privateFigureValues,
  privateFigureWords,
  readPrivateFigure,
} from '#evidence/parts.tsx';
import type { Figure, Source } from '#evidence/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidatures/queries.ts';
import { dossierWords } from '../../core/dossier.messages.ts';
import type { CallIndicator } from '../../model/call-content.rules.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { findFigureChoice, type SavedFigure } from '../draft.queries.ts';
import { citedIndicator, enterFigure } from './actions.ts';
import { countedFigures, knownSources } from './queries.ts';

interface Entry {
  readonly candidature: Candidature;
  readonly indicator: CallIndicator;
  readonly corrected: Figure | undefined;
  readonly saved: SavedFigure | null;
  readonly sources: readonly Source[];
}

async function load(visit: Visit): Promise<Entry> {
  const candidature = await ownDossier(visit);
  const indicator = found(candidature.call.content.indicators.find((one) => one.key === visit.params['key']));
  const id =
    visit.request.method === 'POST'
      ? (await visit.form()).text('replaces')
      : visit.url.searchParams.get('saisie');
  const own = await countedFigures(visit.ctx, candidature.id);
  return {
    candidature,
    indicator,
    corrected: own.find(({ figure }) => figure.id === id)?.figure,
    saved: await findFigureChoice(visit.ctx, candidature.id, indicator.key),
    sources: await knownSources(visit.ctx, candidature),
  };
}

/** Whether the dossier presents another figure than the one being corrected. Replacing it is then the person's choice. */
function presentsAnother({ saved, corrected }: Entry): boolean {
  return saved?.figureId != null && saved.figureId !== corrected?.id;
}

function entryQuestions(lang: Lang, entry: Entry): Question[] {
  const replace: Question = { kind: 'tick', name: 'present', label: dossierWords.figurePresent[lang] };
  return [...privateFigureQuestions(lang, entry.sources), ...(presentsAnother(entry) ? [replace] : [])];
}

/** /candidatures/:slug/dossier/chiffres/:key?saisie=nouveau, or `saisie=<id>` to correct one. */
export const figureEntry: ActScreens = actScreens<Entry, string, string>({
  load,
  page: ({ lang, path }, entry) => {
    const { candidature, indicator, corrected } = entry;
    return {
      kicker: indicator.name[lang],
      title: (corrected ? privateFigureWords.correctFigure : dossierWords.figureNew)[lang],
      lead: `${indicator.definition[lang]} ${dossierWords.figureIsPrivate[lang]}`,
      crumbs: [...dossierFrame(lang, candidature).crumbs, { path, label: indicator.name[lang] }],
      closed: mayStillChange(candidature.state) ? null : dossierWords.closed[lang],
      hidden: { act: 'enter', replaces: corrected?.id ?? '', ...percentageCheck },
      questions: entryQuestions(lang, entry),
      values: corrected
        ? privateFigureValues(corrected)
        : { perimeterFr: candidature.carrier, sourcePublisher: candidature.carrier, present: 'yes' },
      button: privateFigureWords.saveFigure[lang],
    };
  },
  act: async ({ ctx, viewer }, entry, sent) => {
    const { candidature, indicator, corrected, sources } = entry;
    const cited = citedIndicator(indicator, ctx.now());
    const figure = readPrivateFigure(sent.form, {
      id: newId(ctx.now()),
      indicator: cited,
      sources,
      corrected,
    });
    if (!figure.ok) return figure;
    const isPresented = !presentsAnother(entry) || sent.form.text('present') !== '';
    const kept = { indicator: cited, figure: figure.value, presentedFor: isPresented ? indicator.key : null };
    return enterFigure(ctx, viewer, candidature.id, kept, sent);
  },
  refusals: { ...privateFigureRefusals, DRAFT_CLOSED: dossierWords.DRAFT_CLOSED },
  next: (id, { path }) => `${path}?chiffre=${id}`,
});
