// Reads the slides that releases up to 0.11 sent to councils as blocks. Their figures keep their words.
import type { BlockContent, Item, Profile } from '../blocks/block.ts';
import { joined } from '../blocks/text.ts';
import type { Value } from '../blocks/value.ts';
import type { Slide, SlideBar, SlideFigure, SlideName, SlideOf } from './slides.ts';

export type CurrentSlide = SlideOf<'cover' | 'points' | 'block'>;

const stored = (text: string, amount: number | null = null): Value => ({
  precision: 'stored',
  amount,
  unit: null,
  text,
});
const figure = ({ value, ...words }: SlideFigure): Item => ({ ...words, value: stored(value) });
const bar = ({ value, text, ...words }: SlideBar): Item => ({ ...words, value: stored(text, value) });

function profile({ name, initials, tone = 1, logo }: SlideName): Profile {
  return { name, initials, tone, ...(logo && { image: { sha256: logo.sha256, format: 'png' } }) };
}

function contentOf(slide: Exclude<Slide, CurrentSlide>): BlockContent & { readonly caption?: string } {
  switch (slide.kind) {
    case 'figures':
      return { kind: 'figures', items: slide.items.map(figure) };
    case 'chart':
      return { kind: 'chart', shape: slide.isUpright ? 'columns' : 'bars', items: slide.items.map(bar) };
    case 'bars':
      return { kind: 'chart', shape: 'bars', items: slide.bars.map(bar) };
    case 'dots': {
      const items = [
        { label: slide.label, value: stored(slide.value, slide.lit) },
        { label: '', value: stored('', slide.all) },
      ];
      return { kind: 'chart', shape: 'dots', items };
    }
    case 'bands': {
      const items = slide.items.map(({ label, note, names }) => ({
        label,
        value: stored(''),
        note: joined(note, ...names.map((one) => one.name)),
      }));
      return { kind: 'chart', shape: 'steps', items };
    }
    case 'profiles': {
      const items = slide.items.map(({ detail, text, figures = [], ...one }) => ({
        ...profile(one),
        detail,
        ...(figures.length > 0 ? { facts: figures } : { text }),
      }));
      return { kind: 'profiles', items };
    }
    case 'wall':
      return { kind: 'profiles', items: slide.items.map(profile), caption: `${slide.value} ${slide.label}` };
    case 'names':
      return {
        kind: 'profiles',
        items: slide.items.map((name) => ({ name })),
        caption: `${slide.value} ${slide.label}`,
      };
    case 'request': {
      const rows = slide.items.map((text, at) => ({
        cells: slide.costs?.[at] ? [text, stored(slide.costs[at])] : [text],
      }));
      const total = slide.total ? [{ cells: [slide.total], isTotal: true }] : [];
      return {
        kind: 'table',
        head: [],
        rows: [...(slide.lead ? [{ cells: [slide.lead] }] : []), ...rows, ...total],
      };
    }
  }
}

export function currentSlide(slide: Slide): CurrentSlide {
  if (slide.kind === 'cover' || slide.kind === 'points' || slide.kind === 'block') return slide;
  const { title, source, remark = '', definition = '' } = slide;
  const block = { ...contentOf(slide), title, caveat: remark, note: definition };
  if (slide.kind !== 'bars' || !slide.map) return { kind: 'block', title, source, block };
  const { svg, alt } = slide.map;
  const items = slide.bars.map(bar);
  return { kind: 'block', title, source, block: { ...block, kind: 'picture', image: { svg }, alt, items } };
}
