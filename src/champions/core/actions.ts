import { keyWithContent, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import type { Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import type { Refusal } from './messages.ts';
import { championsPermissions } from './permissions.ts';

type Refused = Objection<Refusal | FieldRefusal>;
export type Saved<T> = Promise<Result<T, Refused>>;

const constraints: Readonly<Record<string, Refused>> = {
  rule_version_once: { field: null, code: 'CHANGED_MEANWHILE' },
  cohort_slug: { field: 'titleFr', code: 'TITLE_TAKEN' },
  cohort_withdrawn_once: { field: null, code: 'ALREADY_WITHDRAWN' },
  goal_withdrawn_once: { field: null, code: 'ALREADY_WITHDRAWN' },
};

/** Writes a form that has no fault. */
export function recordForm<T>(
  ctx: Ctx,
  permission: keyof typeof championsPermissions,
  { sent, read, value }: { sent: Sent; read: FormReader<Refusal>; value: T },
  event: JournalEvent,
  write: (tx: Tx) => Promise<unknown>,
): Saved<T> {
  return runAction<T, Refused>(ctx, {
    allowed: those(championsPermissions, permission),
    once: keyWithContent(sent),
    work: async (tx) => {
      const result = read.result(value);
      if (result.ok) await write(tx);
      return result;
    },
    events: event,
    constraints,
  });
}
