// Asks about the rows that would count as active companies, and may be closed ones, schools or laboratories.
import type { Said } from '#kit/base/i18n.ts';
import { firstDistinct, withPauses } from '#kit/base/sequence.ts';
import { plainWords } from '#kit/base/text.ts';
import { saysNothing } from '#kit/base/unknown-words.ts';
import { columnName } from '#kit/imports/answers.ts';
import { testedMax } from '#kit/imports/column-values.ts';
import { type ImportQuestion, questionName } from '#kit/imports/questions.ts';
import type { Review } from '#kit/imports/review.ts';
import type { ChosenRows } from '#kit/imports/rows.ts';
import type { Choices } from '#kit/imports/target.ts';
import { bought, closed, otherStatus, statusHeading } from '#register/actors/core/status.rules.ts';
import { isCompanyKind } from '#register/actors/figures/data/fact.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { shareOf } from '../proposals/samples.rules.ts';
import { namesAcademic } from './words.rules.ts';

const words = {
  closed: (column: string, values: string): Said => ({
    fr: `Dans la colonne ${column}, « ${values} » désigne-t-il une organisation fermée ?`,
    en: `In column ${column}, does “${values}” mean that the organisation has closed?`,
  }),
  closedHint: {
    fr: 'Les lignes mises de côté ne comptent pas comme fermées dans « Ce que sont devenues les entreprises » : le taux de survie sera trop élevé. Pour les compter, donnez leur année de fermeture dans une colonne « Fin d’activité ».',
    en: 'Rows set aside do not count as closed in “What became of the companies”, so the survival rate will be too high. To count them, give their closing year in an “Active until” column.',
  },
  bought: (column: string): Said => ({
    fr: `La colonne ${column} cite des rachats, que cet import n’enregistre pas : ces entreprises ne compteront pas comme rachetées dans « Ce que sont devenues les entreprises ». Importez ensuite un fichier de levées de fonds et de chiffres, avec les colonnes Entreprise, Type (« Rachat ») et Date.`,
    en: `Column ${column} mentions acquisitions, which this import does not record: these companies will not count as bought in “What became of the companies”. Afterwards, import a file of funding and figures with the columns Company, Type (“Acquisition”) and Date.`,
  }),
  leave: {
    fr: 'Oui : mettre de côté ces lignes, sauf si elles datent la fermeture',
    en: 'Yes: set these rows aside, unless they give a closing date',
  },
  keep: { fr: 'Non : les importer comme les autres', en: 'No: import them like the others' },
  academic: {
    fr: 'Ces noms sont-ils ceux d’écoles ou de laboratoires ?',
    en: 'Are these the names of schools or laboratories?',
  },
  apart: { fr: 'Oui : ne pas les compter parmi les entreprises', en: 'Yes: do not count them as companies' },
  companies: { fr: 'Non : leur donner le type par défaut', en: 'No: give them the default type' },
} as const;

const closedOrCode = new RegExp(`^[cf]$|${closed.source}`);
/** These may also describe a membership. */
const inactive = /^(?:inacti(?:f|ve)s?|en sommeil|dormante?|arretee?)$/;
const active = /^(?:is |est )?(?:acti(?:f|ve)|en activite|operating)$/;
const statusesMax = 30;

type Column = Pick<MappedColumn, 'index' | 'heading'>;

/** Whether a cell surely says that its organisation has closed. Both texts are in plain words. */
export function saysClosed(heading: string, cell: string): boolean {
  return closed.test(cell) && !otherStatus.test(heading);
}

/** A status records no acquisition, so the page says how to import them. */
export function acquisitionNotes({ choices, rows }: Review): Said[] {
  const column = choices.columns.find(
    ({ field, index, heading }) =>
      (field === null || field.startsWith('column:')) &&
      statusHeading.test(plainWords(heading)) &&
      firstDistinct(rows.filled(index), statusesMax).some((cell) => bought.test(plainWords(cell))),
  );
  return column ? [words.bought(columnName(column))] : [];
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

function closedQuestion({ index, heading }: Column): string {
  return questionName('closed', index, heading);
}

const academicQuestion: ImportQuestion = {
  name: 'academicNames',
  label: words.academic,
  options: [
    { value: 'yes', label: words.apart },
    { value: 'no', label: words.companies },
  ],
  suggested: 'yes',
};

export async function askWhoCounts({
  choices: { columns, answers },
  rows,
  questions,
}: Review): Promise<void> {
  const at = (name: string): number => columns.findIndex(({ field }) => field === name);
  if (at('slug') >= 0) return;
  for await (const column of withPauses(
    columns.filter(({ field }) => field === null || field.startsWith('column:')),
  )) {
    const { values, isSure } = closedValues(column, rows);
    if (values.length === 0) continue;
    const written = firstDistinct(rows.filled(column.index), statusesMax);
    questions.ask({
      name: closedQuestion(column),
      label: words.closed(
        columnName(column),
        values.map((one) => written.find((cell) => plainWords(cell) === one)).join(', '),
      ),
      hint: words.closedHint,
      options: (['leave', 'keep'] as const).map((value) => ({ value, label: words[value] })),
      suggested: isSure ? 'leave' : 'keep',
      remembered: true,
    });
  }
  if (!isCompanyKind(answers['kind']?.split('.')[0] ?? '')) return;
  const [nameAt, kindAt] = [at('name'), at('kind')];
  for await (const { cells } of withPauses(rows)) {
    const name = cells[nameAt] ?? '';
    if (!cells[kindAt] && namesAcademic(name))
      questions.ask(academicQuestion, name.slice(0, 80).toWellFormed());
  }
}

/** A column with the answers that the planner needs. */
export function withWhoCounts(column: MappedColumn, { answers }: Choices, rows: ChosenRows): MappedColumn {
  if (column.field === 'name' && answers[academicQuestion.name] === 'yes')
    return { ...column, findsAcademics: true };
  return answers[closedQuestion(column)] === 'leave'
    ? { ...column, closedValues: closedValues(column, rows).values }
    : column;
}
