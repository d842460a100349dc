// What a file of facts is asked beyond its columns: its type, its year, its amounts, and which company a name means.

import type { Said } from '#kit/base/i18n.ts';
import { withPauses } from '#kit/base/sequence.ts';
import { tidyValue } from '#kit/base/text.ts';
import { TextCounts } from '#kit/base/text-counts.ts';
import { unguarded } from '#kit/formats/csv.ts';
import { yearsOfHeading } from '#kit/imports/periods.ts';
import type { Review } from '#kit/imports/review.ts';
import { withoutNameLinks } from '#kit/imports/rows.ts';
import { isSummaryRow } from '#kit/tables/layout.ts';
import type { ActorClues, FoundActor } from '#register/actors/actors/known-actor.rules.ts';
import { type FactType, factTypes, isYearly } from '#register/actors/figures/data/fact.rules.ts';
import { namesBuyers } from './facts/acquisitions.rules.ts';
import { companyQuestion, namesNoCompany } from './facts/find-company.rules.ts';
import {
  anotherCompany,
  askNewCompanies,
  candidatesOffered,
  countCompany,
  mayBeUnlisted,
  type NewCompanyCounts,
  noCompanies,
  undecidedCompany,
} from './facts/new-companies.rules.ts';
import {
  likelyCompany,
  localSiteAnswer,
  type RowCompany,
  rowCompany,
  type TownContext,
} from './facts/row-company.rules.ts';
import { askSmallRounds } from './facts/small-rounds.rules.ts';
import { askYear } from './facts/year-question.rules.ts';
import { factsQuestions, holdsFacts } from './facts-target.rules.ts';
import { columnsOf, locationReader } from './perimeter/questions.rules.ts';
import type { RowLocation } from './perimeter/side.rules.ts';
import { withYear } from './proposals/figure-years.rules.ts';

const words = {
  company: (name: string): Said => ({
    fr: `Quelle entreprise est « ${name} » ?`,
    en: `Which company is “${name}”?`,
  }),
  otherTown: {
    fr: 'L’annuaire la situe dans une autre commune.',
    en: 'The directory has it in another town.',
  },
  localSite: {
    fr: 'La même, qui n’a ici qu’un site local : ses levées et son effectif total ne comptent pas dans le territoire',
    en: 'The same, with only a local site here: its funding and total headcount do not count in the territory',
  },
  noCompany: { fr: 'Aucune : ne pas importer ses lignes', en: 'None: do not import its rows' },
  another: {
    fr: 'Une autre, qui n’est pas dans l’annuaire',
    en: 'Another one, which is not in the directory',
  },
  undecided: {
    fr: 'Je ne sais pas : la traiter comme une autre, et vérifier ce doublon plus tard',
    en: 'Not sure: treat it as another one, and check this duplicate later',
  },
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
    suggested: namesBuyers(choices.columns) ? 'exit' : isDoubtful ? undefined : 'round',
  });
  return answer ?? '';
}

/** The rest of a longer list are taken as unlisted if they may be, else left out and named in the preview. */
const companiesAskedMax = 50;

interface Doubt {
  readonly cell: (field: string) => string;
  readonly found: RowCompany;
  readonly place: RowLocation | undefined;
}

/** Only another town is reason enough to record, unasked, that two companies are not one. */
function suggestedCompany({ cell, found, place }: Doubt, isShown: boolean): string | undefined {
  const { candidates, otherTown, mayBeSite } = found;
  const [name, website] = [cell('company'), cell('website')];
  if (!mayBeUnlisted(name, website, found))
    return mayBeSite && isShown ? `${localSiteAnswer}${candidates[0]?.slug}` : undefined;
  if (otherTown) return anotherCompany;
  if (!isShown) return undecidedCompany;
  return likelyCompany(name, website, found, place)?.slug ?? undecidedCompany;
}

