import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatNumber, formatShare } from '#kit/base/numbers.ts';
import { releaseSum, sumOf } from '#kit/base/secrecy.ts';
import { plusFictitious } from '#kit/formats/fictitious.ts';
import {
  ageDetail,
  ageText,
  asMinimum,
  coversEnough,
  isHeadline,
  latestWords,
  lowerBoundWords,
  perimeterName,
  type RegisterTotal,
  sumShort,
  sumText,
  territoryWords,
} from '#register/public.ts';
import { both, type Measure, type Note, noText } from '../core/rules.ts';
import { type Fingerprints, figure, measuresFrom, orderedChart, withheldOf } from './measure.component.ts';
import { measureWords as w } from './messages.ts';
import type { YearData } from './queries.ts';

export function companyPerimeter({ perimeter }: YearData['register']): Said {
  return both((lang) => `${perimeterName(perimeter)[lang]}.`);
}

/** For last year's column, a directory that is mostly undated cannot tell which companies existed. */
export function companyMeasures({ register, today, year }: YearData, isLastYear: boolean): Measure[] {
  const { total, dated, created, terms, sectors, stages, withDomain, leftOut, withoutTown, fictitious } =
    register.companies;
  const isMostlyUndated = dated * 2 < total;
  if (total === 0 || (isLastYear && isMostlyUndated)) return [];
  const measure = measuresFrom('companies', {
    perimeter: companyPerimeter(register),
    source: w.directory,
    coverage: dated < total ? both((lang) => w.dated[lang](w.outOf[lang](dated, total))) : noText,
    day: today,
  });
  const chart = (key: 'kinds' | 'sectors', lines: typeof sectors, coverage?: Said): Measure => ({
    ...measure(key, orderedChart(lines.map(({ label, count }) => ({ label, value: count }))), coverage),
    // Earlier editions counted own terms under the shipped ones, or apart from them, so their bars do not compare with these.
    key: terms[key === 'kinds' ? 'kind' : 'domain'].some((one) => one.isOwn) ? `${key}-with-own` : key,
  });
  const kindLines = terms.kind.map(({ code, name, count }) => ({ key: code, label: name, count }));
  const withStage = stages.reduce((sum, one) => sum + one.count, 0);
  const stageChart = {
    ...measure(
      'stages',
      orderedChart(stages.map(({ name, count }) => ({ label: name, value: count }))),
      noText,
    ),
    basis: both((lang) => w.stageShare[lang](w.outOf[lang](withStage, total))),
    covered: withStage,
  };
  const others = both((lang) => {
    const kinds = leftOut.map(({ name, count }) => `${name[lang]} (${formatNumber(count, lang)})`);
    return w.alsoListed[lang](year, kinds.join(', '));
  });
  const remark = leftOut.length > 0 && !isLastYear ? others : undefined;
  const isCreatedKnown = created > 0 || dated === total;
  const datedShare = both((lang) => w.datedShare[lang](w.outOf[lang](dated, total)));
  const basis = both((lang) =>
    plusFictitious(withoutTown > 0 ? territoryWords.withoutTown[lang](withoutTown) : '', fictitious, lang),
  );
  return [
    { ...measure('companies', figure(total - fictitious)), basis: basis.fr ? basis : undefined },
    {
      ...measure('created', figure(isCreatedKnown ? created : null)),
      basis: isCreatedKnown && dated < total ? datedShare : undefined,
      isSparse: !coversEnough({ known: dated, companies: total }),
    },
    // A single bar would only repeat the total.
    ...(kindLines.length > 1 || isLastYear || remark ? [{ ...chart('kinds', kindLines), remark }] : []),
    {
      ...chart(
        'sectors',
        sectors,
        withDomain < total ? both((lang) => w.withSector[lang](w.outOf[lang](withDomain, total))) : noText,
      ),
      basis:
        withDomain < total
          ? both((lang) => w.sectorShare[lang](w.outOf[lang](withDomain, total)))
          : undefined,
    },
    ...(stages.length > 1 && !isLastYear ? [stageChart] : []),
  ];
}

const sourcesMax = 5;

export function sourcesText(titles: readonly string[], lang: Lang): string {
  const others = titles.length > sourcesMax ? [w.otherSources[lang](titles.length - sourcesMax)] : [];
  return [...titles.slice(0, sourcesMax), ...others].join(lang === 'fr' ? ' ; ' : '; ') || w.directory[lang];
}

