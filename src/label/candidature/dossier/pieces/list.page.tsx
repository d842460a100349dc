import { pieceStream } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { examinerPermissions, supportPermissions } from '../../../core/permissions.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import { knownCandidature } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import { attachmentWarnings } from '../../letters/files/attachments.component.tsx';
import { requestsAbout } from '../awaited-requests.component.tsx';
import { managedCandidature, pieceBlank, pieceUpload, pieceWithdrawal } from './forms.page.ts';
import { pieceWords } from './messages.ts';
import { filePieces, readablePiece } from './queries.ts';
import { FreeAnnexes, PieceSlotRow, WithdrawnPieces } from './slots.page.tsx';

/** GET /candidatures/:slug/dossier/pieces: one row per slot of the call, then free annexes. */
export const showPieces: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(pieceWords, lang);
  const candidature = await managedCandidature(visit);
  const { slug } = candidature;
  const pieces = await filePieces(ctx, candidature);
  const changes = mayStillChange(candidature.state) ? 'possible' : 'closed';
  const common = { visit, slug, changes } as const;
  return page(visit, {
    title: w.title,
    ...dossierFrame(lang, candidature),
    headers: { 'cache-control': 'private, no-store' },
    heading: { kicker: candidature.title[lang], lead: w.lead },
    notice: changes === 'closed' && { kind: 'info', text: w.closed },
    body: (
      <>
        {
          await requestsAbout(
            visit,
            candidature,
            pieces.slots.map((one) => one.call.slot),
          )
        }
        {await attachmentWarnings(visit, candidature)}
        {pieces.slots.map((slot) => (
          <PieceSlotRow key={slot.call.slot} {...common} slot={slot} />
        ))}
        <FreeAnnexes {...common} pieces={pieces.annexes} />
        <WithdrawnPieces visit={visit} pieces={pieces.withdrawn} />
      </>
    ),
  });
};

export const postPiece: Screen = pieceUpload.postOn(showPieces);
export const postPieceBlank: Screen = pieceBlank.postOn(showPieces);
export const postPieceWithdrawal: Screen = pieceWithdrawal.postOn(showPieces);

/**
 * GET /candidatures/:slug/dossier/pieces/:id: the bytes, to save and never to show in the site's own origin. For the team,
 * and, once filed, for those who examine; « introuvable » for anybody else.
 */
export const downloadPiece: Screen = async (visit) => {
  const { ctx, viewer } = visit;
  const candidature = await knownCandidature(visit);
  const team = may(viewer, supportPermissions, 'piece.manage', candidature.organisationId);
  const examiner = may(viewer, examinerPermissions, 'deposit.read');
  if (!team && !examiner) throw new Stop('NOT_FOUND');
  const reader = team ? 'team' : 'examiner';
  const piece = found(await readablePiece(ctx, candidature.id, visit.params['id'] ?? '', reader));
  return found(await pieceStream(ctx, piece));
};
