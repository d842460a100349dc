// The names to which a file gives one identifier, such as a laboratory's RNSR number.

import { type TargetName, withoutJoiningWords } from '#register/actors/links/names.rules.ts';
import { nameKey } from '#sirene/public.ts';

/** A value shared by more names than this identifies nobody. */
const namesMax = 10;

export function spellingKey(name: string): string {
  return nameKey(withoutJoiningWords(name));
}

export class NamesByIdentifier {
  /** By spelling. Null for a name with several identifiers: a merged university also gets those of its predecessors. */
  readonly #identifiers = new Map<string, string | null>();
  readonly #names = new Map<string, Map<string, TargetName>>();

  add(identifier: string, named: TargetName): void {
    const key = spellingKey(named.name);
    const before = this.#identifiers.get(key);
    this.#identifiers.set(key, before === undefined || before === identifier ? identifier : null);
    const names = this.#names.get(identifier) ?? new Map<string, TargetName>();
    if (!names.get(key)?.acronym) names.set(key, named);
    this.#names.set(identifier, names);
  }

  sameAs(name: string): TargetName[] {
    const names = this.#names.get(this.#identifiers.get(spellingKey(name)) ?? '');
    if (!names || names.size > namesMax) return [];
    return [...names].flatMap(([key, named]) => (this.#identifiers.get(key) ? named : []));
  }
}
