import { ok, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { privacyNote } from '#kit/fields/privacy-note.tsx';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { companyHomePath } from '../companies/company.rules.ts';
import { readCompanySettings } from '../companies/settings.queries.ts';
import { joiningPath, type Rate } from '../companies/settings.rules.ts';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import type { Field } from '../fields/field.rules.ts';
import { editFaults } from '../fields/queries.ts';
import { askedFields, cityValues } from '../fields/town-question.rules.ts';
import { memberWords } from '../memberships/messages.ts';
import { joiningYear } from '../memberships/offer.rules.ts';
import { submitCompany } from '../submissions/actions.ts';
import { sentText } from '../submissions/form.page.tsx';
import { submissionRefusals } from '../submissions/messages.ts';
import { submissionFields } from '../submissions/queries.ts';
import { subscribeWords } from '../subscribers/messages.ts';
import type { Values } from '../survey/questions.rules.ts';
import { joiningWords as w } from './messages.ts';
import { rateField } from './rate.component.ts';

interface Joining {
  readonly year: number;
  readonly rates: readonly Rate[];
  readonly fields: readonly Field[];
}

const askedKeys = ['name', 'kind', 'siren', 'commune', 'website'];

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

/** /territoire/adherer. It waits in the inbox, and sends no mail until the team decides. */
export const joiningForm: ActScreens = fieldScreens({
  load: async ({ ctx }: Visit): Promise<Joining> => {
    const reader = { db: ctx.db, territory: found(ctx.territory) };
    const settings = await readCompanySettings(reader);
    const { rates } = found(settings.joining === 'everybody' ? settings : null);
    const fields = askedFields(await submissionFields(reader)).filter(({ key }) => askedKeys.includes(key));
    return { year: joiningYear(settings, civilDay(ctx.now())), rates, fields };
  },
  fields: (visit: Visit, { rates, fields }: Joining) => ({
    profile: ask.each(fields, (field) => profileField(visit, field)),
    rate: rates.length > 0 ? rateField(rates) : ask.fixed<Rate | null>(null),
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
  act: async ({ ctx, lang }, { year, fields }, { values: { profile, rate, author, email }, key }) => {
    const values = Object.fromEntries(
      fields.flatMap(({ key }, rank) => Object.entries(profile[rank] ?? { [key]: null })),
    );
    const request = { name: author, email: email.toLowerCase(), values, membership: { year, rate } };
    const done = await submitCompany(ctx, request, lang, key);
    return done.ok || done.refusals.some((one) => one.code === 'TOO_MANY_TODAY') ? done : ok(null);
  },
  refusals: submissionRefusals,
  next: () => `${joiningPath}?envoi`,
});
