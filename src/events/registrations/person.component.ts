import { formValue } from '#kit/fields/form.ts';
import { FormField, invalid } from '#kit/fields/form-field.ts';
import { applyChanges, type Changes, cellOf, type Fields, type ValuesOf } from '#kit/fields/record.ts';

/** A new registrant's details. They are checked as they are read, so that their faults come with those of the answers. */
export function newPersonField<F extends Fields>(
  fields: F,
  { parts }: FormField<Changes<ValuesOf<F>>>,
): FormField<ValuesOf<F>> {
  return new FormField<ValuesOf<F>>({
    ...parts,
    read: async (name, reading) => {
      const person = applyChanges(fields, null, await parts.read(name, reading));
      if (person.ok) return person.value;
      for (const { field, code, message } of person.refusals)
        reading.fault(field, code, { sentence: message[reading.lang] });
      throw invalid;
    },
    texts: (_, person, lang) =>
      Object.fromEntries(
        Object.values(fields).map((field) => [field.key, formValue(field, cellOf(field, person), lang)]),
      ),
  });
}
