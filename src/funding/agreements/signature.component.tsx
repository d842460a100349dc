// On an award's page: its signed copies, who checked them, and who approved a payment without one.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { hiddenFromDemo, personName } from '#people/public.ts';
import type { Reading } from '../applications/list.component.tsx';
import { stepWords } from '../applications/messages.ts';
import { readOrders } from '../applications/orders.queries.ts';
import { fundingWords } from '../core/messages.ts';
import { signatureNames, signatureWords } from '../core/signature.messages.ts';
import { signatureOf } from '../model/signature.rules.ts';
import { paymentWords } from '../payments/messages.ts';
import { SignedCopies } from './documents.component.tsx';
import { copyReviewers } from './queries.ts';

/** Only those who oversee the award read the names. */
export async function signatureSection(reading: Reading): Promise<VNode> {
  const { visit, application, reader } = reading;
  if (reader !== 'overseer' || application.agreedOn === null) return <SignedCopies {...reading} />;
  const { ctx, lang } = visit;
  const w = inLang({ ...fundingWords, ...signatureWords }, lang);
  const reviews = application.signedCopies.flatMap((one) => one.reviews);
  const reviewers = reviews.length > 0 ? await copyReviewers(ctx, application.id) : [];
  const approvals = (await readOrders(ctx, [application])).flatMap(({ rank, cents, approval, state }) =>
    approval?.unsigned && state !== 'voided' ? { ...approval, unsigned: approval.unsigned, rank, cents } : [],
  );
  const hidden = await hiddenFromDemo(visit);
  const people = [...reviewers, ...approvals.map((one) => one.personId)].filter((id) => !hidden.has(id));
  const names = await personName(ctx, people);
  const nameOf = (id = ''): string => names.get(id) ?? w.unknown;
  return (
    <>
      <dl class="facts">
        <Fact term={stepWords.agreement[lang]}>{signatureNames[signatureOf(application)][lang]}</Fact>
      </dl>
      <SignedCopies {...reading} checkerOf={(review) => nameOf(reviewers[reviews.indexOf(review)])} />
      <DataTable
        caption={w.approvals}
        rows={approvals}
        columns={[
          { head: w.tranche, cell: (one) => `${w.tranche} ${one.rank}` },
          { head: w.amount, num: true, cell: (one) => formatAmount(one.cents, lang) },
          { head: w.day, cell: (one) => formatPartialDate(one.day, lang) },
          { head: paymentWords.approvedBy[lang], cell: (one) => nameOf(one.personId) },
          { head: w.warned, cell: (one) => w[one.unsigned] },
        ]}
      />
    </>
  );
}
