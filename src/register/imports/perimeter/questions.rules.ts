// Asks what becomes of a file's new organisations that are outside the perimeter, or have no town.

import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { recentResults } from '#kit/base/recent-results.ts';
import { withPauses } from '#kit/base/sequence.ts';
import { plainWords } from '#kit/base/text.ts';
import type { ImportQuestion } from '#kit/imports/questions.ts';
import { answeredChoices, type Review } from '#kit/imports/review.ts';
import { withoutNameLinks, withoutPageLinks } from '#kit/imports/rows.ts';
import type { Choices } from '#kit/imports/target.ts';
import { isSummaryRow } from '#kit/tables/layout.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import type { LocalRows, MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { mappedColumns } from '../actors-target.rules.ts';
import {
  type NewCompanyCounts,
  narrowNewCompanies,
  newCompaniesField,
} from '../facts/new-companies.rules.ts';
import { asActorColumns } from '../facts/profile-fields.rules.ts';
import { factsTarget } from '../facts-target.rules.ts';
import { withPlaceRoles } from '../places/columns.rules.ts';
import { rowPlace } from '../places/row.rules.ts';
import { cellsOf } from '../read-row.rules.ts';
import {
  areasOf,
  departmentsOfRow,
  leftOutAs,
  type RowLocation,
  type RowSide,
  rowSides,
  sideOfRow,
} from './side.rules.ts';

const words = {
  outside: (count: number): Said => ({
    fr: `${counted(count, 'fr', 'ligne est', 'lignes sont')} hors de votre périmètre. Que faut-il en faire ?`,
    en: `${counted(count, 'en', 'row is', 'rows are')} outside your territory. What do you want to do?`,
  }),
  noTown: (count: number): Said => ({
    fr: `${counted(count, 'fr', 'ligne n’a', 'lignes n’ont')} pas de commune reconnue. Ces organisations sont-elles de votre territoire ?`,
    en: `${counted(count, 'en', 'row has', 'rows have')} no recognised town. Are these organisations in your territory?`,
  }),
  hint: {
    fr: 'Les lignes des organisations déjà dans l’annuaire sont importées dans tous les cas.',
    en: 'Rows about organisations that are already in the directory are imported either way.',
  },
  noTownHint: {
    fr: 'Leur commune manque, est inconnue, ou a des homonymes, comme Valence : il faut alors un code postal ou un département. Un classement national en écarte moins, car il prend l’homonyme qui a quatre cinquièmes des habitants.',
    en: 'Their town is missing, is unknown, or has namesakes, like Valence: that takes a postcode or a département. A national ranking leaves out fewer, since it takes the namesake that has four fifths of the inhabitants.',
  },
  leaveOutside: {
    fr: 'Ne pas les importer (liste nationale ou régionale)',
    en: 'Leave them out (a national or regional list)',
  },
  keep: {
    fr: 'Les importer et les compter à part (adhérents situés ailleurs)',
    en: 'Import them and count them separately (members based elsewhere)',
  },
  local: { fr: 'Oui : compter celles dont la commune est vide', en: 'Yes: count those whose town is blank' },
  unknown: {
    fr: 'Probablement : les publier, sans les compter tant que leur commune est inconnue',
    en: 'Probably: publish them, but do not count them until their town is known',
  },
  team: {
    fr: 'Je ne sais pas : les réserver à l’équipe, qui pourra les publier',
    en: 'Not sure: keep them for the team, who can publish them later',
  },
  leave: { fr: 'Non : ne pas les importer', en: 'No: leave them out' },
} as const;

export const perimeterFields: readonly string[] = ['outside', 'noTown'];

/** Stored with the answers: `none` if the territory had no perimeter. */
const perimeterKey = 'perimeter';
const noPerimeter = 'none';
const noTownAnswers: readonly LocalRows['noTown'][] = ['local', 'unknown', 'team', 'leave'];

/** A namesake of a listed organisation may turn out to be new although nothing was asked: it is imported, and neither counted nor published without a town. */
export function chosenLocalRows(answers: Choices['answers']): LocalRows {
  if (answers[perimeterKey] === noPerimeter) return { outside: 'keep', noTown: 'local' };
  const { outside, noTown } = answers;
  return {
    outside: outside === 'leave' ? outside : 'keep',
    noTown: noTownAnswers.find((one) => one === noTown) ?? 'team',
  };
}

