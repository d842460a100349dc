import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pdfText, withoutPdftotext } from '../../../test/harness/pdf-text.ts';
import { heightOf, plainShapes } from '../blocks/shapes.ts';
import type { FileStore } from '../files/file-store.ts';
import { drawSlides, slideSize } from './slide-layout.ts';
import type { Slide, SlideDeck } from './slides.ts';
import { renderSlides } from './slides-pdf.ts';

const noFiles = { get: async () => null } as unknown as FileStore;
const svg = '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><circle r="4"/></svg>';

/** Each kind of slide as release 0.10 stored it. Its texts are numbered from 1. */
function olderDeck(filler: string): { deck: SlideDeck; count: number } {
  let count = 0;
  const text = (): string => `Mot${++count}z${filler}`;
  const head = (): Pick<Slide, 'title' | 'source'> => ({ title: text(), source: text() });
  const some = <Item>(length: number, make: () => Item): Item[] => Array.from({ length }, make);
  const slides: Slide[] = [
    {
      ...head(),
      kind: 'cover',
      lines: some(4, text),
      picture: { sha256: 'lost', width: 4, height: 3, alt: '' },
    },
    { ...head(), kind: 'points', items: some(6, text) },
    { ...head(), kind: 'figures', items: some(6, () => ({ label: text(), value: text(), note: text() })) },
    {
      ...head(),
      kind: 'bars',
      bars: some(10, () => ({ label: text(), value: null, text: '12' })),
      map: { svg, alt: 'Carte' },
    },
    {
      ...head(),
      kind: 'profiles',
      items: some(6, () => ({ name: text(), initials: 'A', detail: text(), text: text(), logo: null })),
    },
    { ...head(), kind: 'names', value: '14', label: text(), items: some(14, text) },
    { ...head(), kind: 'request', lead: text(), items: some(3, text), total: text() },
  ];
  return { deck: { title: 'Essai', footer: text(), colour: '#ffcc00', slides }, count };
}

test('long texts are set smaller, and stay in their place on the slide', async () => {
  const { deck } = olderDeck(' un texte qui dure'.repeat(5));
  const parts = (await drawSlides(deck, noFiles)).flatMap((slide) => slide.parts);
  for (const shape of plainShapes(parts.flatMap(({ shapes }) => shapes))) {
    assert.ok(shape.x + shape.w <= slideSize.w && shape.y + shape.h <= slideSize.h);
    if (shape.kind === 'text')
      assert.ok(heightOf(shape.text, shape.size, shape.w, shape.isBold) <= shape.h, shape.text);
  }
});

test('a deck that an earlier release sent keeps every word', { skip: withoutPdftotext }, async () => {
  const { deck, count } = olderDeck('');
  const text = pdfText(await renderSlides(deck, noFiles, new Date(0)));
  assert.equal(new Set(text.match(/Mot\d+z/g)).size, count);
});
