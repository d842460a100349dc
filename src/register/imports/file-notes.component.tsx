import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { choiceWords } from '#kit/imports/messages.ts';
import type { SheetsSeen } from '#kit/tables/read-sheets.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { importWords } from '../sources/messages.ts';
import { factImportWords } from './facts.messages.ts';
import type { EarlierImport } from './queries.ts';

/** How a file was understood: encoding, separator, sheets, and the lines that are in another encoding. */
export function FileNotes({ visit, seen }: { visit: Visit; seen: SheetsSeen }) {
  const { lang } = visit;
  const w = inLang(importWords, lang);
  const { encoding, separator, oddLines, oddLineCount } = seen.notes;
  const sheets = seen.sheets.map(({ name, hidden, rowCount }) =>
    w.sheetRows(
      hidden ? choiceWords.hiddenSheet[lang](name) : name,
      w.rowsCount(rowCount, formatNumber(rowCount, lang)),
    ),
  );
  const how = [
    ...(encoding === null ? [] : [encoding === 'mixed' ? w.mixed : encoding.toUpperCase()]),
    ...(separator === null ? [] : [w.separatedBy(separator === '\t' ? w.tab : `« ${separator} »`)]),
    ...sheets,
  ];
  return (
    <>
      <p>
        {w.readAs} {how.join(', ')}.
      </p>
      {oddLineCount > 0 && (
        <Notice kind="warning" text={w.oddLines(formatNumber(oddLineCount, lang), oddLines.join(', '))} />
      )}
    </>
  );
}

/** Warns that the same file was imported before. */
export function SameFile({ visit, before }: { visit: Visit; before: EarlierImport | null }): VNode | null {
  if (before === null) return null;
  const text = importWords.sameFile[visit.lang](before.number, formatDay(before.at, visit.lang));
  return <Notice kind="info" text={<a href={visit.href(`/acteurs/imports/${before.id}`)}>{text}</a>} />;
}

/** How to lay out a file of facts, with its template. */
export function FactsLayouts({ visit }: { visit: Visit }): VNode {
  const w = inLang(factImportWords, visit.lang);
  return (
    <p>
      {w.layouts} <a href={visit.href('/acteurs/faits-entreprises/modele.csv')}>{w.template}</a>
    </p>
  );
}
