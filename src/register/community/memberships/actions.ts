// The journal is public: its entries name no member.

import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { isId, newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ErasedPerson } from '#kit/context/declaration-shape.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { mentionsPerson, nameOrders } from '#kit/db/mentions.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import { applyChanges, type Changes, type FaultAt } from '#kit/fields/record.ts';
import { columnsOf, insertRow, updateRow } from '#kit/fields/sql.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { forgetChoices } from '#kit/imports/memory.ts';
import type { ImportResult, ImportWrite } from '#kit/imports/spec.ts';
import { contactRetentionYears, undoDays } from '#people/public.ts';
import { recordAddresses, undoRefusalsOfList } from '#people/writes.ts';
import { actorFinder } from '#register/actors/actors/finder.queries.ts';
import { describeNamesakes } from '#register/actors/actors/lookup.queries.ts';
import { namesakeProfiles } from '#register/actors/core/namesakes.writes.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { owned, type Reader, territoryOf } from '#register/actors/core/territory.queries.ts';
import { markUndone, storeOwnChange } from '#register/actors/fields/history.actions.ts';
import { endAddresses } from '../contacts/access.writes.ts';
import { type MemberValues, memberFields } from './fields.rules.ts';
import { memberWords } from './messages.ts';
import { noteMailedReceipts } from './outdated-receipts.actions.ts';
import { paymentKeys, paymentNews, paymentOf } from './payment.rules.ts';
import { type Account, type Standing, withStanding } from './payments/balance.rules.ts';
import { isPartTooLarge, type Statement, withStatement } from './payments/changes.rules.ts';
import { isOverRefunded, type MoneyFault, moneyFaults } from './payments/limits.rules.ts';
import { keepRepeated } from './payments/repeats.actions.ts';
import { eraseReferences, revertPayments, storePayments } from './payments/writes.actions.ts';
import { membershipsById, readMemberships } from './queries.ts';
import { readReceipts } from './receipt.queries.ts';
import { outdatedReceipts } from './receipt.rules.ts';
import { MemberIndex, type Membership, type MembershipValues, placeMembership, type Terms } from './rules.ts';

export type Done<Value, Other = never> = Promise<Result<Value, 'ALREADY_MEMBER' | Other | Repeated>>;

/** A member is recognised by comparing names, so a territory's writes take turns. */
export function lockMemberships(tx: Tx, ctx: Pick<Ctx, 'territory'>): Promise<unknown> {
  return sql`select pg_advisory_xact_lock(hashtext('register.membership'), hashtext(${territoryOf(ctx)}::text))`.execute(
    tx,
  );
}

export function change<Value, Other = never>(
  ctx: Ctx,
  event: string,
  once: string,
  work: (tx: Tx, all: readonly Membership[]) => Promise<Result<Value, 'ALREADY_MEMBER' | NoInfer<Other>>>,
): Done<Value, Other> {
  return runAction<Value, 'ALREADY_MEMBER' | Other, unknown>(ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once,
    events: { event, subject: 'register/memberships' },
    lock: (tx) => lockMemberships(tx, ctx),
    work: async (tx) => work(tx, await readMemberships({ db: tx, territory: ctx.territory })),
    constraints: { membership_once: 'ALREADY_MEMBER' },
  });
}

type MemberFault = Objection<
  | 'SIREN_UNKNOWN'
  | 'ACTOR_AMBIGUOUS'
  | 'MEMBER_UNNAMED'
  | 'PAYMENT_UNPAID'
  | 'PART_TOO_LARGE'
  | MoneyFault['code']
>;

interface Profile {
  readonly id: string;
  readonly name: string;
}

