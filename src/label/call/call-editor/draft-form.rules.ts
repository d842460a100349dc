import { numberIn } from '#kit/base/parse-number.ts';
import type { Json } from '#kit/formats/canonical-json.ts';
import type { Form } from '#kit/http/form.ts';
import { measureIn, measureKeys } from '../../model/call-content.rules.ts';
import {
  type DraftField,
  type DraftList,
  type JsonObject,
  listUnder,
  textUnder,
} from '../../model/draft-field.rules.ts';

/** More rows than any call has: an address typed by hand cannot ask for a million. */
const rowsMax = 200;

/**
 * What a form says, field by field: its controls are named by their path (`questions.0.ask.fr`). Nothing is refused here: what does not
 * suit is kept as it was typed, and named among what is missing to publish.
 */
export function readDraftFields(fields: readonly DraftField[], form: Form, within = ''): JsonObject {
  return Object.fromEntries(
    fields.map((field) => [field.name, readField(field, form, within + field.name)] as const),
  );
}

function readField(field: DraftField, form: Form, at: string): Json {
  const text = form.text(at);
  switch (field.kind) {
    case 'said': {
      const said = { fr: form.text(`${at}.fr`), en: form.text(`${at}.en`) };
      return field.optional && said.fr === '' && said.en === '' ? null : said;
    }
    case 'text':
      return text === '' && field.optional ? null : text;
    case 'number':
      return numberOf(form, at);
    case 'choice':
      return (field.choices.find((one) => String(one.value) === text) ?? field.choices[0])?.value ?? null;
    case 'among':
      return field.many ? form.all(at) : text;
    case 'lines':
      return text
        .split('\n')
        .map((line) => line.trim())
        .filter((line) => line !== '');
    case 'cites':
      return rows(form, at).flatMap((row) => {
        const ref = form.text(`${row}.ref`);
        return ref === '' ? [] : [{ ref, mark: form.text(`${row}.mark`) }];
      });
    case 'declared':
      return Object.fromEntries(
        measureKeys.flatMap((measure) => {
          const value = numberOf(form, `${at}.${measure}`);
          return value === null ? [] : [[measure, value] as const];
        }),
      );
    case 'group': {
      const group = readDraftFields(field.fields, form, `${at}.`);
      return field.unless !== undefined && group[field.unless] === null ? null : group;
    }
    case 'list':
      return rows(form, at).map((row) => ({
        ...(field.key && { [field.key]: form.text(`${row}.${field.key}`) }),
        ...readDraftFields(field.fields, form, `${row}.`),
      }));
  }
}

/** Whether the lists of a form announce more rows than it can have sent: each row of a page sends a field at least. */
export function announcesTooManyRows(form: Form): boolean {
  const names = Object.keys(form.values);
  const counts = names.filter((name) => name.endsWith('.count')).map((name) => rowCount(form, name));
  return counts.reduce((sum, count) => sum + count, 0) > names.length + 10 * rowsMax;
}

function rowCount(form: Form, field: string): number {
  const count = Number(form.text(field));
  return Number.isInteger(count) ? Math.min(Math.max(count, 0), rowsMax) : 0;
}

/** The names of the rows that the form drew: `questions.0`, `questions.1`. */
function rows(form: Form, at: string): string[] {
  return Array.from({ length: rowCount(form, `${at}.count`) }, (_, rank) => `${at}.${rank}`);
}

/** A number as French or English write it; null where nothing is typed; the text itself where it is no number. */
function numberOf(form: Form, at: string): number | string | null {
  const text = form.text(at);
  if (text === '') return null;
  const ofRule = form.text(at.replace(/values\.\d+\.value$/, 'measure'));
  const measure = measureKeys.find((one) => one === ofRule || at.endsWith(`.${one}`));
  const kind = /(?:weight|threshold|step)$/.test(at) || text.endsWith('%') ? 'percent' : 'number';
  const value = measure ? measureIn(text, measure, form.lang) : numberIn(text, kind, form.lang, 4);
  return Math.abs(value) < 1e9 ? value : text;
}

/** What a button of a list does: `add:questions`, `up:questions.2`, `remove:rules.1.values.0`. */
export interface ItemAct {
  readonly verb: 'add' | 'up' | 'remove';
  readonly path: readonly string[];
}

export function readItemAct(text: string): ItemAct | null {
  const match = /^(add|up|remove):([a-z0-9.]{1,80})$/i.exec(text);
  return match ? { verb: match[1] as ItemAct['verb'], path: (match[2] ?? '').split('.') } : null;
}

/** How a new item is made: what its key begins with, and what it cites until somebody says otherwise. */
export interface Made {
  readonly prefix: string;
  readonly cites: readonly Json[];
}

/**
 * A part of a draft after a button of one of its lists. A new item gets its key at once and keeps it: answers and rules will name it.
 * A path that leads nowhere changes nothing.
 */
export function actOnItem(
  fields: readonly DraftField[],
  part: JsonObject,
  { verb, path }: ItemAct,
  made: Made,
): JsonObject {
  const [name = '', rank, ...deeper] = path;
  const field = fields.find((one) => one.name === name);
  if (field?.kind !== 'list') return part;
  const items = listUnder(part, name);
  const at = Number(rank);
  if (deeper.length > 0) {
    const inner = { verb, path: deeper };
    const changed = items.map((item, index) =>
      index === at ? actOnItem(field.fields, item as JsonObject, inner, made) : item,
    );
    return { ...part, [name]: changed };
  }
  if (verb === 'add') return { ...part, [name]: [...items, newItem(field, items, made)] };
  if (verb === 'remove') return { ...part, [name]: items.filter((_, index) => index !== at) };
  return { ...part, [name]: raised(items, at) };
}

/** The same things, the one at this rank before its neighbour. */
export function raised<T>(items: readonly T[], at: number): readonly T[] {
  const [before, moved] = [items[at - 1], items[at]];
  if (before === undefined || moved === undefined) return items;
  return [...items.slice(0, at - 1), moved, before, ...items.slice(at + 1)];
}

function newItem(field: DraftList, items: readonly Json[], { prefix, cites }: Made): JsonObject {
  const { key } = field;
  if (!key) return blankOf(field.fields, cites);
  const taken = new Set(items.map((item) => textUnder(item, key)));
  const stem = `${prefix}${field.name.replace(/s$/, '')}-`;
  let rank = items.length + 1;
  while (taken.has(`${stem}${rank}`)) rank += 1;
  return { [key]: `${stem}${rank}`, ...blankOf(field.fields, cites) };
}

/** What a form holds before anybody typed. */
export function blankOf(fields: readonly DraftField[], cites: readonly Json[] = []): JsonObject {
  return Object.fromEntries(fields.map((field) => [field.name, blankField(field, cites)] as const));
}

function blankField(field: DraftField, cites: readonly Json[]): Json {
  switch (field.kind) {
    case 'said':
      return field.optional ? null : { fr: '', en: '' };
    case 'text':
      return field.optional ? null : '';
    case 'number':
      return null;
    case 'choice':
      return field.choices[0]?.value ?? null;
    case 'among':
      return field.many ? [] : '';
    case 'lines':
      return [];
    case 'cites':
      return cites;
    case 'declared':
      return {};
    case 'group':
      return field.unless === undefined ? blankOf(field.fields, cites) : null;
    case 'list':
      return field.begun ? [blankOf(field.fields, cites)] : [];
  }
}
