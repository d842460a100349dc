// Finds the earlier imports that a file may replace or correct. Two lists may have the same headings, so the rows decide what is suggested.

import { type Sequence, withPauses } from '#kit/base/sequence.ts';
import { parseSiren } from '#kit/base/siren.ts';
import { TextCounts } from '#kit/base/text-counts.ts';
import { likeness } from '#kit/imports/propose.ts';
import { answeredChoices, type Review } from '#kit/imports/review.ts';
import { withoutNameLinks } from '#kit/imports/rows.ts';
import type { Choices } from '#kit/imports/target.ts';
import { websiteKey } from '#register/actors/actors/domains.rules.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { outcomes } from '#register/actors/model/import-plan.rules.ts';
import { sourceWords } from '#register/actors/sources/rules.ts';
import { nameKey } from '#sirene/public.ts';
import { isOwnFile } from '../changes/edits.queries.ts';
import { type EarlierChoices, earlierChoices } from '../choices.queries.ts';
import { readStoredList } from '../facts/parts.queries.ts';
import { findFactsImport } from '../facts.queries.ts';
import { type FactsTable, factsTable, isFactColumn } from '../facts-table.rules.ts';
import { factsTarget } from '../facts-target.rules.ts';
import { type ImportNow, listImportRows, listImports } from '../queries.ts';
import { correctedList, earlierVersions } from './replaced.rules.ts';

/** Each row by its keys. A row that has one of them in another file is in that file too. */
type RowKeys = Sequence<readonly string[]>;

/** A corrected fact keeps its date, its month, or its amount and its year. */
function factKeys({ columns, rows, year = '' }: Pick<FactsTable, 'columns' | 'rows' | 'year'>): RowKeys {
  return rows.map(({ cells }) => {
    const named = (names: RegExp): string[] => cells.filter((_, at) => names.test(columns[at]?.name ?? ''));
    const company = nameKey(named(/^company$/)[0] || named(/^(?:slug|siren|website|email)$/).join());
    const date = [year, ...named(/^(?:date|month|year)$/), columns.find(isFactColumn)?.year].join();
    const amounts = named(/^(?:value|round)$/).filter(Boolean);
    const months = (date.match(/\d{4}-\d{2}/) ?? []).map((month) => `${company} ${month}`);
    return [
      `${company} ${date}`,
      ...months,
      ...amounts.map((one) => `${company} ${one} ${/\d{4}/.exec(date)}`),
    ];
  });
}

/** A renamed organisation keeps its SIREN or its website. */
function actorKeys({ columns }: Choices, cells: readonly string[]): string[] {
  return columns.flatMap(({ field, index }) => {
    const cell = cells[index] ?? '';
    if (field === 'name') return nameKey(withoutNameLinks(cell)) || [];
    return (field === 'website' ? websiteKey(cell) : field === 'siren' && parseSiren(cell)) || [];
  });
}

export interface Candidate {
  readonly earlier: ImportNow;
  readonly choices: Choices;
}

const sampledRows = 1_000;
const candidatesMax = 8;

async function firstRows(
  ctx: Reader,
  { earlier: { id, holdsFacts }, choices }: Candidate,
): Promise<(readonly string[])[]> {
  const facts = holdsFacts && (await findFactsImport(ctx, id));
  if (facts)
    return factKeys({ ...facts.layout, rows: (await readStoredList(ctx.db, id, 'rows')) ?? [] }).slice(
      0,
      sampledRows,
    );
  const rows = await listImportRows(ctx, id, outcomes, { limit: sampledRows, offset: 0 });
  return rows.map(({ cells }) => actorKeys(choices, cells));
}

interface Overlap {
  readonly sampled: number;
  /** The sampled rows of the earlier list that the file has too. */
  readonly shared: number;
}

function overlapOf(before: readonly (readonly string[])[], keys: TextCounts): Overlap {
  return {
    sampled: before.length,
    shared: before.filter((some) => some.some((key) => keys.get(key) > 0)).length,
  };
}

function isExported({ columns }: Choices): boolean {
  return columns.some(({ field }) => field === 'slug');
}

