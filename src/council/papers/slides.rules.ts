import { markdownTree } from '#kit/formats/markdown-tree.ts';
import type { Slide, SlideDeck, SlideFigure, SlideProfile } from '#kit/pdf/slides.ts';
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

/** What may still be public. */
export interface NamesToShow {
  /** Of supporters. */
  readonly names: readonly string[];
  /** Of champions, for the cards that have no slug. */
  readonly profiles: readonly string[];
  readonly slugs: readonly string[];
  /** By a company's slug, the figures that its card would give today. */
  readonly figures: ReadonlyMap<string, readonly SlideFigure[]>;
}

/** The companies whose figures a deck gives. */
export function slugsWithFigures({ slides }: SlideDeck): string[] {
  return slides.flatMap((slide) =>
    slide.kind === 'profiles' ? slide.items.flatMap((one) => one.slug ?? []) : [],
  );
}

const drawnName = /<g data-path="\/acteurs\/([^"]+)">.*?<\/g>/gs;

function publicProfile(one: SlideProfile, { profiles, slugs, figures }: NamesToShow): SlideProfile[] {
  if (one.slug === undefined) return profiles.includes(one.name) ? [one] : [];
  const today = figures.get(one.slug) ?? [];
  const kept = one.figures?.filter(({ value }) => today.some((other) => other.value === value)) ?? [];
  return slugs.includes(one.slug) ? [{ ...one, figures: kept }] : [];
}

function withPublicItems(slide: Slide, shown: NamesToShow): Slide[] {
  const isListed = (slug = ''): boolean => shown.slugs.includes(slug);
  switch (slide.kind) {
    case 'bars': {
      const { map } = slide;
      const svg = map?.svg.replace(drawnName, (drawn, slug: string) => (isListed(slug) ? drawn : '')) ?? '';
      return [{ ...slide, map: map && { ...map, svg } }];
    }
    case 'bands': {
      const items = slide.items.map((band) => ({
        ...band,
        names: band.names.filter((one) => isListed(one.slug)),
      }));
      return [{ ...slide, items }];
    }
    case 'names':
      return [{ ...slide, items: slide.items.filter((name) => shown.names.includes(name)) }];
    case 'wall':
      return [{ ...slide, items: slide.items.filter(({ name }) => shown.names.includes(name)) }];
    case 'profiles': {
      const items = slide.items.flatMap((one) => publicProfile(one, shown));
      return items.length > 0 ? [{ ...slide, items }] : [];
    }
    default:
      return [slide];
  }
}

/** Leaves out the names, cards and figures that may no longer be public. Articles that the clerk changed take the place of the team's request. */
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
