import type { Said } from '#kit/base/i18n.ts';
import { lacksYear } from '#kit/dates/parse-date.ts';
import { yearOfTitles, yearsOfHeading } from '#kit/imports/periods.ts';
import type { Review } from '#kit/imports/review.ts';
import { textsAround } from '#kit/imports/units.ts';
import { monthsYearField } from '../facts-table.rules.ts';
import { monthRestarts, monthsRestartField } from './month-order.rules.ts';

const words = {
  year: { fr: 'De quelle année sont ces opérations ?', en: 'In which year did these deals take place?' },
  hint: {
    fr: 'Elle s’applique aux lignes dont la date n’a pas d’année.',
    en: 'It applies to the rows whose date has no year.',
  },
  unknown: {
    fr: 'Année inconnue : ne pas importer ces lignes',
    en: 'Year unknown: do not import these rows',
  },
  restart: (line: string): Said => ({
    fr: `Les mois recommencent à la ligne ${line}. L’année change-t-elle ?`,
    en: `The months start again at line ${line}. Does the year change?`,
  }),
  otherYear: {
    fr: 'Oui : l’année choisie est celle des premières lignes',
    en: 'Yes: the chosen year is that of the first rows',
  },
  sameYear: {
    fr: 'Non : toutes ces lignes sont de la même année',
    en: 'No: all these rows are of the same year',
  },
} as const;

const yearsOffered = 30;
const cellsTested = 200;

/** Asks once for the year of a file that gives months alone, or that only its title dates. Answers what to add to its answers. */
export async function askYear(
  { sheet, choices, rows, questions }: Review,
  thisYear: number,
): Promise<Record<string, string>> {
  const [date, month, year, value] = ['date', 'month', 'year', 'value'].map((name) =>
    choices.columns.find(({ field }) => field === name),
  );
  if (year || yearsOfHeading(value?.heading ?? '').length > 0) return {};
  const dated = date ?? month;
  const stated = yearOfTitles([dated?.heading ?? '']) ?? yearOfTitles(textsAround(sheet, choices.headerLine));
  const isYearless = (cell: string): boolean => lacksYear(cell) || (!date && /^\d\d?$/.test(cell));
  const isNeeded = dated ? rows.filled(dated.index).slice(0, cellsTested).some(isYearless) : value && stated;
  if (!isNeeded) return {};
  const years = Array.from({ length: yearsOffered }, (_, back) => String(thisYear - back));
  const answer = questions.ask({
    name: monthsYearField,
    label: words.year,
    hint: words.hint,
    options: [
      ...years.map((one) => ({ value: one, label: { fr: one, en: one } })),
      { value: '', label: words.unknown },
    ],
    suggested: years.find((one) => one === stated),
  });
  const restarts = answer === '' ? undefined : await monthRestarts(choices, rows);
  if (restarts)
    questions.ask({
      name: monthsRestartField,
      label: words.restart(restarts.lines.slice(0, 10).join(', ')),
      options: [
        { value: 'yes', label: words.otherYear },
        { value: 'no', label: words.sameYear },
      ],
    });
  return answer ? { [monthsYearField]: answer } : {};
}
