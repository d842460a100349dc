// The changes that the editor makes. Each names items by key and applies to the latest copy, so two people's changes add up.
import type { Lang } from '../../base/i18n.ts';
import { ok, type Result, refuse } from '../../base/result.ts';
import type { Field } from '../../fields/field.ts';
import type { Objection } from '../../http/objection.ts';
import { conditionProblems } from '../conditions.ts';
import {
  allItems,
  type Condition,
  type EligibilityRule,
  type Item,
  limits,
  type QuestionItem,
  type Questionnaire,
  questionnaireShape,
} from '../definition.ts';

export type Edited = Result<Questionnaire, Objection>;

const gone = refuse({ field: null, code: 'ITEM_GONE' });
const removedMax = 20;

/** Gives keys that the questionnaire has never used. */
export class Keys {
  last: number;

  constructor({ lastKey }: Questionnaire) {
    this.last = lastKey;
  }

  next(prefix = ''): string {
    this.last += 1;
    return `${prefix}${this.last}`;
  }
}

/** Refuses a change that passes a limit, or that breaks a condition which worked. */
export function checked(
  before: Questionnaire,
  after: Questionnaire,
  ownFields: readonly Field[],
  lang: Lang,
): Edited {
  const known = new Set(conditionProblems(before, ownFields).map(({ key, code }) => `${key} ${code}`));
  const broken = conditionProblems(after, ownFields).filter(({ key, code }) => !known.has(`${key} ${code}`));
  if (broken.length === 0) return withinLimits(after);
  return refuse(...broken.map(({ code, label }) => ({ field: null, code, text: label[lang].slice(0, 120) })));
}

export function withinLimits(one: Questionnaire): Edited {
  const over = (code: string, limit: number): Edited => refuse({ field: null, code, text: String(limit) });
  if (allItems(one).length > limits.items) return over('TOO_MANY_ITEMS', limits.items);
  if (one.rules.length > limits.rules) return over('TOO_MANY_RULES', limits.rules);
  if (one.items.some((item) => item.kind === 'rows' && item.columns.length > limits.columns))
    return over('TOO_MANY_COLUMNS', limits.columns);
  return ok(questionnaireShape.parse(JSON.parse(JSON.stringify(one))));
}

export interface Located {
  readonly item: Item;
  /** The table of which it is a column. */
  readonly parent: string | null;
  /** The key of the item before it, among its siblings. */
  readonly after: string | null;
}

export function siblingsIn({ items }: Questionnaire, parent: string | null): Item[] | null {
  if (parent === null) return items;
  const table = items.find((one) => one.key === parent);
  return table?.kind === 'rows' ? table.columns : null;
}

export function locate(one: Questionnaire, key: string): Located | null {
  const table = one.items.find(
    (item) => item.kind === 'rows' && item.columns.some((column) => column.key === key),
  );
  const siblings = siblingsIn(one, table?.key ?? null) ?? [];
  const rank = siblings.findIndex((item) => item.key === key);
  const item = siblings[rank];
  return item ? { item, parent: table?.key ?? null, after: siblings[rank - 1]?.key ?? null } : null;
}

function withSiblings(one: Questionnaire, parent: string | null, siblings: Item[]): Questionnaire {
  if (parent === null) return { ...one, items: siblings };
  const columns = siblings.filter((item): item is QuestionItem => item.kind === 'question');
  return { ...one, items: one.items.map((item) => (item.key === parent ? { ...item, columns } : item)) };
}

/** Adds or replaces items. They go last if `after` names no sibling. */
export function place(
  one: Questionnaire,
  items: readonly Item[],
  { parent, after }: Omit<Located, 'item'>,
): Edited {
  const keys = new Set(items.map((item) => item.key));
  const others = siblingsIn(one, parent)?.filter((item) => !keys.has(item.key));
  if (!others) return gone;
  const at = after === null ? 0 : others.findIndex((item) => item.key === after) + 1 || others.length;
  return ok(withSiblings(one, parent, [...others.slice(0, at), ...items, ...others.slice(at)]));
}

export function move(one: Questionnaire, key: string, step: -1 | 1): Edited {
  const found = locate(one, key);
  if (!found) return gone;
  const siblings = siblingsIn(one, found.parent) ?? [];
  const rank = siblings.indexOf(found.item);
  const to = Math.max(0, Math.min(siblings.length - 1, rank + step));
  return ok(withSiblings(one, found.parent, siblings.toSpliced(rank, 1).toSpliced(to, 0, found.item)));
}

