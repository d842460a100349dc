import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { Stop } from '#kit/http/stop.ts';
import { applicationsById, countedWith } from '../applications/queries.ts';
import { enqueueForApplication } from '../applications/queue.actions.ts';
import { outcomeOf } from '../applications/step.actions.ts';
import { deMinimisCount } from '../calls/ceilings.rules.ts';
import { holdEnvelopes } from '../ledger/locking.queries.ts';
import { recordAct } from '../ledger/record.actions.ts';
import type { Application } from '../model/application.rules.ts';
import { looksSupplied, suppliedAidNumber } from '../model/de-minimis.rules.ts';
import { mayPay } from '../model/order.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import { stopUnlessMayTake } from '../model/rights.rules.ts';
import type { DeMinimisRefusal } from './messages.ts';
import { readAids } from './queries.ts';
import { type Aid, numberField, versionOf } from './rules.ts';
import type { DeMinimisTables } from './tables.ts';

/** Records how much aid received elsewhere really counts, and why, when the same legal unit declared more in another application. */
export function explainDifference(
  hand: ActionContext,
  seen: Application,
  sent: Sent,
): ReturnType<typeof enqueueForApplication<DeMinimisRefusal>> {
  stopUnlessMayTake(hand, seen, 'award');
  return enqueueForApplication<DeMinimisRefusal>(hand, seen, sent, async ({ db, application }) => {
    const higher = deMinimisCount(application, await countedWith({ db }, application), hand.today)?.higher;
    if (!higher && !application.deMinimisCheck) return refuse({ field: null, code: 'NO_DIFFERENCE' });
    const read = new FormReader<DeMinimisRefusal>(sent.form);
    const declared = application.deMinimisCents ?? 0n;
    const counted = read.amountOrZero('counted');
    if (counted < declared) read.object('counted', 'BELOW_DECLARED', { limit: declared });
    const check = {
      application_id: application.id,
      highest_cents: higher?.deMinimisCents ?? declared,
      counted_cents: counted,
      reason: read.text('reason', 2000),
      on_day: hand.today,
      at: hand.ctx.now(),
    };
    // The journal is public: it does not say that this applicant's declarations differ.
    return read.result(
      outcomeOf(hand, seen, sent, { event: 'application.examined', rows: { de_minimis_check: [check] } }),
    );
  });
}

type Row = DeMinimisTables['funding.de_minimis_declaration'];
type AidsAction = (
  hand: ActionContext,
  seen: readonly Aid[],
  sent: Sent,
) => ReturnType<typeof recordAct<DeMinimisRefusal>>;

/** Replaces the declarations of these aids with the rows that `rowsOf` gives, if the aids are still as the page showed them. */
function aidsAction(
  event: string,
  rowsOf: (
    hand: ActionContext,
    aids: readonly Aid[],
    sent: Sent,
  ) => Result<Row[], Objection<DeMinimisRefusal>>,
): AidsAction {
  return (hand, seen, sent) =>
    recordAct<DeMinimisRefusal>(
      hand,
      'orders.answer',
      sent,
      async (tx) => {
        const aids = await lockAids(tx, hand, seen);
        if (aids.length === 0 || versionOf(aids) !== sent.form.text('seen'))
          return refuse({ field: null, code: 'ROWS_CHANGED' });
        const rows = rowsOf(hand, aids, sent);
        if (!rows.ok) return rows;
        const db = tx.withTables<DeMinimisTables>();
        const ids = aids.map((one) => one.award.id);
        await db.deleteFrom('funding.de_minimis_declaration').where(among('application_id', ids)).execute();
        for (const row of rows.value)
          await db.insertInto('funding.de_minimis_declaration').values(row).execute();
        const [first, ...also] = ids.map((id) => ({ event, subject: applicationSubject(id) }));
        return ok({ ...present(first, 'an aid was selected'), also });
      },
      { aid_number_once: { field: null, code: 'AID_NUMBER_TAKEN' } },
    );
}

async function lockAids(tx: Tx, hand: ActionContext, seen: readonly Aid[]): Promise<Aid[]> {
  await holdEnvelopes(tx, [...new Set(seen.map((one) => one.award.call.envelope.id))]);
  const ctx = { db: readOnly(tx) };
  const awards = await applicationsById(
    ctx,
    seen.map((one) => one.award.id),
  );
  if (!awards.every((one) => mayPay(hand, one))) throw new Stop('FORBIDDEN');
  return readAids(ctx, awards, hand.today);
}

/** Marks aids as declared for their current amount, or corrects that mark. */
export const markDeclared = aidsAction('de_minimis.declared', (hand, aids, { form }) => {
  const read = new FormReader<DeMinimisRefusal>(form);
  const day = read.day('day', hand.today);
  const numbers = new Set<string>();
  const rows = aids.map((aid) => {
    const { id, decision } = aid.award;
    if (day < decision.day) read.object('day', 'DAY_BEFORE', { day: decision.day });
    const field = numberField(aid);
    const supplied = suppliedAidNumber(aid.award);
    const untyped = field in form.values ? supplied : aid.number;
    const number = read.has(field) ? read.text(field, 60) : untyped;
    if (numbers.has(number) || (looksSupplied(number) && number !== supplied && number !== aid.number))
      read.object(field, 'AID_NUMBER_TAKEN');
    numbers.add(number);
    const amounts = { cents: aid.cents, equivalent_cents: aid.equivalent };
    return { application_id: id, declared_on: day, aid_number: number, ...amounts, at: hand.ctx.now() };
  });
  return read.result(rows);
});

export const unmarkDeclared = aidsAction('de_minimis.declaration_removed', () => ok([]));
