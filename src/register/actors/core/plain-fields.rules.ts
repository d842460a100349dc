// The shipped fields that hold one text, date or link, and so need no code of their own.
import type { Said } from '#kit/base/i18n.ts';

interface Declaration {
  readonly label: Said;
  readonly type: 'text' | 'date' | 'link';
  readonly column: 'text';
  /** Its name in `Actor` and in JSON. */
  readonly property: string;
}

export const declaredPlainFields = {
  active_from: {
    label: { fr: 'Début d’activité', en: 'Active from' },
    type: 'date',
    column: 'text',
    property: 'activeFrom',
  },
  active_until: {
    label: { fr: 'Fin d’activité', en: 'Active until' },
    type: 'date',
    column: 'text',
    property: 'activeUntil',
  },
  website: { label: { fr: 'Site', en: 'Website' }, type: 'link', column: 'text', property: 'website' },
} as const satisfies Record<string, Declaration>;

export type PlainKey = keyof typeof declaredPlainFields;
export type PlainProperty = (typeof declaredPlainFields)[PlainKey]['property'];

export interface PlainField extends Declaration {
  readonly key: PlainKey;
  readonly property: PlainProperty;
}

export const plainFields: readonly PlainField[] = Object.entries(declaredPlainFields).map(([key, field]) => ({
  ...field,
  key: key as PlainKey,
}));

/** One entry for each plain field, under its name in `Actor`. */
export function byProperty<Value>(read: (field: PlainField) => Value): Record<PlainProperty, Value> {
  const values = {} as Record<PlainProperty, Value>;
  for (const field of plainFields) values[field.property] = read(field);
  return values;
}
