// The texts and sizes that every page, document and picture of a finding shares.
import type { Lang } from '#kit/base/i18n.ts';
import type { BlockContent, BlockOf } from '#kit/blocks/block.ts';
import { exactValue } from '#kit/blocks/value.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import {
  type Finding,
  type FindingPicture,
  type PictureItem,
  type ShownFinding,
  sentenceOf,
} from './finding.rules.ts';

/** Its values, for a reader who does not get the picture. */
export function itemsOf(picture: FindingPicture): readonly PictureItem[] {
  if (picture.kind !== 'dots') return picture.items;
  return [
    { label: { fr: 'Nombre', en: 'Count' }, value: exactValue(picture.count, 'number') },
    { label: { fr: 'Sur un total de', en: 'Out of a total of' }, value: exactValue(picture.total, 'number') },
  ];
}

/** The caption, after Totem's statement if the team wrote a title. */
export function captionText({ statement, caption }: ShownFinding, lang: Lang): string {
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

export function pictureContent(
  picture: FindingPicture,
  lang: Lang,
): Extract<BlockContent, { kind: 'chart' }> {
  const items = itemsOf(picture).map(({ label, note, path, ...item }) => ({
    ...item,
    label: label[lang],
    ...(note && { note: note[lang] }),
  }));
  return { kind: 'chart', shape: picture.kind, items };
}

export function findingBlock(finding: ShownFinding, lang: Lang): BlockOf<'chart'> {
  const { picture, caveat } = finding;
  return {
    ...pictureContent(picture, lang),
    title: sentenceOf(finding, lang),
    caption: captionText(finding, lang),
    ...(caveat && { caveat: caveat[lang] }),
    note: noteText(finding, lang),
  };
}
