// A figure that the team types for its dossier. It is kept with the dossier, and no public page reads it.
import {
  privateFigureFields,
  privateFigureOf,
  privateFigureRefusals,
  privateFigureValues,
  privateFigureWords,
} from '#evidence/parts.tsx';
import type { Figure, Source } from '#evidence/public.ts';
import { newId } from '#kit/base/ids.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens, hiddenField } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { dossierNavWords, dossierWords } from '../../../core/dossier.messages.ts';
import type { CallIndicator } from '../../../model/call-content.rules.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidatures/queries.ts';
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
  const id = await hiddenField(visit, 'replaces', 'saisie');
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

/** /candidatures/:slug/dossier/chiffres/:key, with `?saisie=<id>` to correct one. */
export const figureEntry: ActScreens = fieldScreens({
  load,
  fields: ({ ctx }, entry) => ({
    typed: privateFigureFields({ ...entry, indicator: citedIndicator(entry.indicator, ctx.now()) }),
    present: presentsAnother(entry) ? ask.tick(dossierWords.figurePresent) : ask.fixed<boolean>(true),
  }),
  page: ({ ctx, lang }, entry) => {
    const { candidature, indicator, corrected } = entry;
    const target = { ...entry, indicator: citedIndicator(indicator, ctx.now()) };
    return {
      kicker: indicator.name[lang],
      title: (corrected ? privateFigureWords.correctFigure : dossierWords.figureNew)[lang],
      lead: `${indicator.definition[lang]} ${dossierWords.figureIsPrivate[lang]}`,
      crumbs: [
        ...dossierFrame(lang, candidature).crumbs,
        { path: `/candidatures/${candidature.slug}/dossier/chiffres`, label: dossierNavWords.figures[lang] },
      ],
      closed: mayStillChange(candidature.state) ? null : dossierWords.closed[lang],
      hidden: { act: 'enter', replaces: corrected?.id ?? '' },
      values: { typed: privateFigureValues(target, candidature.carrier), present: !corrected },
      button: privateFigureWords.saveFigure[lang],
    };
  },
  act: ({ ctx, viewer }, { candidature, indicator, corrected }, { values: { typed, present }, key }) => {
    const cited = citedIndicator(indicator, ctx.now());
    const ids = { id: newId(ctx.now()), indicatorId: cited.id, replaces: corrected?.id ?? null };
    const figure = privateFigureOf(typed, ids);
    const kept = { indicator: cited, figure, presentedFor: present ? indicator.key : null };
    return enterFigure(ctx, viewer, candidature.id, kept, key);
  },
  refusals: { ...privateFigureRefusals, DRAFT_CLOSED: dossierWords.DRAFT_CLOSED },
  next: (_id, _visit, { candidature, indicator }) =>
    `/candidatures/${candidature.slug}/dossier/chiffres#chiffre-${indicator.key}`,
});
