import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { rowsInSight } from '#kit/imports/folded-rows.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { factWords } from '#register/actors/company-facts/messages.ts';
import { notLocalCodes, type RowCode } from '#register/actors/model/import-row.rules.ts';
import type { FactFileFault, LeftOut } from '../facts/left-out.rules.ts';
import { factImportWords, rowFaultWords } from '../facts.messages.ts';
import { importPerimeterWords } from './messages.ts';

interface Props {
  readonly lang: Lang;
  /** How many rows have each remark. */
  readonly counts: ReadonlyMap<RowCode, number>;
  readonly isDraft: boolean;
}

/** The rows of an import that do not count in the territory. */
export function PerimeterCounts({ lang, counts, isDraft }: Props): VNode | null {
  const w = inLang(importPerimeterWords, lang);
  const codes = (
    [...notLocalCodes, 'OUTSIDE_KEPT', 'TEAM_WITHOUT_TOWN', 'COUNTS_BY_TOWN', 'LOCAL_SITE'] as const
  ).filter((code) => counts.has(code));
  if (codes.length === 0) return null;
  return (
    <section class="stack" data-gap="small" aria-label={w.title}>
      <dl class="facts">
        {codes.map((code) => (
          <Fact key={code} term={w[code]}>
            {formatNumber(counts.get(code) ?? 0, lang)}
          </Fact>
        ))}
      </dl>
      {isDraft && <p class="muted">{w.change}</p>}
    </section>
  );
}

/** The rows of a file of facts that were left out for their place. */
export function NotLocalRows({
  visit,
  rows,
}: {
  readonly visit: Visit;
  readonly rows: LeftOut['notLocal'];
}): VNode {
  const { lang } = visit;
  return (
    <PagedTable<FactFileFault>
      visit={visit}
      id="ailleurs"
      size={rowsInSight}
      dense
      caption={importPerimeterWords.leftOut[lang]}
      rows={rows}
      columns={[
        { head: factWords.company[lang], cell: (one) => one.company },
        { head: factImportWords.line[lang], cell: (one) => formatNumber(one.line, lang) },
        { head: factImportWords.cause[lang], cell: (one) => rowFaultWords[one.code][lang], text: true },
      ]}
    />
  );
}

/** For a file of facts. Its companies' remarks do not cover the rows that bring no fact. */
export function factsPerimeterCounts({ notLocal }: LeftOut, ofCompanies?: Props['counts']): Props['counts'] {
  const counts = new Map(ofCompanies);
  for (const code of notLocalCodes) {
    const lines = new Set(notLocal.filter((one) => one.code === code).map(({ line }) => line));
    if (lines.size > 0) counts.set(code, lines.size);
  }
  return counts;
}
