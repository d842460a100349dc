import type { StoredLetter } from '../letters/letter.rules.ts';

type Letter = Pick<StoredLetter, 'body' | 'structureName' | 'fileSha256'>;

export interface SharedText<One> {
  readonly text: string;
  readonly letters: readonly One[];
}

/** The texts that several typed letters have. Where they differ only by each organisation's name, `placeholder` stands for it. */
export function sharedTexts<One extends Letter>(
  letters: readonly One[],
  placeholder: string,
): SharedText<One>[] {
  const among = (some: readonly One[], textOf: (letter: One) => string): SharedText<One>[] =>
    [...Map.groupBy(some, (one) => textOf(one).replace(/\s+/g, ' ').trim()).values()].flatMap((group) =>
      group[0] && group.length > 1 ? { text: textOf(group[0]), letters: group } : [],
    );
  const typed = letters.filter((one) => !one.fileSha256);
  const identical = among(typed, (one) => one.body);
  const others = typed.filter((one) => !identical.some((shared) => shared.letters.includes(one)));
  const merged = among(others, (one) => one.body.split(one.structureName).join(placeholder));
  return [...identical, ...merged].sort((a, b) => b.letters.length - a.letters.length);
}
