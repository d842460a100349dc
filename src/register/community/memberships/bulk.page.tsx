import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { formatAmount } from '#kit/base/money.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { fieldQuestion } from '#kit/fields/form.ts';
import { formChanges } from '#kit/fields/record-form.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import { toThoseTold } from '#kit/forms/mailed.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { List } from '#kit/lists/list.ts';
import { listWords } from '#kit/lists/messages.ts';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import { closedQuestion, skipsClosed } from '#people/parts.tsx';
import { closedAmong } from '#register/actors/core/closure.queries.ts';
import { readCompanySettings } from '../companies/settings.queries.ts';
import type { Rate } from '../companies/settings.rules.ts';
import { contactRefusals } from '../contacts/messages.ts';
import { changeMemberships, type Plan } from './actions.ts';
import { memberFields } from './fields.rules.ts';
import { askedYear, memberName, yearPath } from './list.page.tsx';
import { ifNews, toMembers, toPayers } from './mailed.component.ts';
import { memberRefusals, memberWords } from './messages.ts';
import { type Price, priceOf, priceText, renewalPrice } from './offer.rules.ts';
import { noPayment, type Payment } from './payment.rules.ts';
import { markedPaid } from './payments/changes.rules.ts';
import { lineText, paymentLines } from './payments/lines.rules.ts';
import { receiptWords } from './payments/messages.ts';
import { readMemberships } from './queries.ts';
import { readReceipts } from './receipt.queries.ts';
import { currentReceipt } from './receipt.rules.ts';
import { additions, type Member, MemberIndex, type Membership, withoutDuplicates } from './rules.ts';

const refusals = { ...memberRefusals, SELECTION_CHANGED: contactRefusals.SELECTION_CHANGED };

const changes = {
  markPaid: (rows, payment) =>
    withoutDuplicates(rows)
      .filter((row) => !row.paid)
      .map((row) => markedPaid(row, payment)),
  delete: (rows) => rows.map((row) => ({ ...row, deleted: true })),
} satisfies Record<string, (rows: readonly Membership[], payment: Payment) => ReturnType<Plan>>;

const { paidOn, paymentMethod, paymentReference } = memberFields;
const paymentFields = { paidOn, paymentMethod, paymentReference };

function paymentQuestions(lang: Lang): Question[] {
  return Object.values(paymentFields).map((field) => ({ ...fieldQuestion(field, lang), when: undefined }));
}

function readPayment(form: Form, lang: Lang): Result<Payment, FormRefusal<FieldRefusal>> {
  const { values, faults } = formChanges(paymentFields, form, lang);
  if (faults.length === 0) return ok({ ...noPayment, ...values });
  return refuse(...faults.map(({ field, code, message }) => ({ field, code, sentence: message[lang] })));
}

function priceQuestions(rates: readonly Rate[], lang: Lang): Question[] {
  if (rates.length === 0) return [];
  const w = inLang(memberWords, lang);
  const hint = w.ratesHint(rates.map((rate) => priceText(priceOf(rate), lang)).join(', '));
  return [
    {
      kind: 'radio',
      name: 'price',
      label: w.price,
      hint,
      choices: choicesOf({ rate: w.todaysRate, last: w.lastDues }),
    },
  ];
}

function chosenRates(form: Form, rates: readonly Rate[]): readonly Rate[] {
  return form.text('price') === 'last' ? [] : rates;
}

/** With its dues, and today's rate where that differs. */
function memberLine(row: Membership, rates: readonly Rate[], lang: Lang, note?: string): string {
  const { duesCents } = renewalPrice(rates, row);
  const rate = duesCents !== row.duesCents && memberWords.rateNow[lang](formatAmount(duesCents, lang));
  return [`${memberName(row, lang)} (${row.year})`, priceText(row, lang), rate, note]
    .filter(Boolean)
    .join(' · ');
}

/** By id: the payments that deleting a membership removes, and its valid receipt. */
async function deletionNotes(
  { ctx, lang }: Visit,
  rows: readonly Membership[],
): Promise<Map<string, string>> {
  const paying = rows.filter((row) => paymentLines(row).length > 0);
  const receipts = Map.groupBy(await readReceipts(ctx.db, paying), (one) => one.membershipId);
  return new Map(
    paying.map((row) => {
      const receipt = currentReceipt(row, receipts.get(row.id) ?? []);
      const lines = paymentLines(row).map((one) => `${lineText(one, lang)}.`);
      return [
        row.id,
        [...lines, ...(receipt?.cents ? [receiptWords.wouldEnd[lang](receipt.number)] : [])].join(' '),
      ];
    }),
  );
}

