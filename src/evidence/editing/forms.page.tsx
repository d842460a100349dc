import type { VNode } from 'preact';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens, hiddenField } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { formWords } from '#kit/forms/messages.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type Indicator, isInForce } from '../core/figure.rules.ts';
import { entryRefusals, entryWords } from '../core/forms.messages.ts';
import type { IndicatorEntry } from '../core/forms.rules.ts';
import { managePaths } from '../core/owner.rules.ts';
import { FigureValue } from '../figures/figure.component.tsx';
import type { CitedFigure } from '../figures/queries.ts';
import {
  saveEvent,
  saveFigure,
  saveIndicator,
  saveSource,
  withdrawEvent,
  withdrawFigure,
} from './actions.ts';
import { withEnglishLast } from './english-last.component.ts';
import { eventFields, indicatorFields, sourceBy, sourceFields } from './fields.component.ts';
import { figureFields, indicatorField } from './figure-fields.component.ts';
import { loadEdited, loadOwned, type Owned } from './overview.page.tsx';

/**
 * Adds a figure, with its indicator and source if they are new. A link may impose the indicator (`indicateur`), suggest its
 * wording, and name the page to return to (`retour`), which then receives `?chiffre=<id>`.
 */
export const figureForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const owned = await loadOwned(visit);
    const slug = /^[a-z0-9-]{1,200}$/.exec(await hiddenField(visit, 'indicateur', 'indicateur'))?.[0];
    const back = /^(\/[\w-][\w.-]*)+$/.exec(await hiddenField(visit, 'retour', 'retour'))?.[0];
    return { ...owned, slug, back, imposed: owned.indicators.find((one) => one.slug === slug) };
  },
  fields: (_, { indicators, sources, slug, imposed }) =>
    figureFields<Indicator | IndicatorEntry>(
      imposed ? ask.fixed(imposed) : indicatorField(indicators, !slug && indicators.length > 0),
      { sources },
    ),
  page: ({ lang, url }, { owner, crumbs, slug, back, imposed }) => {
    const w = inLang(entryWords, lang);
    const given = (name: string): Said => ({
      fr: url.searchParams.get(name) ?? '',
      en: url.searchParams.get(`${name}En`) ?? '',
    });
    return {
      title: w.addFigure,
      lead: w.figureLead,
      button: w.saveFigure,
      crumbs: back ? [{ path: back, label: formWords.back[lang] }] : crumbs,
      before: imposed && <Definition lang={lang} indicator={imposed} />,
      hidden: { ...(slug && { indicateur: slug }), ...(back && { retour: back }) },
      values: {
        indicator: {
          name: given('nom'),
          definition: given('definition'),
          unit: given('unite'),
          reading: 'series' as const,
          note: null,
        },
        perimeter: { fr: given('perimetre').fr || owner.name, en: '' },
        newSource: sourceBy(owner.name),
      },
    };
  },
  act: ({ ctx }, target, sent) => saveFigure(ctx, target, sent),
  next: (id, _, { owner, back }) => (back ? `${back}?chiffre=${id}` : managePaths[owner.kind]),
  refusals: entryRefusals,
});

export const figureCorrection: ActScreens = fieldScreens({
  load: loadFigure,
  fields: (_, { indicator, sources }) => figureFields(ask.fixed(indicator), { sources }),
  page: ({ lang }, { owner, indicator, figure, crumbs }) => {
    const w = inLang(entryWords, lang);
    return {
      title: w.correctFigure,
      lead: w.correctLead,
      button: w.saveFigure,
      crumbs,
      before: <Definition lang={lang} indicator={indicator} />,
      closed: isInForce(figure) ? null : entryRefusals.NO_LONGER_IN_FORCE[lang],
      values: { ...figure, newSource: sourceBy(owner.name) },
    };
  },
  act: ({ ctx }, { owner, figure }, sent) => saveFigure(ctx, { owner, replaces: figure.id }, sent),
  refusals: entryRefusals,
});

