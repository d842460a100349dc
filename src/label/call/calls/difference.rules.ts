import type { Difference } from '#intake/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { canonicalJson, type Json } from '#kit/formats/canonical-json.ts';
import { measures } from '../../model/call-content.rules.ts';
import {
  type DraftField,
  type DraftList,
  type JsonObject,
  listUnder,
  textUnder,
  under,
} from '../../model/draft-field.rules.ts';

/** Two states of a file, or of a part of it; `files` are where keys and sources are named. */
export interface Compared {
  readonly was: JsonObject;
  readonly now: JsonObject;
  readonly files: readonly [was: JsonObject, now: JsonObject];
}

const empty: Said = { fr: 'non connu ou vide', en: 'not known or empty' };

/** What differs between two versions, field by field, in the words of the forms. Things are followed by their key, not their place. */
export function callDifferences(
  fields: readonly DraftField[],
  { was, now, files }: Compared,
  within: Said = { fr: '', en: '' },
): Difference[] {
  return fields.flatMap((field) => {
    const [before, after] = [under(was, field.name), under(now, field.name)];
    const where = joined(within, field.label);
    if (field.kind === 'group') {
      const sides = { was: (before ?? {}) as JsonObject, now: (after ?? {}) as JsonObject, files };
      return callDifferences(field.fields, sides, where);
    }
    if (field.kind === 'list') return listDifferences(field, { was, now, files }, within);
    const [one, other] = [fieldSaid(field, before, files[0]), fieldSaid(field, after, files[1])];
    return one.fr === other.fr && one.en === other.en ? [] : [{ where, was: one, now: other }];
  });
}

function listDifferences(field: DraftList, { was, now, files }: Compared, within: Said): Difference[] {
  const [before, after] = [listUnder(was, field.name), listUnder(now, field.name)];
  const keyOf = (item: Json, rank: number) => (field.key ? textUnder(item, field.key) : String(rank));
  const [keysBefore, keysAfter] = [before.map(keyOf), after.map(keyOf)];
  const whereOf = (item: Json, rank: number) => {
    const title = titleOf(field, item, rank);
    return joined(within, { fr: `${field.one.fr} ${title.fr}`, en: `${field.one.en} ${title.en}` });
  };
  const gone = before.flatMap((item, rank) =>
    keysAfter.includes(keyOf(item, rank))
      ? []
      : [{ where: whereOf(item, rank), was: wholeSaid(field, item, files[0]), now: null }],
  );
  const kept = after.flatMap((item, rank): Difference[] => {
    const old = before[keysBefore.indexOf(keyOf(item, rank))];
    const where = whereOf(item, rank);
    if (old === undefined) return [{ where, was: null, now: wholeSaid(field, item, files[1]) }];
    if (canonicalJson(old) === canonicalJson(item) && files[0] === files[1]) return [];
    return callDifferences(field.fields, { was: old as JsonObject, now: item as JsonObject, files }, where);
  });
  return [...gone, ...kept, ...orderDifference(field, [before, after], within)];
}

/** Said only where the things that both versions hold changed places; each is called as it is now. */
function orderDifference(
  field: DraftList,
  [before, after]: readonly [readonly Json[], readonly Json[]],
  within: Said,
): Difference[] {
  const { key } = field;
  if (!key) return [];
  const [old, next] = [before, after].map((items) => items.map((item) => textUnder(item, key)));
  const titles = new Map(after.map((item, rank) => [textUnder(item, key), titleOf(field, item, rank)]));
  const said = (keys: readonly string[] = [], others: readonly string[] = []) =>
    joinedAll(keys.filter((one) => others.includes(one)).map((one) => titles.get(one) ?? both(one)));
  const [was, now] = [said(old, next), said(next, old)];
  if (was.fr === now.fr) return [];
  const where = joined(within, { fr: `${field.label.fr} : ordre`, en: `${field.label.en}: order` });
  return [{ where, was, now }];
}

/** How a thing is called: « C1 », its rank, or its first words. */
function titleOf(field: DraftList, item: Json, rank: number): Said {
  const key = field.key ? textUnder(item, field.key) : '';
  if (/^C\d$/.test(key)) return both(key);
  const first = field.fields.find((one) => one.kind === 'said' || one.kind === 'text');
  const said = first ? fieldSaid(first, under(item, first.name), {}) : empty;
  if (said === empty) return both(String(rank + 1));
  return { fr: `« ${cut(said.fr)} »`, en: `“${cut(said.en)}”` };
}

function wholeSaid(field: DraftList, item: Json, file: JsonObject): Said {
  const said = field.fields
    .filter((one) => one.kind !== 'list' && one.kind !== 'cites')
    .map((one) => ({ label: one.label, said: fieldSaid(one, under(item, one.name), file) }))
    .filter((one) => one.said !== empty);
  return {
    fr: said.map((one) => `${one.label.fr} : ${one.said.fr}`).join(' ; '),
    en: said.map((one) => `${one.label.en}: ${one.said.en}`).join('; '),
  };
}

/** A value in words; the same object `empty` for every value that says nothing. */
function fieldSaid(field: DraftField, value: Json, file: JsonObject): Said {
  switch (field.kind) {
    case 'said': {
      const [fr, en] = [textUnder(value, 'fr'), textUnder(value, 'en')];
      return fr === '' && en === '' ? empty : { fr, en };
    }
    case 'choice':
      return field.choices.find((one) => one.value === value)?.label ?? empty;
    case 'number':
      return typeof value === 'number' ? numberSaid(value) : textSaid(value);
    case 'cites':
      return joinedAll(
        listUnder({ value }, 'value').map((one) => {
          const name = textUnder(under(under(file, 'sources'), textUnder(one, 'ref')), 'name');
          return both(`${name} (${textUnder(one, 'mark')})`);
        }),
      );
    case 'among': {
      const keys = (Array.isArray(value) ? value : [value]).filter((key) => key !== null && key !== '');
      return joinedAll(keys.map((key) => keySaid(file, field.of, String(key))));
    }
    case 'declared':
      return joinedAll(
        Object.entries((value ?? {}) as JsonObject).map(([measure, given]) => {
          const { fr, en } = measures[measure as keyof typeof measures]?.name ?? both(measure);
          return { fr: `${fr} : ${given}`, en: `${en}: ${given}` };
        }),
      );
    case 'lines':
      return joinedAll(listUnder({ value }, 'value').map((line) => both(String(line))));
    default:
      return textSaid(value);
  }
}

function keySaid(file: JsonObject, list: 'variants' | 'rules', key: string): Said {
  const item = listUnder(file, list).find((one) => textUnder(one, 'key') === key);
  const said = under(item, list === 'variants' ? 'name' : 'says');
  return said === null ? both(key) : { fr: textUnder(said, 'fr'), en: textUnder(said, 'en') };
}

const both = (text: string): Said => ({ fr: text, en: text });
const numberSaid = (value: number): Said => ({
  fr: formatNumber(value, 'fr'),
  en: formatNumber(value, 'en'),
});
const textSaid = (value: Json): Said => (value === null || value === '' ? empty : both(String(value)));
const cut = (text: string): string => (text.length > 60 ? `${text.slice(0, 59).trimEnd()}…` : text);

function joined(within: Said, label: Said): Said {
  if (within.fr === '') return { fr: capital(label.fr), en: capital(label.en) };
  return { fr: `${within.fr} › ${label.fr}`, en: `${within.en} › ${label.en}` };
}

const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

function joinedAll(all: readonly Said[]): Said {
  if (all.length === 0) return empty;
  return { fr: all.map((one) => one.fr).join(' ; '), en: all.map((one) => one.en).join('; ') };
}
