import type { Said } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Visit } from '#kit/http/visit.ts';
import { subscribeWords as w } from './messages.ts';
import { areTagsValid, consentWording, type TypedDetails, tagsIn } from './rules.ts';

/** Only the person's own browser should offer its user's details. */
export function detailsFields(
  author: 'person' | 'team',
): Record<keyof TypedDetails, FormField<string | null>> {
  const field = (label: Said, autocomplete: string, max: number): FormField<string | null> =>
    ask.text(label, { autocomplete: author === 'person' ? autocomplete : 'off', max }).optional();
  return {
    firstName: field(w.firstName, 'given-name', 256),
    lastName: field(w.lastName, 'family-name', 256),
    organisation: field(w.organisation, 'organization', 256),
  };
}

/** Separated by commas. It refuses with `TAGS_INVALID`. */
export function tagsField(label: Said, hint?: Said): FormField<readonly string[]> {
  return ask
    .text(label, { hint, max: 2000, autocomplete: 'off' })
    .map<readonly string[]>(tagsIn, (tags) => tags.join(', '))
    .check((tags) => !areTagsValid(tags) && 'TAGS_INVALID');
}

/** For another public form, while sign-ups are open. It is never ticked beforehand, and never required (GDPR art. 7(4), recital 32). */
export function newsBox({ site, lang }: Visit): FormField<boolean> {
  if (!site.subscribePath) return ask.fixed<boolean>(false);
  return ask.tick(consentWording(site.identity.name, lang)).or(false);
}
