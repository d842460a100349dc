// A page that the team added is a post, which holds its address, its state and its PDFs. The post also holds a title, a text
// and pictures, which are all that a page stored by release 0.9 has. These rules show them as sections.
import type { Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { asSyntax1 } from '#kit/formats/rich-text.ts';
import type { PageContent, PageImage, PostParts, Section } from '../core/page.rules.ts';
import { summaryOf } from '../posts/text.rules.ts';

/** What these rules read of a post. */
interface PagePost {
  readonly path: string;
  readonly title: Said;
  readonly body: Said;
  readonly images: readonly (PageImage['files'][0] & {
    readonly id: string;
    readonly alt: Said;
    readonly credit: string | null;
  })[];
  readonly documents: readonly { readonly id: string; readonly title: Said; readonly bytes: number }[];
}

export const postSectionIds = { text: 'texte', images: 'images', documents: 'documents' } as const;

function hashOf({ fr, en }: Said): string {
  return sha256(JSON.stringify([fr, en]));
}

export function partsOf({ title, body, images }: Omit<PagePost, 'path' | 'documents'>): PostParts {
  return { title: hashOf(title), body: hashOf(body), images: images.map((one) => one.id) };
}

/** The stored sections, if any, with whatever the post gained or lost since they were saved. */
export function withPost(stored: PageContent | undefined, post: PagePost): PageContent {
  const [seen, parts] = [stored?.post, partsOf(post)];
  let sections = stored?.sections ?? [];
  const has = (id: string): boolean => sections.some((one) => one.id === id);
  const change = (id: string, to: (section: Section) => Partial<Section>): void => {
    sections = sections.map((one) => (one.id === id ? { ...one, ...to(one) } : one));
  };
  if (seen?.body !== parts.body && post.body.fr !== '') {
    if (!has(postSectionIds.text)) sections = [{ id: postSectionIds.text, kind: 'text' }, ...sections];
    change(postSectionIds.text, () => ({ text: post.body, syntax: undefined, pictures: undefined }));
  }
  const pictures = post.images.map(
    ({ id, sha256: hash, width, height, alt, credit }): PageImage => ({
      id,
      files: [{ sha256: hash, width, height }],
      alt,
      credit: credit ?? undefined,
      path: `${post.path}/images/${id}`,
    }),
  );
  const gained = pictures.filter((one) => !seen?.images.includes(one.id));
  if (gained.length > 0 && !has(postSectionIds.images))
    sections = [...sections, { id: postSectionIds.images, kind: 'gallery' }];
  change(postSectionIds.images, ({ images = [] }) => ({
    images: [...images, ...gained].flatMap((image) => {
      const path = pictures.find((one) => one.id === image.id)?.path;
      return image.path && !path ? [] : { ...image, path };
    }),
  }));
  const documents = post.documents.map(({ id, title, bytes }) => ({
    path: `${post.path}/documents/${id}`,
    title,
    bytes,
  }));
  if (documents.length > 0 && !sections.some((one) => one.kind === 'documents'))
    sections = [...sections, { id: postSectionIds.documents, kind: 'documents' }];
  return {
    heading: { ...stored?.heading, ...(seen?.title !== parts.title && { title: post.title }) },
    sections: sections.map((one) => (one.kind === 'documents' ? { ...one, documents } : one)),
    post: parts,
  };
}

/** What the post holds once this content is published. */
export function publishedPost(content: PageContent, post: PagePost): Omit<PagePost, 'path' | 'documents'> {
  const { text, syntax } = content.sections.find((one) => one.id === postSectionIds.text) ?? {};
  const plain = (source = ''): string => (syntax ? asSyntax1(source, () => '').trim() : source);
  const shown = content.sections.flatMap((one) => one.images ?? []);
  const [fr, en] = [plain(text?.fr), plain(text?.en)];
  return {
    title: content.heading.title ?? post.title,
    body: { fr, en: en || fr },
    images: post.images.filter(({ id }) => shown.some((one) => one.id === id)),
  };
}

/** Its introduction, or else the beginning of its first text. */
export function summaryOfPage({ heading, sections }: PageContent): Said {
  const { text, syntax } = sections.find((one) => one.text) ?? {};
  const summary = (source = ''): string => summaryOf(syntax ? asSyntax1(source, () => '') : source);
  return heading.lead ?? { fr: summary(text?.fr), en: summary(text?.en) };
}
