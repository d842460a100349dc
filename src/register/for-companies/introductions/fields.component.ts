// Fields that several forms of introductions share.
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { NamedCompany } from '#register/community/shortlist-links/companies.queries.ts';
import { introductionWords as w } from './messages.ts';
import { requestWords } from './request.messages.ts';
import { limits, type MissionChoice } from './rules.ts';
import { teamWords } from './team.messages.ts';

export const nameField: FormField<string> = ask.text(w.name, { autocomplete: 'name' }).named('author');

export const emailField: FormField<string> = ask.email(w.email, { autocomplete: 'email' });

export const organisationField: FormField<string | null> = ask
  .text(w.organisation, { autocomplete: 'organization' })
  .optional();

export const messageField: FormField<string> = ask.long(w.yourMessage, {
  hint: w.messageHint,
  max: limits.messageLength,
  lines: 4,
});

export function companiesField(offered: readonly NamedCompany[]): FormField<readonly NamedCompany[]> {
  const hint = offered.length > limits.companiesPerRequest ? requestWords.atMost : undefined;
  return ask
    .several(requestWords.companies, offered, ({ slug, name }) => ({ value: slug, label: name }), { hint })
    .codes({ REQUIRED: 'NO_COMPANY', NOT_OFFERED: 'COMPANY_UNAVAILABLE' })
    .check((chosen) => chosen.length > limits.companiesPerRequest && 'TOO_MANY_COMPANIES')
    .named('company');
}

export function missionField(missions: readonly MissionChoice[]): FormField<MissionChoice | null> {
  return ask
    .one(teamWords.mission, missions, ({ slug, name }, lang) => ({ value: slug, label: name[lang] }), {
      prompt: teamWords.noMission,
    })
    .optional();
}
