import { ask } from '#kit/fields/ask.ts';
import type { FormField, Label } from '#kit/fields/form-field.ts';
import { actsMatterOf, actsMatters } from './acts-matter.rules.ts';

const codes = actsMatters.map(({ code }) => code);

/** The code of a matter of the ACTES nomenclature. */
export function matterField(
  label: Label,
  look: { readonly prompt: Label; readonly hint?: Label },
): FormField<string> {
  return ask.one(
    label,
    codes,
    (value, lang) => ({ value, label: `${value} ${actsMatterOf(value)?.name[lang]}` }),
    look,
  );
}
