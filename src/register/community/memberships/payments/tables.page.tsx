// The payments and the receipts on a membership's page.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { currentReceipt, type Receipt, receiptsOf } from '../receipt.rules.ts';
import { type Membership, membersPath } from '../rules.ts';
import { countedPayments, type DuesPayment, isRefund } from './balance.rules.ts';
import { byDay, lineText } from './lines.rules.ts';
import { paymentWords, receiptWords } from './messages.ts';
import { paymentPath, refundPath, restoreForm } from './page.tsx';

interface Props {
  readonly visit: Visit;
  readonly row: Membership;
}

function amountText(payment: DuesPayment, lang: Lang): string {
  const w = inLang(paymentWords, lang);
  if (payment.cents === null) return w.unknown;
  const amount = formatAmount(payment.cents, lang);
  return isRefund(payment) ? `${amount} (${w.refund.toLowerCase()})` : amount;
}

export function Payments({ visit, row }: Props): VNode {
  const { lang, href } = visit;
  const w = inLang(paymentWords, lang);
  if (row.passedTo)
    return (
      <Notice kind="info" text={w.passedOn}>
        <a href={href(`${membersPath}/${row.passedTo}`)}>{w.openOther}</a>
      </Notice>
    );
  const removed = row.payments.filter((one) => one.isRemoved);
  const link = (payment: DuesPayment, label: string): VNode => (
    <a href={href(paymentPath({ row, payment }))}>
      {label}
      <span class="visually-hidden"> ({lineText(payment, lang)})</span>
    </a>
  );
  return (
    <section class="stack">
      <h2>{w.title}</h2>
      <DataTable
        caption={w.title}
        hideCaption
        empty={w.none}
        rows={byDay(countedPayments(row))}
        columns={[
          { head: w.amount, cell: (one) => amountText(one, lang) },
          { head: w.day, cell: (one) => one.paidOn && formatPartialDate(one.paidOn, lang) },
          { head: w.method, cell: (one) => one.paymentMethod },
          { head: w.reference, cell: (one) => one.paymentReference },
          { head: w.action, cell: (one) => link(one, w.change) },
        ]}
      />
      <div class="row">
        <a
          class="button"
          data-kind={row.paid ? 'secondary' : undefined}
          href={href(paymentPath({ row, payment: null }))}
        >
          {w.add}
        </a>
        {Boolean(row.receivedCents) && (
          <a class="button" data-kind="secondary" href={href(refundPath(row))}>
            {w.addRefund}
          </a>
        )}
      </div>
      {removed.length > 0 && (
        <details open={visit.url.searchParams.has('modification')}>
          <summary>{`${w.removed} (${removed.length})`}</summary>
          <ul>
            {removed.map((one) => (
              <li key={one.id} class="row">
                {lineText(one, lang)}
                <restoreForm.Form visit={visit} thing={{ row, payment: one }} about={lineText(one, lang)} />
              </li>
            ))}
          </ul>
        </details>
      )}
    </section>
  );
}

export function Receipts({ visit, row, receipts }: Props & { readonly receipts: readonly Receipt[] }): VNode {
  const { lang, href } = visit;
  const w = inLang(receiptWords, lang);
  const current = currentReceipt(row, receipts);
  const stateOf = (one: Receipt): string => {
    if (one.replacedBy !== null) return w.replaced(one.replacedBy);
    if (one.cents === 0n) return w.cancellation;
    return one === current ? w.valid : w.outdated;
  };
  return (
    <DataTable
      caption={w.title}
      hideCaption
      rows={receiptsOf(row, receipts).toReversed()}
      columns={[
        {
          head: w.receipt,
          cell: (one) => (
            <a href={href(`${membersPath}/${row.id}/recu?numero=${one.number}`)} download>
              {w.number(one.number)}
              {one !== current && ` (${w.outdated.toLowerCase()})`}
            </a>
          ),
        },
        { head: w.issuedOn, cell: (one) => formatDay(one.at, lang) },
        { head: paymentWords.amount[lang], num: true, cell: (one) => formatAmount(one.cents, lang) },
        { head: w.state, cell: stateOf },
      ]}
    />
  );
}
