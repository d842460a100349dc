// The observatory's figures in words, for the dashboard, a dossier and the annual report. What is unknown has no figure.

import { inLang, type Lang } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { formatShortAmount } from '#kit/base/money.ts';
import { formatNumber, formatShare } from '#kit/base/numbers.ts';
import { statedTotalCaveat } from '#register/actors/figures/data/stated-total.rules.ts';
import { figureNames, observatoryDefinitions, observatoryWords } from './messages.ts';
import { type FigureKey, type Observatory, originKeys, outcomeKeys } from './rules.ts';

interface WordedFigure {
  readonly key: FigureKey;
  readonly label: string;
  readonly text: string;
  readonly note: string;
  /** It counts only those for which the fact is recorded. */
  readonly isMinimum?: boolean;
}

interface Answer {
  readonly title: string;
  readonly figures: readonly WordedFigure[];
  readonly coverage: string;
  readonly definition: string;
}

/** In whole per cents, unless that would read as none or all. */
function share(part: number, whole: number, lang: Lang): string {
  const percent = (100 * part) / whole;
  return formatShare(
    percent < 1 || percent > 99 ? Math.round(100 * percent) : 100 * Math.round(percent),
    lang,
  );
}

function figure(key: FigureKey, text: string, note: string, lang: Lang): WordedFigure {
  return { key, label: figureNames[key][lang], text, note };
}

function originsAnswer({ origins, active, withOrigin }: Observatory, lang: Lang): Answer {
  const w = inLang(observatoryWords, lang);
  const all = formatNumber(active, lang);
  return {
    title: w.origins,
    figures: originKeys.flatMap((key) => {
      const { size } = origins[key];
      return size === 0
        ? []
        : {
            ...figure(key, formatNumber(size, lang), w.shareOf(share(size, active, lang), all), lang),
            isMinimum: size < active,
          };
    }),
    coverage: w.withOrigin(formatNumber(withOrigin, lang), all),
    definition: observatoryDefinitions.origins[lang],
  };
}

function outcomesAnswer(
  { outcomes, since, recordsClosures, lacksOutcomes, dated, followed }: Observatory,
  lang: Lang,
): Answer {
  const w = inLang(observatoryWords, lang);
  const number = (count: number): string => formatNumber(count, lang);
  const founded = outcomeKeys.reduce((sum, key) => sum + outcomes[key].length, 0);
  const hasRates = recordsClosures && !lacksOutcomes;
  const parts = outcomeKeys.flatMap((key) => {
    const { length } = outcomes[key];
    const isKnown = key === 'actives' ? hasRates : length > 0 || (key === 'fermees' && hasRates);
    if (!isKnown) return [];
    const part = figure(key, number(length), hasRates ? share(length, founded || 1, lang) : '', lang);
    return { ...part, isMinimum: lacksOutcomes && key !== 'parties' };
  });
  const total = figure('creees', number(founded), w.datedNote(number(dated), number(followed)), lang);
  const coverage = w.dated(number(dated), number(followed));
  return {
    title: w.outcomes(since),
    figures: founded === 0 ? [] : [total, ...parts],
    coverage: hasRates ? coverage : `${coverage} ${recordsClosures ? w.undatedOutcomes : w.noClosure}`,
    definition: observatoryDefinitions.outcomes[lang],
  };
}

function fundingAnswer({ funding, basedHere }: Observatory, lang: Lang): Answer {
  const w = inLang(observatoryWords, lang);
  const number = (count: number): string => formatNumber(count, lang);
  const { companies, medianAge, topCount, topCents, cents } = funding;
  const definition = observatoryDefinitions.funding[lang];
  if (funding.laterTotals > 0) {
    const lacking = figure('financees', w.notKnown, w.laterTotals(number(funding.laterTotals)), lang);
    return { title: w.funding, figures: [lacking], coverage: lacking.note, definition };
  }
  const caveat = companies.some((one) => one.isStated) ? ` ${statedTotalCaveat[lang]}` : '';
  const shareFigure = (key: FigureKey, part: number, whole: number): WordedFigure =>
    figure(key, share(part, whole, lang), w.outOf(number(part), number(whole)), lang);
  const funded = {
    ...shareFigure('financees', companies.length, basedHere || 1),
    isMinimum: companies.length < basedHere,
  };
  const figures: WordedFigure[] = companies.length > 0 ? [funded] : [];
  if (medianAge !== null) {
    const known = w.knownFor(number(funding.withAge), number(companies.length));
    figures.push(figure('age', w.years(number(medianAge), medianAge), known, lang));
    figures.push(shareFigure('levees-precoces', funding.earlyRounds, funding.datedRounds));
  }
  if (topCount > 0)
    figures.push({
      key: 'concentration',
      label: w.top(topCount),
      text: share(Number(topCents), Number(cents), lang),
      note: w.outOf(formatShortAmount(topCents, lang), formatShortAmount(cents, lang)),
    });
  return {
    title: w.funding,
    figures,
    coverage: w.withAmount(number(funding.withAmount), number(basedHere)) + caveat,
    definition,
  };
}

export const observatoryAnswers = memoize(
  (observatory: Observatory, lang: Lang): Readonly<Record<'origins' | 'outcomes' | 'funding', Answer>> => ({
    origins: originsAnswer(observatory, lang),
    outcomes: outcomesAnswer(observatory, lang),
    funding: fundingAnswer(observatory, lang),
  }),
);
