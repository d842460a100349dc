// The forms that record, correct, delete and restore a payment or a refund.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { byField, type DeclaredForm } from '#kit/forms/declare-form.tsx';
import { wasRefusedWith } from '#kit/forms/page-forms.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { isTeam } from '../../contacts/forms.page.tsx';
import { memberName, yearPath } from '../list.page.tsx';
import { mailedByPayment } from '../mailed.component.ts';
import { memberRefusals, memberWords } from '../messages.ts';
import { standingText } from '../offer.rules.ts';
import { findMembership } from '../queries.ts';
import { readReceipts } from '../receipt.queries.ts';
import { currentReceipt, type Receipt } from '../receipt.rules.ts';
import { type Membership, membersPath, surplusOf } from '../rules.ts';
import { savePayment, setPaymentRemoved } from './actions.ts';
import { type DuesPayment, isRefund } from './balance.rules.ts';
import { paymentFields, refundFields, typedPayment } from './fields.rules.ts';
import { lineText } from './lines.rules.ts';
import { paymentRefusals, paymentWords, receiptWords } from './messages.ts';

export async function askedMembership(visit: Visit): Promise<Membership> {
  const id = visit.params['id'] ?? '';
  return found(isTeam(visit) && isId(id) ? await findMembership(visit.ctx, id) : null);
}

interface OnPayment {
  readonly row: Membership;
  readonly payment: DuesPayment | null;
}

interface AskedPayment extends OnPayment {
  readonly refunds: boolean;
  readonly receipt: Receipt | null;
}

async function askedPayment(visit: Visit): Promise<AskedPayment> {
  const [row, id] = [await askedMembership(visit), visit.params['payment']];
  const payment = id === undefined ? null : found(row.payments.find((one) => one.id === id));
  return {
    row,
    payment,
    refunds: payment ? isRefund(payment) : visit.url.searchParams.get('type') === 'remboursement',
    receipt: currentReceipt(row, await readReceipts(visit.ctx.db, [row])),
  };
}

export function paymentPath({ row, payment }: OnPayment): string {
  return `${membersPath}/${row.id}/paiements/${payment?.id ?? 'nouveau'}`;
}

export function refundPath(row: Membership): string {
  return `${paymentPath({ row, payment: null })}?type=remboursement`;
}

function afterChange(changeId: string, _: Visit, { row }: OnPayment): string {
  return `${membersPath}/${row.id}?modification=${changeId}`;
}

const refusals = { ...memberRefusals, ...paymentRefusals };

/** Deletes a payment that counts, or restores a deleted one. */
function removalForm(isRemoved: boolean): DeclaredForm<OnPayment> {
  return fieldForm({
    load: (visit): Promise<OnPayment> => askedPayment(visit),
    form: ({ lang }, asked) => {
      const removal = asked.payment && isRefund(asked.payment) ? 'removeRefund' : 'remove';
      return {
        path: paymentPath(asked),
        hidden: { act: isRemoved ? 'remove' : 'restore' },
        button: {
          label: paymentWords[isRemoved ? removal : 'restore'][lang],
          kind: isRemoved ? 'danger' : 'secondary',
        },
      };
    },
    mails: ({ ctx }, { row }) => mailedByPayment(ctx, row, !isRemoved),
    act: ({ ctx }, { row, payment }, { once }) =>
      setPaymentRemoved(ctx, { membershipId: row.id, id: found(payment).id }, isRemoved, once),
    refusals,
    back: (_, { row }) => `${membersPath}/${row.id}`,
    next: afterChange,
  });
}

const deleteForm = removalForm(true);
export const restoreForm = removalForm(false);

function titleOf({ payment, refunds }: AskedPayment, lang: Lang): string {
  const w = inLang(paymentWords, lang);
  if (payment?.isRemoved) return w.removed;
  if (refunds) return payment ? w.editRefund : w.addRefund;
  return payment ? w.edit : w.add;
}

function Effects({ lang, asked: { payment, receipt } }: { lang: Lang; asked: AskedPayment }): VNode {
  return (
    <>
      {payment?.isBalance && !payment.isRemoved && <p>{paymentWords.follows[lang]}</p>}
      {receipt && receipt.cents > 0n && <p>{receiptWords.wouldEnd[lang](receipt.number)}</p>}
    </>
  );
}

/** /territoire/adherents/:id/paiements/nouveau, with `?type=remboursement` for a refund */
export const paymentForm: ActScreens = fieldScreens({
  fields: (visit: Visit, { refunds }: AskedPayment) => ({
    changes: ask.record(refunds ? refundFields : paymentFields),
    isConfirmed: ask.tick(paymentWords.isRight).askedIf(wasRefusedWith(visit, 'AMOUNT_UNUSUAL')),
  }),
  load: askedPayment,
  page: (visit, asked) => {
    const { lang, ctx } = visit;
    const { row, payment, refunds } = asked;
    const refund = { cents: surplusOf(row), paidOn: civilDay(ctx.now()) };
    return {
      path: refunds && !payment ? refundPath(row) : paymentPath(asked),
      title: titleOf(asked, lang),
      lead: payment ? lineText(payment, lang) : standingText(row, lang),
      crumbs: [
        { path: yearPath(row.year), label: memberWords.title[lang] },
        { path: `${membersPath}/${row.id}`, label: `${memberName(row, lang)} (${row.year})` },
      ],
      before: <Effects lang={lang} asked={asked} />,
      saved: payment && { changes: typedPayment(payment) },
      values: refunds && !payment ? { changes: refund } : null,
      button: memberWords.save[lang],
      instead: payment?.isRemoved && <restoreForm.Form visit={visit} thing={asked} />,
      after: payment && !payment.isRemoved && <deleteForm.Form visit={visit} thing={asked} />,
    };
  },
  mails: ({ ctx }, { row, refunds }) => mailedByPayment(ctx, row, !refunds),
  act: ({ ctx }, { row, payment, refunds }, { values: { changes, isConfirmed }, once }) =>
    savePayment(
      ctx,
      { membershipId: row.id, id: payment?.id ?? null, isNewRefund: refunds, isConfirmed },
      changes,
      once,
    ),
  refusals,
  next: afterChange,
});

/** /territoire/adherents/:id/paiements/:payment */
export const savedPaymentForms: ActScreens = {
  ...paymentForm,
  post: byField('act', {
    remove: deleteForm.postOn(paymentForm.show),
    restore: restoreForm.postOn(paymentForm.show),
    '': paymentForm.post,
  }),
};
