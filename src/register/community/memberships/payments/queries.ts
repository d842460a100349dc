import { type RawBuilder, sql } from 'kysely';
import type { Cents } from '#kit/base/money.ts';
import type { ReadDb } from '#kit/db/database.ts';
import type { DuesPayment } from './balance.rules.ts';

type Stored = Omit<DuesPayment, 'cents' | 'totalCents' | 'imported'> & {
  readonly cents: string | null;
  readonly totalCents: string | null;
  readonly imported: Readonly<Record<'cents' | 'paidOn' | 'reference', string | null>> | null;
};

/** The payments of the membership `m`, as a text for `paymentsIn`. */
export const paymentsOfRow: RawBuilder<string | null> =
  sql`(select jsonb_agg(jsonb_build_object('id', p.id, 'membershipId', m.id,
    'cents', p.cents::text, 'paidOn', p.paid_on, 'paymentMethod', p.method, 'paymentReference', p.reference, 'isBalance', p.is_balance,
    'isRemoved', p.is_removed, 'imported', p.imported, 'totalCents', p.total_cents::text) order by p.rank)::text
  from register.dues_payment as p where p.membership_id = m.id)`;

export async function changedPayments(
  db: ReadDb,
  payments: readonly DuesPayment[],
  changeId: string,
): Promise<DuesPayment[]> {
  const { rows } = await sql<{ id: string }>`select id from register.dues_payment
    where id = any(${payments.map((one) => one.id)}::uuid[]) and change_id = ${changeId}`.execute(db);
  return payments.filter((one) => rows.some(({ id }) => id === one.id));
}

function centsIn(text: string | null): Cents | null {
  return text === null ? null : BigInt(text);
}

export function paymentsIn(text: string | null): DuesPayment[] {
  const stored: readonly Stored[] = JSON.parse(text ?? '[]');
  return stored.map(({ imported, ...one }) => ({
    ...one,
    cents: centsIn(one.cents),
    totalCents: centsIn(one.totalCents),
    imported: imported && {
      cents: centsIn(imported.cents),
      paidOn: imported.paidOn,
      paymentReference: imported.reference,
    },
  }));
}
