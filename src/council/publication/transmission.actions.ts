import { keyWithContent, runAction, runForEach } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { isPlainDate } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { Form } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { recordPermissions } from '../core/permissions.ts';
import { readDeliberation } from '../deliberations/queries.ts';
import { momentsOf } from '../minutes/build.rules.ts';
import { type RecordRefused, recordConstraints } from '../minutes/checks.rules.ts';
import { inRecord, type RecordActed } from '../minutes/draft.actions.ts';
import { readMinutesLife } from '../minutes/queries.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import type { RecordTables } from '../model/deliberation.tables.ts';
import { sittingEvent } from '../sittings/transaction.actions.ts';
import { actField } from './actes.rules.ts';
import { type ActPublicity, isReceiptId } from './publicity.rules.ts';
import { readSendings } from './queries.ts';

export interface Transmission {
  readonly slug: string;
  /** Null cancels a transmission that was recorded by mistake. */
  readonly sentOn: string | null;
  /** Empty, both: the reception is not known yet. */
  readonly receivedOn: string;
  readonly receipt: string;
  /** How many entries the form had seen. */
  readonly rank: number;
  readonly once: string;
}

/**
 * Records the day a deliberation was sent to the préfecture, and its receipt once known (L2131-1, L2131-2 CGCT). Entered
 * again, the last entry counts and the earlier ones stay. What was not proclaimed here is not transmitted from here.
 */
export async function recordTransmission(
  ctx: Ctx,
  viewer: Viewer,
  given: Transmission,
): Promise<Result<null, RecordRefused>> {
  const act = await readDeliberation(ctx, given.slug);
  if (!act || act.standing === 'historical') throw new Stop('NOT_FOUND');
  if (!may(viewer, recordPermissions, 'act.transmit', act.assembly.organisationId))
    throw new Stop('NOT_FOUND');
  const at = ctx.now();
  const refusals = [...refusalsOf(given, act.date, civilDay(at))];
  if (refusals.length > 0) return refuse(...refusals);
  const received = given.receivedOn === '' ? null : { on: given.receivedOn, receipt: given.receipt };
  return runAction<null, RecordRefused>(ctx, {
    allowed: those(recordPermissions, 'act.transmit'),
    once: given.once,
    work: async (tx) => {
      await tx
        .withTables<RecordTables>()
        .insertInto('council.act_transmission')
        .values({
          deliberation_id: act.id,
          rank: given.rank + 1,
          sent_on: given.sentOn,
          received_on: received?.on ?? null,
          receipt: received?.receipt ?? null,
          recorded_at: at,
        })
        .execute();
      return ok(null);
    },
    events: {
      event: eventOf(given),
      subject: `council/deliberation/${act.id}`,
      data: { sentOn: given.sentOn, receivedOn: received?.on ?? null, receipt: received?.receipt ?? null },
    },
    constraints: recordConstraints,
  });
}

function eventOf({ sentOn, receivedOn }: Transmission): string {
  if (sentOn === null) return 'deliberation.transmission_cancelled';
  return receivedOn === '' ? 'deliberation.transmitted' : 'deliberation.received_by_prefecture';
}

interface ActToRecord {
  readonly act: Deliberation;
  readonly publicity: ActPublicity;
  /** What is recorded with a reception when the form gives no identifier. */
  readonly receipt: string;
}

type BatchRefusal =
  | RecordRefused
  | { readonly field: string; readonly code: RecordRefused['code'] | 'NO_ACT_TICKED' | 'SENDING_REQUIRED' };

/** The same for the ticked deliberations of a sitting, all or none. A date left blank stays as it was recorded. */
export async function recordTransmissions(
  ctx: Ctx,
  viewer: Viewer,
  acts: readonly ActToRecord[],
  sent: Sent,
): Promise<Result<number, BatchRefusal>> {
  const { form } = sent;
  const ticked = new Set(form.all('acts'));
  const seen = form.text('version').split('.', acts.length);
  const once = keyWithContent(sent);
  const rows = acts.flatMap((one, index) => {
    if (!ticked.has(one.act.slug)) return [];
    const { publicity } = one;
    const rank = /^\d{1,4}$/.test(seen[index] ?? '') ? Number(seen[index]) : 0;
    const given = {
      ...entryOf(one, form),
      slug: one.act.slug,
      rank: Math.min(rank, publicity.transmissions),
    };
    return [{ ...one, given: { ...given, once: `${once}/${index}` } }];
  });
  if (rows.length === 0) return refuse({ field: 'acts', code: 'NO_ACT_TICKED' });
  if (rows.some(({ given }) => given.sentOn === ''))
    return refuse({ field: 'sentOn', code: 'SENDING_REQUIRED' });
  const changed = rows.filter(
    ({ given, publicity }) =>
      given.sentOn !== publicity.sentOn ||
      given.receivedOn !== (publicity.receivedOn ?? '') ||
      given.receipt !== (publicity.receipt ?? ''),
  );
  const done = await runForEach(ctx, changed, (joined, { given }) =>
    recordTransmission(joined, viewer, given),
  );
  if (done.ok) return done;
  const refusals = done.refusals.map(
    ({ row, refusal }): BatchRefusal =>
      refusal.field === 'receipt' ? { ...refusal, field: actField('receipt', row.act) } : refusal,
  );
  // A wrong date is reported once, not for each deliberation.
  return refuse(...new Map(refusals.map((one) => [`${one.field} ${one.code}`, one])).values());
}

