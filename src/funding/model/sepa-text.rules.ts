import anyAscii from 'any-ascii';

/** In the Latin characters that every SEPA bank takes (EPC217-08). Empty when no letter or digit is left. */
export function sepaText(text: string, lengthMax: number): string {
  // The library would write a pictogram's English name.
  const written = anyAscii(
    text.normalize('NFC').replace(/\p{Extended_Pictographic}|\p{Emoji_Presentation}/gu, ' '),
  )
    .replaceAll('&', '+')
    .replace(/[^A-Za-z0-9/?:().,'+-]+/g, ' ')
    // No slash at either end, and never two in a row.
    .replace(/\/+/g, '/')
    .replace(/^[ /]+/, '')
    .slice(0, lengthMax)
    .replace(/[ /]+$/, '');
  return /[A-Za-z0-9]/.test(written) ? written : '';
}

export function sepaName(name: string): string {
  return sepaText(name, 70);
}
