import type { Said } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { CallItem } from '../../model/call-items.rules.ts';

/** The key of one of a call's items. */
export function itemField(label: Said, items: readonly CallItem[], prompt: Said): FormField<string> {
  return ask
    .one(label, items, ({ key, name }, lang) => ({ value: key, label: name[lang] }), { prompt })
    .codes({ REQUIRED: 'ITEM_REQUIRED', NOT_OFFERED: 'ITEM_UNKNOWN' })
    .map(({ key }) => key);
}
