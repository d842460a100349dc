import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import type { ImportResult, ImportWrite } from '#kit/imports/spec.ts';
import { insertMember, memberConstraints, memberSubject } from '../members/writes.ts';
import type { Content } from '../model/member.rules.ts';
import { office } from '../model/permissions.ts';
import type { Declared } from './plan.rules.ts';

/** The events of this import are the ids of the territories that it wrote. */
export function importFigures(ctx: Ctx, { id, once, work }: ImportWrite<string>): ImportResult<unknown> {
  return runAction<readonly string[], FormRefusal<string>>(ctx, {
    allowed: office,
    once: once ?? id,
    work,
    events: (ids) => ids.map((one) => ({ event: 'figures.imported', subject: memberSubject(one) })),
    constraints: memberConstraints,
  });
}

export async function lockDeclared(tx: Tx): Promise<void> {
  await sql`select from network.member where kind = 'spreadsheet' order by id for no key update`.execute(tx);
}

export async function storeDeclared(tx: Tx, items: readonly Declared[], at: Date): Promise<string[]> {
  const ids: string[] = [];
  for (const { id: known, name, departments, abroad, totals } of items) {
    const id = known ?? newId(at);
    const unlinked = { url: null, territoryId: null, labelSlug: null };
    if (known === null)
      await insertMember(tx, { ...unlinked, id, name, kind: 'spreadsheet', state: 'active' }, at);
    const content: Content = {
      departments,
      abroad,
      totals,
      withoutSiren: null,
      cohort: null,
      calls: [],
      issuer: null,
    };
    await sql`update network.member set content = ${JSON.stringify(content)}::jsonb, read_at = ${at}, tried_at = ${at}
      where id = ${id}`.execute(tx);
    ids.push(id);
  }
  return ids;
}