export interface PerimeterContext {
  readonly perimeter: readonly string[];
  /** The names of the file and of its source. */
  readonly title: string;
  isListed(name: string): boolean;
  /** For a file of facts. */
  readonly companies?: NewCompanyCounts | undefined;
  /** The page of columns was sent, so nobody has seen a suggestion that its answers raise. */
  readonly areColumnsSent?: boolean;
}

interface SideCount {
  rows: number;
  /** Those whose name the directory lacks, and the first of them. */
  unlisted: number;
  readonly examples: string[];
}

type Sides = Readonly<Record<RowSide, SideCount>>;

const placeFields = /^(?:commune|commune_code|postcode|department|address|city|country)$/;
const examplesMax = 3;

export function columnsOf({
  target,
  choices,
  rows,
}: Pick<Review, 'target' | 'choices' | 'rows'>): MappedColumn[] {
  if (target !== factsTarget) return mappedColumns(choices);
  return mappedColumns({ columns: withPlaceRoles(asActorColumns(choices.columns), rows, () => undefined) });
}

function isPlacing({ field, placeRole }: MappedColumn): boolean {
  return placeRole !== undefined || placeFields.test(field ?? '');
}

/** Tells where a row of the file is, without reading its other cells. */
export function locationReader(
  columns: readonly MappedColumn[],
  perimeter: readonly string[],
  largestShare?: number,
): (row: SheetRow) => RowLocation {
  const placing = columns.filter(isPlacing);
  const recent = recentResults<RowLocation>(5_000);
  return (row) =>
    recent(placing.map(({ index }) => row.cells[index]).join('\t'), () => {
      const cells = row.cells.map(withoutPageLinks);
      const cell = cellsOf({ line: row.line, cells }, placing, []);
      const place = rowPlace(cell, cells, placing, perimeter, largestShare);
      const areas = areasOf(cells, placing);
      return {
        side: sideOfRow(place, cell, perimeter, areas),
        departments: departmentsOfRow(place, cell, areas),
        communeCode: place.commune?.code ?? null,
        country: place.abroad?.country ?? null,
        text: placing
          .flatMap(({ index }) => cells[index] || [])
          .join(', ')
          .slice(0, 80)
          .toWellFormed(),
      };
    });
}

async function countSides(review: Review, { perimeter, isListed }: PerimeterContext): Promise<Sides> {
  const columns = columnsOf(review);
  const placing = columns.filter(isPlacing);
  const [nameAt = -1, slugAt = -1] = ['name', 'slug'].map((name) =>
    columns.findIndex(({ field }) => field === name),
  );
  const empty = (): SideCount => ({ rows: 0, unlisted: 0, examples: [] });
  const sides = { inside: empty(), outside: empty(), unread: empty(), none: empty() };
  const locate = locationReader(columns, perimeter);
  for await (const row of withPauses(review.rows)) {
    const name = withoutNameLinks(row.cells[nameAt] ?? '');
    if (name === '' || row.ragged || isSummaryRow(row.cells)) continue;
    const place = placing.map(({ index }) => row.cells[index] ?? '');
    const { side } = locate(row);
    const count = sides[side];
    count.rows += 1;
    if ((side === 'inside' && review.target !== factsTarget) || row.cells[slugAt] || isListed(name)) continue;
    count.unlisted += 1;
    if (count.examples.length < examplesMax)
      count.examples.push([name, ...place].filter(Boolean).join(', ').slice(0, 80).toWellFormed());
  }
  return sides;
}

const memberWords = /\b(?:adherente?s?|adhesions?|cotisations?|membres?|members?|memberships?)\b/;
/** More new organisations than this, in a file that places hardly any inside, are not worth keeping for the team. */
const unplacedMax = 50;

