// The orders of a transfer file that is about to be made.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { RehearsalNotice } from '../core/layout.component.tsx';
import { readEnvelopes } from '../ledger/envelopes.queries.ts';
import { accountNumber, holderOf } from '../model/bank-account.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import type { Order } from '../model/order.rules.ts';
import { keepsBooks, manages } from '../model/rights.rules.ts';
import { sepaName } from '../model/sepa-text.rules.ts';
import { AccountNotice } from './account.component.tsx';
import { type Accounts, readAccounts } from './account.queries.ts';
import { owedColumns } from './lists.component.tsx';
import { paymentWords } from './messages.ts';

interface NewFile {
  readonly envelope: Envelope;
  readonly orders: readonly Order[];
  readonly accounts: Accounts;
}

export async function payingEnvelope(visit: Visit, id: string | undefined): Promise<Envelope> {
  const hand = actionContextOf(visit);
  const envelopes = await readEnvelopes(visit.ctx);
  return found(envelopes.find((one) => one.id === id && (keepsBooks(hand) || manages(hand, one))));
}

export async function newFile(visit: Visit, envelope: Envelope, orders: readonly Order[]): Promise<NewFile> {
  return {
    envelope,
    orders,
    accounts: await readAccounts(
      visit,
      orders.map((one) => one.award),
    ),
  };
}

export function FileOrders({
  visit,
  envelope,
  orders,
  accounts,
}: NewFile & { readonly visit: Visit }): VNode {
  const w = inLang(paymentWords, visit.lang);
  const account = {
    head: w.account,
    cell: (one: Order) => (
      <>
        <p>{accountNumber(one.account)}</p>
        <AccountNotice visit={visit} accounts={accounts} award={one.award} />
      </>
    ),
  };
  const holder = { head: w.nameInFile, cell: (one: Order) => sepaName(holderOf(one.account, one.award)) };
  return (
    <>
      {envelope.standing === 'rehearsal' && <RehearsalNotice lang={visit.lang} />}
      <DataTable caption={w.toSend} columns={[...owedColumns(visit), holder, account]} rows={orders} />
    </>
  );
}
