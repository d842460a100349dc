import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { signedIn } from '#kit/http/route-line.ts';
import { canBeStoppedBy, mailingKey } from './mailings.queries.ts';
import { dropMessages } from './writes.ts';

/** Answers the ids of the messages that had not left. */
export function stopMailing(ctx: Ctx, viewer: Viewer, key: string): Promise<Result<string[], Repeated>> {
  return runAction<string[], never>(ctx, {
    allowed: signedIn(),
    once: null,
    events: ([id]) => (id ? { event: 'mailing.stopped', subject: `people/message/${id}` } : []),
    work: async (tx) =>
      ok(await dropMessages(tx, sql`${canBeStoppedBy(viewer)} and ${mailingKey} = ${key}`, 'stopped')),
  });
}
