// In a mailing, the address of a post or an event, alone on its line, becomes a card.
// The queued text marks it as a link to itself in a paragraph of its own. The card is drawn when the message leaves.
import type { Said } from '../base/i18n.ts';
import { literalValue } from './mail-markdown.ts';
import { withoutLiteralMarks } from './plain-text.ts';

export interface MailCard {
  readonly url: string;
  readonly title: Said;
  /** Its date, with an event's place. */
  readonly when: Said;
  readonly summary: Said;
  readonly button: Said;
  /** `path` is its address on the site. */
  readonly picture: { readonly sha256: string; readonly alt: Said; readonly path: string } | null;
}

/** Each picture travels in every message. */
const cardsMax = 20;

const addressLine = /^[ \t]*(?:<?(https?:\/\/[^\s<>]+?)>?|\[(https?:[^\s\]]+)\]\((\S+)\))[ \t]*\\?$/;
const marked = /^\[(https?:\/\/[^\s\]]+)\]\(\1\)$/m;

/** An editor may have made it a link to itself. */
function loneAddress(line: string): string | undefined {
  const [, bare, text, target] =
    line.length > 600 ? [] : (addressLine.exec(withoutLiteralMarks(line).trimEnd()) ?? []);
  return bare ?? (text === target ? text : undefined);
}

/** The addresses that are alone on a line. */
export function loneAddresses(text: string): string[] {
  return [...new Set(text.split('\n').flatMap((line) => loneAddress(line) ?? []))].slice(0, cardsMax);
}

/** Marks the lines that have a card, and only those. */
export function withCardMarks(text: string, cards: readonly MailCard[]): string {
  const lines = text.split('\n').map((line) => {
    const url = loneAddress(line);
    if (cards.some((card) => card.url === url)) return `\n[${url}](${url})\n`;
    return url && marked.test(line) ? url : line;
  });
  const joined = lines.join('\n');
  return cards.length === 0 ? joined : joined.replace(/\n(?:\r?\n){2,}/g, '\n\n').trim();
}

export function markedAddresses(text: string): string[] {
  return [...new Set(text.split(marked).filter((_, rank) => rank % 2 === 1))];
}

/** The Markdown between the cards, and the cards. One that was unpublished since is only its address. */
export function cardsAndTexts(text: string, cards: readonly MailCard[]): (string | MailCard)[] {
  return text
    .split(marked)
    .map((part, rank) => (rank % 2 === 1 && cards.find(({ url }) => url === part)) || part);
}

/** For the text part of a mail. */
export function withCardsAsText(text: string, cards: readonly MailCard[], lang: keyof Said): string {
  const written = ({ title, when, summary, url }: MailCard): string =>
    [...[title, when, summary].flatMap((one) => (one[lang] ? literalValue(one[lang]) : [])), url].join('\n');
  return cardsAndTexts(text, cards)
    .map((part) => (typeof part === 'string' ? part : written(part)))
    .join('');
}
