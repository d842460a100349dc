import type { FileStore } from '../files/file-store.ts';
import type { Brochure } from './brochure.ts';
import { renderHandout } from './handout.ts';
import { withChartsDrawn } from './slide-charts.ts';
import { drawSlides } from './slide-layout.ts';
import type { Slide, SlideDeck } from './slides.ts';

const definitionsOnPage = 5;

function definitionPages(slides: readonly Slide[]): Slide[] {
  const texts = slides.flatMap(({ definition }, at) =>
    definition ? `Diapositive ${at + 1}. ${definition}` : [],
  );
  const pages = Map.groupBy(texts, (_, at) => Math.floor(at / definitionsOnPage));
  return [...pages.values()].map((items) => ({
    kind: 'points',
    title: 'Annexe\u00a0: définitions',
    items,
    source: '',
  }));
}

/** A deck in French, one page for each slide, then the definitions of their figures. */
export async function renderSlides(deck: SlideDeck, store: FileStore, at: Date): Promise<Uint8Array> {
  const slides = [...deck.slides, ...definitionPages(deck.slides)];
  const brochure: Brochure = {
    layout: 'brochure',
    standard: 'ua-1',
    lang: 'fr',
    title: deck.title,
    colour: deck.colour ?? undefined,
    meta: [],
    blocks: [],
    slides: (await drawSlides({ ...deck, slides }, store)).map(withChartsDrawn),
    footer: deck.footer,
    at,
  };
  return renderHandout(brochure, { name: '', logo: null, above: '', address: '', contact: '', footer: '' });
}
