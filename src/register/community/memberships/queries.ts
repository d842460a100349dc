import { type RawBuilder, sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import { textList } from '#kit/db/parameters.ts';
import { selectFields } from '#kit/fields/sql.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { ownField } from '#register/actors/fields/describe.rules.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { membershipCells, membershipRow, statusKey } from './cells.rules.ts';
import { memberFields } from './fields.rules.ts';
import { withStanding } from './payments/balance.rules.ts';
import { paymentsIn, paymentsOfRow } from './payments/queries.ts';
import {
  type ImportHistory,
  type Membership,
  type MembershipYear,
  type Terms,
  withMergedPayments,
  withoutDuplicates,
  yearTotals,
} from './rules.ts';

/** Every year's memberships, by name, of the whole territory or of some organisations. */
export function readMemberships(ctx: Reader, actorIds?: readonly string[]): Promise<Membership[]> {
  return membershipsWhere(
    ctx,
    actorIds
      ? sql`m.actor_id = any(${actorIds}::uuid[] || array(select id from register.actor where survivor_id = any(${actorIds}::uuid[])))`
      : sql`true`,
  );
}

export async function findMembership(ctx: Reader, id: string): Promise<Membership | null> {
  return (await membershipsById(ctx, [id]))[0] ?? null;
}

/** Their organisations' other memberships are read too, since a merge may have passed payments on. */
export async function membershipsById(ctx: Reader, ids: readonly string[]): Promise<Membership[]> {
  const asked = sql`${ids.filter(isId)}::uuid[]`;
  const survivors = sql`array(select register.survivor(actor_id) from register.membership where id = any(${asked}) and actor_id is not null)`;
  const rows = await membershipsWhere(
    ctx,
    sql`(m.id = any(${asked}) or m.actor_id = any(${survivors} || array(select id from register.actor where survivor_id = any(${survivors}))))`,
  );
  const wanted = new Set(ids.map((id) => id.toLowerCase()));
  return rows.filter((row) => wanted.has(row.id));
}

export function readDeletedMemberships(ctx: Reader, year: number): Promise<Membership[]> {
  return membershipsWhere(ctx, sql`m.year = ${year}`, true);
}

/** Memberships as rows of their own, by their ids. A deleted one has empty cells, so that its deletion can be undone. */
export async function membershipRows(ctx: Reader, ids: readonly string[]): Promise<StoredActor[]> {
  if (ids.length === 0) return [];
  const those = sql`m.id = any(${ids.filter(isId)}::uuid[])`;
  const [held, deleted] = [await membershipsById(ctx, ids), await membershipsWhere(ctx, those, true)];
  return [
    ...held.map(membershipRow),
    ...deleted.map(membershipRow).map((row, at) => ({
      ...row,
      values: { ...row.values, ...membershipCells(deleted[at]?.year ?? 0, undefined) },
    })),
  ];
}

const { name, email, year, category, duesCents } = memberFields;
const storedAsShown = { name, email, year, category, duesCents };

async function membershipsWhere(
  ctx: Reader,
  condition: RawBuilder<unknown>,
  isDeleted = false,
): Promise<Membership[]> {
  const { rows } = await sql<Omit<Membership, 'payments'> & { payments: string | null }>`
    select m.id, ${paymentsOfRow} as payments, m.holder, a.id as "actorId", case a.state when 'listed' then a.slug end as slug,
      coalesce(a.name, m.organisation) as organisation, ${selectFields(storedAsShown, 'm')}
    from register.membership as m
    left join register.actor as origin on origin.id = m.actor_id
    left join register.actor as a on a.id = coalesce(origin.survivor_id, origin.id)
    where ${owned(ctx, 'm')} and m.deleted_at is ${isDeleted ? sql`not null` : sql`null`} and ${condition}
    order by register.plain(coalesce(a.name, m.organisation, m.name)), m.year, m.id`.execute(ctx.db);
  const own = rows.map((row) => withStanding({ ...row, payments: paymentsIn(row.payments) }));
  return isDeleted ? own : withMergedPayments(own);
}

/** What files said of the memberships, and what the team did to them since. */
export async function readImportHistory(ctx: Reader): Promise<ImportHistory> {
  const { rows } = await sql<Terms & { id: string }>`
    select id, imported ->> 'category' as category, (imported ->> 'duesCents')::bigint as "duesCents", (imported ->> 'paid')::boolean as paid
    from register.membership where ${owned(ctx)} and deleted_at is null and imported is not null`.execute(
    ctx.db,
  );
  return {
    imported: new Map(rows.map((row) => [row.id, row])),
    deleted: await membershipsWhere(ctx, sql`m.imported is not null`, true),
  };
}

/** The totals of a year; null if it has no membership, since the team may not have recorded them. */
export async function membershipYear(ctx: Reader, year: number): Promise<MembershipYear | null> {
  const totals = yearTotals(await readMemberships(ctx), year);
  return totals.count === 0 ? null : totals;
}

export async function membershipYears(ctx: Reader): Promise<number[]> {
  const { rows } = await sql<{ year: number }>`
    select distinct year from register.membership where ${owned(ctx)} and deleted_at is null order by year desc`.execute(
    ctx.db,
  );
  return rows.map((row) => row.year);
}

/** The year whose members the public sees; null for none. */
export async function publicYear(ctx: Reader): Promise<number | null> {
  const { rows } = await sql<{
    year: number;
  }>`select year from register.membership_display where ${owned(ctx)}`.execute(ctx.db);
  return rows[0]?.year ?? null;
}

/** The year on the badge of each of these organisations that has one, by slug. */
export async function memberBadges({ db }: Reader, slugs: readonly string[]): Promise<Map<string, number>> {
  const { rows } = await sql<{
    slug: string;
    year: number;
  }>`select a.slug, m.year from register.public_member as m
    join register.actor as a on a.id = m.actor_id where a.slug = any(${textList(slugs)})`.execute(db);
  return new Map(rows.map((row) => [row.slug, row.year]));
}

/** The field that selection rules may test, once the territory has members. */
export async function membershipFields(ctx: Reader): Promise<Field[]> {
  if ((await membershipYears(ctx)).length === 0) return [];
  const label = { fr: 'Adhésion de l’année', en: 'Member for the year' };
  return [
    ownField({
      key: 'member',
      label,
      type: 'boolean',
      choices: [],
      public: (await publicYear(ctx)) !== null,
    }),
  ];
}

/** The values of the table's filter on one organisation's memberships. */
export function statusIn(year: number, rows: readonly Pick<Membership, 'year' | 'paid'>[]): string[] {
  const current = rows.filter((row) => row.year === year);
  return current.length > 0
    ? ['yes', ...(current.some((row) => row.paid) ? [] : ['unpaid'])]
    : ['no', ...(rows.some((row) => row.year === year - 1) ? ['lapsed'] : [])];
}

/** Adds `member`, which is unknown in a year without memberships, and the status and the cells of `years`. */
export async function withMemberships(
  ctx: Reader,
  actors: readonly StoredActor[],
  year: number,
  years: readonly number[] = [],
): Promise<StoredActor[]> {
  const isRecorded = (await membershipYears(ctx)).includes(year);
  const held = Map.groupBy(
    await readMemberships(
      ctx,
      actors.map((one) => one.id),
    ),
    (row) => row.actorId,
  );
  return actors.map((actor) => {
    const rows = withoutDuplicates(held.get(actor.id) ?? []);
    const values = { ...actor.values, member: isRecorded ? (statusIn(year, rows)[0] ?? null) : null };
    for (const one of years)
      Object.assign(
        values,
        { [statusKey(one)]: statusIn(one, rows) },
        membershipCells(
          one,
          rows.find((row) => row.year === one),
        ),
      );
    return { ...actor, values };
  });
}

/** What an import or a bulk action changed, and can still be undone. */
export async function countChanged(
  ctx: Reader,
  changeId: string,
): Promise<{ saved: number; deleted: number }> {
  const id = isId(changeId) ? changeId : null;
  const { rows } = await sql<{ saved: number; deleted: number }>`
    select (count(*) - count(deleted_at))::int as saved, count(deleted_at)::int as deleted from register.membership
    where ${owned(ctx)} and (change_id = ${id} or deleted_at is null
      and id in (select membership_id from register.dues_payment where change_id = ${id} and earlier is null))`.execute(
    ctx.db,
  );
  return rows[0] ?? { saved: 0, deleted: 0 };
}

/** The years whose memberships still have something of this import, the latest first. */
export async function changedYears(ctx: Reader, importId: string): Promise<{ year: number }[]> {
  const { rows } = await sql<{ year: number }>`
    select distinct year from register.membership where ${owned(ctx)} and deleted_at is null
      and (change_id = ${importId} or id in (select membership_id from register.dues_payment where change_id = ${importId}))
    order by year desc`.execute(ctx.db);
  return rows;
}
