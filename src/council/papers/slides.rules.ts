import { markdownTree } from '#kit/formats/markdown-tree.ts';
import type { Slide, SlideDeck } from '#kit/pdf/slides.ts';
import { plainTexts, pointsBySlide } from '#kit/pdf/slides-text.ts';
import type { ItemSlides } from '../agenda/papers.rules.ts';
import { numberedArticles } from '../model/resolution-text.rules.ts';

function articleSlides(articles: string): Slide[] {
  const texts = markdownTree(numberedArticles(articles)).flatMap(plainTexts);
  return pointsBySlide(texts).map((items) => ({
    kind: 'points',
    title: 'Projet de délibération',
    items,
    source: '',
  }));
}

/** By kind of slide: the organisations that may still be public. In a picture, they go by their slug. */
export type NamesToShow = Readonly<Record<'names' | 'profiles' | 'slugs', readonly string[]>>;

const drawnName = /<g data-path="\/acteurs\/([^"]+)">.*?<\/g>/gs;

function withPublicItems(slide: Slide, { names, profiles, slugs }: NamesToShow): Slide[] {
  if (slide.kind === 'bars' && slide.map) {
    const svg = slide.map.svg.replace(drawnName, (drawn, slug: string) =>
      slugs.includes(slug) ? drawn : '',
    );
    return [{ ...slide, map: { ...slide.map, svg } }];
  }
  if (slide.kind === 'names')
    return [{ ...slide, items: slide.items.filter((name) => names.includes(name)) }];
  if (slide.kind !== 'profiles') return [slide];
  const items = slide.items.filter(({ name }) => profiles.includes(name));
  return items.length > 0 ? [{ ...slide, items }] : [];
}

/** Leaves out the names and cards that may no longer be public. Articles that the clerk changed take the place of the team's request. */
export function currentDeck(
  sent: ItemSlides,
  shown: NamesToShow,
  articles: string = sent.articles,
): SlideDeck {
  const slides = sent.deck.slides.flatMap((slide) => withPublicItems(slide, shown));
  if (articles === sent.articles) return { ...sent.deck, slides };
  return {
    ...sent.deck,
    slides: [...slides.filter(({ kind }) => kind !== 'request'), ...articleSlides(articles)],
  };
}
