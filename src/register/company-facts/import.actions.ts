import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { record } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { figurePermissions } from '../core/permissions.ts';
import { territoryOf } from '../core/territory.queries.ts';
import { storeSource } from '../sources/actions.ts';
import { factsMandate, type NewFact, storeFacts, storeWithdrawals } from './facts.actions.ts';
import { type FactsImport, plannedImport } from './import.queries.ts';
import type { FactsDraft, PlannedFact } from './import-plan.rules.ts';

const alreadyDone: Repeated = { field: null, code: 'ALREADY_DONE' };

/** Keeps a file for its preview. Answers the import's id. */
export function startFactsImport(
  ctx: Ctx,
  viewer: Viewer,
  draft: FactsDraft & { readonly fileName: string; readonly once: string },
): Promise<Result<string, Repeated>> {
  const mandateId = factsMandate(viewer);
  const at = ctx.now();
  const id = newId(at);
  return runAction<string, Repeated>(ctx, {
    allowed: those(figurePermissions, 'figure.enter'),
    once: draft.once,
    events: { event: 'company_facts.uploaded', subject: `register/company-fact-import/${id}` },
    work: async (tx) => {
      await sql`insert into register.company_fact_import (id, territory_id, file_name, content, source, confidential, state, at, mandate_id)
        values (${id}::uuid, ${territoryOf(ctx)}, ${draft.fileName}, ${JSON.stringify(draft.table)}::jsonb,
          ${JSON.stringify(draft.source)}::jsonb, ${draft.confidential}, 'draft', ${at}::timestamptz, ${mandateId}::uuid)`.execute(
        tx,
      );
      return ok(id);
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

async function newFacts(tx: Tx, planned: readonly PlannedFact[], at: Date): Promise<NewFact[]> {
  const sources = new Map<string, string>();
  const facts: NewFact[] = [];
  for (const { actor, content, source, replaces } of planned) {
    const key = JSON.stringify(source);
    const sourceId = sources.get(key) ?? (await storeSource(tx, source, at));
    sources.set(key, sourceId);
    const { mark, readOn } = source;
    facts.push({
      id: newId(at),
      actorId: actor.id,
      content,
      sourceId,
      mark,
      readOn,
      replaces: replaces[0] ?? null,
    });
  }
  return facts;
}

type ApplyRefusal = Repeated | { readonly field: null; readonly code: 'CHANGED_SINCE' };

/** Stores the readable facts of a draft. */
export async function applyFactsImport(
  ctx: Ctx,
  viewer: Viewer,
  id: string,
): Promise<Result<null, ApplyRefusal>> {
  const mandateId = factsMandate(viewer);
  const at = ctx.now();
  const { facts } = found(await plannedImport(ctx, id, civilDay(at))).plan;
  const added = facts.filter((one) => one.outcome === 'new' || one.outcome === 'repeat');
  const hidden = facts.filter((one) => one.outcome === 'hidden');
  return record<null, ApplyRefusal>(
    ctx,
    { event: 'company_facts.imported', subject: `register/company-fact-import/${id}` },
    async (tx) => {
      if (!(await changeState(tx, id, 'draft', 'applied'))) return refuse(alreadyDone);
      await storeFacts(tx, await newFacts(tx, added, at), { importId: id, mandateId, at });
      // Not tied to the import: undoing it must neither lose these facts nor publish them again.
      await storeWithdrawals(
        tx,
        hidden.flatMap((one) => one.replaces),
        mandateId,
        at,
      );
      await storeFacts(tx, await newFacts(tx, hidden, at), { importId: null, mandateId, at });
      return ok(null);
    },
    { company_fact_withdrawn_once: { field: null, code: 'CHANGED_SINCE' } },
  );
}

/** Withdraws what an import added. Corrections made since then stay. */
export async function undoFactsImport(ctx: Ctx, viewer: Viewer, id: string): Promise<Result<null, Repeated>> {
  const mandateId = factsMandate(viewer);
  const at = ctx.now();
  found(await plannedImport(ctx, id, civilDay(at)));
  return record<null, Repeated>(
    ctx,
    { event: 'company_facts.undone', subject: `register/company-fact-import/${id}` },
    async (tx) => {
      if (!(await changeState(tx, id, 'applied', 'undone'))) return refuse(alreadyDone);
      await sql`insert into register.company_fact_withdrawal (fact_id, at, mandate_id)
        select id, ${at}::timestamptz, ${mandateId}::uuid from register.company_fact where import_id = ${id}::uuid
        on conflict do nothing`.execute(tx);
      return ok(null);
    },
  );
}
