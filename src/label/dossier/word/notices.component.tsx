import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { richParts, visibleLength } from '#kit/formats/rich-text.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { wordNotices } from '#kit/word/messages.ts';
import { wordImportWords as w } from './messages.ts';
import { destinations, type Part } from './parts.rules.ts';
import type { WordImport } from './queries.ts';

export function partTitle({ title, continues }: Part, lang: Lang): string {
  const name = title || w.untitled[lang];
  return continues ? w.continued[lang](name) : name;
}

/** How long a text is, with its pictures, which have no characters. */
export function sizeText(text: string, lang: Lang): string {
  const pictures = richParts(text).filter(({ kind }) => kind === 'image').length;
  const length = w.length[lang](visibleLength(text, 2));
  return pictures > 0 ? `${length}, ${w.pictures[lang](pictures)}` : length;
}

/** Everything that the import leaves out or changes by itself. */
export function FileNotices({
  lang,
  imported,
}: {
  readonly lang: Lang;
  readonly imported: WordImport;
}): VNode | null {
  const { parts, notices, lostPictures } = imported.content;
  const placed = destinations(parts, imported.places);
  const hasOtherData = parts.some(
    ({ kind, base, text }) =>
      kind === 'exported' && base === undefined && richParts(text).some((part) => part.kind === 'block'),
  );
  const sentences = [
    ...(hasOtherData ? [w.otherDossier[lang]] : []),
    ...parts
      .filter(({ kind }, rank) => kind === 'generated' && placed[rank] === null)
      .map((part) => w.generatedChanged[lang](partTitle(part, lang))),
    // A later release may have dropped a notice that is stored here.
    ...notices.map((notice) => (wordNotices[notice] ?? wordNotices.unknown)[lang]),
    ...(lostPictures > 0 ? [w.lostPictures[lang](lostPictures)] : []),
  ];
  if (sentences.length === 0) return null;
  return (
    <Notice kind="warning" title={w.notices[lang]}>
      <ul>
        {sentences.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
    </Notice>
  );
}
