// Asks which earlier import a file replaces. Two lists may have the same headings, so the rows decide what is suggested.
import { type Sequence, withPauses } from '#kit/base/sequence.ts';
import { parseSiren } from '#kit/base/siren.ts';
import { TextCounts } from '#kit/base/text-counts.ts';
import { likeness } from '#kit/imports/propose.ts';
import { asksChangesField } from '#kit/imports/questions.ts';
import { answeredChoices, type Review } from '#kit/imports/review.ts';
import { withoutNameLinks } from '#kit/imports/rows.ts';
import type { Choices } from '#kit/imports/target.ts';
import { websiteKey } from '../../actors/domains.rules.ts';
import { nameKey } from '../../actors/identity-names.rules.ts';
import type { Reader } from '../../core/territory.queries.ts';
import { outcomes } from '../../model/import-plan.rules.ts';
import { sourceWords } from '../../sources/rules.ts';
import { isOwnFile } from '../changes/edits.queries.ts';
import { earlierChoices } from '../choices.queries.ts';
import { readStoredList } from '../facts/parts.queries.ts';
import { findFactsImport } from '../facts.queries.ts';
import { type FactsTable, factsTable, isFactColumn } from '../facts-table.rules.ts';
import { factsTarget } from '../facts-target.rules.ts';
import { type ImportNow, listImportRows, listImports } from '../queries.ts';
import { versionOption, versionWords } from './messages.ts';
import { earlierVersions, noList, replacesField, versionsField } from './replaced.rules.ts';

/** Each row by its keys. A row that has one of them in another file is in that file too. */
type RowKeys = Sequence<readonly string[]>;

/** A corrected fact keeps its date, or its amount and its year. */
function factKeys({ columns, rows, year = '' }: Pick<FactsTable, 'columns' | 'rows' | 'year'>): RowKeys {
  return rows.map(({ cells }) => {
    const named = (names: RegExp): string[] => cells.filter((_, at) => names.test(columns[at]?.name ?? ''));
    const company = nameKey(named(/^company$/)[0] || named(/^(?:slug|siren|website|email)$/).join());
    const date = [year, ...named(/^(?:date|month|year)$/), columns.find(isFactColumn)?.year].join();
    const amounts = named(/^(?:value|round)$/).filter(Boolean);
    return [`${company} ${date}`, ...amounts.map((one) => `${company} ${one} ${/\d{4}/.exec(date)}`)];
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

interface Candidate {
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

function isExported({ columns }: Choices): boolean {
  return columns.some(({ field }) => field === 'slug');
}

/** The latest first. One that was replaced is not among them. */
async function candidatesFor(
  ctx: Reader,
  one: ImportNow,
  { target, columns }: Choices,
): Promise<Candidate[]> {
  const all = await earlierChoices(ctx, one);
  const replaced = new Set(all.flatMap(({ answers }) => earlierVersions(answers) ?? []));
  const headings = columns.map(({ heading }) => heading);
  const alike = all.filter(
    (last) =>
      last.target === target && !isExported(last) && (last.isSameSource || likeness(headings, last) >= 0.6),
  );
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

export async function askReplaced(ctx: Reader, one: ImportNow, review: Review): Promise<Review> {
  const { choices, rows, questions, target } = review;
  const isFacts = target === factsTarget;
  // Rounds cannot be compared until their dates and amounts can be read.
  const isOpen =
    review.faults.length > 0 ||
    questions.asked.some(({ name, answer }) => answer === undefined && !name.startsWith('company-'));
  if (isExported(choices) || (isFacts && isOpen)) return review;
  const candidates = await candidatesFor(ctx, one, choices);
  if (candidates.length === 0) return review;
  const own: RowKeys = isFacts
    ? factKeys(await factsTable(answeredChoices(review), rows))
    : rows.map(({ cells }) => actorKeys(choices, cells));
  const keys = new TextCounts();
  for await (const some of withPauses(own)) for (const key of some) keys.add(key);
  const likely: Candidate[] = [];
  for (const candidate of candidates) {
    const before = await firstRows(ctx, candidate);
    const shared = before.filter((some) => some.some((key) => keys.get(key) > 0)).length;
    const isMost = shared * 2 >= before.length && shared * 4 >= Math.min(rows.length, sampledRows);
    if (isMost && mayFollow(one, candidate.earlier, shared)) likely.push(candidate);
  }
  const answer = questions.ask({
    name: replacesField,
    label: versionWords.question,
    hint: versionWords.hint,
    options: [
      ...candidates.map(({ earlier }) => ({
        value: earlier.id,
        label: versionOption(earlier.number, earlier.fileName),
      })),
      { value: noList, label: versionWords.none },
    ],
    suggested: likely[0]?.earlier.id ?? noList,
  });
  const chosen = candidates.filter(({ earlier }) => earlier.id === answer);
  // Imports that were never asked, as in earlier releases, do not say which ones they followed.
  const isUnasked = (other: Candidate): boolean => !other.choices.answers[asksChangesField];
  const versions = [...chosen, ...(chosen.some(isUnasked) ? likely.filter(isUnasked) : [])].flatMap(
    (other) => [other.earlier.id, ...(earlierVersions(other.choices.answers) ?? [])],
  );
  const answers = { ...choices.answers, [versionsField]: [...new Set(versions)].join(' ') };
  return { ...review, choices: { ...choices, answers } };
}
