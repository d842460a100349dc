// Landscape pages to project. A deck is plain data, so that it can be stored, and drawn as a PDF or as pages.
import { buffer } from 'node:stream/consumers';
import type { FileStore } from '../files/file-store.ts';
import type { ImageFile } from '../files/stored-image.ts';
import type { PdfBar, PdfFact } from './pdf-document.ts';

export interface SlideProfile {
  readonly name: string;
  readonly initials: string;
  readonly detail: string;
  readonly text: string;
  /** A stored PNG. */
  readonly logo: { readonly sha256: string } | null;
}

type SlideContent =
  /** The picture is a stored JPEG. */
  | {
      readonly kind: 'cover';
      readonly lines: readonly string[];
      readonly picture: (ImageFile & { readonly alt: string }) | null;
    }
  | { readonly kind: 'points'; readonly items: readonly string[] }
  /** What the audience is asked to decide. `lead` and `total` may be blank. */
  | {
      readonly kind: 'request';
      readonly lead: string;
      readonly items: readonly string[];
      readonly total: string;
    }
  | { readonly kind: 'figures'; readonly items: readonly (PdfFact & { readonly note: string })[] }
  /** The map is an SVG that Totem wrote. */
  | {
      readonly kind: 'bars';
      readonly bars: readonly PdfBar[];
      readonly map: { readonly svg: string; readonly alt: string } | null;
    }
  | { readonly kind: 'profiles'; readonly items: readonly SlideProfile[] }
  /** A large count, and some of those counted. */
  | {
      readonly kind: 'names';
      readonly value: string;
      readonly label: string;
      readonly items: readonly string[];
    };

/** `source` is a small line at the foot, and may be blank. */
export type Slide = SlideContent & { readonly title: string; readonly source: string };

export interface SlideDeck {
  readonly title: string;
  readonly footer: string;
  readonly colour: string | null;
  readonly slides: readonly Slide[];
}

/** By hash. A lost file is absent, and its slide is drawn without it. */
export type SlidePictures = ReadonlyMap<string, Buffer>;

function pictureHashes(slide: Slide): string[] {
  if (slide.kind === 'profiles') return slide.items.flatMap(({ logo }) => logo?.sha256 ?? []);
  return slide.kind === 'cover' && slide.picture ? [slide.picture.sha256] : [];
}

export async function readSlidePictures(store: FileStore, slides: readonly Slide[]): Promise<SlidePictures> {
  const pictures = new Map<string, Buffer>();
  for (const hash of slides.flatMap(pictureHashes)) {
    const stream = await store.get(hash);
    if (stream) pictures.set(hash, await buffer(stream));
  }
  return pictures;
}
