import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, fieldScreens, hiddenField } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { byField, type DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { linkFaultWords } from '#register/actors/links/messages.ts';
import { actorSuggestions } from '#register/actors/search/suggestions.component.ts';
import { contactRefusals } from '../contacts/messages.ts';
import { saveMembership, setPublicYear } from './actions.ts';
import { issueReceiptAsTeam } from './announcements.actions.ts';
import { formFieldsOf } from './fields.rules.ts';
import { askedYear, memberName, yearPath } from './list.page.tsx';
import { mailedByMembership, mailedByPayment } from './mailed.component.ts';
import { memberRefusals, memberWords } from './messages.ts';
import { standingText } from './offer.rules.ts';
import { hasAmountDue } from './payment-request.rules.ts';
import { undoPaymentChange } from './payments/actions.ts';
import type { DuesPayment } from './payments/balance.rules.ts';
import { duesHint, lineText } from './payments/lines.rules.ts';
import { paymentWords, receiptWords } from './payments/messages.ts';
import { askedMembership } from './payments/page.tsx';
import { changedPayments } from './payments/queries.ts';
import { Payments, Receipts } from './payments/tables.page.tsx';
import { countChanged, membershipYears, publicYear } from './queries.ts';
import { duesDownload, numberedReceipt } from './receipt.page.ts';
import { readReceipts } from './receipt.queries.ts';
import { currentReceipt, earnsReceipt, needsReceipt, type Receipt, receiptsOf } from './receipt.rules.ts';
import { type Membership, membersPath } from './rules.ts';

export const refusals = {
  ...memberRefusals,
  ADDRESS_INVALID: contactRefusals.ADDRESS_INVALID,
  ACTOR_AMBIGUOUS: linkFaultWords.OTHER_AMBIGUOUS,
};

const pathOf = (_: unknown, { id }: Membership): string => `${membersPath}/${id}`;

const receiptForm: DeclaredForm<Membership> = fieldForm({
  load: askedMembership,
  form: (visit, row) => ({
    path: pathOf(visit, row),
    hidden: { act: 'receipt' },
    button: {
      label: (earnsReceipt(row) ? memberWords.issueReceipt : receiptWords.cancel)[visit.lang],
      kind: 'secondary',
    },
  }),
  act: ({ ctx }, { id }, { once }) => issueReceiptAsTeam(ctx, id, once),
  refusals: { NO_RECEIPT: memberWords.noReceipt },
  back: pathOf,
});

type Changed = Membership & { readonly changeId: string };

const undoForm: DeclaredForm<Changed> = fieldForm({
  load: async (visit: Visit): Promise<Changed> => ({
    ...(await askedMembership(visit)),
    changeId: await hiddenField(visit, 'change'),
  }),
  form: (visit, row) => ({
    path: pathOf(visit, row),
    hidden: { act: 'undo', change: row.changeId },
    button: { label: memberWords.undo[visit.lang], kind: 'secondary' },
  }),
  act: ({ ctx }, { id, changeId }, { once }) => undoPaymentChange(ctx, id, changeId, once),
  refusals: memberRefusals,
  back: (visit, row) => pathOf(visit, row),
});

interface MembershipPage {
  readonly row: Membership | null;
  readonly year: number;
  readonly receipts: readonly Receipt[];
  /** The change to a payment that was just made, while it can be undone. */
  readonly changeId: string | null;
  readonly changed: readonly DuesPayment[];
}

async function loadPage(visit: Visit): Promise<MembershipPage> {
  const { ctx, params, url } = visit;
  if (params['id'] === undefined)
    return { row: null, year: askedYear(visit), receipts: [], changeId: null, changed: [] };
  const [row, asked] = [await askedMembership(visit), url.searchParams.get('modification')];
  const changeId = asked && (await countChanged(ctx, asked)).saved > 0 ? asked : null;
  const changed = changeId ? await changedPayments(ctx.db, row.payments, changeId) : [];
  return { row, year: row.year, receipts: await readReceipts(ctx.db, [row]), changeId, changed };
}

function Documents({
  visit,
  row,
  receipts,
}: {
  visit: Visit;
  row: Membership;
  receipts: readonly Receipt[];
}): VNode | null {
  const w = inLang(memberWords, visit.lang);
  const path = visit.href(`${pathOf(visit, row)}/recu`);
  const links = [
    row.slug && needsReceipt(row, receipts) && <receiptForm.Form visit={visit} thing={row} />,
    earnsReceipt(row) && currentReceipt(row, receipts) && (
      <a href={path} download>
        {w.receipt}
      </a>
    ),
    hasAmountDue(row) && (
      <a href={`${path}?document=appel`} download>
        {w.request}
      </a>
    ),
  ].filter(Boolean);
  if (row.passedOn || links.length + receiptsOf(row, receipts).length === 0) return null;
  return (
    <section class="stack">
      <h2>{w.documents}</h2>
      <Receipts visit={visit} row={row} receipts={receipts} />
      <div class="row">{links}</div>
    </section>
  );
}

/** /territoire/adherents/nouvelle */
export const membershipForm: ActScreens = fieldScreens({
  fields: (visit: Visit, { row }: MembershipPage) =>
    ask.record(formFieldsOf(row), {
      organisation: { data: actorSuggestions(visit) },
      duesCents: duesHint(row, visit.lang),
    }),
  load: loadPage,
  page: (visit, { row, year, receipts, changeId, changed }) => {
    const { lang } = visit;
    const w = inLang(memberWords, lang);
    const shared = { crumbs: [{ path: yearPath(year), label: w.title }], saved: row, button: w.save };
    if (!row) return { ...shared, title: w.add, values: { year } };
    const undo = changeId && <undoForm.Form visit={visit} thing={{ ...row, changeId }} />;
    const said = changed.map((one) =>
      paymentWords[one.isRemoved ? 'deleted' : 'saved'][lang](lineText(one, lang)),
    );
    return {
      ...shared,
      kicker: w.membership(year),
      title: memberName(row, lang),
      lead: standingText(row, lang),
      notice: undo ? { kind: 'success', text: said.join(' ') || w.done, children: undo } : null,
      before: (
        <>
          <Payments visit={visit} row={row} />
          <Documents visit={visit} row={row} receipts={receipts} />
          <h2>{w.edit}</h2>
        </>
      ),
      after: (
        <p>
          <a href={visit.href(`${membersPath}/selection/suppression?annee=${year}&ligne=${row.id}`)}>
            {w.deleteOne}
          </a>
        </p>
      ),
    };
  },
  mails: ({ ctx }, { row }) => (row ? mailedByPayment(ctx, row, true) : mailedByMembership(ctx, null)),
  act: ({ ctx }, { row }, { values: changes, once }) =>
    saveMembership(ctx, { id: row?.id ?? null }, changes, once),
  refusals,
  next: ({ year }) => `${yearPath(year)}&fait=enregistrement`,
});

/** /territoire/adherents/:id */
export const savedMembershipForms: ActScreens = {
  ...membershipForm,
  post: byField('act', {
    receipt: receiptForm.postOn(membershipForm.show),
    undo: undoForm.postOn(membershipForm.show),
    '': membershipForm.post,
  }),
};

/** GET /territoire/adherents/:id/recu?numero= */
export const showReceipt: Screen = async (visit) => {
  const [row, number] = [await askedMembership(visit), visit.url.searchParams.get('numero')];
  return number ? numberedReceipt(visit.ctx, row, number) : duesDownload(visit, row);
};

/** /territoire/adherents/affichage */
export const displayForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const [year, shown] = [askedYear(visit), await publicYear(visit.ctx)];
    const years = new Set([year, shown ?? year, ...(await membershipYears(visit.ctx))]);
    return { shown, years: [...years].sort((a, b) => b - a) };
  },
  fields: (_, { years }) => ({
    year: ask.one(
      memberWords.shown,
      ['none' as const, ...years],
      (year, lang) => ({
        value: String(year),
        label: year === 'none' ? memberWords.none[lang] : `${memberWords.title[lang]} ${year}`,
      }),
      { kind: 'radio' },
    ),
  }),
  page: ({ lang }, { shown }) => ({
    title: memberWords.display[lang],
    lead: memberWords.displayLead[lang],
    crumbs: [{ path: membersPath, label: memberWords.title[lang] }],
    saved: { year: shown ?? ('none' as const) },
    button: memberWords.save[lang],
  }),
  act: ({ ctx }, _, { values, once }) => setPublicYear(ctx, Number(values.year) || null, once),
  refusals,
  next: () => `${membersPath}?fait=enregistrement`,
});
