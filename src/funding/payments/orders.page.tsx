import type { ComponentChildren } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { sumCents } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { type ActPage, actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { download } from '#kit/http/answers.ts';
import { worded } from '#kit/http/objection.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import type { Crumb } from '#kit/ui/page.tsx';
import { hiddenFromDemo, personName } from '#people/public.ts';
import { readOrders } from '../applications/orders.queries.ts';
import { readAwards } from '../applications/queries.ts';
import { fundingCrumb, RehearsalNotice } from '../core/layout.component.tsx';
import { toSides } from '../core/mailed.component.ts';
import { fundingWords } from '../core/messages.ts';
import { pathAfter, withNextButton } from '../core/next-file.component.ts';
import { signatureWords } from '../core/signature.messages.ts';
import { warningsVersion } from '../model/account-check.rules.ts';
import { type TrancheNow, tranchesNow } from '../model/application-state.rules.ts';
import { accountEnding } from '../model/bank-account.rules.ts';
import type { Standing } from '../model/envelope.rules.ts';
import { formatIban } from '../model/identifiers.rules.ts';
import {
  accountInForce,
  bankId,
  hasAccountChanged,
  isPaidByCertificate,
  isWithAccountant,
  mayPay,
  mayPrepare,
  type Order,
  type OrderVerb,
  orderObstacle,
  orderVerbs,
  trancheObstacle,
} from '../model/order.rules.ts';
import { inBooks, paymentsPath } from '../model/paths.rules.ts';
import { oversees, stopIfInterested } from '../model/rights.rules.ts';
import { nextWaiting } from '../model/selection.rules.ts';
import { lacksSignature } from '../model/signature.rules.ts';
import { AccountLines, AccountNotice } from './account.component.tsx';
import { accountWords } from './account.messages.ts';
import { type Accounts, readAccounts } from './account.queries.ts';
import { type Owed, owedColumns } from './lists.component.tsx';
import { bankRefusals, paymentWords } from './messages.ts';
import { approveOrder, confirmPayment, prepareOrder, sendOrders, voidOrder } from './orders.actions.ts';
import { findPaymentFile, readPaymentObstacles, sendableOrders } from './queries.ts';
import { FileOrders, newFile, payingEnvelope } from './transfer-file.component.tsx';

export function paymentCrumbs(lang: Lang, standing: Standing): Crumb[] {
  return [fundingCrumb(lang), { path: inBooks(paymentsPath, standing), label: paymentWords.payments[lang] }];
}

export const downloadPaymentFile: Screen = async (visit) => {
  const { id, body, day, standing } = found(
    await findPaymentFile(actionContextOf(visit), visit.params['id']),
  );
  const name = `${standing === 'real' ? 'virements' : 'repetition'}-${day}-${id.slice(-6)}.xml`;
  return download(body, name, mediaTypes.xml);
};

const overseenAwards = (visit: Visit) =>
  readAwards(visit.ctx, (call) => oversees(actionContextOf(visit), call.envelope));

/** The head of a form about a sum that is owed. */
function about(
  visit: Visit,
  verb: OrderVerb | 'prepare',
  owed: Owed & { readonly accounts: Accounts; readonly nextPath: string | null; readonly order?: Order },
  obstacle: keyof typeof bankRefusals | null,
  facts?: ComponentChildren,
) {
  const { lang } = visit;
  const { standing } = owed.award.call.envelope;
  const account = { visit, accounts: owed.accounts, award: owed.award, order: owed.order };
  return {
    title: paymentWords[verb][lang],
    lead: paymentWords[`${verb}Lead`][lang],
    crumbs: paymentCrumbs(lang, standing),
    button: withNextButton(visit, paymentWords[verb][lang], owed.nextPath),
    closed: obstacle && bankRefusals[obstacle][lang],
    before: (
      <>
        {standing === 'rehearsal' && <RehearsalNotice lang={lang} />}
        <dl class="facts">
          {owedColumns(visit).map(({ head, cell }) => (
            <Fact key={head} term={head}>
              {cell(owed, 0)}
            </Fact>
          ))}
          <Fact term={paymentWords.account[lang]}>
            <AccountLines {...account} />
          </Fact>
          {facts}
        </dl>
        {verb !== 'void' && lacksSignature(owed.award) && (
          <Notice kind="warning" text={signatureWords.warning[lang]} />
        )}
        <AccountNotice {...account} />
      </>
    ),
  };
}

type OwedTranche = TrancheNow & Pick<Owed, 'award'>;

const standingOf = ({ award }: Pick<Owed, 'award'>): Standing => award.call.envelope.standing;

/** The next one that this person can order. */
async function nextTranche(
  visit: Visit,
  all: readonly OwedTranche[],
  current: OwedTranche,
): Promise<OwedTranche | null> {
  if (all.length === 1) return null;
  const hand = actionContextOf(visit);
  const envelopes = new Map(all.map(({ award: { call } }) => [call.envelope.id, call.envelope]));
  const obstacles = await readPaymentObstacles(hand, [...envelopes.values()]);
  return nextWaiting(
    all,
    current.id,
    (one) =>
      standingOf(one) === standingOf(current) &&
      mayPrepare(hand, one.award) &&
      !obstacles.toPrepare(one.award, one),
  );
}

/** The same form for the next order that this person can approve or confirm. */
function nextOrderPath(
  visit: Visit,
  orders: readonly Order[],
  current: Order,
  verb: OrderVerb,
): string | null {
  const hand = actionContextOf(visit);
  const waits = (one: Order): boolean =>
    standingOf(one) === standingOf(current) &&
    mayPay(hand, one.award) &&
    !orderObstacle(hand, one, verb) &&
    one.state !== 'blocked';
  const next = verb === 'void' ? null : nextWaiting(orders, current.id, waits);
  return next && `${paymentsPath}/ordres/${next.id}/${orderVerbs[verb]}`;
}

function afterSaving(
  visit: Visit,
  owed: Pick<Owed, 'award'> & { readonly nextPath: string | null },
): Promise<string> {
  return pathAfter(visit, owed.nextPath, inBooks(paymentsPath, standingOf(owed)));
}

export const prepareForm = actScreens({
  refusals: bankRefusals,
  load: async (visit) => {
    const all = (await overseenAwards(visit)).flatMap((award) =>
      tranchesNow(award)
        .filter((one) => one.id === visit.params['id'] || one.balances.payable > 0n)
        .map((one) => ({ ...one, award })),
    );
    const tranche = found(all.find((one) => one.id === visit.params['id']));
    stopIfInterested(actionContextOf(visit), tranche.award);
    if (!mayPrepare(actionContextOf(visit), tranche.award)) throw new Stop('FORBIDDEN');
    const accounts = await readAccounts(visit, [tranche.award]);
    const next = await nextTranche(visit, all, tranche);
    const nextPath = next && `${paymentsPath}/tranches/${next.id}`;
    return {
      ...tranche,
      accounts,
      nextPath,
      cents: tranche.balances.payable || tranche.cents - tranche.released,
    };
  },
  page: (visit, tranche) => ({
    ...about(visit, 'prepare', tranche, trancheObstacle(tranche, tranche.award)),
    hidden: { seen: `${tranche.cents}` },
    questions: [],
  }),
  act: (visit, { award, id }, sent) => prepareOrder(actionContextOf(visit), award, id, sent),
  next: (_done, visit, tranche) => afterSaving(visit, tranche),
});

function orderForm(
  verb: OrderVerb,
  action: typeof approveOrder,
  asks: (visit: Visit, order: Order, accounts: Accounts) => Pick<ActPage, 'questions' | 'hidden' | 'values'>,
) {
  return actScreens({
    refusals: bankRefusals,
    reloads: true,
    load: async (visit) => {
      const orders = await readOrders(visit.ctx, await overseenAwards(visit));
      const order = found(orders.find((one) => one.id === visit.params['id']));
      stopIfInterested(actionContextOf(visit), order.award);
      if (!mayPay(actionContextOf(visit), order.award)) throw new Stop('FORBIDDEN');
      const hidden = await hiddenFromDemo(visit);
      const signatories = [order.personId ?? '', order.approval?.personId ?? ''].filter(
        (id) => !hidden.has(id),
      );
      return {
        order,
        nextPath: nextOrderPath(visit, orders, order, verb),
        accounts: await readAccounts(visit, [order.award]),
        names: await personName(visit.ctx, signatories),
      };
    },
    page: (visit, { order, names, accounts, nextPath }) => {
      const w = inLang(paymentWords, visit.lang);
      const name = (id: string | null) => names.get(id ?? '') ?? fundingWords.unknown[visit.lang];
      const facts = (
        <>
          <Fact term={w.preparedBy}>{name(order.personId)}</Fact>
          {order.approval && <Fact term={w.approvedBy}>{name(order.approval.personId)}</Fact>}
          {order.approval && !isPaidByCertificate(order) && <Fact term={w.endToEnd}>{bankId(order.id)}</Fact>}
        </>
      );
      return {
        ...about(
          visit,
          verb,
          { ...order, order, accounts, nextPath },
          orderObstacle(actionContextOf(visit), order, verb),
          facts,
        ),
        ...asks(visit, order, accounts),
      };
    },
    mails: (visit, { order }) => (verb === 'confirm' ? toSides(visit, 'applicant', [order.award]) : null),
    act: (visit, { order }, sent) => action(actionContextOf(visit), order, sent),
    next: (_done, visit, { order, nextPath }) => afterSaving(visit, { ...order, nextPath }),
  });
}

export const approveForm = orderForm('approve', approveOrder, ({ lang }, { award }, accounts) => {
  const check = accounts.accountOf(award);
  const ofAccount: Question[] = [
    { kind: 'tick', name: 'checked', label: paymentWords.checked[lang] },
    {
      kind: 'text',
      name: 'accountReason',
      label: accountWords.reason[lang],
      hint: accountWords.reasonHint[lang],
    },
  ];
  const unsigned: Question = { kind: 'tick', name: 'unsigned', label: signatureWords.confirms[lang] };
  return {
    hidden: {
      seen: accountInForce(award).id,
      warnings: check ? warningsVersion(check) : '',
    },
    questions: [...(check?.needsReason ? ofAccount : []), ...(lacksSignature(award) ? [unsigned] : [])],
  };
});

export const confirmForm = orderForm('confirm', confirmPayment, (visit, order) => ({
  values: { day: actionContextOf(visit).today },
  questions: [
    { kind: 'text', name: 'bankReference', label: fundingWords.bankReference[visit.lang] },
    { kind: 'day', name: 'day', label: fundingWords.day[visit.lang] },
    ...(hasAccountChanged(order)
      ? [
          {
            kind: 'tick',
            name: 'toFormer',
            label: worded(accountWords.paidToFormer, { text: accountEnding(order.account) }, visit.lang),
          } as const,
        ]
      : []),
  ],
}));

export const voidForm = orderForm('void', voidOrder, ({ lang }, order) => {
  const w = inLang(paymentWords, lang);
  const reason = { kind: 'text', name: 'act', label: w.reason, hint: w.reasonHint } as const;
  const assurance = {
    kind: 'tick',
    name: 'notExecuted',
    label: isWithAccountant(order) ? w.notPaid : w.notExecuted,
  } as const;
  return { questions: order.state === 'sent' || isWithAccountant(order) ? [reason, assurance] : [reason] };
});

export const sendForm = actScreens({
  refusals: bankRefusals,
  load: async (visit) => {
    const envelope = await payingEnvelope(visit, visit.params['id']);
    return newFile(visit, envelope, await sendableOrders(visit.ctx, actionContextOf(visit), envelope));
  },
  page: (visit, file) => {
    const { lang } = visit;
    const { funder, standing } = file.envelope;
    const amount = sumCents(file.orders.map((one) => one.cents));
    return {
      title: paymentWords.send[lang],
      ...(funder.iban && {
        lead: worded(paymentWords.sendLead, { amount, text: formatIban(funder.iban) }, lang),
      }),
      crumbs: paymentCrumbs(lang, standing),
      before: <FileOrders visit={visit} {...file} />,
      closed: file.orders.length === 0 ? bankRefusals.NOTHING_TO_SEND[lang] : null,
      hidden: { seen: file.orders.map((one) => one.id).join() },
      questions: [],
    };
  },
  act: (visit, { envelope }, sent) => sendOrders(actionContextOf(visit), envelope, sent),
});
