// A draft follows a new version of its questionnaire. What no longer fits is set aside for its author, never dropped.
import { isDeepStrictEqual } from 'node:util';
import type { Lang } from '../base/i18n.ts';
import { valueList } from '../fields/field.ts';
import { formValue } from '../fields/form.ts';
import { addedLineKeys, answerName, namesOf, rowKeys, type Texts } from './answers.ts';
import {
  budgetSides,
  fieldOf,
  type Item,
  isFile,
  type QuestionItem,
  type Questionnaire,
} from './definition.ts';
import { readText } from './evaluate.ts';

const formerPrefix = 'former.';

/** The field that holds what was set aside for an item: its wording at the time, then the answer. */
export function formerName(key: string): string {
  return formerPrefix + key;
}

/** The keys of the items for which something was set aside. */
export function formerKeys(texts: Texts): string[] {
  return Object.keys(texts)
    .filter((name) => name.startsWith(formerPrefix) && texts[name] && name.length <= 80)
    .map((name) => name.slice(formerPrefix.length))
    .slice(0, 1000);
}

export type Change = 'added' | 'changed';

/** By key, the items that `now` adds or changes. */
export function itemChanges(was: Questionnaire, now: Questionnaire): Map<string, Change> {
  const before = new Map(was.items.map((one) => [one.key, one]));
  return new Map(
    now.items
      .filter((one) => !isDeepStrictEqual(before.get(one.key), one))
      .map((one) => [one.key, before.has(one.key) ? 'changed' : 'added']),
  );
}

interface Carried {
  /** For the new form. */
  readonly kept: string;
  /** In words, if some of it has no place there. */
  readonly setAside: string | null;
}

function carry(was: QuestionItem, now: QuestionItem | undefined, text: string, lang: Lang): Carried {
  const read = readText(fieldOf(was), text, lang);
  const shown = read.ok ? fieldOf(was).show(read.value, lang) : text;
  if (!now || isFile(now)) return { kept: '', setAside: shown };
  const field = fieldOf(now);
  if (was.choices && now.choices) {
    const codes = valueList(text.split('\n'));
    const offered = new Set(now.choices.map((one) => one.key));
    const kept = codes.filter((code) => offered.has(code));
    const fits = kept.length === codes.length && (field.many || kept.length === 1);
    return { kept: fits || field.many ? kept.join('\n') : '', setAside: fits ? null : shown };
  }
  if (was.type === now.type) return { kept: text, setAside: null };
  const converted = field.parseAnswer(shown, lang);
  return converted.ok
    ? { kept: formValue(field, converted.value, lang), setAside: null }
    : { kept: '', setAside: shown };
}

/** Changes `texts`, and answers the lines that it set aside. */
function follow(
  was: Item,
  now: Item | undefined,
  texts: Record<string, string>,
  typed: Texts,
  lang: Lang,
): string[] {
  const move = (from: QuestionItem, to: QuestionItem | undefined, name: string): string[] => {
    if (!typed[name]) return [];
    const { kept, setAside } = carry(from, to, typed[name], lang);
    texts[name] = kept;
    return setAside === null ? [] : [setAside];
  };
  if (was.kind === 'question')
    return move(was, now?.kind === 'question' ? now : undefined, answerName(was.key));
  if (was.kind === 'rows') {
    const columns = new Map(now?.kind === 'rows' ? now.columns.map((one) => [one.key, one]) : []);
    return rowKeys(was, typed).flatMap((row, rank) =>
      was.columns.flatMap((column) =>
        move(column, columns.get(column.key), answerName(was.key, row, column.key)).map(
          (text) => `${rank + 1}. ${column.label[lang]} – ${text}`,
        ),
      ),
    );
  }
  if (was.kind !== 'budget') return [];
  const kept = new Set(now ? namesOf(now, typed) : []);
  return budgetSides.flatMap((side) =>
    [...was[side], ...addedLineKeys(was, side, typed).map((key) => ({ key, label: null }))].flatMap(
      (line) => {
        const name = answerName(was.key, side, line.key);
        const [amount, ownLabel] = [typed[name], typed[`${name}.label`]];
        if (kept.has(name) || !(amount || ownLabel)) return [];
        Object.assign(texts, { [name]: '', [`${name}.label`]: '' });
        return [`${line.label?.[lang] ?? ownLabel ?? ''} – ${amount ?? ''}`];
      },
    ),
  );
}

/** A form typed under `was`, as a form of `now`. */
export function followVersion(was: Questionnaire, now: Questionnaire, typed: Texts, lang: Lang): Texts {
  if (was === now) return typed;
  const texts = { ...typed };
  const current = new Map(now.items.map((one) => [one.key, one]));
  for (const item of was.items) {
    if (isDeepStrictEqual(item, current.get(item.key))) continue;
    const lines = follow(item, current.get(item.key), texts, typed, lang);
    const name = formerName(item.key);
    if (lines.length > 0) texts[name] = [typed[name] || item.label[lang], ...lines].join('\n');
  }
  return texts;
}
