import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { withPauses } from '#kit/base/sequence.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { ChosenRows } from '#kit/imports/rows.ts';
import type { Choices } from '#kit/imports/target.ts';
import { reportProgress } from '#kit/jobs/progress.ts';
import {
  type FactsOrigin,
  type NewFact,
  storeFacts,
  storeWithdrawals,
} from '#register/actors/company-facts/facts.actions.ts';
import { figurePermissions } from '#register/actors/core/permissions.ts';
import { beyondTotalOf } from '#register/actors/figures/data/summary.rules.ts';
import { mayImport } from '#register/actors/model/import-row.rules.ts';
import { storeSource } from '#register/actors/sources/actions.ts';
import { type SourceWriter, sourceWriter } from '#register/actors/sources/batch.actions.ts';
import { openWriter } from '#register/team-table/table/change.actions.ts';
import { settleImport } from './apply.actions.ts';
import { analyzeFilledTables } from './batches/statistics.actions.ts';
import { citeRoundAmounts, keepBenchmark } from './benchmark/actions.ts';
import { countRounds } from './benchmark/rules.ts';
import { clearPreview, storeChoices } from './choices.actions.ts';
import { markLocalSites } from './facts/local-sites.actions.ts';
import { createCompanies, withPlaces, withProfiles } from './facts/new-companies.actions.ts';
import { isStored } from './facts/outcomes.rules.ts';
import { storeList } from './facts/parts.actions.ts';
import { checkingFrom, type FactsImport, findFactsImport, plannedImport } from './facts.queries.ts';
import type { FactsPlan, PlannedFact } from './facts-plan.rules.ts';
import { factsTable } from './facts-table.rules.ts';
import { factsTarget } from './facts-target.rules.ts';
import { columnsOf } from './perimeter/questions.rules.ts';
import { storeJudged } from './preview.actions.ts';
import { findImport, holdImport } from './queries.ts';
import { undoBlockers } from './undo/blockers.queries.ts';
import { undoLaterMerges } from './undo/merges.actions.ts';
import { markUndone, takeBack } from './undo.actions.ts';
import { restoreFacts, supersede } from './versions/actions.ts';

const alreadyDone: Repeated = { field: null, code: 'ALREADY_DONE' };

/** Reads a file of facts with these choices, and keeps it for its preview under the id of its import. */
export async function previewFacts(
  ctx: Ctx,
  viewer: Viewer,
  id: string,
  choices: Choices,
  rows: ChosenRows,
): Promise<Result<null, 'NO_LONGER_A_DRAFT'>> {
  const mandateId = found(viewer.acting).id;
  const at = ctx.now();
  const event = { event: 'company_facts.uploaded', subject: `register/company-fact-import/${id}` };
  const territory = viewer.acting?.organisationId ?? '';
  const upload = found(await findImport(ctx.db, territory, id));
  const { sheets } = upload.seen;
  const others = sheets.filter((one) => one.name !== choices.sheet && !one.hidden && one.rowCount > 0);
  reportProgress(ctx, 'checking', 0, 100);
  const names = others.map((one) => one.name);
  const table = await factsTable(choices, rows, names, checkingFrom(ctx, 0, 70));
  const placed = await withPlaces(ctx, choices, rows, table);
  const columns = columnsOf({ target: factsTarget, choices, rows });
  const draft = { table, source: upload.source, confidential: false };
  const counts = await countRounds(rows, columns, draft, civilDay(at));
  const { rows: tableRows, faults, ...layout } = await withProfiles(ctx, upload, choices, rows, placed);
  return runAction<null, 'NO_LONGER_A_DRAFT'>(ctx, {
    allowed: those(figurePermissions, 'figure.enter'),
    once: null,
    events: event,
    work: async (tx) => {
      const held = found(await holdImport(tx, territory, id));
      if (!mayImport(held.state, 'judge')) return refuse('NO_LONGER_A_DRAFT');
      await clearPreview(tx, id);
      await sql`insert into register.company_fact_import (id, territory_id, file_name, content, source, confidential, state, at, mandate_id)
        values (${id}::uuid, ${held.territoryId}::uuid, ${held.fileName}, ${rowsAsJson([layout]).slice(1, -1)}::jsonb,
          ${JSON.stringify(held.source)}::jsonb, ${Boolean(choices.answers['confidential'])}, 'draft', ${at}::timestamptz, ${mandateId}::uuid)`.execute(
        tx,
      );
      await keepBenchmark(tx, held, choices, counts, Boolean(choices.answers['confidential']));
      const advance = checkingFrom(ctx, 70, 100);
      await storeList(tx, id, 'rows', tableRows, (done) => advance(done / Math.max(table.rows.length, 1)));
      await storeList(tx, id, 'faults', faults);
      await storeJudged(tx, id, {
        sheet: choices.sheet,
        headerLine: choices.headerLine,
        columns: [],
        defaultKind: null,
        defaultInclusion: null,
        // The list of imports shows only their sum.
        counts: { created: 0, updated: rows.length, unchanged: 0, refused: 0, alert: 0 },
        difference: sha256(JSON.stringify(choices)),
      });
      await storeChoices(tx, held, choices, mandateId, at);
      return ok(null);
    },
  });
}