/** From public values only: a second sum of confidential ones could be subtracted from the first. None if too few are known in both years. */
function likeForLike({ change, indicator: { measure }, total }: RegisterTotal): Said | undefined {
  if (!change || total.sum === null) return undefined;
  const { common, before, after, isSameActors } = change;
  if (common < 2 || !coversEnough({ known: common, companies: total.known })) return undefined;
  const percent = before > 0n ? Math.round((100 * Number(after - before)) / Number(before)) || 0 : null;
  return both((lang) => {
    const sum = (quantity: bigint): string => sumShort(sumText(quantity, measure), measure, lang);
    const rate = percent === null ? '' : ` (${percent > 0 ? '+' : ''}${formatShare(percent * 100, lang)})`;
    const sentence = w.likeForLike[lang](
      w.outOf[lang](common, total.known),
      total.year,
      sum(before),
      sum(after) + rate,
    );
    return isSameActors ? sentence : `${w.otherCoverage[lang]} ${sentence}`;
  });
}

/** A total of public values, or the one that also has confidential ones. */
interface Sum {
  readonly sum: string | null;
  readonly known: number;
  readonly isPublic: boolean;
}

function totalNote(
  data: YearData,
  { type, indicator, total }: RegisterTotal,
  { sum, known, isPublic }: Sum,
): Note {
  const { inBrackets = 0 } = total;
  const apart = total.inWords + total.toldUnknown + total.foreign + total.undisclosed;
  const sentences = (say: (lang: Lang) => (string | false)[]): Said =>
    both((lang) => say(lang).filter(Boolean).join(' '));
  return {
    definition: sentences((lang) => [
      indicator.definition[lang],
      type === 'turnover' && latestWords.rule[lang](data.year),
      inBrackets > 0 && lowerBoundWords.rule[lang],
    ]),
    perimeter: sentences((lang) => [
      companyPerimeter(data.register)[lang],
      territoryWords[type][lang],
      (isPublic ? territoryWords.publicOnly : w.included)[lang],
    ]),
    source: both((lang) =>
      sourcesText([...(isPublic ? [] : [w.confidentialSource[lang]]), ...total.sources], lang),
    ),
    coverage: sentences((lang) => [
      w.knownFor[lang](w.outOf[lang](known, Math.max(known, data.register.companies.total))),
      isPublic && inBrackets > 0 && w.inBrackets[lang](inBrackets),
      isPublic && total.ages.some((one) => one.year < data.year) && ageDetail(total, lang),
      apart > 0 && w.notAdded[lang](apart),
      indicator.measure === 'money' && sum !== null && w.exact[lang](formatAmount(BigInt(sum), lang)),
    ]),
    day: data.today,
  };
}

function totalMeasure(data: YearData, own: RegisterTotal, counted: Sum): Measure {
  const { type, indicator, total } = own;
  const { sum, known, isPublic } = counted;
  const { companies } = data.register;
  const isSparse = !isHeadline(type, { known, companies: companies.total });
  const age = (lang: Lang): string | false =>
    isPublic
      ? type !== 'round' && ageText(total, lang)
      : total.ages.some((one) => one.year < data.year) && w.latestKnown[lang];
  const coverage = (lang: Lang): string =>
    isSparse ? w.sparse[lang](known, companies.total) : w.organisations[lang](known);
  // « au moins 0 » says nothing.
  const isKnown = sum !== null && !(total.inBrackets && sum === '0');
  return {
    key: type,
    section: type === 'round' ? 'funding' : 'jobs',
    label: type === 'headcount' ? w.jobs : indicator.name,
    display: {
      kind: 'figure',
      text: isKnown ? both((lang) => asMinimum(sumShort(sum, indicator.measure, lang), total, lang)) : null,
    },
    basis: isKnown ? both((lang) => [coverage(lang), age(lang)].filter(Boolean).join(', ')) : undefined,
    covered: known,
    isSparse,
    note: totalNote(data, own, counted),
  };
}

/** The home page's total, then the total with confidential facts where the secrecy rules allow it. */
export function totalMeasures(data: YearData, own: RegisterTotal, earlier: Fingerprints): Measure[] {
  const { type, indicator, total, confidential } = own;
  const isMoney = indicator.measure === 'money';
  const comparison = likeForLike(own);
  const key = `${type}-all`;
  const release = releaseSum(data.period ? [] : confidential, earlier.get(key));
  const open = {
    ...totalMeasure(data, own, { sum: total.sum, known: total.known, isPublic: true }),
    ...withheldOf(release),
    comparison,
    isIncomparable: type !== 'round' && !comparison,
  };
  if (release.verdict !== 'included') return [open];
  const added = sumOf(confidential);
  const replaced = sumText(own.replaced, indicator.measure);
  const sum = isMoney
    ? BigInt(total.sum ?? 0) - BigInt(replaced) + added
    : Number(total.sum ?? 0) - Number(replaced) + Number(added);
  return [
    open,
    {
      ...totalMeasure(data, own, { sum: String(sum), known: own.knownInAll, isPublic: false }),
      key,
      label: both((lang) => w.inAll[lang](open.label[lang])),
      comparison: own.change ? w.publicChangeOnly : undefined,
      fingerprint: release.fingerprint,
    },
  ];
}
