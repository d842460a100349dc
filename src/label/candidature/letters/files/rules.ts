import type { Lang } from '#kit/base/i18n.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { StoredLetter } from '../letter.rules.ts';
import type { LetterDraft } from '../letter-form.rules.ts';

export type Signer = Pick<LetterDraft, 'structureName' | 'capacity' | 'signatoryName' | 'promise'>;

const sentences = {
  team: {
    fr: 'Lettre signée, jointe en PDF par l’équipe de la candidature.',
    en: 'Signed letter, attached as a PDF by the application’s team.',
  },
  signatory: {
    fr: 'Lettre signée, jointe en PDF par son signataire.',
    en: 'Signed letter, attached as a PDF by its signatory.',
  },
} as const;

/** Its text holds the file's hash, so the letter's own hash covers the file. */
export function pdfLetter(
  { structureName, capacity, signatoryName, promise }: Signer,
  fileSha256: string,
  by: keyof typeof sentences,
  lang: Lang,
): LetterDraft {
  const body = `${sentences[by][lang]}\n\nSHA-256 ${fileSha256}`;
  return { structureName, capacity, signatoryName, promise, body, fileSha256, publication: 'withheld' };
}

export function shownBody({ body, fileSha256 }: Pick<StoredLetter, 'body' | 'fileSha256'>): string {
  return fileSha256 ? body.replace(`\n\nSHA-256 ${fileSha256}`, '') : body;
}

export interface LetterFile {
  readonly filename: string;
  readonly sha256: string;
}

/** A PDF holds its signatory's name, and is erased with it. The uploaded file's name may hold it too, and is not kept. */
export function letterFile({
  fileSha256,
  signatoryName,
  structureName,
  fileDeletedAt,
}: Pick<
  StoredLetter,
  'fileSha256' | 'signatoryName' | 'structureName' | 'fileDeletedAt'
>): LetterFile | null {
  if (!fileSha256 || signatoryName === null || fileDeletedAt) return null;
  return { filename: `${letterFileName(structureName)}.pdf`, sha256: fileSha256 };
}

/** The team cannot replace what a signatory signed, or what another site sent. */
export function teamMayReplace(current: StoredLetter | undefined): boolean {
  return current === undefined || current.addedBy !== undefined;
}

/** Without its extension. */
export function letterFileName(structureName: string): string {
  return slugOf(`lettre ${structureName.slice(0, 60)}`);
}
