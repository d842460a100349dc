// The texts and sizes that every page, document and picture of a finding shares.
import type { Lang } from '#kit/base/i18n.ts';
import { formatNumber, roundedPercent } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type Finding, type FindingPicture, inBoth, type PictureItem } from './finding.rules.ts';

const dotsMax = 100;

/** Beyond a hundred, a dot stands for a hundredth of the total. At least one is lit, and one is not unless all are. */
export function dotsOf({ count, total }: { readonly count: number; readonly total: number }): {
  lit: number;
  all: number;
} {
  if (total <= dotsMax) return { lit: count, all: total };
  return { lit: roundedPercent(count / total, 0), all: dotsMax };
}

export function dotsText(dots: { readonly count: number; readonly total: number }, lang: Lang): string {
  const [count, total] = [formatNumber(dots.count, lang), formatNumber(dots.total, lang)];
  const text = lang === 'fr' ? `${count} sur ${total}` : `${count} out of ${total}`;
  if (dots.total <= dotsMax) return text;
  return lang === 'fr' ? `${text} (un point pour 1\u00a0%)` : `${text} (one dot for 1%)`;
}

/** Its values, for a reader who does not get the picture. */
export function itemsOf(picture: FindingPicture): readonly PictureItem[] {
  if (picture.kind !== 'dots') return picture.items;
  const item = (fr: string, en: string, value: number): PictureItem => ({
    label: { fr, en },
    value,
    text: inBoth((lang) => formatNumber(value, lang)),
  });
  return [
    item('Nombre', 'Count', picture.count),
    item('Sur un total de', 'Out of a total of', picture.total),
  ];
}

/** The caption, after Totem's statement if the team wrote a title. */
export function captionText({ statement, caption }: Finding, lang: Lang): string {
  return [statement?.[lang], caption[lang]].filter(Boolean).join('. ');
}

/** What must be read with its values: that text and the caveat. */
export function remarkText(finding: Finding, lang: Lang): string {
  return `${captionText(finding, lang)}.${finding.caveat ? ` ${finding.caveat[lang]}` : ''}`;
}

export function datedSource({ note }: Pick<Finding, 'note'>, lang: Lang): string {
  return `${note.source[lang]}, ${formatPartialDate(note.day, lang)}`;
}

/** Its definition, perimeter, source and date, as one paragraph. */
export function noteText({ note }: Pick<Finding, 'note'>, lang: Lang): string {
  const [perimeter, source] = lang === 'fr' ? ['Périmètre\u00a0:', 'Source\u00a0:'] : ['Area:', 'Source:'];
  return `${note.definition[lang]} ${perimeter} ${note.perimeter[lang]}. ${source} ${datedSource({ note }, lang)}.`;
}
