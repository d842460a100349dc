import { type RawBuilder, sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { among, idsReadFirst } from '#kit/db/parameters.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { inBatches, reportProgress } from '#kit/jobs/progress.ts';
import { undoRefusalsOfList } from '#people/writes.ts';
import { showValues, withdrawActors } from '#register/actors/actors/values.actions.ts';
import { importPermissions } from '#register/actors/core/permissions.ts';
import { removeDiscardedUploads } from '#register/actors/core/uploads.writes.ts';
import type { FieldAuthor } from '#register/actors/fields/values.actions.ts';
import { withdrawLinks, withdrawSites } from '#register/actors/links/store.actions.ts';
import { type DecidedBy, endDecisions } from '#register/actors/matching/decisions.actions.ts';
import { mayImport } from '#register/actors/model/import-row.rules.ts';
import { lockMemberships, revertMemberships } from '#register/community/memberships/actions.ts';
import { unlinkWithdrawnMembers } from '#register/community/memberships/linking.actions.ts';
import { removeBenchmark } from '#register/observatory/benchmark/actions.ts';
import { openWriter, type Writer } from '#register/team-table/table/change.actions.ts';
import { revertChange } from '#register/team-table/table/undo.actions.ts';
import { forgetPlan } from './batches/kept-plan.actions.ts';
import { batchLimits } from './batches/limits.rules.ts';
import { undoImportedContacts } from './changes/contacts.actions.ts';
import { hasDues } from './dues/actions.ts';
import { setLocalSites } from './facts/local-sites.actions.ts';
import { restoreDroppedLinks } from './links/actions.ts';
import { createdTargets } from './links/queries.ts';
import { undoOwn } from './own.actions.ts';
import { holdImport, type ImportNow, linksOfImport } from './queries.ts';
import { undoBlockers } from './undo/blockers.queries.ts';
import { undoLaterMerges } from './undo/merges.actions.ts';
import { keepIdentities } from './undo/removed.actions.ts';
import { discardFile } from './upload.actions.ts';
import { restoreValues } from './versions/actions.ts';
import { setTagsPublic } from './visibility/tags.actions.ts';

export type UndoRefusal = Repeated | 'NOT_APPLIED' | 'DECISIONS_REST_ON_IT';

export interface Undone {
  readonly values: number;
  readonly links: number;
  readonly actors: number;
}

/**
 * Undoes a whole import: the values, links, places and figures it brought are withdrawn, each by a row, with the legal units that the
 * rule linked on them; the actors it created leave the list, their addresses still answering. Refused while later decisions rest on
 * it: they are to be undone first.
 */
export async function undoImport(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly id: string; readonly once: string },
): Promise<Result<Undone, UndoRefusal>> {
  const acting = found(viewer.acting);
  const at = ctx.now();
  let others: JournalEvent[] = [];
  return runAction<Undone, UndoRefusal>(ctx, {
    allowed: those(importPermissions, 'import.keep'),
    once: given.once,
    isLong: true,
    events: (undone) => [
      ...others,
      {
        event: 'import.undone',
        subject: `register/import/${given.id}`,
        data: { ...undone },
      },
    ],
    work: async (tx) => {
      const held = found(await holdImport(tx, acting.organisationId, given.id));
      if (!mayImport(held.state, 'undo') || held.holdsFacts) return refuse('NOT_APPLIED');
      reportProgress(ctx, 'undoing');
      const writer = await openWriter(tx, { ctx, viewer });
      others = await undoLaterMerges(ctx, writer, held.id);
      if (await undoBlockers(tx, held.id)) return refuse('DECISIONS_REST_ON_IT');
      if (hasDues(held)) {
        await lockMemberships(tx, ctx);
        if (!(await revertMemberships(tx, ctx, held.id)).ok) return refuse('DECISIONS_REST_ON_IT');
        others.push({ event: 'memberships.undone', subject: 'register/memberships' });
      }
      others.push(...(await setTagsPublic(tx, ctx, held, held.judged?.columns ?? [], false)));
      const undone = await takeBack(ctx, writer, held, { acting, at });
      await markUndone(tx, held.id, acting.id, at);
      return ok(undone);
    },
  });
}

/** Each step goes a batch of actors at a time, and takes about this share of the time, in percent. */
const shares = { decisions: 5, edits: 20, own: 15, values: 30, actors: 15, shown: 15 };

