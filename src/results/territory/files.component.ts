import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { DesignedDocument, DocumentPart } from '#kit/pdf/designed-document.ts';
import { totalAmounts } from '../core/awards.rules.ts';
import { resultsDocument, splitBlocks, tableBlocks } from '../core/document.component.ts';
import { fileDefinitions, fileFigures, fullUrl } from '../core/files.component.ts';
import { resultWords } from '../core/messages.ts';
import { inPeriod } from '../core/period.rules.ts';
import { labelText } from '../core/wording.component.ts';
import { cardsOf, declaredTable, indicatorTable, pledgeTable } from './content.component.ts';
import { territoryWords } from './messages.ts';
import type { LabelResults } from './rules.ts';

const awardsPrinted = 15;

/** The largest awards, then one row for the others. */
function awardBlocks({ awards, isRehearsal }: LabelResults, lang: Lang): DocumentPart[] {
  if (!awards?.length) return [];
  const w = { ...inLang(resultWords, lang), ...inLang(territoryWords, lang) };
  const others = awards.slice(awardsPrinted);
  const lines = [
    ...awards.slice(0, awardsPrinted),
    ...(others.length > 0
      ? [{ beneficiary: `+ ${w.awardsCovered(others.length)}`, ...totalAmounts(others) }]
      : []),
    { beneficiary: w.total, ...totalAmounts(awards) },
  ];
  const keys = ['committed', 'paid', 'recovered'] as const;
  return tableBlocks(
    isRehearsal ? `${w.awards} (${w.fictitious})` : w.awards,
    [w.beneficiary, ...keys.map((key) => w[key])],
    lines.map((line) => [line.beneficiary, ...keys.map((key) => formatAmount(BigInt(line[key]), lang))]),
  );
}

export function territoryDocument(visit: Visit, results: LabelResults): DesignedDocument {
  const { lang } = visit;
  const w = inLang(territoryWords, lang);
  const { period, label, figures } = results;
  const [indicators, pledges] = [indicatorTable(results, lang), pledgeTable(results.commitments, lang)];
  const declared = declaredTable(results, lang);
  return resultsDocument(visit, {
    title: w.title,
    issuer: `${results.name[lang]} · ${label ? labelText(label, lang) : w.notYet}`,
    url: visit.site.publicUrl + visit.href(inPeriod(results.path, period)),
    period,
    cards: cardsOf(results),
    figures,
    blocks: [
      ...tableBlocks(w.indicators, indicators.head, indicators.rows),
      ...tableBlocks(w.declaredYears, declared.head, declared.rows),
      ...splitBlocks(figures, lang),
      ...tableBlocks(w.pledges, pledges.head, pledges.rows),
      ...awardBlocks(results, lang),
    ],
  });
}

export function territoryFile(visit: Visit, results: LabelResults): object {
  const { period, slug, name, label, figures, progress, commitments, awards } = results;
  return {
    year: period.year,
    day: period.day,
    status: period.status ?? null,
    key: slug,
    name,
    label,
    figures: fileFigures(visit, period, figures),
    indicators: (progress?.allIndicators ?? []).map((one) => ({
      code: one.code,
      name: one.name,
      definition: one.definition,
      baseline: one.baseline,
      present: one.state === 'not_measured' ? null : one.present,
      target: one.target && { value: one.target.value, due: one.target.due },
    })),
    commitments: commitments.map(({ wording, owner, kind, amountCents, due, standing, happened, said }) => ({
      wording,
      owner,
      kind,
      amountCents,
      due,
      standing,
      happened,
      delivered: said,
    })),
    awards:
      awards?.map(({ href, results: _, ...line }) => ({
        ...line,
        fictitious: results.isRehearsal,
        url: fullUrl(visit, href),
      })) ?? null,
    definitions: fileDefinitions(figures),
    ...(progress?.formerly && { declaredYears: progress.formerly.totals }),
  };
}
