// The files that go with a dossier, and what each one is.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import { voteSlot } from '../../model/completeness.rules.ts';
import type { DepositPiece, Frozen } from '../../model/deposit-content.rules.ts';
import { fileWords } from '../letters/files/messages.ts';
import { letterFile } from '../letters/files/rules.ts';
import type { StoredLetter } from '../letters/letter.rules.ts';
import { downloadWords } from './messages.ts';

export interface AttachedDossier {
  readonly content: Pick<Frozen, 'pieces'>;
  readonly call: { readonly content: CallContent };
  readonly letters: readonly StoredLetter[];
  readonly deposit: { readonly at: Date } | null;
  /** By the hash of a vote's signed copy or published extract, the name of its council. */
  readonly resolutionFiles: ReadonlyMap<string, string>;
}

export interface NumberedFile extends Pick<DepositPiece, 'filename' | 'sha256'> {
  readonly number: string;
  readonly slot?: string;
  readonly letter?: StoredLetter;
}

/** The attached files, then the letters' PDFs, numbered as in the document and in the archive. One erased since the filing leaves a gap. */
export function attachmentsOf({ content, letters, deposit }: AttachedDossier): NumberedFile[] {
  const pieces = content.pieces.flatMap(({ piece }) => ('given' in piece ? piece.given : []));
  const signed = letters.flatMap((letter) => {
    const file = letterFile(letter);
    if (file) return [{ ...file, letter }];
    return letter.fileSha256 && deposit && letter.erasedAt && letter.erasedAt >= deposit.at ? [null] : [];
  });
  return [...pieces, ...signed].flatMap((file, rank) =>
    file ? { ...file, number: String(rank + 1).padStart(2, '0') } : [],
  );
}

export type AttachmentKind = 'annex' | 'letter' | 'resolution';

export function attachmentKind(
  { call, resolutionFiles }: AttachedDossier,
  file: NumberedFile,
): AttachmentKind {
  if (file.letter) return 'letter';
  return resolutionFiles.has(file.sha256) || file.slot === voteSlot(call.content) ? 'resolution' : 'annex';
}

export function printedSlotName({ call }: AttachedDossier, slot: string | undefined, lang: Lang): string {
  return call.content.pieces.find((one) => one.slot === slot)?.name[lang] ?? downloadWords.annex[lang];
}

export function attachmentName(dossier: AttachedDossier, file: NumberedFile, lang: Lang): string {
  if (file.letter) return `${fileWords.file[lang]}, ${file.letter.structureName}`;
  const council = dossier.resolutionFiles.get(file.sha256);
  return council
    ? inLang(downloadWords, lang).resolutionOf(council)
    : printedSlotName(dossier, file.slot, lang);
}
