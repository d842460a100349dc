// The sentence of a note that names supporters. A note becomes public with the agenda, by when one of them may have changed its mind.
import { counted } from '#kit/base/grammar.ts';
import { asMarkdown } from '#kit/formats/plain-text.ts';
import type { Supporters } from '../letters/supporters/rules.ts';

const namedMax = 50;

export function receivedText({ count, letterCount }: Supporters): string {
  if (count === letterCount) return `${counted(count, 'fr', 'lettre')} de soutien`;
  return `le soutien de ${counted(count, 'fr', 'organisation')}`;
}

function namesText(names: readonly string[], isWhole: boolean): string {
  if (names.length === 0) return '';
  return ` ${isWhole ? 'Signataires' : 'Parmi les signataires'}\u00a0: ${names.join(', ')}.`;
}

export function supportText(supporters: Supporters): string {
  const names = supporters.named.slice(0, namedMax).map((one) => one.structureName);
  return `La candidature a reçu ${receivedText(supporters)}.${namesText(names, names.length === supporters.count)}`;
}

const namesSentence = /(?<=soutien[^\n]{0,40}\.) (?:Parmi les signataires|Signataires)\s: ([^\r\n]*)\./;

/** The names that a note's Markdown gives, by whether they may still be public. */
export function namesIn(note: string, { named }: Supporters): Record<'agreed' | 'withheld', string[]> {
  // A name may hold a comma, so the longest are taken out first. None starts a line.
  const allowed = named
    .flatMap((one) => one.letters.map(({ structureName }) => asMarkdown(`, ${structureName},`, 'plain')))
    .sort((a, b) => b.length - a.length);
  const agreed: string[] = [];
  let rest = `, ${namesSentence.exec(note)?.[1] ?? ''},`;
  for (const name of allowed) {
    if (rest.includes(name)) agreed.push(name.slice(2, -1));
    while (rest.includes(name)) rest = rest.replace(name, ',');
  }
  agreed.sort((a, b) => a.localeCompare(b, 'fr', { numeric: true }));
  return { agreed, withheld: rest.slice(0, -1).split(', ').filter(Boolean) };
}

export function withoutWithheldNames(note: string, supporters: Supporters): string {
  const { agreed, withheld } = namesIn(note, supporters);
  return withheld.length === 0 ? note : note.replace(namesSentence, () => namesText(agreed, false));
}
