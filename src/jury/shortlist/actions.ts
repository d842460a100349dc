import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { among, rowsAsJson } from '#kit/db/parameters.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Objection } from '#kit/http/objection.ts';
import { signedIn } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { retractMessages } from '#people/writes.ts';
import type { CallKind, JuryCall } from '../model/call.rules.ts';
import { lockJury } from '../panels/queries.ts';
import { secondRoundOf, shortlistOf } from '../panels/second-round.queries.ts';
import { updateAssignments } from '../panels/writes.ts';
import { rank } from '../ranking/ranking.rules.ts';
import { shortlistWords } from './messages.ts';
import { nextShortlist, notifiedIds, type ShortlistAnswers } from './rules.ts';

async function storeShortlist(tx: Tx, subject: string, ids: readonly string[], at: Date): Promise<void> {
  await sql`delete from jury.shortlist where subject = ${subject} and not ${among('application_id', ids)}`.execute(
    tx,
  );
  const rows = ids.map((applicationId) => ({ id: newId(at), applicationId }));
  await sql`insert into jury.shortlist (id, subject, application_id, at)
    select id, ${subject}, "applicationId", ${at}::timestamptz
    from jsonb_to_recordset(${rowsAsJson(rows)}::jsonb) as listed (id uuid, "applicationId" uuid)
    on conflict on constraint shortlist_once do nothing`.execute(tx);
}

function shortlistKey(applicationId: string): string {
  return `jury/shortlist/${applicationId}`;
}

export interface SavedShortlist {
  /** The second round has no jury yet. */
  readonly needsJury: boolean;
  /** How many applications got a mail. */
  readonly notified: number;
}

/** Replaces the shortlist, gives a newcomer its jurors, and mails the applicants if the manager asked for it. */
export function saveShortlist(
  context: ActionContext,
  kind: CallKind,
  call: JuryCall,
  { values, key }: Submitted<ShortlistAnswers>,
): Promise<Result<SavedShortlist, Objection>> {
  const { ctx, viewer, publicUrl } = context;
  if (!call.isManagedBy(viewer)) throw new Stop('NOT_FOUND');
  return runAction<SavedShortlist, Objection>(ctx, {
    allowed: signedIn(),
    once: key,
    // The journal is public: it does not say who is on the list.
    events: { event: 'jury.shortlisted', subject: call.subject },
    work: async (tx) => {
      const at = ctx.now();
      const ranking = rank(found(await lockJury(tx, at, call)));
      const current = await shortlistOf({ db: readOnly(tx) }, call);
      const next = nextShortlist(ranking, current, values);
      if (!next.ok) return next;
      const before = await lockJury(tx, at, secondRoundOf(call));
      await storeShortlist(tx, call.subject, next.value, at);
      const removed = [...current].filter((id) => !next.value.includes(id));
      await retractMessages(tx, removed.map(shortlistKey), shortlistWords.removedMail, at);
      const applicationIds = notifiedIds(ranking, current, next.value, values.notify);
      const notified = applicationIds.length;
      if (notified > 0) {
        const says = values.message ? shortlistWords.mailWithMessage : shortlistWords.mail;
        await kind.mailShortlisted(tx, context, call, {
          applicationIds,
          says,
          text: values.message ?? '',
          keyOf: shortlistKey,
        });
      }
      if (!before) return ok({ needsJury: next.value.length > 0, notified });
      const after = found(await lockJury(tx, at, before.call));
      await updateAssignments(tx, { at, publicUrl, sender: viewer }, after, 'complete', before);
      return ok({ needsJury: false, notified });
    },
  });
}
