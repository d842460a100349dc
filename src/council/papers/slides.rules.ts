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

/** Leaves out the names that may no longer be public. Articles that the clerk changed take the place of the team's request. */
export function currentDeck(
  sent: ItemSlides,
  publicNames: readonly string[],
  articles: string = sent.articles,
): SlideDeck {
  const slides = sent.deck.slides.map((slide) =>
    slide.kind === 'names'
      ? { ...slide, items: slide.items.filter((name) => publicNames.includes(name)) }
      : slide,
  );
  if (articles === sent.articles) return { ...sent.deck, slides };
  return {
    ...sent.deck,
    slides: [...slides.filter(({ kind }) => kind !== 'request'), ...articleSlides(articles)],
  };
}
