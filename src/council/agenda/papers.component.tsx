import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import { proposedText } from '../model/resolution-text.rules.ts';
import type { ItemNow } from '../model/sitting.rules.ts';
import { NoteText } from './item.component.tsx';
import { itemPapersWords } from './papers.messages.ts';
import { itemPapersPath, type SharedText } from './papers.rules.ts';

/** A draft resolution in a PDF, under a heading of that level. */
export function draftBlocks(text: SharedText | undefined, lang: Lang, level: 1 | 2): PdfBlock[] {
  if (!text) return [];
  const w = inLang(itemPapersWords, lang);
  return [
    { kind: 'heading', level, text: w.draft },
    ...(text.withNotice ? [] : [{ kind: 'note', text: w.later(formatInstant(text.at, lang)) } as const]),
    { kind: 'markdown', text: proposedText(text), lang: 'fr', ...(level === 2 && { under: level }) },
  ];
}

interface DraftProps {
  readonly lang: Lang;
  readonly text: SharedText;
  readonly topHeading: number;
}

export function DraftResolution({ lang, text, topHeading }: DraftProps): VNode {
  return (
    <>
      {!text.withNotice && (
        <p>
          <strong>{itemPapersWords.later[lang](formatInstant(text.at, lang))}</strong>
        </p>
      )}
      <div lang="fr">
        <NoteText text={proposedText(text)} topHeading={topHeading} />
      </div>
    </>
  );
}

interface LinksProps {
  readonly visit: Visit;
  readonly slug: string;
  readonly rank: number;
  readonly hasSlides: boolean;
  /** The path of a personal link, under which its holder gets the texts without signing in. */
  readonly personalLink?: string | undefined;
}

export function PaperLinks({ visit, slug, rank, hasSlides, personalLink }: LinksProps): VNode {
  const w = inLang(itemPapersWords, visit.lang);
  const pdf = personalLink
    ? `${personalLink}/points/${rank}/textes.pdf`
    : itemPapersPath(slug, rank, 'textes.pdf');
  const page = itemPapersPath(slug, rank);
  const link = (path: string, label: string): VNode => (
    <a href={visit.href(path)} data-turbo="false">
      {label}
      <span class="visually-hidden"> {rank}</span>
    </a>
  );
  return (
    <p class="row">
      {!personalLink && visit.path !== page && link(page, w.page)}
      {link(pdf, w.pdf)}
      {hasSlides && link(itemPapersPath(slug, rank, 'diapositives.pdf'), w.slidesPdf)}
      {hasSlides && link(itemPapersPath(slug, rank, 'diapositives/1'), w.project)}
    </p>
  );
}

/** Leads to an item's note and draft resolution. It reads nothing, since a full hall reloads the ballot at every vote. */
export function ReadPapersLink({
  visit,
  slug,
  rank,
  hasNotice,
}: Pick<LinksProps, 'visit' | 'slug' | 'rank'> & { readonly hasNotice: boolean }): VNode {
  return (
    <p>
      <a href={visit.href(itemPapersPath(slug, rank))}>
        {itemPapersWords[hasNotice ? 'read' : 'readDraft'][visit.lang]}
      </a>
    </p>
  );
}

/** A fund's committee votes on an application, whose own page decides who may read it. */
export function ApplicationLink({
  visit,
  item,
}: {
  readonly visit: Visit;
  readonly item: Pick<ItemNow, 'rank' | 'subject'>;
}): VNode | null {
  if (!item.subject?.startsWith('funding/')) return null;
  return (
    <p>
      <a href={visit.href(`/sujets/${item.subject}`)}>
        {itemPapersWords.application[visit.lang]}
        <span class="visually-hidden"> {item.rank}</span>
      </a>
    </p>
  );
}