function entryOf(
  { act, publicity, receipt }: ActToRecord,
  form: Form,
): Pick<Transmission, 'sentOn' | 'receivedOn' | 'receipt'> {
  const unreceived = { receivedOn: '', receipt: '' };
  if (form.text('cancel') === 'sending') return { sentOn: null, ...unreceived };
  if (form.text('cancel') === 'receipt') return { sentOn: publicity.sentOn, ...unreceived };
  const sentOn = form.text('sentOn') || (publicity.sentOn ?? '');
  const receivedOn = form.text('receivedOn') || (publicity.receivedOn ?? '');
  if (receivedOn === '') return { sentOn, ...unreceived };
  return { sentOn, receivedOn, receipt: form.text(actField('receipt', act)) || receipt };
}

function* refusalsOf(given: Transmission, decidedOn: string | null, today: string): Generator<RecordRefused> {
  const { sentOn, receivedOn, receipt } = given;
  if (sentOn === null) return;
  if (!isPlainDate(sentOn)) yield { field: 'sentOn', code: 'DATE_INVALID' };
  else if (sentOn > today) yield { field: 'sentOn', code: 'DATE_TO_COME' };
  else if (decidedOn !== null && sentOn < decidedOn) yield { field: 'sentOn', code: 'SENT_BEFORE_DECISION' };
  if (receivedOn !== '') {
    if (!isPlainDate(receivedOn)) yield { field: 'receivedOn', code: 'DATE_INVALID' };
    else if (receivedOn > today) yield { field: 'receivedOn', code: 'DATE_TO_COME' };
    else if (isPlainDate(sentOn) && receivedOn < sentOn)
      yield { field: 'receivedOn', code: 'RECEIVED_BEFORE_SENT' };
    if (receipt === '') yield { field: 'receipt', code: 'RECEIPT_REQUIRED' };
  }
  if (receipt !== '') {
    if (!isReceiptId(receipt)) yield { field: 'receipt', code: 'RECEIPT_PATTERN' };
    if (receivedOn === '') yield { field: 'receivedOn', code: 'RECEPTION_REQUIRED' };
  }
}

/**
 * Records the day on which the list or the minutes were sent to the municipal councillors of the member communes
 * (L5211-40-2 CGCT). Entered again, the last entry counts and the earlier ones stay.
 */
export function recordSending(
  ctx: Ctx,
  viewer: Viewer,
  given: {
    readonly slug: string;
    readonly what: 'examined_list' | 'minutes';
    readonly sentOn: string;
    readonly once: string;
  },
): Promise<RecordActed> {
  return inRecord(ctx, viewer, 'act.transmit', given, async (tx, { sitting }, at) => {
    const { closedAt } = momentsOf(sitting);
    const { adoption } = await readMinutesLife(tx, sitting.id);
    const refusals: RecordRefused[] = [];
    const from = given.what === 'minutes' ? (adoption?.by.openedAt ?? null) : closedAt;
    if (closedAt === null) refusals.push({ field: null, code: 'SITTING_NOT_CLOSED' });
    if (given.what === 'minutes' && adoption === null)
      refusals.push({ field: null, code: 'MINUTES_NOT_ADOPTED' });
    if (!isPlainDate(given.sentOn)) refusals.push({ field: 'sentOn', code: 'DATE_INVALID' });
    else if (given.sentOn > civilDay(at)) refusals.push({ field: 'sentOn', code: 'DATE_TO_COME' });
    else if (from !== null && given.sentOn < civilDay(from))
      refusals.push({ field: 'sentOn', code: 'SENT_BEFORE_SITTING' });
    if (refusals.length > 0) return refuse(...refusals);
    const { rank } = await readSendings(tx, sitting.id);
    await tx
      .withTables<RecordTables>()
      .insertInto('council.communes_sending')
      .values({
        sitting_id: sitting.id,
        what: given.what,
        rank: rank + 1,
        sent_on: given.sentOn,
        recorded_at: at,
      })
      .execute();
    return ok([sittingEvent(sitting, 'communes.informed', { what: given.what, sentOn: given.sentOn })]);
  });
}
