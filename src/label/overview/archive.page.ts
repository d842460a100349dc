import { findPiece, type Piece } from '#evidence/public.ts';
import type { ArchiveFile } from '#intake/public.ts';
import type { Visit } from '#kit/http/visit.ts';
import { issuedFile } from '#people/documents/actions.ts';
import { findDeposit, lastDeposit } from '../candidature/candidatures/deposits.queries.ts';
import { findCandidature } from '../candidature/candidatures/queries.ts';
import { attachmentsOf } from '../candidature/downloads/attachments.component.ts';
import { readPrintedDossier } from '../candidature/downloads/queries.ts';
import { filedDossier, variantOf } from '../candidature/downloads/source.component.ts';

/** For the office's zip: the last filed version's PDF, and its documents that are not among the team's uploads. Checks no right. */
export async function filedDocuments(
  { ctx, lang }: Visit,
  { id, slug }: { readonly id: string; readonly slug: string },
  uploads: readonly Piece[],
): Promise<ArchiveFile[]> {
  const number = await lastDeposit(ctx, id);
  const deposit = number === null ? null : await findDeposit(ctx, id, number);
  const candidature = deposit && (await findCandidature(ctx, slug));
  if (!deposit || !candidature) return [];
  const printed = await readPrintedDossier(ctx, { candidature, deposit, content: deposit.content });
  // The zip marks a PDF that cannot be rendered as missing. The task `documents` reports why.
  const pdf = await issuedFile(ctx, filedDossier, {
    record: deposit.id,
    ...variantOf(printed),
    lang,
    format: 'pdf',
  }).catch(() => null);
  const files: Pick<Piece, 'filename' | 'sha256'>[] = attachmentsOf(printed);
  for (const { id: voteId, pieceId } of printed.votes.outside) {
    const isCited = printed.deliberations.some((one) => one.id === voteId);
    const resolution = isCited && pieceId !== null ? await findPiece(ctx, pieceId) : null;
    if (resolution && !files.some((one) => one.sha256 === resolution.sha256)) files.push(resolution);
  }
  const others = files.filter((file) => !uploads.some((one) => one.sha256 === file.sha256));
  return [
    {
      filename: `${slug}-v${number}.pdf`,
      bytes: pdf && BigInt(pdf.size),
      content: async () => pdf?.content() ?? null,
    },
    ...others.map(({ sha256, filename }) => ({
      filename,
      bytes: null,
      content: () => ctx.files.get(sha256),
    })),
  ];
}
