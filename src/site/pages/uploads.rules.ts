// What a section does with the pictures that are sent with its form.
import type { Said } from '#kit/base/i18n.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { PageImage, Section } from '../core/page.rules.ts';

export const uploadsMax = 30;

/** `marie-dupont.jpg` gives « Marie Dupont », and `Jean-Luc Martin.png` keeps its hyphen. */
export function nameOfFile(fileName: string): string {
  const bare = fileName.replace(/\.\w+$/, '').replace(/[_<>]+/g, ' ');
  const spaced = (bare.includes(' ') ? bare : bare.replaceAll('-', ' ')).trim().slice(0, 200) || fileName;
  if (spaced !== spaced.toLowerCase()) return spaced;
  return spaced.replace(/(?<=^|[ -])\p{L}/gu, (letter) => letter.toUpperCase());
}

/**
 * A portrait goes to the person who has its file's name, or else to a new one. The picture beside a text replaces the
 * last, and takes the description `alt`. Other pictures are added to those that the section has.
 */
export function withUploads(section: Section, uploads: readonly PageImage[], alt: Said | null): Section {
  if (section.kind === 'picture') {
    const image = uploads[0] ?? section.images?.[0];
    return { ...section, images: image && [{ ...image, alt: alt ?? image.alt }] };
  }
  if (uploads.length === 0) return section;
  const images = [...(section.images ?? []), ...uploads];
  if (section.kind !== 'people') return { ...section, images };
  const items = [...(section.items ?? [])];
  for (const { id, alt: name } of uploads) {
    const isFree = (image: string | undefined): boolean => !uploads.some((one) => one.id === image);
    const at = items.findIndex((one) => slugOf(one.title.fr) === slugOf(name.fr) && isFree(one.image));
    items[at < 0 ? items.length : at] = { title: name, ...items[at], image: id };
  }
  return { ...section, images, items };
}
