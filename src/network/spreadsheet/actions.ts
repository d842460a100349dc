import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import type { ImportResult, ImportWrite } from '#kit/imports/spec.ts';
import { enterTerritories } from '#label/writes.ts';
import { insertMember, memberConstraints, memberSubject } from '../members/writes.ts';
import { freezeDueYears } from '../members/years.actions.ts';
import type { Content } from '../model/member.rules.ts';
import { office } from '../model/permissions.ts';
import type { Declared } from './plan.rules.ts';

export type ImportEvent = JournalEvent;

export async function importFigures(
  ctx: Ctx,
  { id, once, work }: ImportWrite<JournalEvent>,
): ImportResult<unknown> {
  await freezeDueYears(ctx);
  return runAction<readonly JournalEvent[], FormRefusal<string>>(ctx, {
    allowed: office,
    once: once ?? id,
    work,
    events: (events) => events,
    constraints: {
      ...memberConstraints,
      organisation_slug_key: 'IMPORT_CHANGED',
      territory_name_pkey: 'IMPORT_CHANGED',
    },
  });
}

export async function lockDeclared(tx: Tx): Promise<void> {
  await sql`select from network.member where kind = 'spreadsheet' order by id for no key update`.execute(tx);
}

export async function storeDeclared(tx: Tx, items: readonly Declared[], at: Date): Promise<JournalEvent[]> {
  const { events, idOf } = await enterTerritories(
    tx,
    items.flatMap((one) => one.territories.map((territory) => ({ territory }))),
    at,
  );
  for (const { id: known, name, departments, abroad, totals, territories, isPart, sharesName } of items) {
    const id = known ?? newId(at);
    const unlinked = { url: null, territoryId: null, labelSlug: null };
    if (known === null)
      await insertMember(tx, { ...unlinked, id, name, sharesName, kind: 'spreadsheet', state: 'active' }, at);
    const content: Content = {
      departments,
      abroad,
      totals,
      withoutSiren: null,
      cohort: null,
      calls: [],
      issuer: null,
      isPart,
    };
    await sql`update network.member set content = ${JSON.stringify(content)}::jsonb, read_at = ${at}, tried_at = ${at},
        territory_id = coalesce(territory_id, ${idOf(territories[0])})
      where id = ${id}`.execute(tx);
    events.push({ event: 'figures.imported', subject: memberSubject(id) });
  }
  return events;
}
