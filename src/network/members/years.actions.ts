import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly } from '#kit/db/database.ts';
import { office } from '../model/permissions.ts';
import { lockYears, storeYear } from './year-versions.actions.ts';
import { lastReadAt, yearRows } from './years.queries.ts';
import { dueVersions, networkOwner } from './years.rules.ts';

/** Call it before a reading, an import or a removal, while the copies are still those of the year that ended. */
export async function freezeDueYears(ctx: Ctx): Promise<void> {
  const at = ctx.now();
  const due = async (reader: Pick<Ctx, 'db'>): Promise<ReturnType<typeof dueVersions>> =>
    dueVersions(
      await yearRows(reader, networkOwner),
      civilDay((await lastReadAt(reader)) ?? at),
      civilDay(at),
    );
  if ((await due(ctx)).length === 0) return;
  await runAction<JournalEvent[], 'EMPTY_YEAR'>(ctx, {
    allowed: office,
    once: null,
    isLong: true,
    work: async (tx) => {
      await lockYears(tx);
      const events: JournalEvent[] = [];
      for (const one of await due({ db: readOnly(tx) }))
        events.push(...(await storeYear(tx, { ...one, reason: null, at })));
      return events.length > 0 ? ok(events) : refuse('EMPTY_YEAR');
    },
    events: (events) => events,
  });
}

interface Publication {
  readonly year: number;
  readonly reason: string;
  /** The ids of removed directories. */
  readonly leftOut: readonly string[];
}

/** Makes an open year final, or corrects a final one, from today's figures. */
export async function publishYear(
  ctx: Ctx,
  { year, reason, leftOut }: Publication,
  once: string,
): Promise<Result<unknown, 'EMPTY_YEAR' | Repeated>> {
  await freezeDueYears(ctx);
  return runAction<JournalEvent[], 'EMPTY_YEAR'>(ctx, {
    allowed: office,
    once,
    isLong: true,
    work: async (tx) => {
      await lockYears(tx);
      const events = await storeYear(tx, { year, reason, cause: 'office', at: ctx.now() }, leftOut);
      return events.length > 0 ? ok(events) : refuse('EMPTY_YEAR');
    },
    events: (events) => events,
  });
}
