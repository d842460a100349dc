// « Référent » may head the organisation's contact, or the colleague who follows it. The second is kept in a private column.
import type { Said } from '#kit/base/i18n.ts';
import { columnName } from '#kit/imports/answers.ts';
import { repeatsFewNames } from '#kit/imports/column-values.ts';
import { type Ask, questionName } from '#kit/imports/questions.ts';
import type { ColumnChoice } from '#kit/imports/target.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import type { StoredRows } from '#kit/tables/stored-rows.ts';
import { fieldOfHeading, headingKey } from '../../model/import-fields.rules.ts';

export const followerWords = {
  question: (column: string): Said => ({
    fr: `Les mêmes noms reviennent dans la colonne ${column}. Qui sont ces personnes ?`,
    en: `The same names come back in column ${column}. Who are these people?`,
  }),
  colleagues: {
    fr: 'Des collègues qui suivent ces organisations : à garder dans une colonne privée',
    en: 'Colleagues who follow these organisations: keep them in a private column',
  },
  contacts: { fr: 'Des contacts de ces organisations', en: 'Contacts at these organisations' },
} as const;

const eitherSide = /\b(?:referente?s?|interlocut(?:eur|rice)s?|responsables?)\b/;
const testedRows = 200;

export function namesFollowers(
  heading: string,
  rows: readonly SheetRow[],
  index: number,
  nameAt: number,
): boolean {
  return eitherSide.test(headingKey(heading)) && repeatsFewNames(rows, index, nameAt);
}

/** Asks about a new private column whose heading is also a contact's. Any other answer than `contacts` leaves it private. */
export function askFollowers(columns: readonly ColumnChoice[], all: StoredRows, ask: Ask): ColumnChoice[] {
  const nameAt = columns.findIndex(({ field }) => field === 'name');
  return columns.map((column) => {
    const { index, heading, field, keep } = column;
    const isDoubtful = field?.endsWith(':new') && fieldOfHeading(heading) === 'contact_name';
    if (!isDoubtful || !namesFollowers(heading, all.slice(0, testedRows), index, nameAt)) return column;
    const answer = ask({
      name: questionName('followers', headingKey(heading)),
      label: followerWords.question(columnName(column)),
      options: (['colleagues', 'contacts'] as const).map((value) => ({ value, label: followerWords[value] })),
      suggested: 'colleagues',
    });
    return answer === 'contacts' ? { index, heading, keep, field: 'contact_name' } : column;
  });
}