function MemberLines({ lines }: { readonly lines: readonly string[] }): VNode {
  return (
    <ul>
      {lines.map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );
}

function renewed(row: Membership, rates: readonly Rate[]): Membership {
  return { ...row, ...renewalPrice(rates, row), year: Math.min(row.year + 1, 2199), paid: false };
}

/** /territoire/adherents/selection/… */
export function bulkForm<Row extends Membership>(
  action: 'markPaid' | 'renew' | 'delete',
  memberList: (visit: Visit) => Promise<List<Row>>,
): ActScreens {
  return actScreens({
    load: async (request: Visit) => {
      const visit = await withSelection(request);
      const rows = await selectedRows(visit, await memberList(visit));
      return {
        rows,
        notes: await deletionNotes(visit, action === 'delete' ? rows : []),
        rates: action === 'renew' ? (await readCompanySettings(visit.ctx)).rates : [],
        closed: await closedAmong(
          visit.ctx,
          action === 'renew' ? rows.flatMap((row) => row.actorId ?? []) : [],
        ),
        year: askedYear(visit),
        list: visit.url.search,
        seen: sha256(rows.map((row) => row.id).join()),
      };
    },
    page: ({ lang }, { rows, notes, rates, closed, year, list, seen }) => {
      const w = inLang(memberWords, lang);
      const { questions, values } = closedQuestion(closed, lang);
      const active = rows.filter((row) => !closed.has(row.actorId ?? ''));
      return {
        title: w[action],
        lead: w.leads[action],
        crumbs: [{ path: yearPath(year), label: w.title }],
        questions:
          action === 'markPaid' ? paymentQuestions(lang) : [...priceQuestions(rates, lang), ...questions],
        values: { ...values, price: 'rate' },
        before: <MemberLines lines={active.map((row) => memberLine(row, rates, lang, notes.get(row.id)))} />,
        closed: rows.length === 0 ? listWords.noneSelected[lang] : null,
        hidden: { list, seen },
        button: { label: w[action], kind: action === 'delete' ? 'danger' : undefined },
      };
    },
    mails: ({ ctx }, { rows }) => {
      if (action === 'markPaid') return toPayers(ctx, rows);
      if (action === 'delete') return toThoseTold;
      return toMembers(
        ctx,
        rows.map((row) => row.actorId),
      );
    },
    act: async (visit, { rows, rates, closed, seen }, { form, once }) => {
      const { ctx } = visit;
      if (rows.length === 0) return refuse('ALREADY_DONE' as const);
      if (form.text('seen') !== seen) return refuse('SELECTION_CHANGED' as const);
      const skips = await skipsClosed(visit, form);
      const payment = readPayment(form, visit.lang);
      if (!payment.ok) return payment;
      const ids = new Set(
        rows.filter((row) => !(skips && closed.has(row.actorId ?? ''))).map((row) => row.id),
      );
      const plan: Plan = (all) => {
        const selected = all.filter((row) => ids.has(row.id));
        if (action !== 'renew') return changes[action](selected, payment.value);
        const wanted = selected.map((row) => renewed(row, chosenRates(form, rates)));
        return additions(all, wanted, () => newId(ctx.now()));
      };
      return changeMemberships(ctx, plan, once);
    },
    refusals,
    next: (changeId, _, { rows, year }) =>
      `${yearPath((rows[0]?.year ?? year) + Number(action === 'renew'))}&modification=${changeId}`,
  });
}

interface Selection {
  readonly rows: readonly { readonly id: string; readonly name: string }[];
  readonly back: string;
}

function nextTerms(
  index: MemberIndex,
  { id, name }: Selection['rows'][number],
  category: string | null,
  rates: readonly Rate[],
): Member & Price {
  const member = { actorId: id, organisation: name, name: null, email: null };
  const [last] = index.find(member);
  const price = renewalPrice(rates, { ...last, ...(category && { category }) });
  return { ...member, ...price, name: last?.name ?? null, email: last?.email ?? null };
}

function actionQuestions(rates: readonly Rate[], aboutClosed: readonly Question[], lang: Lang): Question[] {
  const w = inLang(memberWords, lang);
  const choices = choicesOf({ add: w.addOrRenew, markPaid: w.markPaid, delete: w.delete });
  const term = { optional: true, when: { name: 'action', is: ['add'] } };
  return [
    { kind: 'number', name: 'year', label: w.year, width: 'short' },
    { kind: 'radio', name: 'action', label: w.action, choices },
    { ...term, kind: 'text', name: 'category', label: w.category, hint: w.lastTerms, maxlength: 100 },
    ...priceQuestions(rates, lang).map((one) => ({ ...one, when: term.when })),
    {
      ...term,
      kind: 'amount',
      name: 'dues',
      label: w.dues,
      hint: rates.length > 0 ? w.otherDues : w.lastTerms,
    },
    { ...term, kind: 'tick', name: 'paid', label: w.isPaid },
    ...paymentQuestions(lang).map((one) => ({ ...one, when: { name: 'action', is: ['markPaid'] } })),
    ...aboutClosed.map((one) => ({ ...one, when: term.when })),
  ];
}

const payersNamedMax = 20;

/** Shown with the choice to delete: the latest memberships of these organisations that have payments. */
async function payingLines(visit: Visit, selected: Selection['rows']): Promise<Question[]> {
  const { lang } = visit;
  const held = await readMemberships(
    visit.ctx,
    selected.map((row) => row.id),
  );
  const paying = held.filter((row) => paymentLines(row).length > 0).sort((a, b) => b.year - a.year);
  if (paying.length === 0) return [];
  const named = paying.slice(0, payersNamedMax);
  const notes = await deletionNotes(visit, named);
  const lines = named.map((row) => memberLine(row, [], lang, notes.get(row.id)));
  const labels = [memberWords.deletedPayments[lang](paying.length), ...lines];
  return labels.map((label, at) => ({
    kind: 'note',
    name: `paying-${at}`,
    label,
    when: { name: 'action', is: ['delete'] },
  }));
}

/** The same actions on organisations selected in the team's table. */
export function organisationsForm(select: (visit: Visit) => Promise<Selection>): ActScreens {
  return actScreens({
    load: async (request: Visit) => {
      const visit = await withSelection(request);
      const { rows, back } = await select(visit);
      return {
        rows,
        paying: await payingLines(visit, rows),
        back,
        rates: (await readCompanySettings(visit.ctx)).rates,
        closed: await closedAmong(
          visit.ctx,
          rows.map((row) => row.id),
        ),
        year: askedYear(visit),
        list: visit.url.search,
        seen: sha256(rows.map((row) => row.id).join()),
      };
    },
    page: ({ lang }, { rows, paying, rates, back, closed, year, list, seen }) => {
      const closedChoice = closedQuestion(closed, lang);
      const w = inLang(memberWords, lang);
      return {
        title: w.memberships,
        crumbs: [{ path: back, label: w.organisations }],
        before: <p>{rows.map((row) => row.name).join(', ')}</p>,
        closed: rows.length === 0 ? listWords.noneSelected[lang] : null,
        hidden: { list, seen },
        questions: [...actionQuestions(rates, closedChoice.questions, lang), ...paying],
        values: { ...closedChoice.values, year: String(year), action: 'add', price: 'rate' },
        button: w.save,
      };
    },
    mails: ({ ctx }, { rows }) =>
      toMembers(
        ctx,
        rows.map((row) => row.id),
        ifNews,
      ),
    act: async (visit, { rows, rates, closed, seen }, { form, once }) => {
      const { ctx } = visit;
      const skips = await skipsClosed(visit, form);
      const read = new FormReader<'SELECTION_CHANGED'>(form);
      if (form.text('seen') !== seen) read.object(null, 'SELECTION_CHANGED');
      const year = read.count('year', 1990, 2199);
      const action = read.choice('action', ['add', 'markPaid', 'delete']);
      const [category, dues] = [read.optional('text', 'category'), read.optional('amountOrZero', 'dues')];
      const checked = read.result(null);
      if (!checked.ok) return checked;
      const payment = readPayment(form, visit.lang);
      if (!payment.ok) return payment;
      const ids = new Set<string | null>(rows.map((row) => row.id));
      const plan: Plan = (all) => {
        if (action !== 'add')
          return changes[action](
            all.filter((row) => row.year === year && ids.has(row.actorId)),
            payment.value,
          );
        const index = new MemberIndex(all);
        const wanted = rows
          .filter(({ id }) => !(skips && closed.has(id)))
          .map(({ id, name }) => {
            const { duesCents, ...terms } = nextTerms(
              index,
              { id, name },
              category,
              chosenRates(form, rates),
            );
            return { ...terms, year, duesCents: dues ?? duesCents, paid: read.has('paid') };
          });
        return additions(all, wanted, () => newId(ctx.now()));
      };
      const done = await changeMemberships(ctx, plan, once);
      return done.ok ? ok(`${yearPath(year)}&modification=${done.value}`) : done;
    },
    refusals,
    next: (path) => path,
  });
}
