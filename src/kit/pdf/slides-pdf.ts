import type { FileStore } from '../files/file-store.ts';
import type { Brochure } from './brochure.ts';
import { renderHandout } from './handout.ts';
import { drawSlides } from './slide-layout.ts';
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

/** One page for each slide, then the definitions of their figures. */
export async function renderSlides(deck: SlideDeck, store: FileStore, at: Date): Promise<Uint8Array> {
  const slides = [...deck.slides, ...definitionPages(deck)];
  const brochure: Brochure = {
    layout: 'brochure',
    standard: 'ua-1',
    lang: deck.lang ?? 'fr',
    title: deck.title,
    colour: deck.colour ?? undefined,
    meta: [],
    blocks: [],
    slides: await drawSlides({ ...deck, slides }, store),
    footer: deck.footer,
    at,
  };
  return renderHandout(brochure, { name: '', logo: null, above: '', address: '', contact: '', footer: '' });
}
