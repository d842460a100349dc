import { present } from '#kit/base/result.ts';
import { laterRefusalsField } from '#kit/imports/mail-refusals/subscribed-since.ts';
import { headerOf, headingsOf, likeness, proposeColumns, sampleRows, sheetOf } from '#kit/imports/propose.ts';
import type { Choices, ImportTarget } from '#kit/imports/target.ts';
import type { SheetHead } from '#kit/tables/read-sheets.ts';
import { fieldOfHeading, headingKey } from '#register/actors/model/import-fields.rules.ts';
import { duesQuestionPrefix } from './dues/columns.rules.ts';
import { monthsRestartField } from './facts/month-order.rules.ts';
import { smallRoundsField } from './facts/small-rounds.rules.ts';
import { factsTarget } from './facts-target.rules.ts';
import { perimeterFields } from './perimeter/questions.rules.ts';
import { correctedField, replacesField, versionsField } from './versions/replaced.rules.ts';

/** What the address asks for; anything else is suggested. */
export interface AskedReading {
  readonly sheet?: string | null;
  readonly headerLine?: number;
}

export interface Proposal<Earlier> {
  readonly sheet: SheetHead;
  readonly choices: Choices;
  /** The earlier choices that it follows. */
  readonly follows?: Earlier;
  /** They were made for the same headings. */
  readonly isSameList: boolean;
}

const likenessMin = 0.6;

/** How to read a file as `target`: as a file with the same headings or source was read, else as its headings suggest. */
export function proposeChoices<Earlier extends Choices & { readonly isSameSource: boolean }>(
  target: ImportTarget,
  sheets: readonly SheetHead[],
  asked: AskedReading = {},
  earlier: readonly Earlier[] = [],
): Proposal<Earlier> {
  const own = earlier.filter((one) => one.target === target.name);
  const fits = (one: Choices, sheet: SheetHead): boolean =>
    one.columns.length > 1 && likeness(headingsOf(sheet, one.headerLine), one) === 1;
  // The sheet and the header that were chosen last time, where this file has the same headings there.
  const usual = own.flatMap((one) => sheets.filter((sheet) => sheet.name === one.sheet && fits(one, sheet)));
  const sheet = present(sheetOf(target, sheets, asked.sheet ?? usual[0]?.name), 'a file has a sheet');
  const headerLine = headerOf(
    target,
    sheet,
    asked.headerLine || own.find((one) => fits(one, sheet))?.headerLine,
  );
  const headings = headingsOf(sheet, headerLine);
  // An export's headings are Totem's own, so what they meant in another list does not apply.
  const others = headings.some((heading) => fieldOfHeading(heading) === 'version') ? [] : own;
  const follows =
    own.find((one) => likeness(headings, one) === 1) ??
    others.find((one) => one.isSameSource) ??
    others.find((one) => likeness(headings, one) >= likenessMin);
  const columns = proposeColumns(target, sheet, headerLine, follows);
  const isSameList = follows !== undefined && likeness(headings, follows) === 1;
  // What a list is about, such as its members' kind, is not told by its headings alone.
  const followed = follows?.isSameSource && (target !== factsTarget || isSameList) ? follows.answers : {};
  // This file may hold prospects although the last one had none, so « all public » is not carried over.
  const answers = Object.fromEntries(
    Object.entries(followed)
      .filter(
        ([name]) =>
          ![
            replacesField,
            versionsField,
            correctedField,
            laterRefusalsField,
            smallRoundsField,
            monthsRestartField,
          ].includes(name),
      )
      .filter(([name, answer]) => name !== 'visibility' || (isSameList && answer !== 'public'))
      .filter(([name]) => !name.startsWith(duesQuestionPrefix))
      .filter(([name]) => isSameList || !perimeterFields.includes(name)),
  );
  const confidential = follows?.answers['confidential'];
  return {
    sheet,
    choices: {
      target: target.name,
      sheet: sheet.name,
      headerLine,
      columns,
      answers: confidential ? { ...answers, confidential } : answers,
    },
    follows,
    isSameList,
  };
}

/** Whether a tenth of the first rows name a company again, with another date and another amount. */
export function repeatsCompanies(sheet: SheetHead, { columns, headerLine }: Choices): boolean {
  const at = (name: string): number => columns.findIndex(({ field }) => field === name);
  const [company, value, date] = [at('company'), at('value'), at('date') < 0 ? at('year') : at('date')];
  const rows = sampleRows(sheet, headerLine)
    .map(({ cells }) => cells)
    .filter((cells) => cells[company] && cells[value] && cells[date]);
  const repeats = [
    ...Map.groupBy(rows, (cells) => cells[at('siren')] || headingKey(cells[company] ?? '')).values(),
  ].flatMap(([first, ...others]) =>
    others.filter((cells) => cells[date] !== first?.[date] && cells[value] !== first?.[value]),
  );
  return repeats.length > 0 && repeats.length * 10 >= rows.length;
}
