import type { Said } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import { labelChoices, type NamedLabel } from '../../model/label-request.rules.ts';

/** One of the call's labels. */
export function labelField(name: Said, call: CallContent, hint?: Said): FormField<NamedLabel> {
  return ask.one(name, labelChoices(call), (one, lang) => ({ value: one.key, label: one.name[lang] }), {
    prompt: labelRequestWords.choose,
    hint,
  });
}

/** The label that a decision grants. Null if the call has no choice, or if a post leaves it blank. */
export function grantedLabelField(call: CallContent, asked: NamedLabel | null): FormField<NamedLabel | null> {
  const { askedIs, toGrant } = labelRequestWords;
  const hint = asked ? { fr: askedIs.fr(asked.name.fr), en: askedIs.en(asked.name.en) } : undefined;
  return labelField(toGrant, call, hint)
    .ifBlank(null)
    .askedIf(labelChoices(call).length > 0);
}
