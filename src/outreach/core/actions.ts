import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { FieldRefusal } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { outreachPermissions } from './access.rules.ts';
import type { Refusal } from './messages.ts';
import type { OutreachTables } from './tables.ts';

export type Refused = Objection<Refusal | FieldRefusal>;

export const constraints: Readonly<Record<string, Refused>> = {
  competition_slug: { field: 'nameFr', code: 'NAME_TAKEN' },
  mission_slug: { field: 'nameFr', code: 'NAME_TAKEN' },
  competition_call: { field: 'tie', code: 'CALL_TAKEN' },
  funnel_narrows: { field: 'value', code: 'FUNNEL_WIDENS' },
  count_corrected_once: { field: 'replaces', code: 'CHANGED_MEANWHILE' },
  company_turn_once: { field: 'actor', code: 'CHANGED_MEANWHILE' },
  delegate_turn_once: { field: 'actor', code: 'CHANGED_MEANWHILE' },
};

/** The journal event, with the slug of its competition or mission. */
type OutreachEvent = Omit<JournalEvent, 'subject'> & { readonly slug: string };

/** The slug of the competition or the mission. */
export type Written = Promise<Result<{ slug: string }, Refused>>;

/** Writes to a competition or a mission, once for this idempotency key. */
export function writeAct(
  ctx: Ctx,
  key: string,
  { slug, ...event }: OutreachEvent,
  write: (tx: Tx<OutreachTables>, untyped: Tx) => Promise<unknown>,
): Written {
  const [kind] = event.event.split('.');
  return runAction<{ slug: string }, Refused>(ctx, {
    allowed: those(outreachPermissions, kind === 'mission' ? 'mission.write' : 'outreach.write'),
    once: key,
    work: async (tx) => {
      await write(tx.withTables<OutreachTables>(), tx);
      return ok({ slug });
    },
    events: { ...event, subject: `outreach/${kind}/${slug}` },
    constraints,
  });
}
