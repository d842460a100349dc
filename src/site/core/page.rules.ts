import type { Mark } from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import type { Area } from '#kit/context/areas.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { ImageFile } from '#kit/files/stored-image.ts';
import type { AxesWording } from './axes.rules.ts';

/** The editable pages: where each is read and edited. Each territory has the first two. */
export const pages = {
  home: { path: '/', editor: '/territoire/pages/accueil' },
  territory: { path: '/territoire', editor: '/territoire/pages/territoire' },
  programme: { path: '/programme', editor: '/site/pages/programme' },
  legal: { path: '/mentions-legales', editor: '/site/pages/mentions-legales' },
  privacy: { path: '/confidentialite', editor: '/site/pages/confidentialite' },
} as const;
export type PageName = keyof typeof pages;

/** One of those, or a page that the team added, with its post. */
export interface SomePage {
  readonly name: PageName | 'added';
  readonly post?: { readonly id: string; readonly path: string } | undefined;
}

/** Where a page is read and edited, and the `key` under which its versions are stored. */
export function placeOf({ name, post }: SomePage): Readonly<Record<'path' | 'editor' | 'key', string>> {
  if (name !== 'added') return { ...pages[name], key: name };
  const { id, path } = present(post, 'an added page has its post');
  return { path, editor: `/territoire/pages/${id}`, key: id };
}

/** Sections that lay out items typed by the editor. */
export const itemKinds = ['cards', 'highlights', 'layers', 'steps'] as const;

/** Sections that present a territory. Each has a title of its own until the team gives one. */
const highlightKinds = [
  'totals',
  'findings',
  'chain',
  'champions',
  'map',
  'landscape',
  'links',
  'rounds',
  'events',
  'posts',
  'partners',
  'join',
  'invitation',
] as const;
export type HighlightKind = (typeof highlightKinds)[number];

export const sectionKinds = [
  'text',
  'column',
  ...itemKinds,
  'people',
  'picture',
  'gallery',
  'documents',
  // The rest show what the instance already holds.
  ...highlightKinds,
  'figures',
  'timeline',
  'actors',
  'perimeter',
  'calls',
  'functions',
  'roles',
  'contents',
] as const;
export type SectionKind = (typeof sectionKinds)[number];

/** A section is neither drawn nor offered while its area is off. */
export const sectionAreas: Readonly<Partial<Record<SectionKind, Area>>> = {
  champions: 'champions',
  posts: 'posts',
  calls: 'labels',
  functions: 'programme',
  roles: 'programme',
};

export const illustrations = ['waves', 'mountains'] as const;
export const sourceMarks: readonly Mark[] = ['S', 'P', 'I', '?'];

export interface PageLink {
  readonly label: Said;
  readonly address: string;
}

export interface PageImage {
  readonly id: string;
  /** The largest first. */
  readonly files: readonly [ImageFile, ...ImageFile[]];
  readonly alt: Said;
  readonly credit?: string | undefined;
  readonly address?: string | undefined;
  /** Where it is served, if it is a picture of the page's post. */
  readonly path?: string | undefined;
}

export interface PageHeading {
  readonly kicker?: Said | undefined;
  /** The site's name when absent. */
  readonly title?: Said | undefined;
  readonly lead?: Said | undefined;
  readonly links?: readonly PageLink[] | undefined;
  readonly illustration?: (typeof illustrations)[number] | undefined;
  /** One photograph at most. */
  readonly images?: readonly PageImage[] | undefined;
}

export interface SectionItem {
  readonly title: Said;
  readonly text?: Said | undefined;
  readonly address?: string | undefined;
  /** The slug of an indicator whose values open the text. */
  readonly indicator?: string | undefined;
  /** `<facet>=<value>`: shows how many listed actors match. */
  readonly filter?: string | undefined;
  /** Slugs of actors to name. */
  readonly actors?: readonly string[] | undefined;
  readonly unknown?: true | undefined;
  /** The id of one of its section's images. */
  readonly image?: string | undefined;
}

export interface SectionSource {
  readonly publisher: string;
  readonly url?: string | undefined;
  readonly published?: PartialDate | undefined;
  readonly mark?: Mark | undefined;
}

export interface Section {
  /** Unique in its page; also its anchor. */
  readonly id: string;
  readonly kind: SectionKind;
  readonly title?: Said | undefined;
  readonly text?: Said | undefined;
  /** Without it, `text` is in syntax 1, which has no tables or pictures. */
  readonly syntax?: 2 | undefined;
  /** The files of the pictures inside `text`. */
  readonly pictures?: readonly (ImageFile & { readonly id: string })[] | undefined;
  /** Where the picture beside a text stands; on the right by default. */
  readonly side?: 'left' | 'right' | undefined;
  /** The PDFs of the page's post, as they are when the page is read. */
  readonly documents?: readonly { readonly path: string; readonly title: Said; readonly bytes: number }[];
  readonly items?: readonly SectionItem[] | undefined;
  readonly indicators?: readonly { readonly slug: string }[] | undefined;
  readonly actors?: readonly string[] | undefined;
  readonly links?: readonly PageLink[] | undefined;
  readonly sources?: readonly SectionSource[] | undefined;
  readonly images?: readonly PageImage[] | undefined;
}

