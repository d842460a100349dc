import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { ReadDb, Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { askNotation } from '#kit/imports/doubts.ts';
import type { Ask } from '#kit/imports/questions.ts';
import { type ChosenRow, cellWriter, rowFilter } from '#kit/imports/rows.ts';
import { type Choices, fieldOf } from '#kit/imports/target.ts';
import { importPermissions } from '../core/permissions.ts';
import { withProgress } from '../core/progress.actions.ts';
import { codesOf, kinds } from '../core/vocabulary.rules.ts';
import type { MappedColumn } from '../model/import-fields.rules.ts';
import { mayImport } from '../model/import-row.rules.ts';
import type { ImportTables } from '../model/tables.ts';
import { mappedColumns } from './actors-target.rules.ts';
import { actorsTargetOf, clearPreview, rowsOfFile, storeChoices } from './choices.actions.ts';
import { asText, withUnits } from './column-values.rules.ts';
import { planOfImport } from './plan.queries.ts';
import type { PlannedRow } from './plan-import.rules.ts';
import { findImport, holdImport, type Judged } from './queries.ts';

const atOnce = 1_000;

/** Keeps what every row of a draft would become, instead of what was kept before. */
export async function storeRows(
  tx: Tx,
  importId: string,
  rows: readonly PlannedRow[],
  tell: (done: number) => void,
): Promise<void> {
  await clearPreview(tx, importId);
  for (let from = 0; from < rows.length; from += atOnce) {
    const some = rows.slice(from, from + atOnce).map((row) => ({ ...rowJson(row), cells: row.cells }));
    await sql`insert into register.import_row (import_id, line, cells, outcome, remarks, changes, links, site, source, actor_id)
      select ${importId}::uuid, one.line, one.cells, one.outcome, one.remarks, one.changes, one.links,
        nullif(one.site, 'null'::jsonb), nullif(one.source, 'null'::jsonb), one.actor_id
      from ${recordsOf(JSON.stringify(some))}`.execute(tx);
    tell(Math.min(from + atOnce, rows.length));
  }
}

/** Gives rows of a draft what they became at last: who was created, and what was let in after a look. */
export async function settleRows(tx: Tx, importId: string, rows: readonly PlannedRow[]): Promise<void> {
  for (let from = 0; from < rows.length; from += atOnce) {
    const some = rows.slice(from, from + atOnce).map(rowJson);
    await sql`update register.import_row as r
      set outcome = one.outcome, remarks = one.remarks, changes = one.changes, links = one.links,
        site = nullif(one.site, 'null'::jsonb), source = nullif(one.source, 'null'::jsonb), actor_id = one.actor_id
      from ${recordsOf(JSON.stringify(some))} where r.import_id = ${importId}::uuid and r.line = one.line`.execute(
      tx,
    );
  }
}

/** The rows of a draft as they were read, in the order of the file. */
export async function readStoredRows(db: ReadDb, importId: string): Promise<ChosenRow[]> {
  const { rows } = await sql<ChosenRow>`select line, cells, remarks @> '[{"code": "ROW_HIDDEN"}]' as hidden,
      remarks @> '[{"code": "CELLS_BEYOND"}]' as ragged from register.import_row
    where import_id = ${importId}::uuid order by line`.execute(db);
  return rows;
}

function rowJson({ line, outcome, remarks, changes, links, site, source, actor }: PlannedRow) {
  return {
    line,
    outcome,
    remarks,
    changes,
    links: links.map(({ toId: _, ...told }) => told),
    site,
    source,
    actor_id: actor === null || actor.startsWith('line:') ? null : actor,
  };
}

function recordsOf(rows: string) {
  return sql`jsonb_to_recordset(${rows}::jsonb)
    as one (line integer, cells jsonb, outcome text, remarks jsonb, changes jsonb, links jsonb, site jsonb, source jsonb,
      actor_id uuid)`;
}

/**
 * Reads a list of actors with these choices, and keeps what each row would become: nothing enters the register. A new preview
 * replaces the previous one. `read` spares reading the file again.
 */
export async function judgeImport(
  ctx: Ctx,
  viewer: Viewer,
  id: string,
  made: Choices,
  read?: readonly ChosenRow[],
): Promise<Result<null, 'NO_LONGER_A_DRAFT'>> {
  const acting = found(viewer.acting);
  const draft = found(await findImport(ctx.db, acting.organisationId, id));
  if (!mayImport(draft.state, 'judge')) return refuse('NO_LONGER_A_DRAFT');
  return withProgress(ctx, id, async (tell) => {
    const target = await actorsTargetOf(ctx);
    const all = read ?? (await rowsOfFile(ctx, draft, target, made));
    // A draft of an earlier release does not say how its dates and numbers are written.
    const answered: Ask = ({ name, released }) => made.answers[name] ?? released;
    const choices = read ? made : { ...made, columns: askNotation(target, made.columns, all, answered) };
    const nameOf = ({ index, heading, own }: MappedColumn): string =>
      own?.key ? (fieldOf(target, made.columns[index] ?? { field: null })?.label.fr ?? '') : heading;
    const columns = withUnits(mappedColumns(choices), all, nameOf);
    const rows = all
      .filter(rowFilter(choices.columns))
      .map(cellWriter(target, choices))
      .map((row) => asText(row, columns));
    tell('judging', 0, rows.length);
    const defaultKind = codesOf(kinds).find((kind) => kind === choices.answers['kind']) ?? null;
    const chosen = { columns, defaultKind, defaultInclusion: choices.answers['inclusion'] || null };
    const plan = await planOfImport(ctx, draft, chosen, rows);
    const event = { event: 'import.judged', subject: `register/import/${id}`, data: { ...plan.counts } };
    return runAction<null, 'NO_LONGER_A_DRAFT'>(ctx, {
      allowed: those(importPermissions, 'import.keep'),
      once: null,
      events: event,
      work: async (tx) => {
        const held = await holdImport(tx, acting.organisationId, id);
        if (held === null || !mayImport(held.state, 'judge')) return refuse('NO_LONGER_A_DRAFT');
        await storeRows(tx, id, plan.rows, (done) => tell('writing', done, rows.length));
        const { sheet, headerLine } = choices;
        await storeJudged(tx, id, {
          ...chosen,
          sheet,
          headerLine,
          counts: plan.counts,
          difference: plan.difference,
        });
        await storeChoices(tx, held, choices, acting.id, ctx.now());
        return ok(null);
      },
    });
  });
}

export async function storeJudged(tx: Tx, id: string, judged: Judged): Promise<void> {
  await tx
    .withTables<ImportTables>()
    .updateTable('register.import')
    .set({
      sheet: judged.sheet,
      header_line: judged.headerLine,
      columns: JSON.stringify(judged.columns),
      default_kind: judged.defaultKind,
      default_inclusion: judged.defaultInclusion,
      counts: JSON.stringify(judged.counts),
      difference: judged.difference,
    })
    .where('id', '=', id)
    .execute();
}
