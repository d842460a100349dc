import { newId } from '#kit/base/ids.ts';
import { ok, present } from '#kit/base/result.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import { readSiret } from '#kit/forms/read-siret.ts';
import { endSecretariat } from '../committee/members.actions.ts';
import { balancesOn, selectEntries } from '../ledger/entries.queries.ts';
import { readEnvelopes, whoMayManage } from '../ledger/envelopes.queries.ts';
import { holdEnvelopes } from '../ledger/locking.queries.ts';
import { recordAct } from '../ledger/record.actions.ts';
import { axes, type Envelope, paymentMethods, standings } from '../model/envelope.rules.ts';
import { type IdentifierRefusal, readIban } from '../model/identifiers.rules.ts';
import type { FundingTables } from '../model/tables.ts';
import { postEntry } from './entries.actions.ts';

/** Opens an envelope by an act, with its manager, its first commitment authorisations and any payment appropriations. Answers its address. */
export async function openEnvelope(hand: ActionContext, sent: Sent, givenSlug?: string) {
  const managers = (await whoMayManage(hand.ctx)).map((one) => one.id);
  const read = new FormReader<IdentifierRefusal | 'NAME_TAKEN'>(sent.form);
  const name = read.said('name');
  // The address of this very form.
  if (slugOf(name.fr) === 'nouvelle') read.object('nameFr', 'NAME_TAKEN');
  const method = read.has('method') ? read.choice('method', paymentMethods) : 'transfer';
  const typed = read.result({
    axis: read.choice('axis', axes),
    year: read.has('year') ? read.count('year', 1990, 2200) : null,
    standing: read.choice('standing', standings),
    manager: read.choice('manager', managers),
    entry: { cents: read.amount('amount'), day: read.day('day', hand.today), act: read.text('act') },
    credits: read.optional('amountOrZero', 'credits'),
    funder_name: read.text('funder', 140),
    funder_siret: readSiret(read),
    iban: method === 'transfer' || read.has('iban') ? readIban(read) : null,
    promised_cents: read.optional('amount', 'promised'),
    promised_for: read.optional('day', 'promisedFor'),
  });
  if (!typed.ok) return typed;
  const { manager, entry, credits, ...row } = typed.value;
  const at = hand.ctx.now();
  const [id, slug] = [newId(at), givenSlug ?? slugOf(name.fr)];
  const done = await recordAct<'NAME_TAKEN'>(
    hand,
    'books.keep',
    sent,
    async (tx) => {
      const db = tx.withTables<FundingTables>();
      await db
        .insertInto('funding.envelope')
        .values({ ...row, id, slug, name: JSON.stringify(name), at })
        .execute();
      await db
        .insertInto('funding.management')
        .values({ envelope_id: id, organisation_id: manager, since: entry.day, act: entry.act })
        .execute();
      if (method !== 'transfer')
        await db.insertInto('funding.payment_method').values({ envelope_id: id, method, at }).execute();
      return ok({
        event: 'envelope.opened',
        subject: `funding/envelope/${id}`,
        postings: [
          { ...entry, kind: 'authorisation', envelopeId: id },
          ...(credits ? [{ ...entry, kind: 'appropriation' as const, envelopeId: id, cents: credits }] : []),
        ],
      });
    },
    { envelope_slug: { field: 'nameFr', code: 'NAME_TAKEN' } },
  );
  return done.ok ? ok({ slug }) : done;
}

/** Brings authorisations or appropriations to an envelope by an act: new ones, or those of another envelope. */
export async function endowEnvelope(hand: ActionContext, { id }: Envelope, { form, once }: Sent) {
  const others = (await readEnvelopes(hand.ctx)).map((one) => one.id).filter((one) => one !== id);
  const read = new FormReader(form);
  const kind = read.choice('kind', ['authorisation', 'appropriation']);
  const from = read.choice('from', ['new', ...others]);
  const typed = read.result({
    key: once,
    cents: read.amount('amount'),
    day: read.day('day', hand.today),
    act: read.text('act'),
  });
  if (!typed.ok) return typed;
  if (from === 'new') return postEntry(hand, { ...typed.value, kind, envelopeId: id });
  return postEntry(hand, { ...typed.value, kind: `${kind}_transfer`, envelopeId: from, counterpartId: id });
}

