import type { FileStore } from '../files/file-store.ts';
import type { Brochure } from './brochure.ts';
import { renderHandout } from './handout.ts';
import { withChartsDrawn } from './slide-charts.ts';
import { drawSlides } from './slide-layout.ts';
import type { SlideDeck } from './slides.ts';

/** A deck in French, one page for each slide. */
export async function renderSlides(deck: SlideDeck, store: FileStore, at: Date): Promise<Uint8Array> {
  const brochure: Brochure = {
    layout: 'brochure',
    standard: 'ua-1',
    lang: 'fr',
    title: deck.title,
    colour: deck.colour ?? undefined,
    meta: [],
    blocks: [],
    slides: (await drawSlides(deck, store)).map(withChartsDrawn),
    footer: deck.footer,
    at,
  };
  return renderHandout(brochure, { name: '', logo: null, above: '', address: '', contact: '', footer: '' });
}