/** The profile that a typed organisation stands for. A membership stays on its profile while it keeps that name. */
async function findProfile(
  ctx: Reader,
  before: Membership | null,
  typed: string | null,
): Promise<{ readonly profile: Profile | null; readonly faults: readonly MemberFault[] }> {
  if (typed === null) return { profile: null, faults: [] };
  const isKept = typed === before?.organisation;
  if (isKept && before.actorId) return { profile: { id: before.actorId, name: typed }, faults: [] };
  const { actor: profile, candidates } = (await actorFinder(ctx))({ name: typed });
  if (profile) return { profile, faults: [] };
  if (!isKept && /^[\d\s]{9,}$/.test(typed))
    return { profile, faults: [{ field: 'organisation', code: 'SIREN_UNKNOWN' }] };
  const links = !isKept && candidates.length > 0 && (await describeNamesakes(ctx.db, candidates));
  return { profile, faults: links ? [{ field: 'organisation', code: 'ACTOR_AMBIGUOUS', text: links }] : [] };
}

/** A form sends its tick back as it showed it, so only the API can say again that paid dues are paid. */
function statementOf(held: Account & Standing, values: MemberValues, insistsOnPaid: boolean): Statement {
  const news = (['paid', 'partPaidCents', ...paymentKeys] as const).filter(
    (key) => values[key] !== held[key],
  );
  return {
    ...Object.fromEntries(news.map((key) => [key, values[key]])),
    duesCents: values.duesCents,
    ...(insistsOnPaid && { ...paymentOf(values), paid: true }),
  };
}

async function changedMembership(
  ctx: Reader & Pick<Ctx, 'now'>,
  before: Membership | null,
  changes: Changes<MemberValues>,
  { id, profile: chosen, isFromApi }: SavedMembership & { readonly id: string },
): Promise<Result<MembershipValues & Account & Standing, FaultAt | MemberFault>> {
  const { organisation: typed = before?.organisation ?? null } = changes.values;
  const { profile, faults } = chosen
    ? { profile: chosen, faults: [] }
    : await findProfile(ctx, before, typed);
  const isErased = before !== null && (before.organisation ?? before.name) === null;
  const values = { ...changes.values, organisation: profile?.name ?? typed };
  const changed = applyChanges(memberFields, before, { ...changes, values }, ({ organisation, name }) =>
    organisation === null && name === null && !isErased
      ? [{ field: 'organisation', code: 'MEMBER_UNNAMED' } as const]
      : faults,
  );
  if (!changed.ok) return changed;
  const held = before ?? withStanding({ id, duesCents: null, payments: [] });
  const said = statementOf(held, changed.value, isFromApi === true && changes.values.paid === true);
  const payments = said.paid && before?.passedOn ? before.passedOn : held.payments;
  const after = withStatement(withStanding({ id, duesCents: held.duesCents, payments }), said);
  const amountField = 'partPaidCents' in changes.values || isFromApi ? 'partPaidCents' : 'duesCents';
  if (!changed.value.paid && isPartTooLarge(held, after))
    return refuse({ field: amountField, code: 'PART_TOO_LARGE' });
  const wrong = moneyFaults(held, { ...after, year: changed.value.year }, civilDay(ctx.now()));
  if (wrong.length > 0)
    return refuse(
      ...wrong.map(({ field, code }) => ({ field: field === 'cents' ? amountField : field, code })),
    );
  if (!after.paid && paymentNews(changed.value, before).length > 0)
    return refuse({ field: 'paid', code: 'PAYMENT_UNPAID' });
  return ok({ ...changed.value, ...after, actorId: profile?.id ?? null });
}

function keepsName(before: Membership | null, { values }: Changes<MemberValues>): boolean {
  return values.organisation === undefined || values.organisation === before?.organisation;
}

/** Before a correction: a file that still gives the values from before it must not bring them back. */
export async function keepImportedTerms(tx: Tx, ids: readonly string[]): Promise<void> {
  await sql`update register.membership set imported = jsonb_build_object('category', category, 'duesCents', dues_cents::text, 'paid', paid)
    where id = any(${ids}::uuid[]) and imported is null`.execute(tx);
}

