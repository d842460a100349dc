import type { Said } from '#kit/base/i18n.ts';
import { identifierDigits } from '#kit/base/siren.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { FormFields } from '#kit/fields/grouped-fields.ts';
import { registrationWords } from '#kit/fields/registration.messages.ts';
import { lacksRegistration, registrationField } from '#kit/fields/registration-field.ts';
import { siretFault } from '#kit/forms/read-siret.ts';
import { urlFault } from '#kit/http/outside-address.ts';
import type { Visit } from '#kit/http/visit.ts';
import { mayInvite } from '#people/public.ts';
import { signUpWords as w } from './messages.ts';
import type { Invitee, NewSignUp, SignUpCall } from './rules.ts';

const nameMax = 140;

function emailField(autocomplete: string): FormField<string> {
  return ask.email(w.email, { autocomplete });
}

export function organisationField(
  label: Said,
  look: { hint?: Said; autocomplete?: string },
): FormField<string> {
  return ask.text(label, { ...look, max: nameMax });
}

function siretField({ applicant, allowsFounders }: SignUpCall): FormField<string | null> {
  if (!applicant.asksSiret) return ask.fixed(null);
  const siret = ask
    .text('SIRET', { hint: allowsFounders ? w.founderHint : registrationWords.siretHint })
    .codes({ REQUIRED: 'SIRET_REQUIRED' })
    .map(identifierDigits, (digits) => digits)
    .check(siretFault);
  return (allowsFounders ? siret.optional() : siret).onlyIf(lacksRegistration);
}

function siteField({ applicant: { site } }: SignUpCall, publicUrl: string): FormField<string | null> {
  if (!site) return ask.fixed(null);
  return ask
    .text(site.label, { hint: site.hint, max: 490, autocomplete: 'url' })
    .map(
      (text) => (/^[^\s/:@]+\.[a-z]{2,}(\/|$)/i.test(text) ? `https://${text}` : text),
      (url) => url,
    )
    .check((url) => {
      const fault = urlFault(url, []);
      if (fault === 'URL_INVALID' || fault === 'URL_CREDENTIALS') return 'SITE_INVALID';
      return new URL(url).origin === new URL(publicUrl).origin && 'SITE_IS_THIS_ONE';
    })
    .optional();
}

export function signUpFields({ ctx, site }: Visit, call: SignUpCall): FormField<NewSignUp> {
  const { applicant, closed } = call;
  return ask
    .group<NewSignUp>({
      name: ask.text(w.yourName, { max: nameMax, autocomplete: 'name' }),
      email: emailField('email'),
      organisation: organisationField(applicant.label, { autocomplete: 'organization' }).check(
        async (name) => (await applicant.isNameTaken?.(ctx, name)) && 'NAME_TAKEN',
      ),
      siret: siretField(call),
      abroad: applicant.asksSiret ? registrationField() : ask.fixed(null),
      site: siteField(call, site.publicUrl),
    })
    .check(() => closed && 'CALL_NOT_OPEN');
}

/** Somebody else's name and address. A demo visitor may not write to a real person. */
export function inviteeFields(visit: Visit): FormFields<Invitee> {
  return {
    name: ask.text(w.person, { max: nameMax }),
    email: emailField('off').check(async (email) => !(await mayInvite(visit, email)) && 'DEMO_ADDRESS'),
  };
}
