// Reads and writes the unlisted companies of a file of facts with the steps of a list of organisations, under the same import.
import { sql } from 'kysely';
import { present } from '#kit/base/result.ts';
import { lazy, withPauses } from '#kit/base/sequence.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { reviewChoices } from '#kit/imports/review.ts';
import { type ChosenRow, type ChosenRows, cellWriter, withoutNameLinks } from '#kit/imports/rows.ts';
import type { Choices } from '#kit/imports/target.ts';
import { reportProgress } from '#kit/jobs/progress.ts';
import { actorIndex } from '#register/actors/actors/finder.queries.ts';
import { storeVerdict } from '#register/actors/duplicates/actions.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { NotLocalCode } from '#register/actors/model/import-row.rules.ts';
import { perimeterCodes } from '#register/actors/places/perimeter.queries.ts';
import type { Writer } from '#register/team-table/table/change.actions.ts';
import { analyzeActors } from '../batches/statistics.actions.ts';
import { writePlan } from '../batches/write-plan.actions.ts';
import { actorsTargetOf } from '../choices.actions.ts';
import { earlierChoices } from '../choices.queries.ts';
import { asText } from '../column-values.rules.ts';
import type { FactsTable, TableRow } from '../facts-table.rules.ts';
import { factsTarget } from '../facts-target.rules.ts';
import { createOwn } from '../own.actions.ts';
import { columnsOf, locationReader } from '../perimeter/questions.rules.ts';
import { leftOutAs } from '../perimeter/side.rules.ts';
import { plannedColumns } from '../preview.actions.ts';
import { withSummaryLanguage } from '../proposals/summary-columns.rules.ts';
import type { ImportNow } from '../queries.ts';
import { type NewCompanies, planCompanyRows } from './new-companies.queries.ts';
import { newCompaniesField } from './new-companies.rules.ts';
import { asActorColumns, isProfileField } from './profile-fields.rules.ts';

/** The lines of unlisted companies that the team's answers about the perimeter leave out. */
async function notLocalLines(
  ctx: Ctx,
  columns: readonly MappedColumn[],
  rows: ChosenRows,
): Promise<Map<number, NotLocalCode>> {
  const lines = new Map<number, NotLocalCode>();
  const { index: nameAt = -1, localRows } = columns.find((one) => one.localRows) ?? {};
  if (!localRows || !Object.values(localRows).includes('leave')) return lines;
  const locate = locationReader(columns, await perimeterCodes(ctx));
  const index = await actorIndex(ctx);
  for await (const row of withPauses(rows)) {
    const code = row.ragged ? null : leftOutAs(locate(row).side, localRows);
    if (code && index.named(withoutNameLinks(row.cells[nameAt] ?? '')).length === 0)
      lines.set(row.line, code);
  }
  return lines;
}

/** Gives each row of the table what `read` finds in its line of the file. */
function withLines(
  table: FactsTable,
  all: ChosenRows,
  read: (line: ChosenRow) => Partial<TableRow>,
): FactsTable['rows'] {
  return lazy(function* () {
    const lines = all[Symbol.iterator]();
    let next = lines.next();
    for (const row of table.rows) {
      while (!next.done && next.value.line < row.line) next = lines.next();
      if (next.done) return;
      yield { ...row, ...read(next.value) };
    }
  });
}

/** Adds where each row puts its company. */
export async function withPlaces(
  ctx: Ctx,
  choices: Choices,
  all: ChosenRows,
  table: FactsTable,
): Promise<FactsTable> {
  if (!choices.columns.some(({ field }) => isProfileField(field))) return table;
  const locate = locationReader(
    columnsOf({ target: factsTarget, choices, rows: all }),
    await perimeterCodes(ctx),
  );
  return { ...table, rows: withLines(table, all, (line) => ({ place: locate(line) })) };
}

/** Adds what describes each row's company, if the team chose to create the unlisted ones. Sectors get their suggested answers. */
export async function withProfiles(
  ctx: Ctx,
  upload: ImportNow,
  made: Choices,
  all: ChosenRows,
  table: FactsTable,
): Promise<FactsTable> {
  const visibility = made.answers[newCompaniesField];
  if (visibility !== 'public' && visibility !== 'team') return table;
  const target = await actorsTargetOf(ctx);
  const sheet = present(
    upload.seen.sheets.find(({ name }) => name === made.sheet),
    'the chosen sheet is in the file',
  );
  const columns = withSummaryLanguage(asActorColumns(made.columns), all);
  const asActors = {
    ...made,
    target: target.name,
    columns,
    answers: { ...made.answers, visibility, kind: 'startup' },
  };
  const given = { made: asActors, earlier: await earlierChoices(ctx, upload) };
  const { choices } = await reviewChoices({ target, sheet, choices: asActors }, async () => all, given);
  const profileColumns = plannedColumns(target, choices, all);
  const write = cellWriter(target, choices);
  const notLocal = await notLocalLines(ctx, profileColumns, all);
  const faults = table.faults.map((one) => ({ ...one, code: notLocal.get(one.line) ?? one.code }));
  const rows = withLines(table, all, (row) => ({
    notLocal: notLocal.get(row.line),
    profile: asText(write(row), profileColumns).cells.map((cell, index) =>
      columns[index]?.field ? cell : '',
    ),
  }));
  return { ...table, profileColumns, rows, faults };
}

/** Answers the id of each line's company, or null if the directory has changed since they were planned. */
export async function createCompanies(
  ctx: Ctx,
  writer: Writer,
  held: ImportNow,
  companies: NewCompanies,
): Promise<ReadonlyMap<number, string> | null> {
  const { db: tx, acting, at } = writer;
  const plan = await planCompanyRows({ ...ctx, db: tx }, held, companies);
  if (plan.difference !== companies.difference) return null;
  const author = { acting, at };
  await writePlan(writer, {
    held,
    plan,
    author,
    columns: await createOwn(tx, ctx, companies.columns, plan.rows, author),
    kept: null,
    tell: (done, total) => reportProgress(ctx, 'writing', done, total),
  });
  await analyzeActors(tx);
  const { rows } = await sql<{
    line: number;
    id: string;
  }>`select line, actor_id as id from register.import_row
    where import_id = ${held.id}::uuid and actor_id is not null`.execute(tx);
  const answered = rows.filter(({ line }) => companies.others.has(line));
  for (const [id, own] of Map.groupBy(answered, (row) => row.id))
    for (const other of new Set(own.flatMap(({ line }) => companies.others.get(line) ?? [])))
      if (other !== id) await storeVerdict(tx, ctx, [id, other], 'apart', { at, mandateId: acting.id });
  return new Map(rows.map(({ line, id }) => [line, id]));
}