interface SavedMembership {
  readonly id: string | null;
  readonly profile?: Profile | null;
  /** False: the company is not told. */
  readonly notify?: boolean | undefined;
  readonly isFromApi?: boolean;
}

/** Adds a membership, or corrects the one with this id. Without a `profile`, the organisation is looked up in the directory. */
export function saveMembership(
  ctx: Ctx,
  { id, profile = null, notify = true, isFromApi = false }: SavedMembership,
  changes: Changes<MemberValues>,
  once: string,
): Done<Pick<Membership, 'id' | 'year'>, FaultAt | MemberFault> {
  const savedId = id ?? newId(ctx.now());
  return change<Pick<Membership, 'id' | 'year'>, FaultAt | MemberFault>(
    ctx,
    'membership.saved',
    once,
    async (tx, all) => {
      const before = id === null ? null : found(all.find((row) => row.id === id));
      const changed = await changedMembership(
        { db: tx, territory: ctx.territory, now: ctx.now },
        before,
        changes,
        {
          id: savedId,
          profile,
          isFromApi,
        },
      );
      if (!changed.ok) return changed;
      const placed = placeMembership(all, before, changed.value, !profile && keepsName(before, changes));
      if (!placed) return refuse('ALREADY_MEMBER');
      const { values, holder } = placed;
      const { year, actorId } = values;
      const isSameProfile = actorId !== null && before?.actorId === actorId;
      const columns = {
        ...columnsOf(memberFields, actorId ? { ...values, organisation: null } : values),
        ...(!isSameProfile && { actor_id: actorId, holder: holder ?? newId(ctx.now()) }),
        ...(!notify && { announced: values.paid ? 'paid' : 'member' }),
      };
      await keepImportedTerms(tx, [savedId]);
      await (before
        ? updateRow(tx, 'register.membership', savedId, { ...columns, change_id: null, earlier: null })
        : insertRow(tx, 'register.membership', { id: savedId, territory_id: territoryOf(ctx), ...columns }));
      await storePayments(tx, [values], null, ctx.now());
      if (notify && values.paid && before?.paid === false)
        await sql`update register.membership set announced = 'member' where id = ${savedId} and announced = 'paid'`.execute(
          tx,
        );
      if (notify && before) await noteMailedReceipts(tx, ctx, [savedId]);
      await recordAddresses(tx, [{ id: savedId, before }], { at: ctx.now(), data: ctx.data });
      if (before?.actorId && before.email !== values.email)
        await endAddresses(tx, [{ actorId: before.actorId, email: before.email }], {
          at: ctx.now(),
          data: ctx.data,
        });
      return ok({ id: savedId, year });
    },
  );
}

/** Of the membership `m`. If such a payment is taken back, it is announced when the team records it again. */
const wasPaidSilently = sql`m.announced = 'paid' and not exists (select from register.dues_receipt where membership_id = m.id)`;

/** The rows to add, or whose terms change, given those stored. */
export type Plan = (all: readonly Membership[]) => readonly (Membership & { readonly deleted?: true })[];

/**
 * Adds rows, or changes their terms and payments, under the id that undoes it. `imported` is what a file said of a row. A company is later told of a new
 * row or a payment, unless a file brought it or the caller has told it.
 * With `keepsPayment`, a payment that comes back as its receipt gives it is not announced again. Without `changeId`, nothing undoes it.
 */
