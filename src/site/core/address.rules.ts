import { slugWords } from '#kit/base/slug-of.ts';

const addressLengthMax = 80;

/** « Notre équipe », and a pasted link to `/pages/notre-equipe`, give `notre-equipe`. Empty for a text without a Latin letter or a digit. */
export function addressFrom(text: string): string {
  return slugWords(text.replace(/^.*\/(pages|actualites)\//s, ''))
    .slice(0, addressLengthMax)
    .replace(/-$/, '');
}

function numbered(words: string, rank: number): string {
  return rank < 2
    ? words
    : `${words.slice(0, addressLengthMax - `-${rank}`.length).replace(/-$/, '')}-${rank}`;
}

/** These words, with a number if they are taken. */
export async function freeAddress(
  words: string,
  isTaken: (address: string) => Promise<boolean>,
): Promise<string> {
  let rank = 1;
  while (await isTaken(numbered(words, rank))) rank += 1;
  return numbered(words, rank);
}

export function isMadeOf(address: string, words: string): boolean {
  return address === words || address === numbered(words, Number(/-(\d{1,3})$/.exec(address)?.[1] ?? 1));
}
