import type { Element } from '../blocks/shapes.ts';
import type { FileStore } from '../files/file-store.ts';
import { shapeData } from './block-data.ts';
import { handoutLettering } from './handout.ts';
import { printTemplate, titleData } from './pdf.ts';
import type { SetText } from './pdf-text.ts';
import { type DrawnSlide, drawSlides } from './slide-layout.ts';
import { definitionOf, type Slide, type SlideDeck } from './slides.ts';

const definitionsOnPage = 5;

const definitionWords = {
  fr: { title: 'Annexe\u00a0: définitions', slide: 'Diapositive' },
  en: { title: 'Appendix: definitions', slide: 'Slide' },
} as const;

function definitionPages({ slides, lang = 'fr' }: SlideDeck): Slide[] {
  const words = definitionWords[lang];
  const texts = slides.flatMap((slide, at) => {
    const definition = definitionOf(slide);
    return definition ? `${words.slide} ${at + 1}. ${definition}` : [];
  });
  const pages = Map.groupBy(texts, (_, at) => Math.floor(at / definitionsOnPage));
  return [...pages.values()].map((items) => ({
    kind: 'points',
    title: words.title,
    items,
    isAnnex: true,
    source: '',
  }));
}

/** What `slides.typ` reads. */
function slideData({ fill, parts }: DrawnSlide, set: SetText): object {
  const elementData = (element: Element): object[] => {
    if (element.kind === 'chart') return element.shapes.flatMap(elementData);
    if (element.kind !== 'table') return [shapeData(element, set)];
    const rows = element.rows.map((row) => ({ ...row, cells: row.cells.flatMap(elementData) }));
    return [{ ...element, shapes: [], rows }];
  };
  return {
    fill,
    parts: parts.map(({ kind, alt, shapes }) => ({
      kind,
      alt: set(alt, Infinity).trim(),
      shapes: shapes.flatMap(elementData),
    })),
  };
}

/** One page for each slide, then the definitions of their figures. */
export async function renderSlides(deck: SlideDeck, store: FileStore, at: Date): Promise<Uint8Array> {
  const slides = [...deck.slides, ...definitionPages(deck)];
  const drawn = await drawSlides({ ...deck, slides }, store);
  const dataOf = (set: SetText): object => ({
    ...titleData({ lang: deck.lang ?? 'fr', title: deck.title, at }, set),
    slides: drawn.map((slide) => slideData(slide, set)),
  });
  return (await printTemplate({ layout: 'slides', standard: 'ua-1' }, at, dataOf, handoutLettering)).bytes;
}
