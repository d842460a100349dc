// The only SQL that writes payments. Callers hold the memberships' lock.
import { type RawBuilder, sql } from 'kysely';
import { isId, newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import { owned } from '#register/actors/core/territory.queries.ts';
import { erasedReference } from '../payment.rules.ts';
import type { Account } from './balance.rules.ts';

const columns = [
  'cents',
  'paid_on',
  'method',
  'reference',
  'is_balance',
  'is_removed',
  'imported',
  'total_cents',
];

function columnsOf(table: string): RawBuilder<unknown> {
  return sql.join(columns.map((name) => sql.id(table, name)));
}

const written = sql.join([...columns, 'change_id', 'earlier'].map((name) => sql.id(name)));

/** Adds the new payments and updates those that differ. A `changeId` undoes it. */
export async function storePayments(
  tx: Tx,
  rows: readonly Account[],
  changeId: string | null,
  at: Date,
): Promise<void> {
  const payments = rows
    .flatMap((row) =>
      row.payments.map(({ imported, ...one }) => ({
        ...one,
        // An import plans payments for memberships that have no id yet.
        ...(one.id === null && {
          id: newId(at),
          membershipId: isId(one.membershipId) ? one.membershipId : row.id,
        }),
        imported: imported && {
          cents: imported.cents,
          paidOn: imported.paidOn,
          reference: imported.paymentReference,
        },
      })),
    )
    .map((one, position) => ({ ...one, position }));
  if (payments.length === 0) return;
  await sql`insert into register.dues_payment as p (id, membership_id, ${written})
    select id, "membershipId", cents, "paidOn", "paymentMethod", "paymentReference", "isBalance", "isRemoved", imported,
      "totalCents", ${changeId}::uuid, null
    from jsonb_to_recordset(${rowsAsJson(payments)}::jsonb) as given (id uuid, "membershipId" uuid, cents bigint, "paidOn" date,
      "paymentMethod" text, "paymentReference" text, "isBalance" boolean, "isRemoved" boolean, imported jsonb, "totalCents" bigint,
      position int)
    order by position
    on conflict (id) do update set (${written}) = (${columnsOf('excluded')}, excluded.change_id,
      case when excluded.change_id is not null then to_jsonb(p) - '{id,rank,membership_id}'::text[] end)
    where (${columnsOf('p')}) is distinct from (${columnsOf('excluded')})`.execute(tx);
}

/** Gives each payment that this change added to the last file that repeated it, and answers their memberships. */
export async function passPaymentsOn(
  tx: Tx,
  ctx: Pick<Ctx, 'territory'>,
  changeId: string,
): Promise<string[]> {
  const successor = sql`(select max(key)::uuid from jsonb_each(m.repeats) where value ? p.id::text)`;
  const { rows } = await sql<{ id: string }>`update register.dues_payment as p set change_id = ${successor}
    from register.membership as m
    where m.id = p.membership_id and ${owned(ctx, 'm')} and p.change_id = ${changeId} and p.earlier is null
      and ${successor} is not null returning m.id`.execute(tx);
  return rows.map((row) => row.id);
}

/**
 * Takes back what a change did to payments, even where their membership was edited since, and answers those memberships.
 * A balance that followed the dues only goes back with them.
 */
export async function revertPayments(
  tx: Tx,
  ctx: Pick<Ctx, 'territory'>,
  changeId: string,
): Promise<string[]> {
  const changed = sql`m.id = p.membership_id and ${owned(ctx, 'm')} and p.change_id = ${changeId}`;
  const added = await sql<{
    id: string;
  }>`delete from register.dues_payment as p using register.membership as m
    where ${changed} and p.earlier is null returning m.id`.execute(tx);
  const corrected = await sql<{ id: string }>`update register.dues_payment as p
    set (${written}) = (select ${written} from jsonb_populate_record(null::register.dues_payment, p.earlier))
    from register.membership as m
    where ${changed} and (m.change_id = p.change_id or not p.is_balance or p.is_removed) returning m.id`.execute(
    tx,
  );
  return [...added.rows, ...corrected.rows].map((row) => row.id);
}

const storedReference = String.raw`"reference": "(\\.|[^"\\])*"`;

/**
 * Erases the references of payments, and their copies on memberships, whose text meets a condition on the membership `m`.
 * A mark stays where a receipt printed one.
 */
export async function eraseReferences(
  tx: Tx,
  isErased: (text: RawBuilder<unknown>) => RawBuilder<unknown>,
): Promise<void> {
  for (const [table, column, key, copies] of [
    ['dues_payment', 'reference', 'membership_id', ['earlier', 'imported']],
    ['membership', 'payment_reference', 'id', ['earlier']],
  ] as const) {
    const reference = sql.id('r', column);
    const kept = sql`jsonb_build_array(${sql.join(copies.map((name) => sql.id('r', name)))})`;
    const cleared = copies.map(
      (name) =>
        sql`${sql.id(name)} = regexp_replace(${sql.id('r', name)}::text, ${storedReference}, '"reference": null', 'g')::jsonb`,
    );
    const text = sql`concat_ws(' ', ${reference}, jsonb_path_query_array(${kept}, 'strict $.**.reference', silent => true))`;
    await sql`update ${sql.id('register', table)} as r set ${sql.join(cleared)},
        ${sql.id(column)} = case when ${reference} is not null
          and exists (select from register.dues_receipt where membership_id = m.id or m.id = any(also_for)) then ${erasedReference} end
      from register.membership as m where m.id = ${sql.id('r', key)}
        and (${reference} <> ${erasedReference} or ${kept}::text ~ ${storedReference}) and ${isErased(text)}`.execute(
      tx,
    );
  }
}
