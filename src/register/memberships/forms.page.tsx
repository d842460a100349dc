import { inLang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, fieldScreens } from '#kit/fields/field-form.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { byField, type DeclaredForm } from '#kit/forms/declare-form.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { contactRefusals } from '../contacts/messages.ts';
import { linkFaultWords } from '../links/messages.ts';
import { actorSuggestions } from '../search/suggestions.component.ts';
import { saveMembership, setPublicYear } from './actions.ts';
import { issueReceiptAsTeam } from './announcements.actions.ts';
import { memberFields } from './fields.rules.ts';
import { askedYear, yearPath } from './list.page.tsx';
import { mailedByMembership } from './mailed.component.ts';
import { memberRefusals, memberWords } from './messages.ts';
import { hasAmountDue } from './payment-request.rules.ts';
import { askedMembership, Payments } from './payments/page.tsx';
import { membershipYears, publicYear, readMemberships } from './queries.ts';
import { duesDownload } from './receipt.page.ts';
import { readReceipts } from './receipt.queries.ts';
import { currentReceipt, earnsReceipt } from './receipt.rules.ts';
import { type Membership, membersPath } from './rules.ts';

export const refusals = {
  ...memberRefusals,
  ADDRESS_INVALID: contactRefusals.ADDRESS_INVALID,
  ACTOR_AMBIGUOUS: linkFaultWords.OTHER_AMBIGUOUS,
};

const receiptForm: DeclaredForm<Membership> = fieldForm({
  load: askedMembership,
  form: ({ lang }, { id }) => ({
    path: `${membersPath}/${id}`,
    hidden: { act: 'receipt' },
    button: { label: memberWords.issueReceipt[lang], kind: 'secondary' },
  }),
  act: ({ ctx }, { id }, { once }) => issueReceiptAsTeam(ctx, id, once),
  refusals: { NO_RECEIPT: memberWords.noReceipt },
  back: (_, { id }) => `${membersPath}/${id}`,
});

/** /territoire/adherents/nouvelle */
export const membershipForm: ActScreens = fieldScreens({
  fields: (visit) => ask.record(memberFields, { organisation: { data: actorSuggestions(visit) } }),
  load: async (visit) => {
    const [year, id] = [askedYear(visit), visit.params['id']];
    const row =
      id === undefined ? null : found((await readMemberships(visit.ctx)).find((one) => one.id === id));
    const receipt = row && currentReceipt(row, await readReceipts(visit.ctx.db, [row.id]));
    return { row, year: row?.year ?? year, receipt };
  },
  page: (visit, { row, year, receipt }) => {
    const w = inLang(memberWords, visit.lang);
    return {
      title: row ? w.edit : w.add,
      crumbs: [{ path: yearPath(year), label: w.title }],
      values: { year },
      saved: row,
      button: w.save,
      after: row && (
        <>
          <Payments visit={visit} row={row} />
          <div class="row">
            {hasAmountDue(row) && (
              <a href={visit.href(`${membersPath}/${row.id}/recu?document=appel`)} download>
                {w.request}
              </a>
            )}
            {!receipt && row.slug && earnsReceipt(row) && <receiptForm.Form visit={visit} thing={row} />}
            {receipt && (
              <a href={visit.href(`${membersPath}/${row.id}/recu`)} download>
                {w.receipt}
              </a>
            )}
            <a href={visit.href(`${membersPath}/selection/suppression?annee=${year}&ligne=${row.id}`)}>
              {w.delete}
            </a>
          </div>
        </>
      ),
    };
  },
  mails: ({ ctx }, { row }) => mailedByMembership(ctx, row),
  act: ({ ctx }, { row }, { values: changes, once }) =>
    saveMembership(ctx, { id: row?.id ?? null }, changes, once),
  refusals,
  next: ({ year }) => `${yearPath(year)}&fait=enregistrement`,
});

/** /territoire/adherents/:id */
export const savedMembershipForms: ActScreens = {
  ...membershipForm,
  post: byField('act', { receipt: receiptForm.postOn(membershipForm.show), '': membershipForm.post }),
};

/** GET /territoire/adherents/:id/recu */
export const showReceipt: Screen = async (visit) => duesDownload(visit, await askedMembership(visit));

/** /territoire/adherents/affichage */
export const displayForm: ActScreens = actScreens({
  load: async (visit) => {
    const [year, shown] = [askedYear(visit), await publicYear(visit.ctx)];
    const years = new Set([year, shown ?? year, ...(await membershipYears(visit.ctx))]);
    return { shown, years: [...years].sort((a, b) => b - a) };
  },
  page: ({ lang }, { shown, years }) => {
    const w = inLang(memberWords, lang);
    const choices = years.map((year) => ({ value: String(year), label: `${w.title} ${year}` }));
    return {
      title: w.display,
      lead: w.displayLead,
      crumbs: [{ path: membersPath, label: w.title }],
      questions: [
        {
          kind: 'radio',
          name: 'year',
          label: w.shown,
          choices: [{ value: 'none', label: w.none }, ...choices],
        },
      ],
      saved: { year: String(shown ?? 'none') },
      button: w.save,
    };
  },
  act: async ({ ctx }, { years }, { form, once }) => {
    const read = new FormReader(form);
    const year = read.result(read.choice('year', ['none', ...years.map(String)]));
    return year.ok ? setPublicYear(ctx, Number(year.value) || null, once) : year;
  },
  refusals,
  next: () => `${membersPath}?fait=enregistrement`,
});
