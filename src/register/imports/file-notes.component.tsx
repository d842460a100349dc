import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { choiceWords } from '#kit/imports/messages.ts';
import { LeftOut } from '#kit/imports/preview-rows.tsx';
import type { Choices } from '#kit/imports/target.ts';
import { unitRow } from '#kit/imports/units.ts';
import type { SheetsSeen } from '#kit/tables/read-sheets.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { importWords } from '#register/actors/sources/messages.ts';
import { factImportWords } from './facts.messages.ts';
import type { EarlierImport, ImportNow } from './queries.ts';

/** How a file was understood: encoding, separator and sheets. */
export function FileNotes({ lang, seen }: { lang: Lang; seen: SheetsSeen }) {
  const w = inLang(importWords, lang);
  const { encoding, separator } = seen.notes;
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
    <p>
      {w.readAs} {how.join(', ')}.
    </p>
  );
}

interface LeftOutProps {
  readonly lang: Lang;
  readonly one: ImportNow | null;
  readonly choices: Choices | null;
}

/** The columns, titles and filtered rows that a previewed or applied import does not read. */
export function FileLeftOut({ lang, one, choices }: LeftOutProps): VNode | null {
  if (!one?.judged || choices === null) return null;
  const { headerLine } = choices;
  // The file of an import with contacts is not kept: its unread columns are still named.
  const sheet = one.seen.sheets.find(({ name }) => name === choices.sheet) ?? {
    name: choices.sheet,
    hidden: false,
    head: [],
    rowCount: 1,
  };
  const above =
    sheet.head.filter(({ line }) => line <= headerLine).length + (unitRow(sheet.head, headerLine) ? 1 : 0);
  const read = Object.values(one.judged.counts).reduce((sum, count) => sum + count, 0);
  const filteredOut = choices.columns.some(({ keep }) => keep) ? sheet.rowCount - above - read : 0;
  return (
    <>
      {one.state === 'draft' && <FileNotes lang={lang} seen={one.seen} />}
      <LeftOut lang={lang} sheet={sheet} choices={choices} filteredOut={filteredOut} />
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
