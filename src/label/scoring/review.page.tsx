import { findPiece, pieceStream } from '#evidence/public.ts';
import type { SavedLine } from '#jury/public.ts';
import { readReview, type SentLine } from '#jury/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { present, type Result } from '#kit/base/result.ts';
import { json, redirect } from '#kit/http/answers.ts';
import { type Fault, type Form, type FormState, untouched } from '#kit/http/form.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import type { Deposit } from '../candidatures/deposits.queries.ts';
import { type Candidature, findCandidature } from '../candidatures/queries.ts';
import { savedAnswer } from '../core/autosave.page.ts';
import { DownloadLinks } from '../core/download-links.component.tsx';
import type { DossierVersion } from '../downloads/queries.ts';
import { conflictedNow } from '../jury/conflicts.queries.ts';
import { expertiseWords } from '../jury/experts.messages.ts';
import { findJury, type ReviewedJurySession } from '../jury/sessions.queries.ts';
import { LetterSheet } from '../letters/letter.component.tsx';
import { letterVersions } from '../letters/queries.ts';
import { scaleOf } from '../model/score-scale.rules.ts';
import {
  entrustedReview,
  giveReview,
  type ReviewClosed,
  type ReviewSaved,
  type SaveReviewRefusal,
  saveReview,
} from './review.actions.ts';
import { ReviewPage, reviewHeading, reviewProgress } from './review.component.tsx';
import { reviewWords } from './review.messages.ts';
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

interface Shown {
  readonly state: FormState;
  /** Lines that another window changed while these were being written. */
  readonly theirs: readonly SavedLine[];
  /** What came too late to be saved, to be kept by hand. */
  readonly lost: readonly SentLine[];
}
const asSaved: Shown = { state: untouched, theirs: [], lost: [] };

/** GET /expertise/:assignment: the deposited dossier beside the grid, for the expert it was entrusted to. */
export const showReview: Screen = async (visit) => draw(visit, await entrustedFile(visit), asSaved, 200);

/**
 * POST of the same: saves the lines it carries, and gives the opinion when asked to. A fetch that asks for JSON (the autosave of one line)
 * gets `{version, savedAt, hour, progress}`, 409 `{theirs}` or 422 `{faults}` instead of a page.
 */
export const postReview: Screen = async (visit) => {
  const file = await entrustedFile(visit);
  const criteria = file.jury.content.criteria.map((one) => one.key);
  const posted = await visit.form();
  const read = readReview(posted, criteria, scaleOf(file.jury.content));
  const byFetch = visit.request.headers.get('accept')?.startsWith('application/json') ?? false;
  if (!read.ok) {
    if (byFetch) return json({ faults: read.refusals }, 422);
    return draw(visit, file, { ...asSaved, state: { values: posted.values, faults: read.refusals } }, 422);
  }
  const { viewer, ctx, path } = visit;
  const { assignmentId } = file.review;
  // Choosing what the other window wrote is not sending one's own.
  const sent = read.value.filter((line) => line.criterion !== posted.text('take'));
  const saved = await saveReview(ctx, viewer, assignmentId, sent);
  if (byFetch) return answerFetch(visit.lang, criteria, saved, sent);
  const shown = afterSaving(saved, sent, posted);
  if (shown || !saved.ok) return draw(visit, await entrustedFile(visit), shown ?? asSaved, 422);
  if (posted.text('act') !== 'give') return redirect(visit, path);
  const given = await giveReview(ctx, viewer, assignmentId, { criteria, seen: saved.value.lines });
  if (given.ok) return redirect(visit, path);
  const faults = given.refusals.map((one): Fault => {
    if (!('criterion' in one)) return { field: null, code: one.code };
    const field = one.code === 'SCORE_MISSING' ? 'score' : 'reason';
    return { field: `${field}-${one.criterion}`, code: one.code };
  });
  return draw(visit, await entrustedFile(visit), { ...asSaved, state: { values: {}, faults } }, 422);
};

function answerFetch(
  lang: Lang,
  criteria: readonly string[],
  saved: Result<ReviewSaved, SaveReviewRefusal>,
  [line]: readonly SentLine[],
): Response {
  if (saved.ok) {
    const kept = saved.value.lines.find((one) => one.criterion === line?.criterion);
    const progress = reviewProgress(lang, criteria, saved.value.lines);
    return savedAnswer(lang, { version: kept?.version ?? 0, savedAt: kept?.editedAt ?? null, progress });
  }
  const [stale] = saved.refusals.flatMap((one) => (one.code === 'STALE' ? one.theirs : []));
  if (!stale) return json({ faults: saved.refusals.map((one) => ({ field: null, code: one.code })) }, 422);
  const { score, stance, reason, version } = stale;
  return json({ theirs: { score, stance, reason, version } }, 409);
}

/** What to show when something was not saved; null when everything was. */
function afterSaving(
  saved: Result<ReviewSaved, SaveReviewRefusal>,
  sent: readonly SentLine[],
  posted: Form,
): Shown | null {
  const closed = saved.ok ? [] : saved.refusals.flatMap((one) => (one.code === 'STALE' ? [] : one.code));
  if (closed.length > 0) return tooLate(closed, sent);
  const theirs = saved.ok
    ? saved.value.theirs
    : saved.refusals.flatMap((one) => (one.code === 'STALE' ? one.theirs : []));
  if (theirs.length === 0) return null;
  const fields = theirs.flatMap(({ criterion }) => [`score-${criterion}`, `reason-${criterion}`]);
  const values = Object.fromEntries(fields.map((field) => [field, posted.values[field] ?? '']));
  const faults = theirs.map(({ criterion }) => ({ field: `reason-${criterion}`, code: 'STALE' }));
  return { state: { values, faults }, theirs, lost: [] };
}

function tooLate(closed: readonly ReviewClosed[], sent: readonly SentLine[]): Shown {
  const faults = closed.map((code) => ({ field: null, code }));
  return { state: { values: {}, faults }, theirs: [], lost: sent };
}

function draw(visit: Visit, file: EntrustedFile, shown: Shown, status: number): Response {
  return page(visit, {
    title: file.candidature.title[visit.lang],
    status,
    crumbs: [{ path: '/expertise', label: expertiseWords.title[visit.lang] }],
    headers: { 'cache-control': 'private, no-store' },
    heading: reviewHeading(visit.lang, file),
    body: (
      <>
        {file.deposit && <DownloadLinks visit={visit} folder={`/expertise/${file.review.assignmentId}`} />}
        <ReviewPage visit={visit} file={file} {...shown} />
      </>
    ),
  });
}

/** GET /expertise/:assignment/lettres/:id: a letter of the version that this expert reads, as it was signed then. */
export const showEntrustedLetter: Screen = async (visit) => {
  const { deposit, candidature, review } = await entrustedFile(visit);
  const id = visit.params['id'] ?? '';
  if (!deposit?.content.letters.some((one) => one.id === id)) throw new Stop('NOT_FOUND');
  const letter = found((await letterVersions(visit.ctx, id)).find((one) => one.id === id));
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

/** The version that this expert reads, to download. As on their page, it leaves out the steering body. */
export async function entrustedVersion(visit: Visit): Promise<DossierVersion> {
  const { candidature, deposit } = await entrustedFile(visit);
  const { governance: _governance, ...content } = found(deposit).content;
  return { candidature, content, deposit };
}
