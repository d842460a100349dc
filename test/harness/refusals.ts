// Reads back the codes of a refused form. The page holds only their sentences.
import type { HTMLElement } from 'node-html-parser';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { valueRefusals } from '#kit/forms/messages.ts';
import { controls, textOf } from './elements.ts';
import { patternOf } from './wording.ts';

/** Messages by key. Those that are functions are left out. */
export type Messages = Readonly<Record<string, Said<unknown>>>;

/** Each refused field's keys, joined by ", ". `_form` stands for no field. A sentence that has no key is kept as it is. */
export function refusalsIn(root: HTMLElement, lang: Lang, messages: Messages): Record<string, string> {
  const known = Object.entries({ ...messages, ...valueRefusals, ...messages })
    .flatMap(([key, { [lang]: text }]) => (typeof text === 'string' && text ? [{ key, text }] : []))
    // Longest first, since a sentence that is mostly a placeholder matches many.
    .sort((a, b) => b.text.length - a.text.length)
    .map(({ key, text }) => ({ key, pattern: new RegExp(`(^| — )${patternOf(() => text, lang)}$`) }));
  const refusals: Record<string, string> = {};
  for (const { field = '_form', text } of faultsIn(root)) {
    const key = known.find(({ pattern }) => pattern.test(text))?.key ?? text;
    refusals[field] = field in refusals ? `${refusals[field]}, ${key}` : key;
  }
  return refusals;
}

/** The summary lists every fault. A form without one has them beside its fields. */
function faultsIn(root: HTMLElement): { field: string | undefined; text: string }[] {
  const summary = root.querySelectorAll('.error-summary li').map((one) => ({
    field: one.querySelector('a')?.getAttribute('href')?.replace(/^#f-/, ''),
    text: textOf(one),
  }));
  if (summary.length > 0) return summary;
  return root.querySelectorAll('.field-error').map((one) => ({
    field: one.closest('.field')?.querySelector(controls)?.getAttribute('name'),
    text: textOf(one),
  }));
}
