// The bank account on an award's page and forms. The public reads nothing of it, and the applicant no warning.
import type { VNode } from 'preact';
import { Fact } from '#kit/ui/fact.tsx';
import { abroadWords } from '../applications/abroad.messages.ts';
import type { Reading } from '../applications/list.component.tsx';
import { fundingWords } from '../core/messages.ts';
import { hasAccount } from '../model/account-check.rules.ts';
import { accountNumber, holderOf } from '../model/bank-account.rules.ts';
import { AccountConfirmation, AccountNotice, StatementLink } from '../payments/account.component.tsx';
import { accountWords } from '../payments/account.messages.ts';
import { type Accounts, readAccounts } from '../payments/account.queries.ts';

/** Null unless the reader oversees an award that has an account. */
export async function accountsFor({ visit, application, reader }: Reading): Promise<Accounts | null> {
  return reader === 'overseer' && hasAccount(application) ? readAccounts(visit, [application]) : null;
}

export async function accountNotice(reading: Reading): Promise<VNode | null> {
  const accounts = await accountsFor(reading);
  return accounts && <AccountNotice visit={reading.visit} accounts={accounts} award={reading.application} />;
}

export function AccountFacts(props: Reading & { readonly accounts: Accounts | null }): VNode | null {
  const { visit, application, reader, pieces, accounts } = props;
  const { lang } = visit;
  const account = application.accounts.at(-1);
  if (!account || reader === 'public') return null;
  return (
    <>
      <Fact term={fundingWords.holder[lang]}>{holderOf(account, application)}</Fact>
      <Fact term={account.iban ? 'IBAN' : abroadWords.noIban[lang]}>{accountNumber(account)}</Fact>
      {hasAccount(application) && (
        <Fact term={accountWords.statement[lang]}>
          <StatementLink visit={visit} award={application} account={account} pieces={pieces} />
        </Fact>
      )}
      {accounts && (
        <Fact term={accountWords.confirmation[lang]}>
          <AccountConfirmation visit={visit} accounts={accounts} award={application} />
        </Fact>
      )}
    </>
  );
}