async function changeState(
  tx: Tx,
  id: string,
  from: FactsImport['state'],
  to: FactsImport['state'],
): Promise<boolean> {
  const { numAffectedRows } = await sql`update register.company_fact_import set state = ${to}
    where id = ${id}::uuid and state = ${from}`.execute(tx);
  return Boolean(numAffectedRows);
}

async function newFacts(
  sources: SourceWriter,
  planned: readonly PlannedFact[],
  created: ReadonlyMap<number, string>,
  { at, inTotal }: { readonly at: Date; readonly inTotal: string },
): Promise<NewFact[]> {
  const idOf = await sources([...new Set(planned.map((one) => one.source))]);
  return planned.map(({ line, actor, content, source, replaces, statedTotal }) => ({
    id: newId(at),
    actorId: created.get(line) ?? actor.id,
    content: statedTotal ? { ...content, beyondTotal: beyondTotalOf(inTotal, statedTotal) } : content,
    sourceId: idOf(source),
    mark: source.mark,
    readOn: source.readOn,
    replaces: replaces[0] ?? null,
  }));
}

const writtenAtOnce = 2_000;

async function writePlan(
  ctx: Ctx,
  tx: Tx,
  { facts, counts }: FactsPlan,
  created: ReadonlyMap<number, string>,
  origin: FactsOrigin & { readonly mandateId: string; readonly importId: string },
  inTotal: string,
): Promise<void> {
  const { mandateId, at } = origin;
  const sources = sourceWriter(tx, at);
  const total = [...counts].reduce((sum, [outcome, count]) => sum + (isStored(outcome) ? count : 0), 0);
  let done = 0;
  for (const hides of counts.has('hidden') ? [false, true] : [false])
    for await (const batch of withPauses(facts.batches(writtenAtOnce))) {
      const some = batch.filter(({ outcome }) => isStored(outcome) && (outcome === 'hidden') === hides);
      if (some.length === 0) continue;
      const replaced = some.flatMap((one) => one.replaces);
      if (!hides) await supersede(tx, 'fact', replaced, origin);
      else if (replaced.length > 0) await storeWithdrawals(tx, replaced, mandateId, at);
      // Hidden facts are not tied to the import: undoing it must neither lose them nor publish them again.
      await storeFacts(
        tx,
        await newFacts(sources, some, created, { at, inTotal }),
        hides ? { ...origin, importId: null } : origin,
      );
      done += some.length;
      reportProgress(ctx, 'writing', done, total);
    }
}

type ApplyRefusal = Repeated | { readonly field: null; readonly code: 'CHANGED_SINCE' };

