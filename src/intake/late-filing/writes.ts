import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Gate } from '#kit/http/route.ts';
import { aboutLatest } from '#people/public.ts';
import { mailTeams } from '../core/mail.writes.ts';
import { callMailSubject } from '../core/subjects.rules.ts';
import { type LateFiling, type LateFilingCall, lateFilingMail } from './rules.ts';

/** Gives or withdraws a permission, and tells the organisation. The caller has checked that the call is this person's. */
export function recordLateFiling(
  hand: ActionContext,
  allowed: Gate,
  call: LateFilingCall,
  { values, key }: Submitted<LateFiling>,
): Promise<Result<null, Objection>> {
  const { organisationId, until, reason } = values;
  const at = hand.ctx.now();
  return runAction<null, Objection>(hand.ctx, {
    allowed,
    once: key,
    // The journal is public, so it does not name the organisation.
    events: { event: until === null ? 'late_filing.withdrawn' : 'late_filing.allowed', subject: call.key },
    work: async (tx) => {
      await sql`insert into intake.late_filing (call, organisation_id, until, reason, at)
        values (${call.key}, ${organisationId}, ${until}, ${reason}, ${at})`.execute(tx);
      const audience = {
        organisationIds: [organisationId],
        roles: call.roles,
        subject: callMailSubject('lateFiling', call.title),
        path: until === null ? call.path : call.applyPath,
        publicUrl: hand.publicUrl,
        about: aboutLatest(`intake/late-filing/${call.key}/${organisationId}`),
      };
      await mailTeams(tx, at, audience, lateFilingMail(values), until === null ? {} : { day: until });
      return ok(null);
    },
  });
}