/** The latest first. One that was replaced, or that only corrected another, is not among them. */
async function candidatesFor(
  ctx: Reader,
  one: ImportNow,
  all: readonly EarlierChoices[],
  isAlike: (last: EarlierChoices) => boolean,
): Promise<Candidate[]> {
  const replaced = new Set(all.flatMap(({ answers }) => earlierVersions(answers) ?? []));
  const alike = all.filter((last) => !isExported(last) && !correctedList(last.answers) && isAlike(last));
  const imports = alike.length > 0 ? await listImports(ctx.db, one.territoryId) : [];
  return imports
    .filter(({ id }) => !replaced.has(id))
    .flatMap((earlier) =>
      alike.filter(({ id }) => id === earlier.id).map((choices) => ({ earlier, choices })),
    )
    .slice(0, candidatesMax);
}

/** Under another title, a row or two in common prove nothing. */
function mayFollow(one: ImportNow, earlier: ImportNow, sharedRows: number): boolean {
  const [{ source }, { source: before }] = [one, earlier];
  if (source.publisher !== before.publisher || source.readOn < before.readOn) return false;
  return sharedRows > 2 || isOwnFile(one) || sourceWords(source) === sourceWords(before);
}

function figureFields({ columns }: Choices): string[] {
  return columns.flatMap(({ field }) => (field?.startsWith('figure:') ? field : []));
}

function hasFieldsOf(list: Choices, file: Choices): boolean {
  return file.columns.every(({ field }) => !field || list.columns.some((column) => column.field === field));
}

export interface EarlierLists {
  /** Every earlier import of this kind. */
  readonly all: readonly EarlierChoices[];
  /** Those of which the file may be the next version, then those of which it probably is. */
  readonly candidates: readonly Candidate[];
  readonly likely: readonly Candidate[];
  readonly correctable: readonly (Candidate & { readonly isLikely: boolean })[];
}

/** Null if there is nothing to ask. */
export async function earlierLists(
  ctx: Reader,
  one: ImportNow,
  review: Review,
): Promise<EarlierLists | null> {
  const { choices, rows, questions, target } = review;
  const isFacts = target === factsTarget;
  // Rounds cannot be compared until their dates and amounts can be read.
  const isOpen =
    review.faults.length > 0 ||
    questions.asked.some(({ name, answer }) => answer === undefined && !name.startsWith('company-'));
  if (isExported(choices) || (isFacts && isOpen)) return null;
  const all = (await earlierChoices(ctx, one)).filter((last) => last.target === choices.target);
  const headings = choices.columns.map(({ heading }) => heading);
  const candidates = await candidatesFor(
    ctx,
    one,
    all,
    (last) => last.isSameSource || likeness(headings, last) >= 0.6,
  );
  const figures = isFacts ? [] : figureFields(choices);
  const withSameFigure = await candidatesFor(ctx, one, all, (last) =>
    figureFields(last).some((field) => figures.includes(field)),
  );
  if (candidates.length + withSameFigure.length === 0) return null;
  const own: RowKeys = isFacts
    ? factKeys(await factsTable(answeredChoices(review), rows))
    : rows.map(({ cells }) => actorKeys(choices, cells));
  const keys = new TextCounts();
  for await (const some of withPauses(own)) for (const key of some) keys.add(key);
  const counts = new Map<string, Overlap>();
  const overlapWith = async (candidate: Candidate): Promise<Overlap> => {
    const counted = counts.get(candidate.earlier.id) ?? overlapOf(await firstRows(ctx, candidate), keys);
    counts.set(candidate.earlier.id, counted);
    return counted;
  };
  const likely: Candidate[] = [];
  for (const candidate of candidates) {
    const { sampled, shared } = await overlapWith(candidate);
    const isMost = shared * 2 >= sampled && shared * 4 >= Math.min(rows.length, sampledRows);
    if (isMost && mayFollow(one, candidate.earlier, shared)) likely.push(candidate);
  }
  const correctable: (Candidate & { readonly isLikely: boolean })[] = [];
  for (const candidate of withSameFigure) {
    const { sampled, shared } = await overlapWith(candidate);
    const mayBePart = shared * 2 >= rows.length || (sampled === sampledRows && rows.length < sampledRows);
    if (mayBePart && mayFollow(one, candidate.earlier, shared))
      correctable.push({
        ...candidate,
        isLikely: isOwnFile(one) && shared >= rows.length && hasFieldsOf(candidate.choices, choices),
      });
  }
  return candidates.length + correctable.length > 0 ? { all, candidates, likely, correctable } : null;
}
