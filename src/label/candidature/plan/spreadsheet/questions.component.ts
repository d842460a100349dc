// Reads a spreadsheet against a plan, and words what it asks.
import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { unguarded } from '#kit/formats/csv.ts';
import type { Form } from '#kit/http/form.ts';
import { type AskedQuestion, Questions, questionName } from '#kit/imports/questions.ts';
import { openSheets } from '#kit/tables/read-sheets.ts';
import { columnLetters, SheetFault, type SheetRow } from '#kit/tables/sheet.ts';
import type { TextFormat } from '#kit/tables/text-format.ts';
import { type PlanChange, type PlanDraft, type PlanFault, planFaults } from '../draft.rules.ts';
import { fundingStateNames } from '../state-names.rules.ts';
import { type Asker, type Doubt, FileRefusal, type LeftOut, type Place } from './doubts.rules.ts';
import { importChanges } from './merge.rules.ts';
import { spreadsheetWords } from './messages.ts';
import { answerWords, doubtWords } from './questions.messages.ts';
import { isCerfaSheet, readFilePlan } from './read.rules.ts';
import type { FileSheet } from './tables.rules.ts';

const rowsMax = 2000;
const cellsMax = 60_000;

/** A table copied from a text has bold marks, and rules between its rows. */
function withoutMarkup(row: SheetRow): SheetRow {
  const cells = row.cells.map((cell) => unguarded(cell.replace(/^\*\*(.*)\*\*$|^#+ (.*)/s, '$1$2')));
  return { ...row, cells: cells.every((cell) => /^(?:[-:= ]*|```\w*)$/.test(cell)) ? [] : cells };
}

/** Throws `UnknownEncoding`, a `SheetFault` or a `FileRefusal`. */
export async function readFileSheets(bytes: Uint8Array, format: TextFormat = {}): Promise<FileSheet[]> {
  const sheets: FileSheet[] = [];
  let rowCount = 0;
  let cellCount = 0;
  try {
    for (const sheet of await openSheets(bytes, format, rowsMax)) {
      if (isCerfaSheet(sheet.name)) continue;
      const rows: SheetRow[] = [];
      for await (const read of sheet.rows()) {
        const row = sheet.notes.separator === null ? read : withoutMarkup(read);
        const cells = row.cells
          .slice(0, row.cells.findLastIndex(Boolean) + 1)
          .map((cell) => cell.normalize('NFC'));
        rowCount += 1;
        cellCount += cells.length;
        if (rowCount > rowsMax || cellCount > cellsMax) throw new FileRefusal('TOO_LARGE');
        if (cells.length > 0) rows.push({ ...row, cells });
        if (sheet.hidden) break;
      }
      sheets.push({ name: sheet.name, isHidden: sheet.hidden, rows });
    }
  } catch (error) {
    throw error instanceof SheetFault && error.code === 'SHEET_TOO_MANY_ROWS'
      ? new FileRefusal('TOO_LARGE')
      : error;
  }
  return sheets;
}

export function placeText({ sheet, line, column }: Place, lang: Lang): string {
  return spreadsheetWords.place[lang](sheet, line, column === undefined ? '' : columnLetters(column + 1));
}

export function shortened(text: string): string {
  return text.length > 80 ? `${text.slice(0, 79).toWellFormed()}…` : text;
}

function inBoth(say: (lang: Lang) => string): Said {
  return { fr: say('fr'), en: say('en') };
}

function askerOf(questions: Questions, unread: Set<string>): Asker {
  const names: Readonly<Record<string, Said>> = { ...answerWords, ...fundingStateNames };
  return (doubt: Doubt, example) => {
    const { kind, place, texts = [], cents = [], options, labels, suggested, isFolded, accepts } = doubt;
    const name = questionName(kind, place ? placeText(place, 'fr') : '', ...texts);
    const amounts = (lang: Lang): string[] => cents.map((one) => formatAmount(BigInt(one), lang));
    const answer = questions.ask(
      {
        name,
        label: inBoth((lang) => doubtWords[kind][lang](...texts.map(shortened), ...amounts(lang))),
        hint: place && inBoth((lang) => `(${placeText(place, lang)})`),
        options: (options ?? []).map((value) => ({
          value,
          label: names[value] ?? inBoth(() => labels?.get(value) ?? value),
        })),
        isText: options === undefined,
        suggested,
        isFolded: isFolded && suggested !== undefined,
      },
      example && shortened(example),
    );
    if (answer === undefined || (accepts?.(answer) ?? true)) return answer;
    unread.add(name);
    return undefined;
  };
}

export interface Reading {
  readonly asked: readonly AskedQuestion[];
  /** The questions whose typed answer cannot be read. */
  readonly unread: ReadonlySet<string>;
  /** Until then, `changes` are incomplete. */
  readonly isAnswered: boolean;
  readonly changes: readonly PlanChange[];
  readonly faults: readonly PlanFault[];
  readonly leftOut: readonly LeftOut[];
}

/** Throws a `FileRefusal`. `answers` is the form of the page that asked. */
export function readAgainstPlan(
  sheets: readonly FileSheet[],
  before: PlanDraft,
  newId: (name: string) => string,
  answers?: Form,
): Reading {
  const questions = new Questions(answers);
  const unread = new Set<string>();
  const ask = askerOf(questions, unread);
  const isAnswered = (): boolean =>
    unread.size === 0 && questions.asked.every(({ answer }) => answer !== undefined);
  const file = readFilePlan(sheets, ask);
  // Which lines the file lacks is only known once it is read whole.
  const isWhole = isAnswered();
  const askMerging: Asker = (doubt, example) =>
    isWhole || !/^(missing|action)$/.test(doubt.kind) ? ask(doubt, example) : undefined;
  const changes = importChanges(file, { before, ask: askMerging, newId });
  const faults = planFaults(before, changes);
  return { asked: questions.asked, unread, isAnswered: isAnswered(), changes, faults, leftOut: file.leftOut };
}