export async function storeMemberships(
  tx: Tx,
  ctx: Pick<Ctx, 'territory' | 'now' | 'data'>,
  rows: readonly (ReturnType<Plan>[number] & { readonly imported?: Terms })[],
  changeId: string | null,
  {
    isAnnounced = false,
    keepsPayment = false,
  }: { readonly isAnnounced?: boolean; readonly keepsPayment?: boolean } = {},
): Promise<void> {
  const given = rows.map((row) => ({ ...withStanding(row), payments: null }));
  const paid = keepsPayment ? rows.filter((row) => row.paid) : [];
  const receipts = await readReceipts(tx, paid);
  const toldIds = paid.filter((row) => outdatedReceipts(row, receipts).length === 0).map((row) => row.id);
  const stored = await sql<{ id: string; isNewAddress: boolean }>`insert into register.membership as m
      (id, territory_id, year, holder, actor_id, organisation, name, email, category, dues_cents, paid, deleted_at, change_id, imported, announced,
        paid_on, payment_method, payment_reference, part_paid_cents)
    select id, ${territoryOf(ctx)}, year, holder, "actorId", case when "actorId" is null then organisation end, name, email,
      category, "duesCents", paid, case when deleted then ${ctx.now()}::timestamptz end, ${changeId}::uuid, imported,
      case when imported is null and not ${isAnnounced}::boolean then 'nothing' when paid then 'paid' else 'member' end,
      "paidOn", "paymentMethod", "paymentReference", "partPaidCents"
    from jsonb_to_recordset(${rowsAsJson(given)}::jsonb) as given (id uuid, year int, holder uuid, "actorId" uuid,
      organisation text, name text, email text, category text, "duesCents" bigint, paid boolean, deleted boolean, imported jsonb,
      "paidOn" date, "paymentMethod" text, "paymentReference" text, "partPaidCents" bigint)
    on conflict (id) do update set category = excluded.category, dues_cents = excluded.dues_cents, paid = excluded.paid,
      paid_on = excluded.paid_on, payment_method = excluded.payment_method, payment_reference = excluded.payment_reference,
      part_paid_cents = excluded.part_paid_cents,
      deleted_at = excluded.deleted_at, change_id = excluded.change_id, imported = coalesce(excluded.imported, m.imported),
      announced = case when excluded.announced = 'paid' and not m.paid then 'paid'
        when excluded.paid and not m.paid and m.announced = 'paid' and m.id <> all(${toldIds}::uuid[]) then 'member'
        when excluded.announced = 'member' and m.paid and ${wasPaidSilently} then 'member' else m.announced end,
      earlier = case when excluded.change_id is not null then jsonb_build_object('category', m.category, 'dues', m.dues_cents,
        'change', m.change_id, 'imported', m.imported, 'earlier', m.earlier) end
    returning id, change_id is not null and earlier is null and email is not null as "isNewAddress"`.execute(
    tx,
  );
  await storePayments(tx, rows, changeId, ctx.now());
  const added = stored.rows.flatMap(({ id, isNewAddress }) => (isNewAddress ? { id, before: null } : []));
  await recordAddresses(tx, added, { at: ctx.now(), data: ctx.data });
}

/** A bulk action. Answers the id that undoes it. */
export function changeMemberships(ctx: Ctx, plan: Plan, once: string): Done<string, MoneyFault> {
  return change<string, MoneyFault>(ctx, 'memberships.changed', once, async (tx, all) => {
    const changeId = newId(ctx.now());
    const [rows, held] = [plan(all), new Map(all.map((row) => [row.id, row]))];
    const [fault] = rows.flatMap((row) => moneyFaults(held.get(row.id), row, civilDay(ctx.now())));
    if (fault) return refuse(fault);
    await storeMemberships(tx, ctx, rows, changeId);
    const cells = rows.flatMap(({ id, actorId, year }) =>
      actorId ? [{ actorId, key: 'membershipChanged', recordId: id, before: null, value: String(year) }] : [],
    );
    await storeOwnChange(tx, ctx, cells, changeId);
    return ok(changeId);
  });
}

/** Runs an import's `work`, which plans it again and calls `storeMemberships`. */
export function importMemberships(ctx: Ctx, { once, work }: ImportWrite<never>): ImportResult<unknown> {
  return runAction<unknown, FormRefusal<string>, unknown>(ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once,
    events: { event: 'memberships.changed', subject: 'register/memberships' },
    lock: (tx) => lockMemberships(tx, ctx),
    work,
    constraints: { membership_once: 'ALREADY_MEMBER' },
  });
}