export function remove(one: Questionnaire, key: string): Edited {
  if (one.rules.some((rule) => rule.key === key))
    return ok({ ...one, rules: one.rules.filter((rule) => rule.key !== key) });
  const found = locate(one, key);
  if (!found) return gone;
  const others = (siblingsIn(one, found.parent) ?? []).filter((item) => item !== found.item);
  return ok({
    ...withSiblings(one, found.parent, others),
    removed: [...(one.removed ?? []), found].slice(-removedMax),
  });
}

/** Puts a removed item back under its own key, so that drafts keep their answers. */
export function restore(one: Questionnaire, key: string): Edited {
  const found = one.removed?.find(({ item }) => item.key === key);
  if (!found) return gone;
  return place({ ...one, removed: one.removed?.filter((other) => other !== found) }, [found.item], found);
}

/** The same items and rules under new keys. References among them follow. */
function withNewKeys(
  { items, rules }: Pick<Questionnaire, 'items' | 'rules'>,
  keys: Keys,
): Pick<Questionnaire, 'items' | 'rules'> {
  const renamed = new Map(allItems({ items }).map(({ key }) => [key, keys.next()]));
  const keyOf = (key: string): string => renamed.get(key) ?? key;
  const follow = ({ match, tests }: Condition): Condition => ({
    match,
    tests: tests.map((test) => ({ ...test, key: keyOf(test.key) })),
  });
  const copy = <Copied extends Item>(item: Copied): Copied => ({
    ...item,
    key: keyOf(item.key),
    ...(item.when && { when: follow(item.when) }),
    ...(item.kind === 'question' &&
      item.prefill && { prefill: { ...item.prefill, from: keyOf(item.prefill.from) } }),
    ...(item.kind === 'rows' && { columns: item.columns.map(copy) }),
  });
  return {
    items: items.map(copy),
    rules: rules.map((rule) => ({ ...rule, key: keys.next(), when: follow(rule.when) })),
  };
}

/** Gives an edited item a new key, so that it has no answers. `former` is listed as removed, and can be restored. */
export function asNewItem(one: Questionnaire, former: Located): Edited {
  const found = locate(one, former.item.key);
  if (!found) return gone;
  const keys = new Keys(one);
  const { items } = withNewKeys({ items: [found.item], rules: [] }, keys);
  const siblings = (siblingsIn(one, found.parent) ?? []).flatMap((item) =>
    item === found.item ? items : item,
  );
  return ok({
    ...withSiblings(one, found.parent, siblings),
    lastKey: keys.last,
    removed: [...(one.removed ?? []), former].slice(-removedMax),
  });
}

/** A section is duplicated with its questions. */
export function duplicate(one: Questionnaire, key: string): Edited {
  const found = locate(one, key);
  if (!found) return gone;
  const rest = found.item.kind === 'section' ? one.items.slice(one.items.indexOf(found.item) + 1) : [];
  const end = rest.findIndex((item) => item.kind === 'section');
  const originals = [found.item, ...(end < 0 ? rest : rest.slice(0, end))];
  const keys = new Keys(one);
  const { items } = withNewKeys({ items: originals, rules: [] }, keys);
  return place({ ...one, lastKey: keys.last }, items, {
    parent: found.parent,
    after: originals.at(-1)?.key ?? key,
  });
}

/** Adds another questionnaire's items and rules at the end. */
export function copyFrom(one: Questionnaire, source: Questionnaire): Questionnaire {
  const keys = new Keys(one);
  const { items, rules } = withNewKeys(source, keys);
  return { ...one, items: [...one.items, ...items], rules: [...one.rules, ...rules], lastKey: keys.last };
}

export function withRule(one: Questionnaire, rule: EligibilityRule): Questionnaire {
  const isHeld = one.rules.some(({ key }) => key === rule.key);
  return {
    ...one,
    rules: isHeld ? one.rules.map((held) => (held.key === rule.key ? rule : held)) : [...one.rules, rule],
  };
}

/** What may be published of a working copy, or why it cannot be. */
export function publishable(
  { removed: _, ...one }: Questionnaire,
  ownFields: readonly Field[],
  lang: Lang,
): Edited {
  const faults = [
    ...conditionProblems(one, ownFields),
    ...one.items.flatMap((item) =>
      item.kind === 'rows' && item.columns.length === 0 ? [{ code: 'NO_COLUMN', label: item.label }] : [],
    ),
  ];
  if (faults.length === 0) return ok(one);
  return refuse(...faults.map(({ code, label }) => ({ field: null, code, text: label[lang].slice(0, 120) })));
}
