// The public tags of each actor. Deep tech may also be said by another public column, an own kind or an own sector.
import { type CellValue, valueList } from '#kit/fields/field.ts';
import type { Field } from '../fields/field.rules.ts';
import { deepTech, holdsTags, tagCode, tagKey, tagsIn } from '../model/tags.rules.ts';

export interface ValuesRow {
  readonly id: string;
  readonly rank: number;
  readonly values: Readonly<Record<string, CellValue>>;
}

export interface PublicTags {
  readonly rows: readonly ValuesRow[];
  /** By code. Only listed actors' tags are named. */
  readonly names: ReadonlyMap<string, string>;
}

function textsOf({ choices, type, label }: Field, value: CellValue): readonly string[] {
  if (type === 'boolean') return value === 'yes' ? [label.fr] : [];
  return valueList(value).flatMap((one) =>
    type === 'text' ? one : (choices.find(({ code }) => code === one)?.label.fr ?? []),
  );
}

function isDeepTech(text: string): boolean {
  return /deep/i.test(text) && tagCode(text) === deepTech.code;
}

interface Tagged {
  readonly id: string;
  readonly rank: number;
  readonly subdomains: readonly string[];
}

/** An actor's tags, by code. */
type TagReader = (actor: Tagged) => ReadonlyMap<string, string>;

const noTags: ReadonlyMap<string, string> = new Map();

/** `fields` are the public ones, and `stored` their values. */
export function tagReader(stored: readonly ValuesRow[], fields: readonly Field[]): TagReader {
  const tagFields = fields.filter(({ label, type }) => holdsTags(label.fr, type));
  const others = fields.filter(({ label, choices }) =>
    [label, ...choices.map((one) => one.label)].some(({ fr }) => isDeepTech(fr)),
  );
  const valuesById = new Map(stored.map(({ id, values }) => [id, values]));
  return ({ id, subdomains }) => {
    const values = valuesById.get(id);
    if (!values && subdomains.length === 0) return noTags;
    const texts = (some: readonly Field[]): string[] =>
      values ? some.flatMap((field) => textsOf(field, values[field.key] ?? null)) : [];
    const sectors = subdomains.map((code) => code.slice(code.indexOf('.') + 1));
    return tagsIn([...texts(tagFields), ...[...texts(others), ...sectors].filter(isDeepTech)]);
  };
}

export function publicTagsOf(tagged: readonly Tagged[], read: TagReader): PublicTags {
  const names = new Map<string, string>();
  const rows = tagged.map((actor) => {
    const tags = read(actor);
    for (const [code, name] of tags) names.set(code, name);
    return { id: actor.id, rank: actor.rank, values: { [tagKey]: [...tags.keys()] } };
  });
  return { rows, names };
}