export function undoChange(
  ctx: Ctx,
  changeId: string,
  once: string,
  afterwards?: (tx: Tx) => Promise<void>,
): Done<null, 'REFUND_TOO_LARGE'> {
  return change<null, 'REFUND_TOO_LARGE'>(ctx, 'memberships.undone', once, async (tx) => {
    const done = await revertMemberships(tx, ctx, changeId);
    if (!done.ok) return done;
    if (done.value.size === 0) throw new Stop('NOT_FOUND', memberWords.noChange);
    await markUndone(tx, ctx, [changeId]);
    await afterwards?.(tx);
    return ok(null);
  });
}

/** After an undo. A payment that it brings back is not announced. */
async function storeStandings(tx: Tx, rows: readonly Membership[]): Promise<void> {
  await sql`update register.membership as m set paid = given.paid, part_paid_cents = "partPaidCents", paid_on = "paidOn",
      payment_method = "paymentMethod", payment_reference = "paymentReference",
      announced = case when m.paid = given.paid then announced when given.paid then 'paid'
        when ${wasPaidSilently} then 'member' else announced end
    from jsonb_to_recordset(${rowsAsJson(rows)}::jsonb) as given (id uuid, paid boolean, "partPaidCents" bigint, "paidOn" date,
      "paymentMethod" text, "paymentReference" text)
    where m.id = given.id`.execute(tx);
}

/** Up to release 0.9, a change kept the earlier totals on the membership. Its undo states them again. */
async function revertTotals(tx: Tx, ctx: Pick<Ctx, 'territory' | 'now'>, changeId: string): Promise<void> {
  const { rows } = await sql<
    Statement & { id: string }
  >`select id, (earlier ->> 'dues')::bigint as "duesCents",
      (earlier ->> 'paid')::boolean as paid, (earlier ->> 'part')::bigint as "partPaidCents", earlier ->> 'paidOn' as "paidOn",
      earlier ->> 'method' as "paymentMethod", earlier ->> 'reference' as "paymentReference"
    from register.membership where ${owned(ctx)} and change_id = ${changeId} and deleted_at is null
      and earlier ->> 'paid' is not null`.execute(tx);
  if (rows.length === 0) return;
  const said = new Map(rows.map((row) => [row.id, row]));
  const held = await membershipsById({ db: tx, territory: ctx.territory }, [...said.keys()]);
  const own = held.map((row) => {
    const payments = row.passedOn ?? row.payments.filter((one) => one.membershipId === row.id);
    return withStatement(withStanding({ ...row, payments }), said.get(row.id) ?? {});
  });
  await storePayments(tx, own, null, ctx.now());
}

/**
 * Answers the rows put back. Those that were changed again since only lose the payments that this change recorded. The caller must
 * undo a refusal's writes.
 */
