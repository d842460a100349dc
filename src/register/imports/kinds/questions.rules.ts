// Asks about the rows that would count as active companies, and may be closed or bought ones.
import type { Said } from '#kit/base/i18n.ts';
import { firstDistinct, withFewerRepeats, withPauses } from '#kit/base/sequence.ts';
import { plainWords } from '#kit/base/text.ts';
import { saysNothing } from '#kit/base/unknown-words.ts';
import { columnName } from '#kit/imports/answers.ts';
import { testedMax } from '#kit/imports/column-values.ts';
import { questionName } from '#kit/imports/questions.ts';
import type { Review } from '#kit/imports/review.ts';
import type { ChosenRows } from '#kit/imports/rows.ts';
import type { Choices } from '#kit/imports/target.ts';
import { closed, mayGiveStatus, otherStatus, outcomeIn } from '#register/actors/core/status.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { shareOf } from '../proposals/samples.rules.ts';

const words = {
  closed: (column: string, values: string): Said => ({
    fr: `Dans la colonne ${column}, « ${values} » désigne-t-il une organisation fermée ?`,
    en: `In column ${column}, does “${values}” mean that the organisation has closed?`,
  }),
  closedHint: {
    fr: 'Les lignes mises de côté ne comptent pas comme fermées dans « Ce que sont devenues les entreprises » : le taux de survie sera trop élevé. Pour les compter, donnez leur année de fermeture dans une colonne « Fin d’activité ».',
    en: 'Rows set aside do not count as closed in “What became of the companies”, so the survival rate will be too high. To count them, give their closing year in an “Active until” column.',
  },
  bought: (column: string, values: string): Said => ({
    fr: `Dans la colonne ${column}, « ${values} » désigne une entreprise rachetée. Faut-il encore la compter ?`,
    en: `In column ${column}, “${values}” means that the company was bought. Should it still count?`,
  }),
  boughtHint: {
    fr: 'Cet import n’enregistre pas les rachats. Pour qu’ils comptent dans « Ce que sont devenues les entreprises », importez ensuite un fichier de levées de fonds et de chiffres, avec les colonnes Entreprise, Type (« Rachat ») et Date.',
    en: 'This import does not record acquisitions. To count them in “What became of the companies”, import a file of funding and figures afterwards, with the columns Company, Type (“Acquisition”) and Date.',
  },
  leave: {
    fr: 'Oui : mettre de côté ces lignes, sauf si elles datent la fermeture',
    en: 'Yes: set these rows aside, unless they give a closing date',
  },
  keep: { fr: 'Non : les importer comme les autres', en: 'No: import them like the others' },
  leaveBought: { fr: 'Non : mettre de côté ces lignes', en: 'No: set these rows aside' },
  keepBought: { fr: 'Oui : elle reste en activité', en: 'Yes: it is still active' },
} as const;

const closedOrCode = new RegExp(`^[cf]$|${closed.source}`);
/** These may also describe a membership. */
const inactive =
  /^(?:inacti(?:f|ve)s?|en sommeil|dormante?|arretee?|(?:en )?redressement(?: judiciaire)?|insolvent)$/;
const active = /^(?:is |est )?(?:acti(?:f|ve)|en activite|operating)$/;
const statusesMax = 30;
const valuesNamed = 5;

type Column = Pick<MappedColumn, 'index' | 'heading'>;

/** Whether a cell surely says that its organisation has closed. Both texts are in plain words. */
export function saysClosed(heading: string, cell: string): boolean {
  return closed.test(cell) && !otherStatus.test(heading);
}

