import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Objection } from '#kit/http/objection.ts';
import { signedIn } from '#kit/http/route-line.ts';
import { juryState } from './record.rules.ts';
import { contentOf, type MeetingJury, type NewMeeting } from './rules.ts';

/** Saves the next version of the record. The caller has checked that this person keeps it. */
export function recordMeeting(
  ctx: Ctx,
  jury: MeetingJury,
  lastVersion: number,
  sent: Submitted<NewMeeting>,
): Promise<Result<null, Objection>> {
  const at = ctx.now();
  const { heldOn } = sent.values;
  const [content, version] = [JSON.stringify(contentOf(sent.values)), lastVersion + 1];
  return runAction<null, Objection>(ctx, {
    allowed: signedIn(),
    once: `${sent.once}/${sha256(heldOn + content)}`,
    events: { event: 'jury.meeting_recorded', subject: jury.subject, data: { version } },
    work: async (tx) => {
      const state = JSON.stringify({ juryState: juryState(jury) });
      await sql`insert into jury.meeting (subject, version, held_on, content, at)
        values (${jury.subject}, ${version}, ${heldOn}, ${content}::text::jsonb || ${state}::text::jsonb, ${at})`.execute(
        tx,
      );
      return ok(null);
    },
    constraints: { meeting_version: { field: null, code: 'MEETING_CHANGED' } },
  });
}