/** A listed company or a local site is preselected only on a page that shows the question. */
function askCompany(
  { questions }: Review,
  { cell, found, place }: Doubt,
  isShown: boolean,
): string | undefined {
  const { candidates, otherTown, mayBeSite } = found;
  const site = `${localSiteAnswer}${candidates[0]?.slug}`;
  const options = candidates.slice(0, candidatesOffered).map(({ slug, name, sirens, websites = [] }) => {
    const text = `${name} (${[`/acteurs/${slug}`, ...sirens, ...websites].join(', ')})`;
    return { value: slug, label: { fr: text, en: text } };
  });
  const said = [...['company', 'siren', 'website', 'email'].map(cell), place?.text]
    .filter(Boolean)
    .join(', ');
  const mayBeNew = mayBeUnlisted(cell('company'), cell('website'), found);
  const mayBeAnother = mayBeNew || (otherTown && !(cell('siren') && candidates[0]?.sirens.length));
  return questions.ask({
    name: companyQuestion(cell, found, place),
    label: words.company(said.slice(0, 150).toWellFormed()),
    ...(otherTown && { hint: words.otherTown, remembered: true }),
    options: [
      ...options,
      ...(mayBeSite ? [{ value: site, label: words.localSite }] : []),
      ...(mayBeAnother ? [{ value: anotherCompany, label: words.another }] : []),
      ...(mayBeNew && !otherTown ? [{ value: undecidedCompany, label: words.undecided }] : []),
      { value: '-', label: words.noCompany },
    ],
    suggested: suggestedCompany({ cell, found, place }, isShown),
  });
}

/** Answers the companies that would be new, by where their rows put them. */
async function askCompanies(
  review: Review,
  find: (clues: ActorClues) => FoundActor,
  isShown: boolean,
  towns: TownContext | undefined,
): Promise<NewCompanyCounts> {
  const locate = towns && locationReader(columnsOf(review), towns.perimeter.codes);
  const places = new Map(review.choices.columns.map(({ field, index }) => [field, index]));
  const [met, names] = [new TextCounts(), new TextCounts()];
  const unlisted = noCompanies();
  const bySide = {
    inside: noCompanies(),
    outside: noCompanies(),
    unread: noCompanies(),
    none: noCompanies(),
  };
  const countNew = (name: string, { side }: Pick<RowLocation, 'side'> = { side: 'none' }): void => {
    if (names.add(`${side} ${name.toLowerCase()}`) === 0) countCompany(bySide[side], name);
  };
  const doubts: Doubt[] = [];
  for await (const row of withPauses(review.rows)) {
    const { cells } = row;
    const place = locate?.(row);
    const cell = (field: string): string =>
      unguarded(tidyValue(withoutNameLinks(cells[places.get(field) ?? -1] ?? '')));
    const clues = {
      name: cell('company'),
      siren: cell('siren'),
      website: cell('website'),
      email: cell('email'),
    };
    if (met.add([...Object.values(clues), place?.text].join('\n')) > 0) continue;
    const found = rowCompany(find, { ...clues, isCompany: true }, place, towns);
    if (found.actor !== null || isSummaryRow(cells)) continue;
    if (namesNoCompany(clues.name, clues.siren)) continue;
    const mayBeNew = mayBeUnlisted(clues.name, clues.website, found);
    if (mayBeNew && names.add(clues.name.toLowerCase()) === 0) countCompany(unlisted, clues.name);
    // A wrong SIREN is a fault of the row.
    const isDoubtful =
      found.otherTown || found.candidates.some((one) => clues.siren === '' || one.sirens.length === 0);
    if (isDoubtful && cell('slug') === '' && doubts.length < companiesAskedMax)
      doubts.push({ cell, found, place });
    else if (mayBeNew) countNew(clues.name, place);
  }
  askNewCompanies(review, unlisted, isShown);
  const others = doubts.filter((doubt) =>
    [anotherCompany, undecidedCompany].includes(askCompany(review, doubt, isShown) ?? ''),
  );
  for (const { cell, place } of others) countNew(cell('company'), place);
  // Where no other company is new, this answer raises that question.
  askNewCompanies(
    review,
    { count: others.length, examples: others.slice(0, 3).map(({ cell }) => cell('company')) },
    isShown,
  );
  return bySide;
}

/** `isShown` is false when a form was sent, which may lead straight to the preview. */
export async function askAboutFacts(
  review: Review,
  thisYear: number,
  find: (clues: ActorClues) => FoundActor,
  isShown = true,
  towns?: TownContext,
): Promise<Review & { readonly companies: NewCompanyCounts }> {
  const { sheet, choices, questions } = review;
  const factType = askType(review);
  const year = isYearly(factType as FactType) ? {} : await askYear(review, thisYear);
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
    const isFigure = holdsFacts(field) || (field === 'value' && isYearly(answers.factType as FactType));
    const isUndated = isFigure && !hasDates && yearsOfHeading(heading).length === 0;
    return isUndated ? withYear(column, thisYear, questions.ask) : column;
  });
  await askSmallRounds({ ...review, choices: { ...choices, answers } });
  const companies = await askCompanies({ ...review, choices: { ...choices, answers } }, find, isShown, towns);
  return { ...review, companies, choices: { ...choices, columns, answers } };
}