/** The values of a column that say so, in plain words. Sirene writes A for active, C for ceased and F for closed. */
function closedValues({ index, heading }: Column, rows: ChosenRows): { values: string[]; isSure: boolean } {
  const all = firstDistinct(rows.filled(index), statusesMax + 1).map(plainWords);
  const title = plainWords(heading);
  const those = (pattern: RegExp, isSure: boolean): { values: string[]; isSure: boolean } => ({
    values: all.length > statusesMax ? [] : [...new Set(all.filter((one) => pattern.test(one)))],
    isSure: isSure && !otherStatus.test(title),
  });
  const said = rows
    .filled(index)
    .slice(0, testedMax)
    .filter((cell) => !saysNothing(cell));
  // Grades from A to E are no such codes.
  const isCoded =
    shareOf(said, (cell) => /^[acf]$/i.test(cell)) > 0.5 && !all.some((one) => /^[bde]$/.test(one));
  if (all.some((one) => closed.test(one))) return those(isCoded ? closedOrCode : closed, true);
  if (isCoded) return those(/^[cf]$/, /etat|statu|state/.test(title));
  if (closed.test(title)) return those(/^(?:oui|yes|true|vrai|x|1)$/, true);
  if (active.test(title)) return those(/^(?:non|no|false|faux|0)$/, /activite|operating/.test(title));
  return those(inactive, false);
}

interface Status {
  /** The prefix of its question. */
  readonly name: 'closed' | 'inactive' | 'bought';
  readonly values: readonly string[];
  readonly isSure: boolean;
}

/** A column's values that may keep a row from counting, by what they mean. */
function statusesOf(column: Column, rows: ChosenRows): Status[] {
  const title = plainWords(column.heading);
  const plain = closedValues(column, rows);
  const found = { closed: new Set<string>(), inactive: new Set<string>(), bought: new Set<string>() };
  for (const cell of mayGiveStatus(title) ? withFewerRepeats(rows.filled(column.index)) : []) {
    const value = plainWords(cell.slice(0, 200));
    const outcome = outcomeIn(title, value) ?? (inactive.test(value) ? 'inactive' : null);
    if (outcome) found[outcome].add(value);
  }
  const isSure = found.closed.size > 0;
  const statuses: Status[] = [
    {
      name: 'closed',
      values: plain.isSure || !isSure ? [...new Set([...plain.values, ...found.closed])] : [...found.closed],
      isSure: plain.isSure || isSure,
    },
    { name: 'bought', values: [...found.bought], isSure: false },
  ];
  const dormant = [...found.inactive].filter((one) => !statuses[0]?.values.includes(one));
  statuses.push({ name: 'inactive', values: dormant, isSure: false });
  return statuses.filter(({ values }) => values.length > 0);
}

export async function askWhoCounts({ choices: { columns }, rows, questions }: Review): Promise<void> {
  if (columns.some(({ field }) => field === 'slug')) return;
  const unread = columns.filter(({ field }) => field === null || field.startsWith('column:'));
  for await (const column of withPauses(unread))
    for (const { name, values, isSure } of statusesOf(column, rows)) {
      const written = values
        .slice(0, valuesNamed)
        .map((one) => rows.filled(column.index).find((cell) => plainWords(cell.slice(0, 200)) === one));
      const isBought = name === 'bought';
      questions.ask({
        name: questionName(name, column.index, column.heading),
        label: (isBought ? words.bought : words.closed)(
          columnName(column),
          written.join(', ') + (values.length > valuesNamed ? '…' : ''),
        ),
        hint: isBought ? words.boughtHint : words.closedHint,
        options: [
          { value: 'leave', label: isBought ? words.leaveBought : words.leave },
          { value: 'keep', label: isBought ? words.keepBought : words.keep },
        ],
        suggested: isSure ? 'leave' : 'keep',
        remembered: true,
      });
    }
}

/** A column with the values whose rows the team sets aside. */
export function withWhoCounts(column: MappedColumn, { answers }: Choices, rows: ChosenRows): MappedColumn {
  const isLeft = (name: string): boolean =>
    answers[questionName(name, column.index, column.heading)] === 'leave';
  if (!['closed', 'inactive', 'bought'].some(isLeft)) return column;
  const left = statusesOf(column, rows).filter(({ name }) => isLeft(name));
  return { ...column, closedValues: left.flatMap(({ values }) => values) };
}
