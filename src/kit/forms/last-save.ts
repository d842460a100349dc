// The save that a closing tab sends. It cannot wait for the answer to an earlier one, and browsers limit its size.

type Texts = Readonly<Record<string, string>>;

/** Browsers refuse a larger request that must outlive its page. */
export const keepaliveBytesMax = 60_000;

/** The checksums of the fields of earlier saves that got no answer. */
export const unansweredField = '_unanswered';

/** `_shortened.<name>` says how many characters of the stored text come before and after the posted one, and gives the whole's checksum. */
const shortenedPrefix = '_shortened.';

function plain(text = ''): string {
  return text.replaceAll('\r\n', '\n').trim();
}

/** FNV-1a: the browser's own hashes are asynchronous, and the tab would be gone. It guards against accidents only. */
function checksum(name: string, text: string | undefined): string {
  let sum = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(`${name}=${plain(text)}`))
    sum = Math.imul(sum ^ byte, 0x01000193);
  return (sum >>> 0).toString(36);
}

/** Accents and punctuation stay as they are, which takes a third of the room of their escapes. */
export function compactBody(body: URLSearchParams): Blob {
  const escaped = (text: string): string => text.replace(/[%&+=\r\n]/g, encodeURIComponent);
  const pairs = [...body].map(([name, text]) => `${escaped(name)}=${escaped(text)}`);
  return new Blob([pairs.join('&')], { type: 'application/x-www-form-urlencoded' });
}

/** How many characters `text` shares with all the others, at its start and at its end. */
function sharedEnds(text: readonly string[], others: readonly string[][]): { start: number; end: number } {
  const most = Math.min(text.length, ...others.map((one) => one.length));
  let [start, end] = [0, 0];
  while (start < most && others.every((one) => one[start] === text[start])) start += 1;
  while (start + end < most && others.every((one) => one.at(-1 - end) === text.at(-1 - end))) end += 1;
  return { start, end };
}

/** `stored` has the long texts as the server last confirmed them. They are shortened until the request fits. */
export function lastSaveBody(
  whole: URLSearchParams,
  stored: Texts,
  unanswered: readonly URLSearchParams[],
): URLSearchParams {
  const body = new URLSearchParams(whole);
  const sums = unanswered.flatMap((sent) =>
    [...new Set([...sent.keys(), ...whole.keys()])].map((name) =>
      checksum(name, sent.getAll(name).join('\n')),
    ),
  );
  if (sums.length > 0) body.set(unansweredField, [...new Set(sums)].join('.'));
  const longestFirst = Object.entries(stored).sort(([, a], [, b]) => b.length - a.length);
  for (const [name, held] of longestFirst) {
    if (compactBody(body).size < keepaliveBytesMax) break;
    const text = [...plain(whole.get(name) ?? '')];
    const possible = [held, ...unanswered.map((sent) => sent.get(name) ?? '')];
    const { start, end } = sharedEnds(
      text,
      possible.map((one) => [...plain(one)]),
    );
    if (start + end === 0) continue;
    body.set(name, text.slice(start, text.length - end).join(''));
    body.set(shortenedPrefix + name, `${start} ${end} ${checksum(name, text.join(''))}`);
  }
  return body;
}

/** The posted texts with the shortened ones whole again. Null if one of them is not stored as the page thought. */
export function wholeTexts(typed: Texts, stored: Texts): Texts | null {
  const texts = { ...typed };
  for (const [key, value] of Object.entries(typed)) {
    if (!key.startsWith(shortenedPrefix)) continue;
    const name = key.slice(shortenedPrefix.length);
    if (!Object.hasOwn(stored, name)) return null;
    const [start, end, sum] = value.split(' ');
    const held = [...plain(stored[name])];
    const [before, after] = [held.slice(0, Number(start)), held.slice(held.length - Number(end))];
    texts[name] = `${before.join('')}${typed[name] ?? ''}${after.join('')}`;
    if (checksum(name, texts[name]) !== sum) return null;
  }
  return texts;
}

/** The fields whose stored text comes from the page's own unanswered save, so that replacing it is no conflict. */
export function ownUnanswered(names: readonly string[], typed: Texts, stored: Texts): string[] {
  const sums = new Set(typed[unansweredField]?.split('.'));
  return sums.size === 0 ? [] : names.filter((name) => sums.has(checksum(name, stored[name])));
}
