// The offer to create the companies of a file of facts that the directory lacks.
import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { saysNothing } from '#kit/base/unknown-words.ts';
import type { Review } from '#kit/imports/review.ts';
import { isAcronymOf, type KnownActor } from '#register/actors/actors/known-actor.rules.ts';
import { nameKey } from '#sirene/public.ts';
import type { RowSide } from '../perimeter/side.rules.ts';
import type { RowCompany } from './row-company.rules.ts';

export const newCompaniesField = 'newCompanies';
/** Set among the answers when nobody chose the one under `newCompaniesField`, which the list's next version must then not follow. */
export const unchosenCompaniesField = 'newCompaniesUnchosen';
/** The answer that a doubtful company is none of those listed. */
export const anotherCompany = '+';
/** The same, with the pair left for the inbox. */
export const undecidedCompany = '+?';
export const candidatesOffered = 20;

const words = {
  question: (count: number): Said => ({
    fr: `${counted(count, 'fr', 'entreprise de ce fichier n’est', 'entreprises de ce fichier ne sont')} pas dans l’annuaire. Faut-il ${count < 2 ? 'la' : 'les'} créer ?`,
    en: `${counted(count, 'en', 'company in this file is', 'companies in this file are')} not in the directory. Create ${count === 1 ? 'it' : 'them'}?`,
  }),
  hint: (examples: string): Said => ({
    fr: `Par exemple : ${examples}. Chacune est créée comme start-up, avec le site, la commune, les secteurs et le résumé que donne le fichier. Le choix de l’annuaire public les ajoute aussi aux organisations existantes qui n’en ont pas.`,
    en: `For example: ${examples}. Each is created as a startup, with the website, town, sectors and summary that the file gives. Choosing the public directory also adds them to existing organisations that have none.`,
  }),
  public: { fr: 'Oui, dans l’annuaire public', en: 'Yes, in the public directory' },
  team: { fr: 'Oui, pour l’équipe seulement', en: 'Yes, for the team only' },
  no: { fr: 'Non : ne pas importer ces lignes', en: 'No: do not import these rows' },
} as const;

/** Whether a row that names no listed company for certain may be about another: its name, website or town is not theirs. */
export function mayBeUnlisted(name: string, website: string, { candidates, otherTown }: RowCompany): boolean {
  if (otherTown) return otherTown === 'namesake';
  const differs = (one: KnownActor): boolean =>
    isAcronymOf(name, one) ||
    !one.names.some((own) => nameKey(own) === nameKey(name)) ||
    (website !== '' && Boolean(one.websites?.length));
  return !saysNothing(name) && candidates.every(differs);
}

/** A list of accounts may cover a whole country, and a confidential round must not put its company on show. */
function suggestion({ columns, answers }: Review['choices']): string {
  const has = (...names: readonly string[]): boolean =>
    columns.some(({ field }) => names.includes(field ?? ''));
  const type = answers['factType'] || 'round';
  const listsRounds = has('value', 'round', 'kind') && type === 'round';
  if (!listsRounds && type !== 'exit') return 'no';
  return answers['confidential'] || has('confidential') ? 'team' : 'public';
}

export interface CompanyCount {
  count: number;
  /** The first few names. */
  readonly examples: string[];
}

export type NewCompanyCounts = Readonly<Record<RowSide, CompanyCount>>;

const examplesMax = 3;

export function noCompanies(): CompanyCount {
  return { count: 0, examples: [] };
}

export function countCompany(counted: CompanyCount, name: string): void {
  counted.count += 1;
  if (counted.count <= examplesMax) counted.examples.push(name.slice(0, 60).toWellFormed());
}

/** Makes the question name only the companies that the other answers keep. With none, it goes: answers what to store instead. */
export function narrowNewCompanies(
  { questions }: Review,
  kept: readonly CompanyCount[],
): Record<string, string> {
  const count = kept.reduce((sum, one) => sum + one.count, 0);
  const examples = kept.flatMap((one) => one.examples).slice(0, examplesMax);
  const asked = questions.asked.find(({ name }) => name === newCompaniesField);
  if (count > 0) {
    questions.reword(newCompaniesField, {
      label: words.question(count),
      hint: words.hint(examples.join(', ')),
    });
    return { [unchosenCompaniesField]: '' };
  }
  questions.withdraw(newCompaniesField);
  if (asked?.answer && (!asked.isSuggested || asked.answer === 'team'))
    return { [newCompaniesField]: asked.answer };
  // Unlike a no, this lets the preview say that the rows are from elsewhere.
  return { [newCompaniesField]: 'team', [unchosenCompaniesField]: 'yes' };
}

/** `isShown`: the page is about to show the question. Otherwise only a no is preselected, so that nobody is created unseen. */
export function askNewCompanies(
  { choices, questions }: Review,
  { count, examples }: CompanyCount,
  isShown: boolean,
): void {
  if (count === 0) return;
  const suggested = suggestion(choices);
  questions.ask({
    name: newCompaniesField,
    label: words.question(count),
    hint: words.hint(examples.join(', ')),
    options: (['public', 'team', 'no'] as const).map((value) => ({ value, label: words[value] })),
    suggested: isShown || suggested === 'no' ? suggested : undefined,
  });
}
