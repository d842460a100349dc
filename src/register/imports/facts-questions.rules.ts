// What a file of facts is asked beyond its columns: its type, its year, its amounts, and which company a name means.
import type { Said } from '#kit/base/i18n.ts';
import { withPauses } from '#kit/base/sequence.ts';
import { tidyValue } from '#kit/base/text.ts';
import { TextCounts } from '#kit/base/text-counts.ts';
import { unguarded } from '#kit/formats/csv.ts';
import { yearsOfHeading } from '#kit/imports/periods.ts';
import type { Review } from '#kit/imports/review.ts';
import type { ActorClues, FoundActor } from '../actors/name-index.rules.ts';
import { type FactType, factTypes, isYearly } from '../figure-data/fact.rules.ts';
import { askYear } from './facts/year-question.rules.ts';
import { companyQuestion } from './facts-plan.rules.ts';
import { factsQuestions, isFactType } from './facts-target.rules.ts';
import { withYear } from './new-columns.rules.ts';

const words = {
  company: (name: string): Said => ({
    fr: `Quelle entreprise est « ${name} » ?`,
    en: `Which company is “${name}”?`,
  }),
  noCompany: { fr: 'Aucune : ne pas importer ses lignes', en: 'None: do not import its rows' },
  amounts: { fr: 'Où sont les montants ?', en: 'Where are the amounts?' },
  amountsHint: {
    fr: 'S’ils sont dans une colonne, choisissez-la ci-dessous.',
    en: 'If they are in a column, choose it below.',
  },
  factType: { fr: 'Type des données', en: 'Entry type' },
  factTypeHint: {
    fr: 'Cette information ne figure dans aucune des colonnes choisies.',
    en: 'None of the selected columns contains this information.',
  },
  amountsUndisclosed: { fr: 'Ils ne sont pas communiqués', en: 'They are undisclosed' },
} as const;

function askType({ sheet, choices, questions }: Review): string {
  const has = (field: string): boolean => choices.columns.some((one) => one.field === field);
  const isDoubtful = factsQuestions(sheet, choices).type;
  if (!isDoubtful && (!has('value') || has('type') || has('kind'))) return '';
  const answer = questions.ask({
    name: 'factType',
    label: words.factType,
    hint: words.factTypeHint,
    options: Object.entries(factTypes).map(([value, label]) => ({ value, label })),
    suggested: isDoubtful ? undefined : 'round',
  });
  return answer ?? '';
}

/** The rest of a longer list are left out, and named in the preview. */
const companiesAskedMax = 50;

async function askCompanies(
  { choices, rows, questions }: Review,
  find: (clues: ActorClues) => FoundActor,
): Promise<void> {
  const places = new Map(choices.columns.map(({ field, index }) => [field, index]));
  const met = new TextCounts();
  let count = 0;
  for await (const { cells } of withPauses(rows)) {
    const cell = (field: string): string => unguarded(tidyValue(cells[places.get(field) ?? -1] ?? ''));
    const clues = {
      name: cell('company'),
      siren: cell('siren'),
      website: cell('website'),
      email: cell('email'),
    };
    const key = Object.values(clues).join('\n');
    if (cell('slug') !== '' || met.add(key) > 0) continue;
    const { actor, candidates } = find(clues);
    // A wrong SIREN is a fault of the row.
    if (actor !== null || candidates.every((one) => clues.siren !== '' && one.sirens.length > 0)) continue;
    const options = candidates.slice(0, 20).map(({ slug, name, sirens, websites = [] }) => {
      const text = `${name} (${[`/acteurs/${slug}`, ...sirens, ...websites].join(', ')})`;
      return { value: slug, label: { fr: text, en: text } };
    });
    questions.ask({
      name: companyQuestion(cell),
      label: words.company(Object.values(clues).filter(Boolean).join(', ').slice(0, 150).toWellFormed()),
      options: [...options, { value: '-', label: words.noCompany }],
      released: '-',
    });
    count += 1;
    if (count === companiesAskedMax) return;
  }
}

export async function askAboutFacts(
  review: Review,
  thisYear: number,
  find: (clues: ActorClues) => FoundActor,
): Promise<Review> {
  const { sheet, choices, questions } = review;
  const factType = askType(review);
  const year = isYearly(factType as FactType) ? {} : askYear(review, thisYear);
  const answers = { ...choices.answers, ...year, factType };
  if (factsQuestions(sheet, { ...choices, answers }).undisclosed)
    questions.ask({
      name: 'undisclosed',
      label: words.amounts,
      hint: words.amountsHint,
      options: [{ value: 'yes', label: words.amountsUndisclosed }],
    });
  const hasDates = choices.columns.some(
    ({ field }) => field === 'date' || field === 'year' || field === 'month',
  );
  const columns = choices.columns.map((column) => {
    const { field, heading } = column;
    const isFigure = isFactType(field) || (field === 'value' && isYearly(answers.factType as FactType));
    const isUndated = isFigure && !hasDates && yearsOfHeading(heading).length === 0;
    return isUndated ? withYear(column, thisYear, questions.ask, false) : column;
  });
  await askCompanies(review, find);
  return { ...review, choices: { ...choices, columns, answers } };
}
