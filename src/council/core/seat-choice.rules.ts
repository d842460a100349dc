import type { Lang } from '#kit/base/i18n.ts';
/** A seat in a list of names. Its value is its number. */
export function seatChoice(
  lang: Lang,
  number: number,
  name: string | null,
): { readonly value: string; readonly label: string } {
  const seat = `${lang === 'fr' ? 'Siège' : 'Seat'} ${number}`;
  return { value: String(number), label: name === null ? seat : `${name} (${seat.toLowerCase()})` };
}
