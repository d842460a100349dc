import { ok, present, refuse } from '#kit/base/result.ts';
import { hasArea } from '#kit/context/areas.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { privacyNote } from '#kit/fields/privacy-note.tsx';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { editFaults } from '#register/actors/fields/queries.ts';
import { askedFields, cityValues } from '#register/actors/fields/town-question.rules.ts';
import { companyHomePath } from '#register/community/companies/company.rules.ts';
import { readCompanySettings } from '#register/community/companies/settings.queries.ts';
import { joiningPath, type Rate } from '#register/community/companies/settings.rules.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { joiningYear } from '#register/community/memberships/offer.rules.ts';
import { subscribeWords } from '#register/community/subscribers/messages.ts';
import { submitCompany } from '../submissions/actions.ts';
import { receiptMail, sentText } from '../submissions/form.page.tsx';
import { submissionRefusals } from '../submissions/messages.ts';
import { submissionFields } from '../submissions/queries.ts';
import type { Values } from '../survey/questions.rules.ts';
import { joiningWords as w } from './messages.ts';
import { rateField } from './rate.component.ts';

export interface Joining {
  /** Whether anybody may ask to be a member. */
  readonly isOpen: boolean;
  readonly year: number;
  readonly rates: readonly Rate[];
  readonly fields: readonly Field[];
}

export const askedKeys = ['name', 'kind', 'siren', 'commune', 'website'];

/** Read as the directory reads this field. */
function profileField({ ctx, lang }: Visit, field: Field): FormField<Values | null> {
  const { key, label, choices, required } = field;
  const asked =
    choices.length > 0
      ? ask.choice(label, Object.fromEntries(choices.map((one) => [one.code, one.label])))
      : ask.text(key === 'name' ? w.company : label, {
          autocomplete: key === 'name' ? 'organization' : 'off',
        });
  const read = asked.resolve<Values>(async (text) => {
    const city = cityValues(field, text);
    if (city) return ok(city);
    const parsed = field.parseAnswer(text, { lang });
    const faults = parsed.ok
      ? [
          ...(
            await editFaults(ctx, key === 'siren' ? [{ actorId: '', key, value: parsed.value }] : [])
          ).values(),
        ]
      : parsed.refusals;
    if (parsed.ok && faults.length === 0) return ok({ [key]: parsed.value });
    return refuse(...faults.map(({ code, message }) => ({ code, sentence: message[lang] })));
  });
  return (required ? read : read.optional()).named(key);
}

export async function loadJoining({ ctx }: Visit, keys: readonly string[] = askedKeys): Promise<Joining> {
  const reader = { db: ctx.db, territory: found(ctx.territory) };
  const settings = await readCompanySettings(reader);
  return {
    isOpen: settings.joining === 'everybody' && hasArea(ctx, 'members'),
    year: joiningYear(settings, civilDay(ctx.now())),
    rates: settings.rates,
    fields: askedFields(await submissionFields(reader)).filter(({ key }) => keys.includes(key)),
  };
}

export function profileFields(visit: Visit, { fields }: Joining): FormField<Values> {
  return ask
    .each(fields, (field) => profileField(visit, field))
    .map((read) =>
      Object.fromEntries(fields.flatMap(({ key }, rank) => Object.entries(read[rank] ?? { [key]: null }))),
    );
}

export function chosenRate({ rates }: Joining): FormField<Rate | null> {
  return rates.length > 0
    ? rateField(rates).map<Rate | null>(
        (rate) => rate,
        (rate) => present(rate, 'a blank is not shown'),
      )
    : ask.fixed<Rate | null>(null);
}

/** A form that is sent twice leads to the same page both times. */
export async function sendRequest(
  { ctx, lang, site }: Visit,
  request: Omit<Parameters<typeof submitCompany>[1], 'wantsReceipt'>,
  key: string,
): ReturnType<typeof submitCompany> {
  const sent = { ...request, email: request.email.toLowerCase(), wantsReceipt: site.mail !== 'none' };
  const done = await submitCompany(ctx, sent, lang, key);
  return done.ok || done.refusals.some((one) => one.code === 'TOO_MANY_TODAY') ? done : ok(null);
}

/** /territoire/adherer. It waits in the inbox. */
export const joiningForm: ActScreens = fieldScreens({
  load: async (visit: Visit): Promise<Joining> => {
    const joining = await loadJoining(visit);
    return found(joining.isOpen ? joining : null);
  },
  fields: (visit: Visit, joining: Joining) => ({
    profile: profileFields(visit, joining),
    rate: chosenRate(joining),
    author: ask.text(w.author, { autocomplete: 'name' }),
    email: ask.email(w.email),
    privacy: ask.note('', privacyNote(visit, w.privacy[visit.lang])),
  }),
  page: (visit, { year, rates }) => {
    const { lang, url } = visit;
    const isSent = url.searchParams.has('envoi');
    return {
      title: memberWords.join[lang],
      lead: isSent ? undefined : w.lead[lang](year),
      crumbs: directoryCrumbs(lang),
      sent: isSent ? sentText(visit) : null,
      before: !isSent && (
        <>
          <p>
            <a href={visit.href(companyHomePath)}>{w.signIn[lang]}</a>
          </p>
          {visit.site.subscribePath && (
            <p>
              <a href={visit.href(visit.site.subscribePath)}>{subscribeWords.asPerson[lang]}</a>
            </p>
          )}
        </>
      ),
      values: { rate: rates.length === 1 ? rates[0] : null },
      button: w.send[lang],
    };
  },
  act: (visit, { year }, { values: { profile, rate, author, email }, key }) => {
    const request = { name: author, email, values: profile, membership: { year, rate } };
    return sendRequest(visit, request, key);
  },
  mails: receiptMail,
  refusals: submissionRefusals,
  next: () => `${joiningPath}?envoi`,
});