export const figureWithdrawal: ActScreens = fieldScreens({
  load: loadFigure,
  fields: { reason: ask.text(entryWords.reason, { max: 500 }) },
  page: (visit, { indicator, figure, crumbs }) => {
    const w = inLang(entryWords, visit.lang);
    return {
      title: w.withdrawFigure,
      lead: w.withdrawLead,
      crumbs,
      before: <FigureValue visit={visit} indicator={indicator} figure={figure} />,
      closed: isInForce(figure) ? null : entryRefusals.NO_LONGER_IN_FORCE[visit.lang],
    };
  },
  act: ({ ctx }, { owner, figure }, sent) => withdrawFigure(ctx, owner, figure.id, sent),
  refusals: entryRefusals,
});

async function loadFigure(visit: Visit): Promise<Owned & CitedFigure> {
  const owned = await loadOwned(visit);
  const cited = found(owned.figures.find((one) => one.figure.id === visit.params['id']));
  const { source } = cited.figure;
  // A correction may keep the figure's source, whoever recorded it.
  const sources = source ? [source, ...owned.sources.filter((one) => one.id !== source.id)] : owned.sources;
  return { ...owned, ...cited, sources };
}

function Definition({
  lang,
  indicator: { name, unit, definition },
}: {
  lang: Lang;
  indicator: Indicator;
}): VNode {
  return (
    <p>
      <strong>{name[lang]}</strong>
      {unit[lang] && ` (${unit[lang]})`}
      <br />
      {definition[lang]}
    </p>
  );
}

/** Adds or edits an indicator. */
export const indicatorForm: ActScreens = fieldScreens({
  load: (visit) => loadEdited(visit, (owned) => owned.indicators),
  fields: withEnglishLast(indicatorFields('own')),
  page: ({ lang }, { before, crumbs }) => {
    const w = inLang(entryWords, lang);
    return {
      title: before ? w.editIndicator : w.addIndicator,
      lead: w.indicatorLead,
      button: w.save,
      crumbs,
      saved: before,
    };
  },
  act: ({ ctx }, { owner, before }, sent) => saveIndicator(ctx, owner, before, sent),
  refusals: entryRefusals,
});

/** Adds or edits a source. */
export const sourceForm: ActScreens = fieldScreens({
  load: (visit) => loadEdited(visit, (owned) => owned.sources),
  fields: withEnglishLast(sourceFields('own')),
  page: ({ lang }, { owner, before, crumbs }) => {
    const w = inLang(entryWords, lang);
    return {
      title: before ? w.editSource : w.addSource,
      lead: w.sourceLead,
      button: w.save,
      crumbs,
      saved: before,
      values: { publisher: owner.name },
    };
  },
  act: ({ ctx }, { owner, before }, sent) => saveSource(ctx, owner, before, sent),
  refusals: entryRefusals,
});

/** Adds or edits an event of the territory's timeline. */
export const eventForm: ActScreens = fieldScreens({
  load: (visit) => loadEdited(visit, (owned) => owned.events),
  fields: (_, { sources }) => withEnglishLast(eventFields(sources)),
  page: ({ lang }, { owner, before, crumbs }) => {
    const w = inLang(entryWords, lang);
    return {
      title: before ? w.editEvent : w.addEvent,
      lead: w.eventLead,
      button: w.save,
      crumbs,
      saved: before,
      values: { newSource: sourceBy(owner.name) },
    };
  },
  act: ({ ctx }, target, sent) => saveEvent(ctx, target, sent),
  refusals: entryRefusals,
});

export const eventWithdrawal: ActScreens = fieldScreens({
  load: (visit) => loadEdited(visit, (owned) => owned.events),
  page: ({ lang }, { before, crumbs }) => ({
    title: entryWords.withdrawEvent[lang],
    lead: found(before).title[lang],
    crumbs,
  }),
  act: ({ ctx }, { before }, { key }) => withdrawEvent(ctx, found(before).id, key),
  refusals: entryRefusals,
});
