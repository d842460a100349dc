// A recipient's first name in a text, and how the text reads without one.

/** « JEAN-LUC » and « léa » get their usual case; initials stay. Null for what is no name, such as « ? » or an address. */
export function shownFirstName(stored: string | null): string | null {
  const name = stored?.trim() ?? '';
  if (!/\p{L}/u.test(name) || /[@\d]/.test(name)) return null;
  const isCapitals = name === name.toUpperCase() && /\p{L}{3}/u.test(name);
  if (!isCapitals && name !== name.toLowerCase()) return name;
  return name.toLowerCase().replace(/(?<!\p{L})\p{L}/gu, (letter) => letter.toUpperCase());
}

/** These greet without a name. */
const plainGreeting = '(?:re)?bonjour|bonsoir|salut|coucou|hello|hi|hey|good (?:morning|afternoon|evening)';
/** These need one. */
const dear = String.raw`(?:(?:mon|ma|my|très) )?(?:ch[eè]re?(?:[(·./-](?:ch)?è?r?e\)?)?|dear)`;
const greetingLine = new RegExp(
  String.raw`^(?:(${plainGreeting}),?[^\S\n]{0,5})?(?:(${dear})[^\S\n]{0,5})?\{([^{}\n]*)\}[^\S\n]{0,5}(.*)$`,
  'iu',
);

/**
 * For a recipient whose first name is unknown: « Bonjour {prenom}, » and « Chère {prenom}, » both become « Bonjour, ».
 * `isFirstName` is given what stands between the braces. `usual` replaces a greeting that is only the first name.
 */
export function greetedWithoutName(
  body: string,
  isFirstName: (inside: string) => boolean,
  usual: string,
): string {
  const rewrite = (line: string, rank: number): string => {
    const [, plain, needsName, inside, rest = ''] = greetingLine.exec(line.trim()) ?? [];
    if (inside === undefined || !isFirstName(inside)) return line;
    if (!plain && !needsName && !(rank === 0 && /^[,!]/.test(rest))) return line;
    const word = plain ?? (needsName ? (/dear/i.test(needsName) ? 'Hello' : 'Bonjour') : usual);
    if (rest === '') return `${word},`;
    const isJoined = /^[,.]/.test(rest) || (rest.startsWith('!') && line.includes('}!'));
    return `${word}${isJoined ? '' : ' '}${rest}`;
  };
  return body.split('\n').map(rewrite).join('\n');
}

/** Elsewhere in the text, a blank takes its space or its comma with it: « Merci {prenom}. » becomes « Merci. ». */
export function withoutName(text: string, isFirstName: (inside: string) => boolean): string {
  return text
    .replace(/^\{([^{}\n]*)\}[ ,:]{1,4}(\p{L})/gmu, (whole, inside: string, letter: string) =>
      isFirstName(inside) ? letter.toUpperCase() : whole,
    )
    .replace(/(?:,? )?\{([^{}\n]*)\}/g, (whole, inside: string) => (isFirstName(inside) ? '' : whole));
}
