import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { formWords } from '#kit/forms/messages.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type Indicator, isInForce } from '../core/figure.rules.ts';
import { entryRefusals, entryWords } from '../core/forms.messages.ts';
import { formValues } from '../core/forms.rules.ts';
import { managePaths } from '../core/owner.rules.ts';
import type { TimelineEvent } from '../events/queries.ts';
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
import { loadEdited, loadOwned, type Owned } from './overview.page.tsx';
import { figureValues } from './private-figure.component.ts';
import {
  eventQuestions,
  figureQuestions,
  indicatorQuestions,
  percentageCheck,
  sourceQuestions,
  whichIndicator,
  withEnglish,
} from './questions.component.ts';

/**
 * Adds a figure, with its indicator and source if they are new. A link may impose the indicator (`indicateur`), suggest its
 * wording, and name the page to return to (`retour`), which then receives `?chiffre=<id>`.
 */
export const figureForm: ActScreens = actScreens({
  load: async (visit) => {
    const owned = await loadOwned(visit);
    const given =
      visit.request.method === 'POST'
        ? (await visit.form()).values
        : Object.fromEntries(visit.url.searchParams);
    const slug = /^[a-z0-9-]{1,200}$/.exec(given['indicateur'] ?? '')?.[0] ?? null;
    const back = /^(\/[\w-][\w.-]*)+$/.exec(given['retour'] ?? '')?.[0] ?? null;
    return { ...owned, given, slug, back, corrects: null };
  },
  page: ({ lang }, { owner, indicators, sources, crumbs, given, slug, back }) => {
    const w = inLang(entryWords, lang);
    const imposed = indicators.find((one) => one.slug === slug);
    return {
      title: w.addFigure,
      lead: w.figureLead,
      button: w.saveFigure,
      crumbs: back ? [{ path: back, label: formWords.back[lang] }] : crumbs,
      before: imposed && <Definition lang={lang} indicator={imposed} />,
      questions: withEnglish(lang, [
        ...(imposed ? [] : whichIndicator(lang, slug ? [] : indicators)),
        ...figureQuestions(lang, sources),
      ]),
      hidden: { ...formValues({ indicateur: slug, retour: back }), ...percentageCheck },
      values: formValues({
        nameFr: given['nom'],
        nameEn: given['nomEn'],
        definitionFr: given['definition'],
        definitionEn: given['definitionEn'],
        unitFr: given['unite'],
        unitEn: given['uniteEn'],
        perimeterFr: given['perimetre'] || owner.name,
        sourcePublisher: owner.name,
      }),
    };
  },
  act: async ({ ctx }, target, sent) => {
    const saved = await saveFigure(ctx, target, sent);
    if (!saved.ok) return saved;
    return ok(target.back ? `${target.back}?chiffre=${saved.value}` : managePaths[target.owner.kind]);
  },
  next: (path: string) => path,
  refusals: entryRefusals,
});

export const figureCorrection: ActScreens = actScreens({
  load: loadFigure,
  page: ({ lang }, { owner, indicator, figure, sources, crumbs }) => {
    const w = inLang(entryWords, lang);
    return {
      title: w.correctFigure,
      lead: w.correctLead,
      button: w.saveFigure,
      crumbs,
      before: <Definition lang={lang} indicator={indicator} />,
      closed: isInForce(figure) ? null : entryRefusals.NO_LONGER_IN_FORCE[lang],
      questions: withEnglish(lang, figureQuestions(lang, sources)),
      hidden: percentageCheck,
      values: {
        ...figureValues(figure),
        ...formValues({ source: figure.source?.id, sourcePublisher: owner.name }),
      },
    };
  },
  act: ({ ctx }, loaded, sent) =>
    saveFigure(ctx, { ...loaded, slug: loaded.indicator.slug, corrects: loaded.figure }, sent),
  refusals: entryRefusals,
});

