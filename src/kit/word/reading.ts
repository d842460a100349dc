// What the parts of the reader share while they go through one document.
import type { Node } from 'prosemirror-model';
import type { RichTable } from '../formats/rich-table.ts';
import type { WordNotice } from './messages.ts';
import { refuseIf, type WordCell, type WordPicture } from './model.ts';
import { type Numbered, Numbering } from './numbering.ts';
import type { Part, WordPackage } from './package.ts';
import { type Chain, Styles } from './styles.ts';
import { child, descendants, integer, type Xml } from './xml.ts';

/** `elements` counts each visit, since a note can be called many times. */
const limits = { characters: 600_000, items: 30_000, pictures: 300, elements: 1_000_000 };

/** The notices of the whole document. `recent` has those that no item has taken yet. */
class Notices extends Set<WordNotice> {
  readonly recent = new Set<WordNotice>();

  override add(notice: WordNotice): this {
    this.recent.add(notice);
    return super.add(notice);
  }
}

export interface Reading {
  readonly file: WordPackage;
  readonly styles: Styles;
  readonly numbering: Numbering;
  readonly notices: Notices;
  /** The pictures whose label is an alternative text. One that gets a caption is copied, and the copy is not here. */
  readonly described: Set<WordPicture>;
  readonly left: typeof limits;
  readonly textWidthMm: number;
  /** Whether the page has a colour, or something drawn behind its text. */
  readonly hasBackdrop: boolean;
  /** `open` is by id. `met` has the names that the next item takes. */
  readonly bookmarks: { readonly open: Map<string, string>; readonly met: Set<string> };
  /** How many paragraphs had floating text boxes, and whether one of those may stand far from its paragraph. */
  readonly boxAnchors: { count: number; hasDistantBox: boolean };
}

/** Where an element stands. */
export interface Place {
  readonly part: Part;
  readonly tags: readonly string[];
  readonly tableStyle: Chain;
  /** The colour behind the text, as `RRGGBB`, or `any` where a shape or a style gives it. */
  readonly fill: string | undefined;
  readonly isInNote: boolean;
}

export interface Origin {
  readonly style: string;
  readonly bookmarks: readonly string[];
  readonly tags: readonly string[];
  readonly notes: readonly Node[];
  /** What was lost or changed in it, or just after it. Only tables and the body's own items have any. */
  readonly notices?: readonly WordNotice[];
}

export interface TextItem extends Origin {
  readonly kind: 'text';
  readonly lines: Node[][];
  readonly level: number | null;
  readonly numbered: Numbered | undefined;
  readonly isCaption: boolean;
  readonly hasRoomAfter?: boolean;
}

export interface PicturesItem extends Origin {
  readonly kind: 'pictures';
  readonly pictures: readonly WordPicture[];
  readonly hasCaption: boolean;
  readonly isFromTable?: boolean;
}

export interface TableItem extends Origin {
  readonly kind: 'table';
  readonly table: RichTable;
  readonly rows: readonly (readonly (Omit<WordCell, 'blocks'> & { readonly items: readonly Item[] })[])[];
}

/** A `gap` is where a drawing was left out, so that its caption goes to no other picture. */
export type Item = TextItem | PicturesItem | TableItem | (Origin & { readonly kind: 'gap' });

export function startReading(file: WordPackage): Reading {
  const notices = new Notices();
  const styles = new Styles(definitions(file, 'styles'));
  const pages = [file.main, ...relatedParts(file, 'header'), ...relatedParts(file, 'footer')];
  return {
    file,
    styles,
    numbering: new Numbering(definitions(file, 'numbering'), styles, notices),
    notices,
    described: new Set(),
    left: { ...limits },
    textWidthMm: textWidthMm(child(file.main.root, 'w:body', 'w:sectPr')),
    hasBackdrop: pages.some(({ root }) => hasBackdrop(root)),
    bookmarks: { open: new Map(), met: new Set() },
    boxAnchors: { count: 0, hasDistantBox: false },
  };
}

export function relatedParts(file: WordPackage, type: string): Part[] {
  const related = [...file.main.relationships.values()].filter((one) => one.type === type && !one.isExternal);
  return [...new Set(related.flatMap(({ target }) => file.part(target) ?? []))];
}

/** Without a part that the file says it has, hidden text would show and numbers would be lost. */
function definitions(file: WordPackage, type: 'styles' | 'numbering'): Xml | undefined {
  const [part] = relatedParts(file, type);
  refuseIf(!part && [...file.main.relationships.values()].some((one) => one.type === type), 'damaged');
  return part?.root;
}

export function spend({ left }: Reading, what: keyof typeof limits, amount = 1): void {
  left[what] -= amount;
  refuseIf(left[what] < 0, 'tooLarge');
}

export function joinOrigins(items: readonly Origin[]): Origin {
  return {
    style: items[0]?.style ?? '',
    tags: items[0]?.tags ?? [],
    bookmarks: [...new Set(items.flatMap(({ bookmarks }) => bookmarks))],
    notes: items.flatMap(({ notes }) => notes),
    notices: [...new Set(items.flatMap(({ notices }) => notices ?? []))],
  };
}

function textWidthMm(section: Xml | undefined): number {
  const margins = child(section, 'w:pgMar')?.attributes;
  const twips =
    (integer(child(section, 'w:pgSz')?.attributes['w']) ?? 11_906) -
    (integer(margins?.['left']) ?? 1134) -
    (integer(margins?.['right']) ?? 1134);
  return Math.max(20, (twips / 1440) * 25.4);
}

function hasBackdrop(root: Xml): boolean {
  return (
    !/^(ffffff|auto)$/i.test(child(root, 'w:background')?.attributes['color'] ?? 'auto') ||
    descendants(root, 'wp:anchor').length > 0 ||
    descendants(root, 'w:pict').some(({ children }) =>
      children.some(({ attributes }) => attributes['style']?.includes('absolute')),
    )
  );
}
