import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { richParts, visibleLength } from '#kit/formats/rich-text.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { type WordNotice, wordNotices } from '#kit/word/messages.ts';
import { wordImportWords as w } from './messages.ts';
import { destinations, flattenedParts, type Part } from './parts.rules.ts';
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

const titlesMax = 8;

function noticeText(notice: WordNotice, parts: readonly Part[], lang: Lang): string {
  // A later release may have dropped a notice that is stored.
  const text = (wordNotices[notice] ?? wordNotices.unknown)[lang];
  const titles = [...new Set(parts.map((part) => partTitle(part, lang)))];
  if (titles.length === 0) return text;
  return `${text} ${w.foundIn[lang](titles.slice(0, titlesMax), titles.length - titlesMax)}`;
}

/** Everything that the import leaves out or changes by itself, and where. It is folded once the file is imported. */
export function FileNotices({
  lang,
  imported,
}: {
  readonly lang: Lang;
  readonly imported: WordImport;
}): VNode | null {
  const { parts, notices, lostPictures, lacksFormText } = imported.content;
  const placed = destinations(parts, imported.places);
  const hasOtherData = parts.some(
    ({ kind, base, text }) =>
      kind === 'exported' && base === undefined && richParts(text).some((part) => part.kind === 'block'),
  );
  const flattened = flattenedParts(parts, placed);
  const sentences = [
    ...(lacksFormText ? [w.formTextLeft[lang]] : []),
    ...(hasOtherData ? [w.otherDossier[lang]] : []),
    ...parts
      .filter(({ kind }, rank) => kind === 'generated' && placed[rank] === null)
      .map((part) => w.generatedChanged[lang](partTitle(part, lang))),
    ...notices
      .filter((notice) => notice !== 'headingLevels')
      .map((notice) =>
        noticeText(
          notice,
          parts.filter((part) => part.notices?.includes(notice)),
          lang,
        ),
      ),
    ...(flattened.length > 0 ? [noticeText('headingLevels', flattened, lang)] : []),
    ...(lostPictures > 0 ? [w.lostPictures[lang](lostPictures)] : []),
  ];
  if (sentences.length === 0) return null;
  const list = (
    <ul>
      {sentences.map((sentence) => (
        <li key={sentence}>{sentence}</li>
      ))}
    </ul>
  );
  if (imported.state !== 'draft')
    return (
      <details>
        <summary>{w.notices[lang]}</summary>
        {list}
      </details>
    );
  return (
    <Notice kind="warning" title={w.notices[lang]}>
      {list}
    </Notice>
  );
}
