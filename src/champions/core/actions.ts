import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import type { Refusal } from './messages.ts';
import { championsPermissions } from './permissions.ts';

type Refused = Objection<Refusal | 'ALREADY_DONE'>;
export type Saved<T> = Promise<Result<T, Refused>>;

const constraints: Readonly<Record<string, Refused>> = {
  rule_version_once: { field: null, code: 'CHANGED_MEANWHILE' },
  cohort_slug: { field: 'title', code: 'TITLE_TAKEN' },
  cohort_withdrawn_once: { field: null, code: 'ALREADY_WITHDRAWN' },
  goal_withdrawn_once: { field: null, code: 'ALREADY_WITHDRAWN' },
};

/** Runs a write that only a constraint can refuse, and answers `value`. */
export function saveChange<T>(
  ctx: Ctx,
  permission: keyof typeof championsPermissions,
  { key, event, value }: { key: string; event: JournalEvent; value: T },
  write: (tx: Tx) => Promise<unknown>,
): Saved<T> {
  return runAction<T, Refused>(ctx, {
    allowed: those(championsPermissions, permission),
    once: key,
    work: async (tx) => {
      await write(tx);
      return ok(value);
    },
    events: event,
    constraints,
  });
}