export async function revertMemberships(
  tx: Tx,
  ctx: Pick<Ctx, 'territory' | 'data' | 'now'>,
  changeId: string,
): Promise<Result<ReadonlySet<string>, 'ALREADY_MEMBER' | 'REFUND_TOO_LARGE'>> {
  if (!isId(changeId)) return ok(new Set());
  const changed = sql`${owned(ctx)} and change_id = ${changeId}`;
  const known = await sql<{ id: string }>`select id from register.membership where ${changed}`.execute(tx);
  const repeated = await keepRepeated(tx, ctx, changeId);
  // A membership that was edited since keeps what its file said, but that file must be able to record its payment again.
  await sql`update register.membership set imported = jsonb_set(imported, '{paid}', 'false')
    where ${owned(ctx)} and change_id is distinct from ${changeId} and id in (select membership_id from register.dues_payment
      where change_id = ${changeId} and earlier is null and imported is not null)`.execute(tx);
  const reverted = new Set([
    ...known.rows.map((row) => row.id),
    ...repeated,
    ...(await revertPayments(tx, ctx, changeId)),
  ]);
  if (reverted.size === 0) return ok(reverted);
  const all = await readMemberships({ db: tx, territory: ctx.territory });
  await forgetChoices(tx, changeId);
  await sql`delete from register.membership where ${changed} and earlier is null`.execute(tx);
  if (ctx.territory) await undoRefusalsOfList(tx, ctx, ctx.territory.id, changeId);
  await revertTotals(tx, ctx, changeId);
  const { rows } = await sql<{
    id: string;
  }>`update register.membership as m set category = earlier ->> 'category',
      dues_cents = (earlier ->> 'dues')::bigint, deleted_at = null, imported = nullif(earlier -> 'imported', 'null'),
      change_id = (earlier ->> 'change')::uuid, earlier = nullif(earlier -> 'earlier', 'null') where ${changed} returning id`.execute(
    tx,
  );
  // A deleted membership may have been entered again since.
  const restored = new Set(rows.map((row) => row.id));
  for (const row of all) restored.delete(row.id);
  const after = await readMemberships({ db: tx, territory: ctx.territory });
  if (after.some(isOverRefunded)) return refuse('REFUND_TOO_LARGE');
  await storeStandings(
    tx,
    after.filter((row) => reverted.has(row.id)),
  );
  await noteMailedReceipts(tx, ctx, [...reverted]);
  const index = new MemberIndex(after);
  const isTwice = after.some(
    (row) =>
      restored.has(row.id) &&
      index
        .find(row)
        .some((other) => other.year === row.year && !restored.has(other.id) && other.id > changeId),
  );
  return isTwice ? refuse('ALREADY_MEMBER') : ok(reverted);
}

export function setPublicYear(ctx: Ctx, year: number | null, once: string): Done<null> {
  return change(ctx, 'memberships.display_set', once, async (tx) => {
    await sql`delete from register.membership_display where ${owned(ctx)}`.execute(tx);
    if (year !== null)
      await sql`insert into register.membership_display (territory_id, year) values (${territoryOf(ctx)}, ${year})`.execute(
        tx,
      );
    return ok(null);
  });
}

/** Removes deleted rows that can no longer be restored, and the names and addresses of members who left long ago. */
export async function eraseExpiredMembers(ctx: Ctx): Promise<void> {
  const oldestKept = Number(civilDay(ctx.now()).slice(0, 4)) - contactRetentionYears;
  await runAction<number, never>(ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once: null,
    events: (count) =>
      count === 0 ? [] : { event: 'members.erased', subject: 'register/memberships', data: { count } },
    work: async (tx) => {
      const deleted = await sql`delete from register.membership
        where deleted_at < ${ctx.now()}::timestamptz - make_interval(days => ${undoDays}) returning id`.execute(
        tx,
      );
      const cleared = await sql`update register.membership as m set name = null, email = null
        where coalesce(name, email) is not null and not exists (
          select from register.membership where holder = m.holder and year >= ${oldestKept}) returning id`.execute(
        tx,
      );
      if (cleared.rows.length > 0)
        await erasePaymentReferences(tx, { addresses: [], terms: [], namesakes: [] });
      return ok(deleted.rows.length + cleared.rows.length);
    },
  });
}

/**
 * A bank's label names whoever paid, in any order: « VIR M MAREL HUGO ». Erases those that hold one of these names, and those of
 * individual members whose name was erased. An issued receipt keeps its text, and a namesake's membership its reference.
 */
export async function erasePaymentReferences(
  tx: Tx,
  person: Pick<ErasedPerson, 'addresses' | 'terms' | 'namesakes'>,
): Promise<void> {
  const terms = person.terms.filter((term) => /[ @]/.test(term)).flatMap(nameOrders);
  const isNamesakes = sql`m.email = any(${person.namesakes}::text[]) or m.actor_id in (${namesakeProfiles(person)})`;
  await eraseReferences(
    tx,
    (text) => sql`(num_nonnulls(m.actor_id, m.organisation, m.name, m.email) = 0
      or ${mentionsPerson(text, { ...person, terms }, isNamesakes)})`,
  );
}
