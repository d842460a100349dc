// Every field that a form can declare. See docs/reference/forms.md.
import { choiceFields } from './choice-fields.ts';
import { groupedFields } from './grouped-fields.ts';
import { recordField } from './record-form.ts';
import { sourceField } from './source-field.ts';
import { typedFields } from './typed-fields.ts';

export const ask = {
  ...typedFields,
  ...choiceFields,
  ...groupedFields,
  source: sourceField,
  record: recordField,
} as const;
