import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { DataDeclaration, RetentionStep } from '#kit/context/data-declaration.ts';
import type { Expiry } from '#kit/context/declaration-shape.ts';
import { declaredTables } from '#kit/context/declared-tables.ts';
import { those } from '#kit/http/route-line.ts';
import { privacyPermissions } from './permissions.ts';
import { removeRows } from './removal.writes.ts';

/** The features' own steps, then one for each table that `expires`, named after it. */
export function declaredRetention(data: readonly DataDeclaration[]): RetentionStep[] {
  const expiries = declaredTables(data).flatMap(({ table, expires }) =>
    expires ? { name: table, run: (ctx: Ctx) => expireRows(ctx, table, expires) } : [],
  );
  return [...data.flatMap((one) => one.retention ?? []), ...expiries];
}

async function expireRows(ctx: Ctx, table: string, { from, days, erase }: Expiry): Promise<number> {
  const before = new Date(ctx.now().getTime() - days * 86_400_000);
  const done = await runAction<number, never>(ctx, {
    allowed: those(privacyPermissions, 'personal_data.manage'),
    once: null,
    events: (count) =>
      count === 0
        ? []
        : { event: 'records.expired', subject: table.replace('.', '/'), data: { count, days } },
    work: async (tx) =>
      ok(await removeRows(tx, table, erase, sql`${sql.ref(from)} < ${before}::timestamptz`)),
  });
  return done.ok ? done.value : 0;
}
