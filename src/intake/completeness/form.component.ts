import type { Said } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { dueField } from '../requests/forms.component.ts';
import { saidMax } from '../requests/rules.ts';
import { completenessRefusals, completenessWords } from './messages.ts';
import type { Missing } from './rules.ts';

export { completenessRefusals, completenessWords };

/** `items` are the parts of the call that can be ticked. */
export function missingField(items: readonly { key: string; name: Said }[] = []): FormField<Missing> {
  const w = completenessWords;
  const hasItems = items.length > 0;
  return ask
    .group<Missing>({
      items: ask
        .several(w.missingItems, items, ({ key, name }, lang) => ({ value: key, label: name[lang] }))
        .codes({ NOT_OFFERED: 'ITEM_UNKNOWN' })
        .map((ticked) => ticked.map((one) => one.key))
        .ifBlank([])
        .named('item')
        .askedIf(hasItems),
      others: ask
        .long(hasItems ? w.otherMissing : w.missingItems, { hint: w.onePerLine, max: saidMax })
        .map((text) => text.split('\n').flatMap((line) => line.trim() || []))
        .ifBlank([]),
      said: ask.long(w.said, { lines: 4, max: saidMax }).or(''),
      due: dueField(w.due),
    })
    .check(
      (missing) =>
        missing.items.length + missing.others.length === 0 && {
          field: 'others',
          code: 'MISSING_ITEM_REQUIRED',
        },
    );
}
