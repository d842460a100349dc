import type { Said } from '#kit/base/i18n.ts';
import { plainText } from '#kit/base/text.ts';
import { headingKey } from '../model/import-fields.rules.ts';
import type { OwnChoice } from './field.rules.ts';

export type NameFault = 'NAME_REQUIRED' | 'TEXT_TOO_LONG' | 'NAME_TAKEN';

/**
 * Checks the name of a column, a sector or a kind against the others: an import could not tell two namesakes apart. English is optional.
 * A name that it had `before` is not compared: a later release may have given it to a field of its own.
 */
export function nameFault(
  label: Said,
  others: readonly { readonly label: Said }[],
  before?: Said,
): NameFault | null {
  if (headingKey(label.fr) === '') return 'NAME_REQUIRED';
  if (label.fr.length > 100 || label.en.length > 100) return 'TEXT_TOO_LONG';
  const kept = before ? [before.fr, before.en].map(headingKey) : [];
  const keys = [label.fr, label.en || label.fr].map(headingKey).filter((key) => !kept.includes(key));
  const isTaken = others.some(
    (other) => keys.includes(headingKey(other.label.fr)) || keys.includes(headingKey(other.label.en)),
  );
  return isTaken ? 'NAME_TAKEN' : null;
}

/** The choices with these names added. A name that is already there is skipped; one that was removed comes back with its values. */
export function withChoices(choices: readonly OwnChoice[], names: readonly string[]): OwnChoice[] {
  const all = [...choices];
  const ranks = new Map(all.map((choice, rank) => [plainText(choice.name), rank] as const).reverse());
  for (const name of names.map((one) => one.trim()).filter((one) => one !== '')) {
    const key = plainText(name);
    const rank = ranks.get(key) ?? all.length;
    ranks.set(key, rank);
    all[rank] = { ...(all[rank] ?? { code: `choice_${rank + 1}`, name }), removed: false };
  }
  return all;
}

export const choicesMax = 200;
export const choiceNameMax = 100;

/** The names typed one a line, each once. It stops one past the limit, which is enough to refuse the list. */
export function typedChoices(text: string): string[] {
  const names = new Map<string, string>();
  for (const line of text.split('\n')) {
    const name = line.trim();
    const key = plainText(name);
    if (name !== '' && !names.has(key)) names.set(key, name);
    if (names.size > choicesMax) break;
  }
  return [...names.values()];
}