/** What an added page's post held when the content was saved: the hashes of its texts, and the ids of its pictures. */
export interface PostParts {
  readonly title: string;
  readonly body: string;
  readonly images: readonly string[];
}

export interface PageContent {
  readonly heading: PageHeading;
  readonly sections: readonly Section[];
  /** On the programme's page, once they were reworded. */
  readonly axes?: AxesWording;
  readonly post?: PostParts;
}

/** The page with this section at `position` (from 1), in place of its earlier self if any. */
export function withSection(content: PageContent, section: Section, position: number): PageContent {
  return {
    ...content,
    sections: withoutSection(content, section.id).sections.toSpliced(position - 1, 0, section),
  };
}

export function withoutSection(content: PageContent, id: string): PageContent {
  return { ...content, sections: content.sections.filter((section) => section.id !== id) };
}

export function isHighlight(kind: SectionKind): kind is HighlightKind {
  return highlightKinds.some((one) => one === kind);
}

/** Its text is its subject, and may have tables and pictures. */
export function isWritten(kind: SectionKind): boolean {
  return kind === 'text' || kind === 'column' || kind === 'picture';
}

/** Its images are shown on its items, beside their titles. */
export function takesPortraits({ kind }: Section): boolean {
  return kind === 'cards' || kind === 'highlights' || kind === 'people';
}

export function takesImages(section: Section): boolean {
  return (
    ['text', 'column', 'partners', 'picture', 'gallery'].includes(section.kind) || takesPortraits(section)
  );
}

/** Without the portraits that no item shows, which would otherwise stay public, nor the ids of those that were removed. */
export function withShownPortraits(section: Section): Section {
  if (!takesPortraits(section) || !section.images) return section;
  const { items = [] } = section;
  const images = section.images.filter(({ id }) => items.some((item) => item.image === id));
  const shown = items.map((item) => ({ ...item, image: images.find(({ id }) => id === item.image)?.id }));
  return { ...section, images, items: shown };
}

/** The most people of one section. */
export const peopleMax = 60;

/** The most PDF files of one of the team's pages. */
export const documentsMax = 20;

/** The characters of a post, or of an added page's first text, in each language. */
export const postTextMax = 50_000;

/** What one page may hold. Each save stores it whole, and a visitor's first view sets all its texts. */
const pageLimits = { sections: 50, characters: 150_000 } as const;

/** Refuses an edit that takes a page over a limit, or further over it. */
export function pageSizeFault(
  before: PageContent,
  after: PageContent,
): {
  readonly field: null;
  readonly code: 'TOO_MANY_SECTIONS' | 'PAGE_TOO_LONG';
  readonly text: string;
} | null {
  if (after.sections.length > Math.max(pageLimits.sections, before.sections.length))
    return { field: null, code: 'TOO_MANY_SECTIONS', text: String(pageLimits.sections) };
  const isOver = (['fr', 'en'] as const).some((lang) => {
    const lengthOf = ({ sections }: PageContent): number =>
      sections.reduce((sum, one) => sum + (one.text?.[lang].length ?? 0), 0);
    return lengthOf(after) > Math.max(pageLimits.characters, lengthOf(before));
  });
  return isOver ? { field: null, code: 'PAGE_TOO_LONG', text: String(pageLimits.characters) } : null;
}

/** Stands for the heading where a section's id is expected. */
export const headingId = 'en-tete';

export function imagesOf({ heading, sections }: PageContent, id: string): readonly PageImage[] {
  return (id === headingId ? heading : sections.find((one) => one.id === id))?.images ?? [];
}

export function withImages(content: PageContent, id: string, images: readonly PageImage[]): PageContent {
  if (id === headingId) return { ...content, heading: { ...content.heading, images } };
  return {
    ...content,
    sections: content.sections.map((one) => (one.id === id ? withShownPortraits({ ...one, images }) : one)),
  };
}

/** The slugs of every actor that a section names. */
export function actorsNamed(section: Section): string[] {
  return [section, ...(section.items ?? [])].flatMap((one) => one.actors ?? []);
}

/** The addresses of the links of a text, written `[text](address)`, valid or not. */
export function linkAddressesOf(text: string): string[] {
  return [...text.matchAll(/\[[^[\]\n]+\]\(((?:[^\s()]|\([^\s()]*\))+)\)/g)].map(
    ([, address = '']) => address,
  );
}

/** The first HTML tag in a text. « a < b » and « <anna@example.org> » are not tags. */
export function firstTag(text: string): string | null {
  return /<\/?[a-z][a-z0-9]*([\s/][^<>]*)?>|<!--/i.exec(text)?.[0].slice(0, 40) ?? null;
}