/** Names another manager, from today or later: what the last one did stays theirs (FND-05). */
export async function entrustEnvelope(hand: ActionContext, envelope: Envelope, sent: Sent) {
  const { id } = envelope;
  const managers = (await whoMayManage(hand.ctx)).map((one) => one.id);
  return recordAct(hand, 'books.keep', sent, async (tx) => {
    const read = new FormReader<'DAY_BEFORE'>(sent.form);
    const data = {
      organisation_id: read.choice('manager', managers),
      since: read.day('day'),
      act: read.text('act'),
    };
    if (data.since < hand.today) read.object('day', 'DAY_BEFORE', { day: hand.today });
    const typed = read.result({ ...data, envelope_id: id });
    if (!typed.ok) return typed;
    await tx.withTables<FundingTables>().insertInto('funding.management').values(typed.value).execute();
    await endSecretariat(tx, hand, envelope, { organisationId: data.organisation_id, since: data.since });
    return ok({
      event: 'envelope.entrusted',
      subject: `funding/envelope/${id}`,
      data: { organisation: data.organisation_id, since: data.since },
    });
  });
}

type MethodRefusal = IdentifierRefusal | FieldRefusal | 'ACCOUNT_IN_USE';

async function hasOrders(tx: Tx, envelopeId: string): Promise<boolean> {
  const orders = selectEntries({ db: readOnly(tx) })
    .where('envelope_id', '=', envelopeId)
    .where('kind', '=', 'order');
  return (await orders.limit(1).execute()).length > 0;
}

/** Applies to the orders that have not left yet. An envelope that was opened without an account needs one to pay by transfer. */
export function changePaymentMethod(
  hand: ActionContext,
  { id }: Envelope,
  sent: Sent,
): ReturnType<typeof recordAct<MethodRefusal>> {
  return recordAct<MethodRefusal>(hand, 'books.keep', sent, async (tx) => {
    await holdEnvelopes(tx, [id]);
    const envelopes = await readEnvelopes({ db: readOnly(tx) });
    const { funder } = present(
      envelopes.find((one) => one.id === id),
      'an envelope is never removed',
    );
    const read = new FormReader<MethodRefusal>(sent.form);
    const method = read.choice('method', paymentMethods);
    const iban = method === 'transfer' && (funder.iban === null || read.has('iban')) ? readIban(read) : null;
    const isNew = iban !== null && iban !== funder.iban;
    // Statements are matched to orders through the envelope's account.
    if (isNew && funder.iban !== null && (await hasOrders(tx, id))) read.object('iban', 'ACCOUNT_IN_USE');
    const typed = read.result({ envelope_id: id, method, iban: isNew ? iban : null, at: hand.ctx.now() });
    if (!typed.ok) return typed;
    await tx.withTables<FundingTables>().insertInto('funding.payment_method').values(typed.value).execute();
    return ok({
      event: 'envelope.payment_method_changed',
      subject: `funding/envelope/${id}`,
      data: { method },
    });
  });
}

/** Closes the books through a past day, for good, and writes the balances of that day in the journal. */
export async function closePeriod(hand: ActionContext, { id }: Envelope, sent: Sent) {
  const read = new FormReader<'DAY_NOT_OVER'>(sent.form);
  const through = read.day('day');
  if (through >= hand.today) read.object('day', 'DAY_NOT_OVER');
  const typed = read.result({ envelope_id: id, through, act: read.text('act'), at: hand.ctx.now() });
  if (!typed.ok) return typed;
  return recordAct<'ALREADY_CLOSED'>(
    hand,
    'books.keep',
    sent,
    async (tx) => {
      await tx.withTables<FundingTables>().insertInto('funding.closing').values(typed.value).execute();
      const closing = (await balancesOn({ db: readOnly(tx) }, [id], through))(id);
      const balances = Object.fromEntries(
        Object.entries(closing).map(([account, cents]) => [account, String(cents)]),
      );
      return ok({
        event: 'period.closed',
        subject: `funding/envelope/${id}`,
        data: { through, balances },
      });
    },
    { PERIOD_CLOSED: { field: 'day', code: 'ALREADY_CLOSED' } },
  );
}
