// Adds a dossier's tables, pictures and data to dossier.json.

import { withPictureLayouts } from '#kit/formats/rich-text.ts';
import type { Frozen } from '../../model/deposit-content.rules.ts';
import {
  type AnswerBlock,
  blocksOf,
  type LogoFile,
  type Look,
  type ShownFile,
  shownFile,
} from '../../model/rich-answer.rules.ts';
import { pictureName } from '../../model/rich-answer-text.rules.ts';
import { embedsOf, sourceMax } from '../dossier/answers/rules.ts';
import { mapImage } from './answer-blocks.component.ts';
import type { DossierFile } from './dossier-file.rules.ts';
import type { FilePicture, Illustrations } from './illustrations.rules.ts';
import { downloadWords } from './messages.ts';

/** Undefined for a dossier of plain answers without a cover or a first page. `files` are the hashes of the pictures that are not lost. */
export function illustrationsOf(
  content: Frozen,
  look: Look,
  files: ReadonlySet<string>,
): Illustrations | undefined {
  const answers = content.answers.flatMap(({ question, rich }) => (rich ? { key: question, ...rich } : []));
  const { cover, overview = [] } = content;
  const building = content.plan?.place?.picture;
  if (answers.length === 0 && !cover && !building && overview.length === 0) return undefined;
  const named = (
    file: LogoFile | null | undefined,
    format: ShownFile['format'],
    id?: string,
  ): FilePicture | null =>
    file && files.has(file.sha256)
      ? { filename: pictureName(shownFile(file, format, id)), sha256: file.sha256 }
      : null;
  const fileBlock = (block: AnswerBlock): Illustrations['blocks'][number] => ({
    id: block.id,
    kind: block.kind,
    day: block.day,
    fr: { ...block.fr, items: [...block.fr.items] },
    en: { ...block.en, items: [...block.en.items] },
    credit: block.credit ?? '',
    ...(block.shape && { shape: block.shape }),
    ...(block.isWide && { isWide: true }),
    picture: named(mapImage(block, look), 'jpeg'),
    logos: (block.logos ?? []).map((logo) => named(logo, 'png')),
  });
  const place = named(building, 'jpeg');
  const coverPicture = named(cover, 'jpeg');
  return {
    answers: answers.map(({ key, text }) => ({ key, ...withLayoutsApart(text) })),
    images: answers
      .flatMap((one) => one.images)
      .flatMap((image) => {
        const picture = named(image, 'jpeg', image.id);
        return picture ? { id: image.id, picture } : [];
      }),
    // Those of the plan are drawn from the member `plan`.
    blocks: blocksOf(content)
      .filter((block) => !block.described)
      .map(fileBlock),
    ...(overview.length > 0 && { overview: overview.map(fileBlock) }),
    cover: cover && coverPicture ? { picture: coverPicture, alt: cover.alt, credit: cover.credit } : null,
    colour: look.colour,
    logo: named(look.logo, 'png'),
    ...(place && { place }),
  };
}

function withLayoutsApart(text: string): Omit<Illustrations['answers'][number], 'key'> {
  const layouts = embedsOf({ text, syntax: 2 })
    .filter(({ kind }) => kind === 'image')
    .map(({ width = null, isBeside = false }) => ({ width, isBeside }));
  if (!layouts.some(({ width, isBeside }) => width || isBeside)) return { text };
  return { text: withPictureLayouts(text, () => undefined), layouts };
}

/** `answers` keeps each text in plain words, within the length that the file's format allows. */
export function withIllustrations(file: DossierFile, illustrations: Illustrations): DossierFile {
  const ending = `…\n\n${downloadWords.continuedInPdf.fr}`;
  // As a list, a table repeats its columns' names.
  const fitted = (text: string): string =>
    text.length <= sourceMax ? text : text.slice(0, sourceMax - ending.length).toWellFormed() + ending;
  return {
    ...file,
    answers: file.answers.map((one) => ({ ...one, text: fitted(one.text) })),
    illustrations,
  };
}
