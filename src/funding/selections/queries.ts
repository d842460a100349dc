import type { Cents } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import { balancesOn } from '../ledger/entries.queries.ts';
import type { Application } from '../model/application.rules.ts';
import { envelopesOf, type Line } from './rules.ts';

/** The function takes each row's amount from its envelope's appropriations, in memory, or says that too little is left. */
export async function creditsLeft(
  visit: Visit,
  lines: readonly Line[],
): Promise<(award: Application, cents: Cents) => Objection<'OVER_CREDITS'> | null> {
  const ids = envelopesOf(lines).map((one) => one.id);
  const balancesOf = await balancesOn(visit.ctx, ids, actionContextOf(visit).today);
  const left = new Map(ids.map((id) => [id, balancesOf(id).credits]));
  return ({ call: { envelope } }, cents) => {
    const limit = left.get(envelope.id) ?? 0n;
    if (cents > limit) return { field: null, code: 'OVER_CREDITS', amount: cents, limit };
    left.set(envelope.id, limit - cents);
    return null;
  };
}
