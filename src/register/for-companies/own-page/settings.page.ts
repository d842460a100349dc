import type { Said } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { readCompanySettings } from '#register/community/companies/settings.queries.ts';
import {
  type CompanySettings,
  companySettingsPath,
  duesSettingsPath,
} from '#register/community/companies/settings.rules.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { amountMax } from '#register/community/memberships/payments/limits.rules.ts';
import { actingOf } from '#register/team-table/table/change.actions.ts';
import { saveCompanySettings } from './settings.actions.ts';
import { companySettingsWords as w } from './settings.messages.ts';

function mailSwitch(label: Said, hint: Said): FormField<boolean> {
  return ask.choice(label, { yes: w.mailOn, no: w.mailOff }, { kind: 'radio', hint }).map(
    (choice) => choice === 'yes',
    (isOn) => (isOn ? 'yes' : 'no'),
  );
}

const duesFields = {
  joining: ask.choice(
    w.joining,
    { closed: w.closed, companies: w.companies, everybody: w.everybody },
    { kind: 'radio' },
  ),
  rates: ask
    .rows(
      w.rate,
      {
        category: ask.text(memberWords.category, { max: 100 }),
        cents: ask
          .amount(memberWords.dues, { min: 0, max: Number(amountMax) })
          .map(String, (digits) => BigInt(digits)),
      },
      { more: w.addRate, most: 8 },
    )
    .or([])
    .check((rates) => new Set(rates.map((one) => one.category)).size < rates.length && 'RATE_TWICE'),
  paymentUrl: ask.link(w.paymentUrl, { hint: w.paymentHint }).optional(),
  ...ask.section(
    w.duesOptions,
    {
      year: ask.year(w.year, { hint: w.yearHint, min: 1990 }).optional(),
      paymentDetails: ask
        .long(w.paymentDetails, { hint: w.paymentDetailsHint, max: 1000, lines: 3 })
        .optional(),
      reminderDays: ask.integer(w.reminderDays, { hint: w.reminderHint, min: 7, max: 180 }).optional(),
      mailsMembers: ask.tick(w.mailsMembers, { hint: w.mailsHint }).or(false),
    },
    { folded: 'always' },
  ),
};

const fields = {
  reviewsEdits: ask
    .choice(w.edits, { review: w.review, direct: w.direct }, { kind: 'radio', hint: w.editsHint })
    .map(
      (choice) => choice === 'review',
      (isReviewed) => (isReviewed ? 'review' : 'direct'),
    )
    .named('edits'),
  approvesIntroductions: ask
    .choice(
      w.introductions,
      { approve: w.approve, direct: w.forward },
      { kind: 'radio', hint: w.introductionsHint },
    )
    .map(
      (choice) => choice === 'approve',
      (isApproved) => (isApproved ? 'approve' : 'direct'),
    )
    .named('introductions'),
  ...ask.section(
    w.mails,
    {
      remindsIntroductions: mailSwitch(w.introductionReminder, w.introductionReminderHint),
      mailsMonthly: mailSwitch(w.monthly, w.monthlyHint),
    },
    { folded: 'always' },
  ),
  ...ask.section(w.dues, duesFields, { folded: 'always' }),
};

function load(visit: Visit): Promise<CompanySettings> {
  actingOf(visit);
  return readCompanySettings(visit.ctx);
}

const duesForm: ActScreens = fieldScreens({
  load,
  fields: duesFields,
  page: ({ lang }, saved) => ({
    title: w.dues[lang],
    path: duesSettingsPath,
    crumbs: [{ path: '/reglages', label: w.settings[lang] }],
    saved,
    button: w.save[lang],
  }),
  act: ({ ctx }, saved, { values }) => saveCompanySettings(ctx, { ...saved, ...values }),
  refusals: { RATE_TWICE: w.RATE_TWICE },
  next: () => duesSettingsPath,
});

const wholeForm: ActScreens = fieldScreens({
  load,
  fields,
  page: ({ lang }, saved) => ({
    title: w.title[lang],
    lead: w.lead[lang],
    crumbs: [{ path: '/reglages', label: w.settings[lang] }],
    saved,
    button: w.save[lang],
  }),
  act: ({ ctx }, saved, { values }) => saveCompanySettings(ctx, { ...saved, ...values }),
  refusals: { RATE_TWICE: w.RATE_TWICE },
  next: () => companySettingsPath,
});

function askedForm({ url }: Visit): ActScreens {
  return url.searchParams.get('partie') === 'cotisations' ? duesForm : wholeForm;
}

/** /territoire/espace-entreprises, and the dues alone at `duesSettingsPath` */
export const companySettingsForm: ActScreens = {
  upload: false,
  show: (visit) => askedForm(visit).show(visit),
  post: (visit) => askedForm(visit).post(visit),
};