export const figureWithdrawal: ActScreens = actScreens({
  load: loadFigure,
  page: (visit, { indicator, figure, crumbs }) => {
    const w = inLang(entryWords, visit.lang);
    return {
      title: w.withdrawFigure,
      lead: w.withdrawLead,
      crumbs,
      before: <FigureValue visit={visit} indicator={indicator} figure={figure} />,
      closed: isInForce(figure) ? null : entryRefusals.NO_LONGER_IN_FORCE[visit.lang],
      questions: [{ kind: 'text', name: 'reason', label: w.reason }],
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
export const indicatorForm: ActScreens = actScreens({
  load: (visit) => loadEdited(visit, (owned) => owned.indicators),
  page: ({ lang }, { before, crumbs }) => {
    const w = inLang(entryWords, lang);
    return {
      title: before ? w.editIndicator : w.addIndicator,
      lead: w.indicatorLead,
      button: w.save,
      crumbs,
      questions: withEnglish(lang, [
        ...indicatorQuestions(lang),
        { kind: 'tick', name: 'rivals', label: w.rivals },
        { kind: 'long', name: 'indicatorNoteFr', label: w.indicatorNote, optional: true },
      ]),
      saved: formValues({
        name: before?.name,
        definition: before?.definition,
        unit: before?.unit,
        rivals: before?.reading === 'rivals',
        indicatorNote: before?.note,
      }),
    };
  },
  act: ({ ctx }, { owner, before }, sent) => saveIndicator(ctx, owner, before, sent),
  refusals: entryRefusals,
});

/** Adds or edits a source. */
export const sourceForm: ActScreens = actScreens({
  load: (visit) => loadEdited(visit, (owned) => owned.sources),
  page: ({ lang }, { owner, before, crumbs }) => {
    const w = inLang(entryWords, lang);
    return {
      title: before ? w.editSource : w.addSource,
      lead: w.sourceLead,
      button: w.save,
      crumbs,
      questions: withEnglish(lang, [
        ...sourceQuestions(lang),
        { kind: 'tick', name: 'sourcePageUnknown', label: w.sourcePageUnknown },
        { kind: 'long', name: 'sourceNoteFr', label: w.sourceNote, optional: true },
      ]),
      saved: formValues({
        sourceTitle: before?.title,
        sourcePublisher: before?.publisher ?? owner.name,
        sourceUrl: before?.url,
        sourcePublished: before?.published,
        sourcePageUnknown: before?.url === null && !before.internal,
        sourceNote: before?.note,
      }),
    };
  },
  act: ({ ctx }, { owner, before }, sent) => saveSource(ctx, owner, before, sent),
  refusals: entryRefusals,
});

/** Adds or edits an event of the territory's timeline. */
export const eventForm: ActScreens = actScreens({
  load: (visit) => loadEdited(visit, (owned) => owned.events),
  page: ({ lang }, { owner, before, sources, crumbs }) => {
    const w = inLang(entryWords, lang);
    return {
      title: before ? w.editEvent : w.addEvent,
      lead: w.eventLead,
      button: w.save,
      crumbs,
      questions: withEnglish(lang, eventQuestions(lang, sources)),
      values: { sourcePublisher: owner.name },
      saved: before ? valuesOf(before) : undefined,
    };
  },
  act: ({ ctx }, target, sent) => saveEvent(ctx, target, sent),
  refusals: entryRefusals,
});

export const eventWithdrawal: ActScreens = actScreens({
  load: (visit) => loadEdited(visit, (owned) => owned.events),
  page: ({ lang }, { before, crumbs }) => ({
    title: entryWords.withdrawEvent[lang],
    lead: found(before).title[lang],
    crumbs,
    questions: [],
  }),
  act: ({ ctx }, { before }, sent) => withdrawEvent(ctx, found(before).id, sent),
  refusals: entryRefusals,
});

function valuesOf({ sources, mark, ...event }: TimelineEvent): Record<string, string> {
  const cited = sources.map((one, index) => [`cited-${index + 1}-source`, one.id]);
  return formValues({ ...event, mark: mark !== 'S' && mark, ...Object.fromEntries(cited) });
}
