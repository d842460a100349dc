// « Référent » may head the organisation's contact, or the colleague who follows it. The second is kept in a private column.
import type { Said } from '#kit/base/i18n.ts';
import { columnName } from '#kit/imports/answers.ts';
import { mostly, repeatsFewNames, samplesOf } from '#kit/imports/column-values.ts';
import { type Ask, questionName } from '#kit/imports/questions.ts';
import type { ColumnChoice } from '#kit/imports/target.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import type { StoredRows } from '#kit/tables/stored-rows.ts';
import { fieldOfHeading, headingKey } from '#register/actors/model/import-fields.rules.ts';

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
  const doubtful = columns.filter(
    ({ index, heading, field }) =>
      field?.endsWith(':new') && namesFollowers(heading, all.slice(0, testedRows), index, nameAt),
  );
  const contacts = doubtful.flatMap((column) => {
    if (fieldOfHeading(column.heading) !== 'contact_name') return [];
    const answer = ask({
      name: questionName('followers', headingKey(column.heading)),
      label: followerWords.question(columnName(column)),
      options: (['colleagues', 'contacts'] as const).map((value) => ({ value, label: followerWords[value] })),
      suggested: 'colleagues',
    });
    return answer === 'contacts' ? headingKey(column.heading) : [];
  });
  // « E-mail du référent » goes with « Référent ».
  return columns.map((column) => {
    const { index, heading, keep } = column;
    const side = eitherSide.exec(headingKey(heading))?.[0] ?? '';
    if (!doubtful.includes(column) || !contacts.some((name) => name.includes(side))) return column;
    const cells = samplesOf(all.slice(0, testedRows), index);
    const kind = contacts.includes(headingKey(heading))
      ? 'name'
      : (['email', 'phone'] as const).find((one) => mostly(one, cells));
    return kind ? { index, heading, keep, field: `contact_${kind}` } : column;
  });
}
