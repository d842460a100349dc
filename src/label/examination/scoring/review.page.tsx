import { findPiece, pieceStream } from '#evidence/public.ts';
import { present } from '#kit/base/result.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import type { Deposit } from '../../candidature/candidatures/deposits.queries.ts';
import { type Candidature, findCandidature } from '../../candidature/candidatures/queries.ts';
import { type DossierVersion, expertVersion } from '../../candidature/downloads/queries.ts';
import { letterPdf } from '../../candidature/letters/files/page.tsx';
import { LetterSheet } from '../../candidature/letters/letter.component.tsx';
import { letterVersions, type SignedLetter } from '../../candidature/letters/queries.ts';
import { PdfButton } from '../../core/download-links.component.tsx';
import { conflictedNow } from '../jury/conflicts.queries.ts';
import { expertiseWords } from '../jury/experts.messages.ts';
import { findJury, type ReviewedJurySession } from '../jury/sessions.queries.ts';
import { reviewMaterial } from './material.component.tsx';
import { entrustedReview } from './review.actions.ts';
import { CompleteCriteria, type ReviewedFile, ReviewPage, reviewHeading } from './review.component.tsx';
import { reviewWords } from './review.messages.ts';
import { reviewForm } from './review-form.page.tsx';
import { entrustedDeposit, findReview, type Review } from './reviews.queries.ts';

export interface EntrustedFile {
  readonly jury: ReviewedJurySession;
  readonly candidature: Candidature;
  readonly deposit: Deposit | null;
  readonly review: Review;
}

/** What the address `/expertise/:assignment` opens for the expert it was entrusted to; « introuvable » for anybody else. */
export async function entrustedFile(visit: Visit): Promise<EntrustedFile> {
  const { ctx, viewer, params } = visit;
  const { id, sessionId, candidatureId } = await entrustedReview(ctx, viewer, params['assignment'] ?? '');
  const expertId = present(viewer.personId, 'an expert is a person');
  if ((await conflictedNow(ctx, expertId, [candidatureId])).size > 0) throw new Stop('NOT_FOUND');
  const jury = present(await findJury(ctx, 'id', sessionId), 'an assignment has a session');
  const dossier = found(jury.dossiers.find((one) => one.id === candidatureId));
  return {
    jury,
    candidature: present(await findCandidature(ctx, dossier.slug), 'a dossier is a candidature'),
    deposit: await entrustedDeposit(ctx, candidatureId),
    review: present(await findReview(ctx, id), 'an assignment has a review, empty at first'),
  };
}

/** GET /expertise/:assignment: the deposited dossier beside the grid, for the expert it was entrusted to. */
export const showReview: Screen = async (visit) => draw(visit, await entrustedFile(visit));

const grid = reviewForm(entrustedFile);

export const postReview: Screen = grid.postOn(draw);

async function draw(visit: Visit, read: ReviewedFile): Promise<Response> {
  const file = { ...read, material: await reviewMaterial(visit, read) };
  return page(visit, {
    title: file.candidature.title[visit.lang],
    crumbs: [{ path: '/expertise', label: expertiseWords.title[visit.lang] }],
    headers: { 'cache-control': 'private, no-store' },
    heading: reviewHeading(visit.lang, file),
    actions: [
      <CompleteCriteria key="progress" visit={visit} file={file} />,
      file.deposit && <PdfButton visit={visit} folder={`/expertise/${file.review.assignmentId}`} />,
    ],
    body: <ReviewPage visit={visit} file={file} form={<grid.Form visit={visit} thing={file} />} />,
  });
}

async function filedLetter(
  { ctx, params: { id = '' } }: Visit,
  deposit: DossierVersion['deposit'],
): Promise<SignedLetter> {
  if (!deposit?.content.letters.some((one) => one.id === id)) throw new Stop('NOT_FOUND');
  return found((await letterVersions(ctx, id)).find((one) => one.id === id));
}

export const downloadEntrustedLetter: Screen = async (visit) =>
  letterPdf(visit, await filedLetter(visit, (await entrustedFile(visit)).deposit));

/** GET /expertise/:assignment/lettres/:id: a letter of the version that this expert reads, as it was signed then. */
export const showEntrustedLetter: Screen = async (visit) => {
  const { deposit, candidature, review } = await entrustedFile(visit);
  const letter = await filedLetter(visit, deposit);
  return page(visit, {
    title: letter.structureName,
    crumbs: [{ path: `/expertise/${review.assignmentId}`, label: candidature.title[visit.lang] }],
    headers: { 'cache-control': 'private, no-store' },
    heading: { kicker: reviewWords.letter[visit.lang] },
    body: <LetterSheet visit={visit} letter={letter} />,
  });
};

/** GET /expertise/:assignment/pieces/:id: a file of the version that this expert reads, and of no other. */
export const downloadEntrustedPiece: Screen = async (visit) => {
  const { deposit } = await entrustedFile(visit);
  const id = visit.params['id'] ?? '';
  if (!deposit?.pieces.some((one) => one.id === id)) throw new Stop('NOT_FOUND');
  return found(await pieceStream(visit.ctx, found(await findPiece(visit.ctx, id))));
};

/** The version that this expert reads, to download. It leaves out the steering body. */
export async function entrustedVersion(visit: Visit): Promise<DossierVersion> {
  const { candidature, deposit } = await entrustedFile(visit);
  return expertVersion(visit.ctx, candidature, found(deposit));
}