/** A list is taken as national when two rows in three are outside, or nine in ten if it speaks of members. */
function suggestions(review: Review, { inside, outside, unread, none }: Sides, title: string): LocalRows {
  const { target, choices } = review;
  const isFacts = target === factsTarget;
  const texts = [title, choices.sheet, ...choices.columns.map(({ heading }) => heading)];
  const isOwnList =
    memberWords.test(plainWords(texts.join(' '))) || choices.columns.some(({ field }) => field === 'version');
  const isNational = isOwnList
    ? outside.rows >= 9 * Math.max(inside.rows, 1)
    : outside.rows >= 2 * Math.max(inside.rows, 1);
  if (isNational) return { outside: 'leave', noTown: 'leave' };
  const isLocal = inside.rows >= 9 * outside.rows && (inside.rows > 0 || isOwnList);
  // A round is no reason to list a company from elsewhere, and nor is a list that places more rows outside than inside.
  const isMostlyElsewhere = outside.rows > Math.max(inside.rows, 1);
  const elsewhere = (isFacts || isMostlyElsewhere) && !isOwnList ? 'leave' : 'keep';
  if (isLocal && (isOwnList || (unread.unlisted === 0 && inside.rows >= none.rows)))
    return { outside: elsewhere, noTown: 'local' };
  const unplaced = none.unlisted + unread.unlisted;
  return unplaced > unplacedMax && unplaced > 9 * inside.rows && !isOwnList
    ? { outside: 'leave', noTown: 'leave' }
    : { outside: elsewhere, noTown: 'team' };
}

function askAbout({ questions }: Review, question: ImportQuestion, counts: readonly SideCount[]): void {
  for (const example of counts.flatMap(({ examples }) => examples).slice(0, examplesMax))
    questions.ask(question, example);
}

function askSides(review: Review, sides: Sides, title: string): void {
  const { outside, unread, none } = sides;
  const suggested = suggestions(review, sides, title);
  const aboutOutside: ImportQuestion = {
    name: 'outside',
    label: words.outside(outside.unlisted),
    hint: words.hint,
    options: [
      { value: 'leave', label: words.leaveOutside },
      { value: 'keep', label: words.keep },
    ],
    suggested: suggested.outside,
  };
  askAbout(review, aboutOutside, [outside]);
  const answers = noTownAnswers.filter((one) => one !== 'local' || none.unlisted > 0);
  const aboutNoTown: ImportQuestion = {
    name: 'noTown',
    label: words.noTown(none.unlisted + unread.unlisted),
    hint: { fr: `${words.noTownHint.fr} ${words.hint.fr}`, en: `${words.noTownHint.en} ${words.hint.en}` },
    options: answers.map((value) => ({ value, label: words[value] })),
    suggested: answers.includes(suggested.noTown) ? suggested.noTown : 'unknown',
  };
  askAbout(review, aboutNoTown, [unread, none]);
}

/** A namesake of a listed company is new too, if the team says that it is another. */
function withNamesakes(sides: Sides, companies: NewCompanyCounts): void {
  for (const side of rowSides)
    if (sides[side].unlisted === 0) {
      sides[side].unlisted = companies[side].count;
      sides[side].examples.push(...companies[side].examples);
    }
}

/** Nothing is asked without a perimeter, or of a file of facts that creates no company. */
export async function askPerimeter(review: Review, context: PerimeterContext): Promise<Review> {
  const { target, choices, questions } = review;
  const state = context.perimeter.length > 0 ? 'yes' : noPerimeter;
  const marked = (more: Choices['answers'] = {}): Review => ({
    ...review,
    choices: { ...choices, answers: { ...choices.answers, [perimeterKey]: state, ...more } },
  });
  const { companies } = context;
  const isOpen =
    companies && questions.asked.some(({ name, answer }) => name === newCompaniesField && !answer);
  const creates =
    target !== factsTarget || isOpen || (answeredChoices(review).answers[newCompaniesField] ?? 'no') !== 'no';
  if (state === noPerimeter || !creates) return marked();
  const sides = await countSides(review, context);
  if (companies) withNamesakes(sides, companies);
  askSides(review, sides, context.title);
  const chosen = chosenLocalRows(answeredChoices(marked()).answers);
  const isUnseen =
    context.areColumnsSent &&
    questions.asked.some(({ name, isSuggested }) => isSuggested && perimeterFields.includes(name));
  if (!companies || isUnseen) return marked();
  const kept = rowSides.filter((side) => leftOutAs(side, chosen) === null).map((side) => companies[side]);
  return marked(narrowNewCompanies(review, kept));
}
