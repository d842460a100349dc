import { type Piece, piecesBySubject } from '#evidence/public.ts';
import { type ActionContext, actionContextOf } from '#kit/context/action-context.ts';
import type { Visit } from '#kit/http/visit.ts';
import { hiddenFromDemo, personName } from '#people/public.ts';
import { readRelatedAccounts } from '../applications/accounts.queries.ts';
import { readOrders } from '../applications/orders.queries.ts';
import { readEnvelopes } from '../ledger/envelopes.queries.ts';
import { type AccountCheck, checkAccount, hasAccount } from '../model/account-check.rules.ts';
import type { Application } from '../model/application.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import { oversees } from '../model/rights.rules.ts';

/** An award's account, for somebody who oversees that award. */
export interface ShownAccount extends AccountCheck {
  readonly award: Application;
  /** The name of whoever confirmed it. */
  readonly confirmedBy: string | null;
  /** The envelopes whose beneficiaries and accounts a warning may name to this reader. */
  readonly overseen: ReadonlySet<string>;
}

export interface Accounts {
  /** Null while the holder has given none. */
  accountOf(award: Application): ShownAccount | null;
  piecesOf(award: Application): readonly Piece[];
}

async function overseenEnvelopes(hand: ActionContext): Promise<Set<string>> {
  return new Set((await readEnvelopes(hand.ctx)).filter((one) => oversees(hand, one)).map((one) => one.id));
}

/** The accounts and the files of these awards, in as many statements as one takes. */
export async function readAccounts(visit: Visit, listed: readonly Application[]): Promise<Accounts> {
  const { ctx } = visit;
  const awards = [...new Set(listed)];
  const orders = await readOrders(ctx, awards);
  const ordersOf = Map.groupBy(orders, (one) => one.award.id);
  const relatedTo = await readRelatedAccounts(ctx, awards);
  const subjects = awards.map((one) => applicationSubject(one.id));
  const pieces = await piecesBySubject(ctx, subjects);
  const hidden = await hiddenFromDemo(visit);
  const approvers = new Set(orders.flatMap((one) => one.approval?.personId ?? []));
  const names = await personName(
    ctx,
    [...approvers].filter((id) => !hidden.has(id)),
  );
  const overseen = await overseenEnvelopes(actionContextOf(visit));
  return {
    piecesOf: ({ id }) => pieces.get(applicationSubject(id)) ?? [],
    accountOf: (award) => {
      if (!hasAccount(award)) return null;
      const check = checkAccount(award, ordersOf.get(award.id) ?? [], relatedTo(award));
      const confirmedBy = names.get(check.confirmedWith?.approval?.personId ?? '') ?? null;
      return { ...check, award, confirmedBy, overseen };
    },
  };
}