export async function takeBack(
  ctx: Ctx,
  writer: Writer,
  held: ImportNow,
  author: FieldAuthor,
): Promise<Undone> {
  const { db: tx } = writer;
  const { at } = author;
  const by = { mandateId: author.acting.id, at };
  let percent = 0;
  const step = (
    share: number,
    ids: readonly string[],
    undo: (some: readonly string[]) => Promise<unknown>,
  ): Promise<void> => {
    const advance = (count: number): void => {
      percent += (share * count) / ids.length;
      reportProgress(ctx, 'undoing', percent, 100);
    };
    if (ids.length === 0) percent += share;
    return inBatches(ids, batchLimits.rows, advance, undo);
  };
  await step(shares.decisions, await linksOfImport(tx, held.id), (ids) => endDecisions(tx, ids, held.id, by));
  await revertChange(writer, held.id);
  await undoImportedContacts(tx, held.id, writer);
  await undoRefusalsOfList(tx, ctx, held.territoryId, held.id);
  percent += shares.edits;
  // First, or undoing their own values would write these actors a second time.
  const created = await actorsOfRows(tx, held.id, sql`outcome = 'created'`);
  for (const { id } of (await createdTargets(held.id).execute(tx)).rows) created.push(id);
  await step(shares.actors, created, (ids) => withdrawActors(tx, ids, at, { keepsArchived: true }));
  await unlinkWithdrawnMembers(tx, ctx);
  const withOwnValues = await actorsOfRows(tx, held.id, sql`remarks @> '[{"code": "OWN_VALUE"}]'`);
  await step(shares.own, withOwnValues, (ids) => undoOwn(tx, ctx, held, ids, author));
  const localSites = sql`outcome <> 'created' and remarks @> '[{"code": "LOCAL_SITE"}]'`;
  await step(0, await actorsOfRows(tx, held.id, localSites), (ids) => setLocalSites(writer, ids, null));
  await restoreValues(tx, { ...by, importId: held.id });
  const touched = new Set<string>();
  let values = 0;
  await step(shares.values, await actorsWithValues(tx, held.id), async (ids) => {
    for (const { actorId, count } of await withdrawValues(tx, held.id, ids, by)) {
      touched.add(actorId);
      values += count;
    }
  });
  await step(0, created, (ids) => keepIdentities(tx, held.id, ids, by));
  const links = await withdrawLinks(tx, held.id, by.mandateId, at);
  await restoreDroppedLinks(tx, held.id, by);
  await withdrawSites(tx, held.id, by.mandateId, at);
  await withdrawFigures(tx, held.id, by.mandateId, at);
  for (const id of created) touched.delete(id);
  await step(shares.shown, [...touched], (ids) => showValues(tx, ids));
  return { values, links, actors: created.length };
}

export async function markUndone(tx: Tx, id: string, mandateId: string, at: Date): Promise<void> {
  await sql`update register.import set state = 'undone', undone_at = ${at}, undone_by = ${mandateId}::uuid
    where id = ${id}::uuid`.execute(tx);
  await removeBenchmark(tx, id);
  await sql`delete from register.figure_choice where import_id = ${id}::uuid`.execute(tx);
}

/** Of the values that an import entered for these actors. Answers how many each profile showed. */
async function withdrawValues(
  tx: Tx,
  importId: string,
  actorIds: readonly string[],
  { mandateId, at }: DecidedBy,
): Promise<{ readonly actorId: string; readonly count: number }[]> {
  // With `offset 0` the values are found by actor, and not among all those of the import.
  const { rows } = await sql<{ actorId: string; count: number }>`
    with standing as (
      select id, actor_id from (select * from register.standing_value where ${among('bearer_id', actorIds)} offset 0) as theirs
      where import_id = ${importId}::uuid
    ), gone as (
      insert into register.value_withdrawal (value_id, at, mandate_id, import_id)
      select id, ${at}::timestamptz, ${mandateId}::uuid, ${importId}::uuid from standing
    )
    select actor_id as "actorId", count(*)::int from standing group by actor_id`.execute(tx);
  return rows;
}

async function actorsWithValues(tx: Tx, importId: string): Promise<string[]> {
  const { rows } = await sql<{ actor_id: string }>`
    select distinct actor_id from register.field_value where import_id = ${importId}::uuid order by 1`.execute(
    tx,
  );
  return rows.map((row) => row.actor_id);
}

async function withdrawFigures(tx: Tx, importId: string, mandateId: string, at: Date): Promise<void> {
  const standing = sql`select f.id from register.actor_figure as f where f.import_id = ${importId}::uuid
    and not exists (select from register.figure_withdrawal as w where w.figure_id = f.id)`;
  await sql`insert into register.figure_withdrawal (figure_id, at, mandate_id, import_id)
    select id, ${at}::timestamptz, ${mandateId}::uuid, ${importId}::uuid from ${idsReadFirst(standing)}`.execute(
    tx,
  );
}

async function actorsOfRows(tx: Tx, importId: string, condition: RawBuilder<unknown>): Promise<string[]> {
  const { rows } = await sql<{ actor_id: string }>`
    select distinct actor_id from register.import_row
    where import_id = ${importId}::uuid and ${condition} and actor_id is not null order by 1`.execute(tx);
  return rows.map((row) => row.actor_id);
}

/** Gives up a draft: its rows and its file go, since they may hold what nobody decided to keep. */
export async function abandonImport(
  ctx: Ctx,
  viewer: Viewer,
  id: string,
): Promise<Result<null, 'NOT_A_DRAFT'>> {
  const acting = found(viewer.acting);
  const at = ctx.now();
  const done = await runAction<null, 'NOT_A_DRAFT'>(ctx, {
    allowed: those(importPermissions, 'import.keep'),
    once: null,
    events: { event: 'import.abandoned', subject: `register/import/${id}` },
    work: async (tx) => {
      const held = found(await holdImport(tx, acting.organisationId, id));
      if (!mayImport(held.state, 'abandon')) return refuse('NOT_A_DRAFT');
      await sql`select register.abandon_import(${id})`.execute(tx);
      await removeBenchmark(tx, id);
      await discardFile(tx, held, at);
      forgetPlan(ctx, id);
      return ok(null);
    },
  });
  await removeDiscardedUploads(ctx, at);
  return done;
}