/** Stores the readable facts of a draft. `difference` names the choices that were previewed; a program may leave it empty. */
export async function applyFactsImport(
  ctx: Ctx,
  viewer: Viewer,
  id: string,
  difference: string,
  withdrawn: readonly string[],
  inTotal: string,
): Promise<Result<null, ApplyRefusal>> {
  const mandateId = found(viewer.acting).id;
  const at = ctx.now();
  const territory = viewer.acting?.organisationId ?? '';
  const shown = difference || (await findImport(ctx.db, territory, id))?.judged?.difference;
  const { plan, layout } = found(await plannedImport(ctx, id, civilDay(at)));
  reportProgress(ctx, 'writing');
  return runAction<null, ApplyRefusal>(ctx, {
    allowed: those(figurePermissions, 'figure.enter'),
    once: null,
    events: { event: 'company_facts.imported', subject: `register/company-fact-import/${id}` },
    work: async (tx) => {
      const held = await holdImport(tx, territory, id);
      if (held?.judged && held.judged.difference !== shown)
        return refuse({ field: null, code: 'CHANGED_SINCE' });
      if (plan === null || !(await changeState(tx, id, 'draft', 'applied'))) return refuse(alreadyDone);
      const writer = await openWriter(tx, { ctx, viewer });
      const created =
        held && plan.companies
          ? await createCompanies(ctx, writer, held, plan.companies)
          : new Map<number, string>();
      if (created === null) return refuse({ field: null, code: 'CHANGED_SINCE' });
      if (held?.judged)
        await settleImport(tx, id, held.judged.counts, await storeSource(tx, held.source, at), mandateId, at);
      const origin = { importId: id, mandateId, at };
      await writePlan(ctx, tx, plan, created, origin, inTotal);
      await citeRoundAmounts(tx, id, plan.facts, created);
      const dropped = plan.dropped.map(({ fact }) => fact.id).filter((one) => withdrawn.includes(one));
      await supersede(tx, 'fact', dropped, origin);
      await markLocalSites(writer, layout, 'local_site');
      await storeList(tx, id, 'left_out', plan.leftOut);
      await analyzeFilledTables(tx, plan.facts.length);
      return ok(null);
    },
    constraints: { company_fact_withdrawn_once: { field: null, code: 'CHANGED_SINCE' } },
  });
}

async function withdrawImported(ctx: Ctx, tx: Tx, id: string, mandateId: string, at: Date): Promise<void> {
  const { rows: batches } = await sql<{ first: string; last: string }>`
    select min(id::text collate "C") as first, max(id::text collate "C") as last from (
      select id, (row_number() over (order by id) - 1) / ${writtenAtOnce}::int as batch
      from register.company_fact where import_id = ${id}::uuid) as numbered group by batch order by batch`.execute(
    tx,
  );
  for (const [rank, { first, last }] of batches.entries()) {
    // Not `=`, which would let PostgreSQL read all the import's facts through their index for each batch.
    await sql`insert into register.company_fact_withdrawal (fact_id, at, mandate_id)
      select id, ${at}::timestamptz, ${mandateId}::uuid from register.company_fact
      where id between ${first}::uuid and ${last}::uuid and import_id is not distinct from ${id}::uuid
      on conflict do nothing`.execute(tx);
    reportProgress(ctx, 'undoing', rank + 1, batches.length);
  }
}

type UndoRefusal = Repeated | { readonly field: null; readonly code: 'DECISIONS_REST_ON_IT' };

/** Withdraws what an import added. Corrections made since then stay. Refused while later work rests on a company that it created. */
export async function undoFactsImport(
  ctx: Ctx,
  viewer: Viewer,
  id: string,
): Promise<Result<null, UndoRefusal>> {
  const mandateId = found(viewer.acting).id;
  const at = ctx.now();
  reportProgress(ctx, 'undoing');
  const { layout, territoryId } = found(await findFactsImport(ctx, id));
  let separations: JournalEvent[] = [];
  return runAction<null, UndoRefusal>(ctx, {
    allowed: those(figurePermissions, 'figure.enter'),
    once: null,
    events: () => [
      ...separations,
      { event: 'company_facts.undone', subject: `register/company-fact-import/${id}` },
    ],
    work: async (tx) => {
      if (!(await changeState(tx, id, 'applied', 'undone'))) return refuse(alreadyDone);
      const writer = await openWriter(tx, { ctx, viewer });
      separations = await undoLaterMerges(ctx, writer, id);
      if (await undoBlockers(tx, id)) return refuse({ field: null, code: 'DECISIONS_REST_ON_IT' });
      await markLocalSites(writer, layout, null);
      if (layout.profileColumns) {
        const held = found(await holdImport(tx, territoryId, id));
        await takeBack(ctx, writer, held, {
          acting: found(viewer.acting),
          at,
        });
      }
      await markUndone(tx, id, mandateId, at);
      await restoreFacts(tx, { importId: id, mandateId, at });
      await withdrawImported(ctx, tx, id, mandateId, at);
      return ok(null);
    },
  });
}
