// The three figures that open the territory's page and the team's home.

import { isSingular } from '#kit/base/grammar.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatShortAmount } from '#kit/base/money.ts';
import { formatNumber, formatShare, roundedPercent } from '#kit/base/numbers.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { plusFictitious } from '#kit/formats/fictitious.ts';
import { ageText } from '#register/actors/figures/latest.rules.ts';
import { type DirectoryMeasure, measureTerritory } from '#register/actors/figures/measure.queries.ts';
import { territoryWords } from '#register/actors/figures/territory-definitions.rules.ts';
import { perimeterName } from '#register/actors/figures/territory-totals.rules.ts';
import { localActors } from '#register/actors/model/local-filter.rules.ts';
import { censusYear } from '#register/actors/places/communes.rules.ts';
import { inhabitantsOf } from '#register/actors/places/in-perimeter.rules.ts';
import { countedPerimeter } from '#register/actors/places/local-rows.queries.ts';
import { type KeyTotal, keyTotals } from '#register/observatory/dashboards/key-totals.queries.ts';
import { countedCompaniesPath, territoryTotalPath } from '#register/observatory/dashboards/request.rules.ts';
import { directoryNote } from '#register/observatory/findings/directory.rules.ts';
import { inBoth } from '#register/observatory/findings/model/finding.rules.ts';
import { noteText } from '#register/observatory/findings/model/shown.rules.ts';
import { largestEmployerShare, largestRaiserShare } from './figures.rules.ts';
import { caseWords } from './messages.ts';

export interface CaseFigure {
  readonly key: 'companies' | 'headcount' | 'round';
  /** A minimum ends with a plus sign. */
  readonly value: string;
  /** It follows the value. */
  readonly label: string;
  readonly year: number;
  /** Whom it covers, in a few words. */
  readonly coverage: string;
  /** What changes its meaning, to be shown beside it. */
  readonly caveat: string | null;
  /** Its definition, perimeter, sources and date. */
  readonly note: string;
  /** The page that lists what it counts. */
  readonly path: string;
}

/** Companies, then jobs and funds raised if they cover enough companies. None without a company. */
export async function caseFigures(ctx: Ctx, lang: Lang): Promise<CaseFigure[]> {
  const w = inLang({ ...territoryWords, ...caseWords }, lang);
  const measured = await measureTerritory(ctx, civilDay(ctx.now()));
  const count = measured.real.length;
  if (count === 0) return [];
  const year = Number(measured.day.slice(0, 4));
  const totals = (await keyTotals(ctx, localActors, year)).filter((one) => one.isHeadline);
  const companies: CaseFigure = {
    key: 'companies',
    value: formatNumber(count, lang),
    label: isSingular(count, lang) ? w.company : w.companies,
    year,
    coverage: measured.perimeter.codes.length > 0 ? w.inTerritory : w.inDirectory,
    caveat: plusFictitious('', measured.fictitious, lang) || null,
    note: noteOf(measured, lang, w.companiesDefinition),
    path: countedCompaniesPath,
  };
  const sums = (['headcount', 'round'] as const).flatMap((key) =>
    totals.filter((one) => one.indicator.type === key).map((one) => sumFigure(key, one, measured, lang)),
  );
  return [companies, ...sums];
}

/** What the page's banner shows of a figure. */
export type OpeningFigure = Pick<CaseFigure, 'value' | 'label' | 'caveat' | 'note'> & {
  readonly path?: string;
};

/** Those three. The size of the perimeter takes the place of any that is missing. */
export async function openingFigures(ctx: Ctx, lang: Lang): Promise<OpeningFigure[]> {
  const own = await caseFigures(ctx, lang);
  const w = inLang(caseWords, lang);
  const perimeter = await countedPerimeter(ctx);
  const note = w.population(perimeterName(perimeter)[lang], censusYear);
  const sizes = [
    [inhabitantsOf(perimeter.codes), w.inhabitants],
    [perimeter.communes.size, w.communes],
  ] as const;
  const others = sizes.flatMap(([size, label]) =>
    size > 1 ? { value: formatNumber(size, lang), label, caveat: null, note } : [],
  );
  return [...own, ...others].slice(0, 3);
}

function sumFigure(
  key: 'headcount' | 'round',
  { total, latest }: KeyTotal,
  measured: DirectoryMeasure,
  lang: Lang,
): CaseFigure {
  const w = inLang({ ...territoryWords, ...caseWords }, lang);
  const sum = Math.round(Number(total.sum));
  const isJobs = key === 'headcount';
  const share = isJobs ? largestEmployerShare(measured) : largestRaiserShare(measured, total.year);
  const large = isJobs && measured.largeWithoutJobs > 0 && w.withoutLarge(measured.largeWithoutJobs);
  const coverage = isJobs
    ? w.coverage(total.known, formatNumber(measured.companies.length, lang))
    : w.raisedBy(total.known);
  const details = [coverage, latest && ageText(latest, lang), large].filter(Boolean).join(', ');
  const definition = [
    !isJobs && w.fundsIn(total.year),
    `${(isJobs ? w.jobsDefinition : w.round).slice(0, -1)} (${details}).`,
    total.inBrackets && w.lowerEnds,
    w.publicOnly,
  ];
  return {
    key,
    value: isJobs
      ? formatNumber(sum, lang) + (total.inBrackets ? '+' : '')
      : formatShortAmount(BigInt(sum), lang),
    label: isJobs ? w[isSingular(sum, lang) ? 'job' : 'jobs'] : w.raisedIn(total.year),
    year: total.year,
    coverage,
    caveat: share ? w.oneCompany(formatShare(roundedPercent(share, 0) * 100, lang)) : large || null,
    note: noteOf(measured, lang, definition.filter(Boolean).join(' '), total),
    path: territoryTotalPath(total, latest !== undefined),
  };
}

const sourcesMax = 3;

/** Many sources are left to the page behind the figure. */
function noteOf(
  measured: DirectoryMeasure,
  lang: Lang,
  definition: string,
  total?: KeyTotal['total'],
): string {
  const { sources = [], readOn = null } = total ?? {};
  const isNamed = sources.length > 0 && sources.length <= sourcesMax;
  const counted = { perimeter: perimeterName(measured.perimeter), day: readOn ?? measured.day };
  const note = directoryNote(
    counted,
    inBoth(() => definition),
  );
  return noteText({ note: isNamed ? { ...note, source: inBoth(() => sources.join(', ')) } : note }, lang);
}
