// Criteria on an actor's field, such as its town or one of the territory's own columns. The evaluator sees each as a yes/no fact.
import type { Lang, Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { valueList } from '#kit/fields/field.ts';
import {
  type CellValue,
  companyKinds,
  type Field,
  meets,
  type StoredActor,
  unknownSizeKind,
} from '#register/public.ts';
import type { Measure } from '../metrics/measure.rules.ts';
import type { Criteria, Criterion, FieldTest } from './rule-set.rules.ts';
import { isTownAmong, testedValuesText } from './tested-values.rules.ts';

export function fieldCriterion(test: FieldTest): Criterion {
  const number = Number.parseInt(sha256(JSON.stringify(test)).slice(0, 12), 16);
  return { fact: `field:${number}`, op: '=', thresholds: [{ value: '1', source: '' }], test };
}

/** Undefined once the column is removed or has another type. */
export function testedField(fields: readonly Field[], { key, type }: FieldTest): Field | undefined {
  return fields.find((field) => field.key === key && field.type === type);
}

function acceptsUnknownSize(wanted: readonly string[]): boolean | null {
  const sizes = companyKinds.filter((kind) => wanted.includes(kind));
  if (sizes.length === companyKinds.length || wanted.includes(unknownSizeKind.code)) return true;
  return sizes.length > 0 ? null : false;
}

function passes(field: Field, held: CellValue, test: FieldTest): boolean | null {
  if (held === null) return null;
  const wanted = valueList(test.value);
  if (field.key === 'commune') return isTownAmong(String(held), wanted);
  if (field.key === 'kind' && held === unknownSizeKind.code) return acceptsUnknownSize(wanted);
  // A text may itself contain a semicolon.
  return meets(
    field,
    held,
    field.type === 'text' ? { ...test, value: [...wanted, wanted.join(' ; ')] } : test,
  );
}

export function measureField(field: Field | undefined, actor: StoredActor, test: FieldTest): Measure {
  const holds = field ? (passes(field, field.read(actor), test) ?? (test.blankFails ? false : null)) : null;
  return holds === null ? { value: null, gap: 'not_recorded' } : { value: holds ? '1' : '0' };
}

const signs = { '=': '', '>': '> ', '>=': '≥ ', '<': '< ', '<=': '≤ ' };

/** The same rules for display, where criteria on these fields are worded. The others stay unnamed. */
export function withFieldLabels<Rules extends Criteria>(rules: Rules, fields: readonly Field[]): Rules {
  const labelled = (criterion: Criterion): Criterion => {
    const { test } = criterion;
    const field = test && testedField(fields, test);
    if (!test || !field) return criterion;
    // A choice that was removed since is left out.
    const value = valueList(test.value).flatMap((one) => field.read({ values: { [field.key]: one } }) ?? []);
    // The label is also exported, so a date stays in digits.
    const text = (lang: Lang): string =>
      `${field.label[lang]}${lang === 'fr' ? '\u00a0' : ''}: ${signs[test.op]}${testedValuesText(field, value, field.type === 'date' ? 'fr' : lang) || '—'}`;
    const label: Said = { fr: text('fr'), en: text('en') };
    return { ...criterion, label };
  };
  return {
    ...rules,
    eligibility: rules.eligibility.map(labelled),
    tracks: rules.tracks.map((track) => ({ ...track, criteria: track.criteria.map(labelled) })),
  };
}
