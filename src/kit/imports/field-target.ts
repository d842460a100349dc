import type { Field, FieldType } from '../fields/field.ts';
import { closedVocabulary, type TargetField, type Vocabulary } from './target.ts';

const byType: Readonly<Partial<Record<FieldType, Partial<TargetField>>>> = {
  email: { holds: 'email' },
  phone: { holds: 'phone' },
  link: { holds: 'website' },
  hour: { holds: 'time' },
  boolean: { holds: 'yes-no' },
  siren: { holds: 'siren' },
  siret: { holds: 'siren' },
  year: { holds: 'year' },
  integer: { type: 'number', isWhole: true },
  number: { type: 'number' },
  amount: { type: 'amount' },
  date: { type: 'date' },
  day: { type: 'date' },
};

/** A field as something that a file's column may hold. It is recognised under the heading that its list exports. Read its cells with `cellChanges`. */
export function targetField(field: Field): TargetField {
  const { key, label, names = {} } = field;
  const headings = [field.exportName ?? label, names.heading ?? label, label].flatMap(({ fr, en }) => [
    fr,
    en,
  ]);
  return {
    name: key,
    label: names.heading ?? label,
    headings: [...new Set([...headings, ...(names.headings ?? [])])],
    ...byType[field.type],
    ...(field.choices.length > 0 && { vocabulary: vocabularyOf(field) }),
  };
}

function vocabularyOf(field: Field): Vocabulary {
  const options = field.choices.map(({ code, label }) => ({ value: code, label }));
  if (field.many)
    return { options, knows: (text) => field.parse(text).ok, separators: /[|;\n]/, weakSeparators: /[,/]/ };
  return closedVocabulary(options, (text) => {
    const read = field.parse(text);
    return read.ok ? String(read.value ?? '') : undefined;
  });
}
