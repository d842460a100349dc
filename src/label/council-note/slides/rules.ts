// A note as slides. Like the note, they are in French.
import { shortened } from '#champions/public.ts';
import { sha256 } from '#kit/base/ids.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { canonicalJson } from '#kit/formats/canonical-json.ts';
import { markdownTree } from '#kit/formats/markdown-tree.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import type { Slide, SlideDeck } from '#kit/pdf/slides.ts';
import { plainTexts, pointsBySlide, withList } from '#kit/pdf/slides-text.ts';
import { monogramOf } from '#register/public.ts';
import { colouredMap } from '../../dossier/embeds/map.rules.ts';
import type { Supporters } from '../../letters/supporters/rules.ts';
import type { AnswerBlock } from '../../model/rich-answer.rules.ts';
import { sourceLine } from '../../model/rich-answer-text.rules.ts';

const projectSlidesMax = 5;
const titleMax = 55;
const cardsMax = 6;
const championsMax = 12;
const namesMax = 14;
const requestLines = 6;

function inCards<Item>(items: readonly Item[]): Item[][] {
  const size = Math.ceil(items.length / Math.ceil(items.length / cardsMax));
  return [...Map.groupBy(items, (_, rank) => Math.floor(rank / size)).values()];
}

/** An initial or a title, as in « M. Martin », ends no sentence. */
function sentencesOf(text: string): string[] {
  return text.split(/(?<=[.!?])(?<!(?:^|[\s.-])(?:\p{Lu}|MM|Mme|Dr|Pr|St|cf|art|av)\.) (?=\p{Lu})/u);
}

/** A point for each sentence or list item. A heading starts a slide. */
export function projectSlides(markdown: string): Slide[] {
  let section: { title: string; points: string[] } = { title: 'Le projet', points: [] };
  const sections = [section];
  for (const node of markdownTree(markdown)) {
    const texts = plainTexts(node);
    if (node.kind === 'heading') {
      section = { title: shortened(texts[0] ?? 'Le projet', titleMax), points: [] };
      sections.push(section);
    } else if (node.kind === 'list') section.points = withList(section.points, texts);
    else section.points.push(...texts.flatMap(sentencesOf));
  }
  const all = sections.flatMap(({ title, points }) =>
    pointsBySlide(points).map((items, rank) => ({ title: rank === 0 ? title : `${title} (suite)`, items })),
  );
  return all.slice(0, projectSlidesMax).map((slide, rank) => {
    const isCut = rank === projectSlidesMax - 1 && all.length > projectSlidesMax;
    return { ...slide, kind: 'points', source: isCut ? 'La suite figure dans la note explicative.' : '' };
  });
}

export function figureSlides(note: readonly PdfBlock[]): Slide[] {
  const figures = note.flatMap((block) => (block.kind === 'figures' ? block.items : []));
  return inCards(figures).map((items) => ({
    kind: 'figures',
    title: 'Le territoire en chiffres',
    // The numbers of the note's sources lead nowhere on a slide.
    items: items.map((item) => ({ ...item, note: item.note.replace(/\s\[\d+\]/g, '') })),
    source: 'Les sources figurent dans la note explicative.',
  }));
}

/** The directory's towns with their map, or its landscape. */
export function barSlides(block: AnswerBlock | null, colour: string | null): Slide[] {
  if (!block || (!block.svg && block.fr.items.length < 2)) return [];
  const { title, items } = block.fr;
  return [
    {
      kind: 'bars',
      title,
      bars: block.isWide ? [] : items.map(({ label, value, text }) => ({ label, value, text })),
      map: block.svg
        ? {
            svg: colouredMap(block.svg, colour),
            alt: block.isWide ? title : 'Carte des entreprises par commune',
          }
        : null,
      source: [sourceLine(block, 'fr'), block.credit].filter(Boolean).join(' '),
    },
  ];
}

export function championSlides(block: AnswerBlock | null): Slide[] {
  if (!block) return [];
  const profiles = block.fr.items.slice(0, championsMax).map(({ label, text, note }, rank) => ({
    name: label,
    initials: monogramOf(label).letters,
    detail: text,
    text: note,
    logo: block.logos?.[rank] ?? null,
  }));
  const source = sourceLine(block, 'fr');
  return inCards(profiles).map((items) => ({
    kind: 'profiles',
    title: 'Parmi les champions du territoire',
    items,
    source,
  }));
}

export function supporterSlides({ count, named }: Supporters): Slide[] {
  if (count === 0) return [];
  const others = named.length > namesMax ? ' La note explicative en nomme davantage.' : '';
  return [
    {
      kind: 'names',
      title: 'Les soutiens',
      value: formatNumber(count, 'fr'),
      label: count > 1 ? 'organisations soutiennent la candidature' : 'organisation soutient la candidature',
      items: named.slice(0, namesMax).map((one) => one.structureName),
      source: `Seules les organisations qui l’ont accepté sont nommées.${others}`,
    },
  ];
}

/** The note's request, word for word: a sentence, the pledges, then their total. No pledge is left out. */
export function requestSlides(request: readonly PdfBlock[]): Slide[] {
  const [first, ...rest] = request;
  const last = rest.at(-1)?.kind === 'paragraph' ? rest.pop() : undefined;
  const textOf = (block: PdfBlock | undefined): string => (block && 'text' in block ? block.text : '');
  const points = rest.flatMap((block) => (block.kind === 'list' ? block.items : textOf(block)));
  const slides = points.length === 0 ? [[]] : pointsBySlide(points, requestLines);
  return slides.map((items, rank) => ({
    kind: 'request',
    title: `Ce qui est demandé à l’assemblée${rank === 0 ? '' : ' (suite)'}`,
    lead: rank === 0 ? textOf(first) : '',
    items,
    total: rank === slides.length - 1 ? textOf(last) : '',
    source: '',
  }));
}

/** The sources name the day on which they were read, which is no change. */
export function deckHash({ slides }: SlideDeck): string {
  return sha256(canonicalJson(JSON.parse(JSON.stringify(slides.map(({ source: _, ...slide }) => slide)))));
}
