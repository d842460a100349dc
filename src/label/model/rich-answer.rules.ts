// What an answer of syntax 2 shows besides its text.
import type { Said } from '#kit/base/i18n.ts';
import type { Block } from '#kit/blocks/block.ts';
import type { ImageFile } from '#kit/files/stored-image.ts';
import type { DirectoryBlock } from '#register/public.ts';

/** A JPEG. */
export interface AnswerImage extends ImageFile {
  readonly id: string;
}

/** A stored PNG. */
export interface LogoFile {
  readonly sha256: string;
}

export interface AnswerBlock extends Omit<DirectoryBlock, 'kind'> {
  readonly id: string;
  readonly kind: DirectoryBlock['kind'] | 'champions';
  /** A block of the plan is drawn from this. Its texts are for the readers of plain text. */
  readonly described?: Said<Block>;
  /** One for each champion. */
  readonly logos?: readonly (LogoFile | null)[];
  /** A map that came from another site has this JPEG, and no SVG. */
  readonly picture?: ImageFile;
}

/** A picture or a block that the text names may be missing from its list. */
export interface RichAnswer {
  readonly text: string;
  readonly images: readonly AnswerImage[];
  readonly blocks: readonly AnswerBlock[];
}

/** A JPEG. */
export interface Cover extends ImageFile {
  readonly alt: Said;
  readonly credit: string | null;
}

export interface Branding {
  readonly colour: string | null;
  readonly logo: LogoFile | null;
  /** A hash of what the last import said of them and of the cover. */
  readonly importedAs?: string;
  /** The first page, as the dossier's own site counted it. */
  readonly overview?: readonly AnswerBlock[];
}

/** How a version is drawn. */
export interface Look extends Omit<Branding, 'overview'> {
  /** JPEGs, each with the hash of its SVG as id. */
  readonly maps: readonly AnswerImage[];
}

export type DossierAsset =
  | { readonly kind: 'image'; readonly content: AnswerImage }
  | { readonly kind: 'block'; readonly content: AnswerBlock }
  | { readonly kind: 'cover'; readonly content: Cover }
  | { readonly kind: 'branding'; readonly content: Branding };

export interface ShownFile {
  readonly id: string;
  readonly sha256: string;
  readonly format: 'jpeg' | 'png';
}

export const pictureSize = { width: 1600, height: 1600, format: 'jpeg' } as const;
export const logoSize = { width: 440, height: 224, format: 'png' } as const;

/** Starts the id of a block that another site counted. It is never counted again. */
export const importedPrefix = 'imported-';

/** Starts the id of a block of the plan. */
export const planPrefix = 'plan-';

export function fileId({ sha256 }: LogoFile): string {
  return sha256.slice(0, 16);
}

export function shownFile(file: LogoFile, format: ShownFile['format'], id = fileId(file)): ShownFile {
  return { id, sha256: file.sha256, format };
}

export function filesOfBlock({ picture, logos = [] }: AnswerBlock): ShownFile[] {
  return [
    ...(picture ? [shownFile(picture, 'jpeg')] : []),
    ...logos.flatMap((logo) => (logo ? shownFile(logo, 'png') : [])),
  ];
}

export interface Illustrated {
  readonly answers: readonly { readonly rich?: RichAnswer }[];
  readonly cover?: Cover;
  readonly overview?: readonly AnswerBlock[];
  readonly plan?: { readonly place: { readonly picture: ImageFile | null } | null };
}

export function blocksOf({ answers }: Illustrated): AnswerBlock[] {
  const all = answers.flatMap(({ rich }) => rich?.blocks ?? []);
  return [...new Map(all.map((block) => [block.id, block])).values()];
}

/** The pictures that a version shows. No other is served to its readers. */
export function filesOf(content: Illustrated): ShownFile[] {
  return [
    ...(content.cover ? [shownFile(content.cover, 'jpeg')] : []),
    ...(content.plan?.place?.picture ? [shownFile(content.plan.place.picture, 'jpeg')] : []),
    ...content.answers.flatMap(({ rich }) => rich?.images ?? []).map((one) => shownFile(one, 'jpeg', one.id)),
    ...[...blocksOf(content), ...(content.overview ?? [])].flatMap(filesOfBlock),
  ];
}

/** What a dossier must hold to show this answer. */
export function assetsOf({ images, blocks }: RichAnswer): DossierAsset[] {
  const imported = blocks.filter(({ id }) => id.startsWith(importedPrefix));
  return [
    ...images.map((content): DossierAsset => ({ kind: 'image', content })),
    ...imported.map((content): DossierAsset => ({ kind: 'block', content })),
  ];
}

export function filesOfAssets(assets: readonly DossierAsset[]): ShownFile[] {
  return assets.flatMap(({ kind, content }) => {
    if (kind === 'block') return filesOfBlock(content);
    if (kind === 'branding')
      return [
        ...(content.logo ? [shownFile(content.logo, 'png')] : []),
        ...(content.overview ?? []).flatMap(filesOfBlock),
      ];
    return shownFile(content, 'jpeg', kind === 'image' ? content.id : undefined);
  });
}
