import { keyWithContent, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { those } from '#kit/http/route-line.ts';
import { recordPermissions } from '../core/permissions.ts';
import { type NewCorrection, storeCorrection } from '../deliberations/correction.actions.ts';
import { lockRegister } from '../deliberations/numbering.queries.ts';
import type { CorrectionTables } from '../model/correction.tables.ts';
import type { Correction, CorrectionBody, SittingNow } from '../model/sitting.rules.ts';
import type { HeldSitting } from '../sittings/history.rules.ts';
import { lockSitting } from '../sittings/transaction.actions.ts';
import type { Refusal } from './messages.ts';
import { readCorrected } from './queries.ts';

export type Reader = FormReader<Refusal['code']>;
export type Worked = Result<CorrectionBody & Pick<NewCorrection, 'formerNumber'>, Refusal>;

const clerk = those(recordPermissions, 'minutes.write');

/**
 * Records a correction with its reason. `work` reads the form against the sitting as it is under the lock, earlier
 * corrections included.
 */
export function recordCorrection(
  { ctx, viewer }: { readonly ctx: Ctx; readonly viewer: Viewer },
  { slug, kind }: { readonly slug: string; readonly kind: Correction['kind'] },
  sent: Sent,
  work: (held: HeldSitting, read: Reader, tx: Tx) => Worked | Promise<Worked>,
): Promise<Result<unknown, Refusal>> {
  return runAction<JournalEvent[], Refusal, SittingNow>(ctx, {
    allowed: clerk,
    once: keyWithContent(sent),
    lock: (tx) => lockSitting(tx, viewer, slug, ctx.now()),
    work: async (tx, sitting) => {
      await lockRegister(tx, sitting.assembly.id);
      const read: Reader = new FormReader(sent.form);
      const reason = read.text('reason', 500);
      const body = await work(await readCorrected(tx, sitting), read, tx);
      if (!body.ok) return body;
      if (body.value.lines.length === 0) return refuse({ field: null, code: 'NOTHING_CHANGED' });
      return ok(
        await storeCorrection(tx, { ...body.value, sittingId: sitting.id, kind, reason, at: ctx.now() }),
      );
    },
    events: (events) => events,
    constraints: { register_number_once: { field: 'number', code: 'NUMBER_TAKEN' } },
  });
}

/** Notes the day on which the extracts of a correction went to the préfecture. The act's own transmission stays as it is. */
export async function recordCorrectionSent(
  ctx: Ctx,
  { sittingId, number, at }: Correction,
  sent: Sent,
): Promise<Result<null, Refusal>> {
  const read: Reader = new FormReader(sent.form);
  const sentOn = read.day('sentOn', civilDay(ctx.now()));
  if (sentOn < civilDay(at)) read.object('sentOn', 'SENT_BEFORE');
  const checked = read.result(null);
  if (!checked.ok) return checked;
  return runAction<null, Refusal>(ctx, {
    allowed: clerk,
    once: keyWithContent(sent),
    work: async (tx) => {
      const db = tx.withTables<CorrectionTables>();
      const earlier = await db
        .selectFrom('council.correction_transmission')
        .select('rank')
        .where('sitting_id', '=', sittingId)
        .where('number', '=', number)
        .execute();
      await db
        .insertInto('council.correction_transmission')
        .values({ sitting_id: sittingId, number, rank: earlier.length + 1, sent_on: sentOn, at: ctx.now() })
        .execute();
      return ok(null);
    },
    events: {
      event: 'correction.transmitted',
      subject: `council/sitting/${sittingId}`,
      data: { correction: number, sentOn },
    },
    constraints: { correction_transmission_pkey: { field: null, code: 'ALREADY_DONE' } },
  });
}
