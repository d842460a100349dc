import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Objection } from '#kit/http/objection.ts';
import { everybody } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { countMailboxRequest } from '#people/writes.ts';
import type { CallKind } from '../model/call.rules.ts';
import { type JurorDetails, type Jury, seatedJurors } from '../model/jury.rules.ts';
import { linkDays } from '../panels/mail.rules.ts';
import { lockJury, readJury } from '../panels/queries.ts';
import { mailJurors, updateAssignments } from '../panels/writes.ts';
import { recordConflicts } from '../reviews/pairs.writes.ts';
import { type Seat, seatsOfAddress } from './queries.ts';

type Done<T = null> = Promise<Result<T, Objection>>;

/** An action signed by a juror's link, on the locked jury as that juror sees it. The public journal withholds its author. */
export function asJuror<T>(
  { ctx }: ActionContext,
  { jurorId, call }: Seat,
  event: string,
  work: (tx: Tx, own: Jury) => Done<T>,
): Done<T> {
  return runAction<T, Objection>(
    { ...ctx, author: { kind: 'link', id: jurorId, mandateId: null } },
    {
      allowed: everybody(),
      once: null,
      events: { event, subject: `jury/review/${call.subject}` },
      work: async (tx) => {
        const own = found(await lockJury(tx, ctx.now(), call, jurorId));
        if (seatedJurors(own).length === 0) throw new Stop('NOT_FOUND');
        return work(tx, own);
      },
    },
  );
}

/** Gives other jurors what a conflict took from this one. */
async function reassign(tx: Tx, { ctx, publicUrl }: ActionContext, { call }: Seat): Done {
  const jury = present(await readJury({ db: readOnly(tx), now: ctx.now }, call), 'a locked jury exists');
  await updateAssignments(tx, { at: ctx.now(), publicUrl }, jury);
  return ok(null);
}

/** The promise of confidentiality. The juror's organisation is asked once: only the manager changes it afterwards. */
export function promise(context: ActionContext, seat: Seat, { values }: Submitted<JurorDetails>): Done {
  const { name, organisation, siren } = values;
  return asJuror(context, seat, 'juror.promised', async (tx, own) => {
    if (own.jurors[0]?.promisedAt) return refuse({ field: null, code: 'ALREADY_DONE' });
    await sql`update jury.juror set promised_at = ${context.ctx.now()}, name = coalesce(name, ${name}),
      organisation = coalesce(organisation, ${organisation}), siren = coalesce(siren, ${siren})
      where id = ${seat.jurorId}`.execute(tx);
    return organisation === null && siren === null ? ok(null) : reassign(tx, context, seat);
  });
}

/** Takes the application from the juror at once, even after the closing. Only the manager lifts the conflict. */
export function declareConflict(
  context: ActionContext,
  seat: Seat,
  applicationId: string,
  { values: { reason } }: Submitted<{ readonly reason: string }>,
): Done {
  return asJuror(context, seat, 'conflict.declared', async (tx, own) => {
    const at = context.ctx.now();
    if (own.conflicts.some((one) => one.applicationId === applicationId && one.origin !== 'computed'))
      return refuse({ field: null, code: 'ALREADY_DONE' });
    const pair = { expert: seat.jurorId, dossier: applicationId };
    await recordConflicts(tx, 'jury', [{ ...pair, origin: 'declared', reason }], at);
    return reassign(tx, context, seat);
  });
}

/** Mails a new link for each jury that has this address. The answer is the same whether it is a juror's or not. */
export function requestLink(
  { ctx, publicUrl }: ActionContext,
  kinds: readonly CallKind[],
  { values: { email }, once }: Submitted<{ readonly email: string }>,
): Done {
  return runAction<null, Objection>(ctx, {
    allowed: everybody(),
    once,
    events: [],
    work: async (tx) => {
      const at = ctx.now();
      const retryAt = await countMailboxRequest(tx, email, at, { form: 'juror_link', max: 3 });
      if (retryAt) return refuse({ field: 'email', code: 'MAILBOX_LIMIT', retryAt });
      const reader = { db: readOnly(tx), now: ctx.now };
      for (const { call, jurorId } of await seatsOfAddress(reader, kinds, email, linkDays)) {
        const own = present(await readJury(reader, call, jurorId), 'a juror has a jury');
        await mailJurors(tx, { at, publicUrl }, own, 'link', own.jurors);
      }
      return ok(null);
    },
  });
}
