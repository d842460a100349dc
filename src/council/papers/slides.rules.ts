import type { Profile } from '#kit/blocks/block.ts';
import { markdownTree } from '#kit/formats/markdown-tree.ts';
import type { Slide, SlideDeck, SlideFigure, SlideOf, SlideProfile } from '#kit/pdf/slides.ts';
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
  /** The team's members, each with a name only while they agree. */
  readonly people: readonly {
    readonly name: string | null;
    readonly portrait: { readonly sha256: string } | null;
  }[];
}

function slugOf({ path = '' }: Profile): string {
  return path.replace('/acteurs/', '');
}

/** The companies whose figures a deck gives. */
export function slugsWithFigures({ slides }: SlideDeck): string[] {
  return slides.flatMap((slide) => {
    if (slide.kind === 'block' && slide.role === 'companies' && slide.block.kind === 'profiles')
      return slide.block.items.map(slugOf);
    return slide.kind === 'profiles' ? slide.items.flatMap((one) => one.slug ?? []) : [];
  });
}

const drawnName = /<g data-path="\/acteurs\/([^"]+)">.*?<\/g>/gs;

function publicProfile(one: SlideProfile, { profiles, slugs, figures }: NamesToShow): SlideProfile[] {
  if (one.slug === undefined) return profiles.includes(one.name) ? [one] : [];
  const today = figures.get(one.slug) ?? [];
  const kept = one.figures?.filter(({ value }) => today.some((other) => other.value === value)) ?? [];
  return slugs.includes(one.slug) ? [{ ...one, figures: kept }] : [];
}

function publicSvg(svg: string, { slugs }: NamesToShow): string {
  return svg.replace(drawnName, (drawn, slug: string) => (slugs.includes(slug) ? drawn : ''));
}

function publicCard(one: Profile, role: Slide['role'], shown: NamesToShow): Profile[] {
  if (role === 'supporters') return shown.names.includes(one.name) ? [one] : [];
  if (role === 'companies') {
    const today = shown.figures.get(slugOf(one)) ?? [];
    const facts = one.facts?.filter(({ value }) => today.some((other) => other.value === value));
    return shown.slugs.includes(slugOf(one)) ? [{ ...one, facts }] : [];
  }
  if (!one.isPerson) return [one];
  const person = shown.people.find(({ name }) => name === one.detail);
  if (!person) return [{ name: one.name, initials: [...one.name][0] }];
  return [person.portrait?.sha256 === one.image?.sha256 ? one : { ...one, image: undefined }];
}

function withPublicBlock(slide: SlideOf<'block'>, shown: NamesToShow): Slide[] {
  const { block, role } = slide;
  if (block.kind === 'picture' && 'svg' in block.image)
    return [{ ...slide, block: { ...block, image: { svg: publicSvg(block.image.svg, shown) } } }];
  if (block.kind !== 'profiles') return [slide];
  const items = block.items.flatMap((one) => publicCard(one, role, shown));
  return items.length > 0 || role === 'supporters' ? [{ ...slide, block: { ...block, items } }] : [];
}

function withPublicItems(slide: Slide, shown: NamesToShow): Slide[] {
  const isListed = (slug = ''): boolean => shown.slugs.includes(slug);
  switch (slide.kind) {
    case 'block':
      return withPublicBlock(slide, shown);
    case 'bars': {
      const { map } = slide;
      return [{ ...slide, map: map && { ...map, svg: publicSvg(map.svg, shown) } }];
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
  const others = slides.filter(({ kind, role }) => kind !== 'request' && role !== 'request');
  const end = others.findLastIndex((slide) => !slide.isAnnex) + 1;
  return { ...sent.deck, slides: others.toSpliced(end, 0, ...articleSlides(articles)) };
}
