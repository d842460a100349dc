import type { Champion } from '#champions/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { aidNote, headlineText, statedTotalCaveat } from '#register/public.ts';

/** Its public funds raised and headcount, where they are known. */
export function championFigures(
  { headlines }: Champion,
  lang: Lang = 'fr',
): { value: string; label: string }[] {
  return [headlines.round, headlines.headcount].flatMap((headline) => {
    const { label, value } = headlineText(headline, lang);
    const date = headline.type === 'round' ? '' : ` ${headline.facts[0]?.date.slice(0, 4) ?? ''}`;
    return headline.quantity === null || value === null ? [] : { value, label: label.toLowerCase() + date };
  });
}

/** Empty unless a source stated the total of one of them. `isExplained` leaves out what a finding beside them already says. */
export function statedCaveat(champions: readonly Champion[], lang: Lang, isExplained = false): string {
  if (!champions.some(({ headlines }) => headlines.round.stated)) return '';
  const named = champions
    .filter(({ headlines }) => headlines.round.aidCents)
    .map(({ name, headlines }) => `${name} (${aidNote(headlines.round, lang)})`);
  return [!isExplained && statedTotalCaveat[lang], named.length > 0 && `${named.join(', ')}.`]
    .filter(Boolean)
    .join(' ');
}
