import { inLang, type Lang, untranslated } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { worded } from '#kit/http/objection.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import {
  ageDetail,
  asMinimum,
  type DirectoryMeasure,
  type HeadlineType,
  latestWords,
  lowerBoundWords,
  perimeterName,
  periodSaid,
  sumSaid,
  territoryWords,
  townSide,
} from '#register/public.ts';
import { all, facts, heading, readIn, said } from './blocks.component.ts';
import type { PressFacts } from './queries.ts';

function companyBlocks(
  { companies, withoutTown, perimeter }: DirectoryMeasure,
  day: string,
  lang: Lang,
): PdfBlock[] {
  const w = inLang(territoryWords, lang);
  if (companies.length === 0) return [];
  const count = [formatNumber(companies.length, lang), withoutTown > 0 && w.withoutTown(withoutTown)];
  return [
    heading(2, w.companies),
    ...said(w.companiesDefinition),
    facts([
      [formatPartialDate(day, lang), count.filter(Boolean).join(', ')],
      [all.perimeter[lang], perimeterName(perimeter)[lang]],
    ]),
  ];
}

function companyCoverage(
  type: HeadlineType,
  known: number,
  { companies }: DirectoryMeasure,
  lang: Lang,
): string {
  const count = formatNumber(Math.max(known, companies.length), lang);
  return `${all.overCompanies[lang](known, count)} ${territoryWords[type][lang]}`;
}

/** What the territory means by a headcount. */
function ownDefinition(headcount: PressFacts['headcount'], lang: Lang): PdfBlock[] {
  if (!headcount) return [];
  const { name, definition } = headcount;
  return said(`${name[lang]} — ${definition[lang]}`, untranslated(definition, lang));
}

export function territoryBlocks(
  { counts, kindCounts, totals, measured, headcount }: PressFacts,
  day: string,
  lang: Lang,
  name?: string,
): PdfBlock[] {
  const w = inLang(all, lang);
  const listed = formatNumber(counts.total, lang);
  const communes = counts.facets.commune
    .filter((one) => townSide({ communeCode: one.value }, measured.perimeter) === 'inside')
    .toSorted((a, b) => b.count - a.count)
    .flatMap(({ label, count }) => (label ? [`${label[lang]} (${formatNumber(count, lang)})`] : []));
  const rows = kindCounts.map(({ name, count }) => [name[lang], formatNumber(count, lang)]);
  return [
    heading(1, w.figures),
    ...(name ? [facts([[w.perimeter, name]])] : []),
    ...said(worded(all.counted, { day, text: listed }, lang)),
    ...said(communes.length > 0 ? worded(all.where, { text: communes.slice(0, 4).join(', ') }, lang) : null),
    ...(rows.length > 0
      ? [{ kind: 'table', caption: w.byKind, head: [w.kind, w.number], rows } as const]
      : []),
    ...companyBlocks(measured, day, lang),
    ...totals.flatMap(({ indicator, total, latest: known, isHeadline }) => [
      {
        kind: 'heading',
        level: 2,
        text: indicator.name[lang],
        lang: untranslated(indicator.name, lang),
      } as const,
      ...said(isHeadline ? null : w.partial),
      ...said(indicator.definition[lang], untranslated(indicator.definition, lang)),
      ...(indicator.type === 'headcount' ? ownDefinition(headcount, lang) : []),
      facts([
        [
          known && known.ages.length > 1
            ? latestWords.name[lang]
            : periodSaid(indicator.kind, String(known?.ages[0]?.year ?? total.year), lang),
          asMinimum(sumSaid(total.sum, indicator, lang), total, lang),
        ],
        [
          w.perimeter,
          indicator.type === null
            ? w.over(total.known, listed)
            : companyCoverage(indicator.type, total.known, measured, lang),
        ],
        [w.source, readIn(total.sources.join(' · '), total.readOn, lang)],
      ]),
      ...said(known && known.ages.length > 1 ? ageDetail(known, lang) : null),
      ...said(total.inBrackets ? lowerBoundWords.rule[lang] : null),
      ...said(total.contested > 0 ? w.contested : null),
    ]),
  ];
}
