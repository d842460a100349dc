import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { byField, type DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { isTeam } from '../../contacts/forms.page.tsx';
import { memberName, yearPath } from '../list.page.tsx';
import { mailedByMembership } from '../mailed.component.ts';
import { memberRefusals, memberWords } from '../messages.ts';
import { balanceText } from '../offer.rules.ts';
import { findMembership } from '../queries.ts';
import { type Membership, membersPath } from '../rules.ts';
import { savePayment } from './actions.ts';
import { countedPayments, type DuesPayment } from './balance.rules.ts';
import { paymentFields } from './fields.rules.ts';
import { paymentRefusals, paymentWords } from './messages.ts';

export async function askedMembership(visit: Visit): Promise<Membership> {
  const id = visit.params['id'] ?? '';
  return found(isTeam(visit) && isId(id) ? await findMembership(visit.ctx, id) : null);
}

interface AskedPayment {
  readonly row: Membership;
  readonly payment: DuesPayment | null;
}

async function askedPayment(visit: Visit): Promise<AskedPayment> {
  const [row, id] = [await askedMembership(visit), visit.params['payment']];
  return { row, payment: id === undefined ? null : found(countedPayments(row).find((one) => one.id === id)) };
}

function paymentPath({ row, payment }: AskedPayment): string {
  return `${membersPath}/${row.id}/paiements/${payment?.id ?? 'nouveau'}`;
}

const refusals = { ...memberRefusals, ...paymentRefusals };

const removalForm: DeclaredForm<AskedPayment> = fieldForm({
  load: askedPayment,
  form: ({ lang }, asked) => ({
    path: paymentPath(asked),
    hidden: { act: 'remove' },
    button: { label: paymentWords.remove[lang], kind: 'danger' },
  }),
  act: ({ ctx }, { row, payment }, { once }) =>
    savePayment(ctx, { membershipId: row.id, id: found(payment).id }, null, once),
  refusals,
  back: (_, { row }) => `${membersPath}/${row.id}`,
});

/** /territoire/adherents/:id/paiements/nouveau */
export const paymentForm: ActScreens = fieldScreens({
  fields: ask.record(paymentFields),
  load: askedPayment,
  page: (visit, { row, payment }) => {
    const { lang } = visit;
    const w = inLang(paymentWords, lang);
    return {
      title: payment ? w.edit : w.add,
      lead: payment?.isBalance ? w.follows : balanceText(row, lang),
      crumbs: [
        { path: yearPath(row.year), label: memberWords.title[lang] },
        { path: `${membersPath}/${row.id}`, label: `${memberName(row, lang)} (${row.year})` },
      ],
      saved: payment,
      button: memberWords.save[lang],
      after: payment && <removalForm.Form visit={visit} thing={{ row, payment }} />,
    };
  },
  mails: ({ ctx }, { row }) => mailedByMembership(ctx, row),
  act: ({ ctx }, { row, payment }, { values, once }) =>
    savePayment(ctx, { membershipId: row.id, id: payment?.id ?? null }, values, once),
  refusals,
  next: (_, __, { row }) => `${membersPath}/${row.id}`,
});

/** /territoire/adherents/:id/paiements/:payment */
export const savedPaymentForms: ActScreens = {
  ...paymentForm,
  post: byField('act', { remove: removalForm.postOn(paymentForm.show), '': paymentForm.post }),
};

/** Each amount leads to the payment's form. */
export function Payments({ visit, row }: { readonly visit: Visit; readonly row: Membership }): VNode {
  const { lang } = visit;
  const w = inLang(paymentWords, lang);
  const excess = (row.receivedCents ?? 0n) - (row.duesCents ?? row.receivedCents ?? 0n);
  const { cents, paidOn, paymentMethod, paymentReference } = paymentFields;
  return (
    <>
      <DataTable
        caption={w.title}
        empty={w.none}
        rows={countedPayments(row)}
        note={
          excess > 0n ? w.excess(formatAmount(excess, lang)) : row.partPaidCents && balanceText(row, lang)
        }
        columns={[
          {
            head: cents.label[lang],
            cell: (payment) => (
              <a href={visit.href(paymentPath({ row, payment }))}>
                {payment.cents === null ? w.unknown : formatAmount(payment.cents, lang)}
              </a>
            ),
          },
          { head: paidOn.label[lang], cell: (one) => one.paidOn && formatPartialDate(one.paidOn, lang) },
          { head: paymentMethod.label[lang], cell: (one) => one.paymentMethod },
          { head: paymentReference.label[lang], cell: (one) => one.paymentReference },
        ]}
      />
      <p>
        <a href={visit.href(paymentPath({ row, payment: null }))}>{w.add}</a>
      </p>
    </>
  );
}
