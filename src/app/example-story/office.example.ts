// The programme office's part: the examination, the committee's opinion and the draft decision.
import { recordMeeting } from '#jury/meetings/actions.ts';
import { meetingOf } from '#jury/public.ts';
import { keptScore } from '#jury/reviews/scale.rules.ts';
import { exampleId } from '#kit/base/ids.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { submitted } from '#kit/fields/submitted.ts';
import { formOf } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { listDeposits } from '#label/candidature/candidatures/deposits.queries.ts';
import { type Candidature, findCandidature } from '#label/candidature/candidatures/queries.ts';
import { assignDirectly } from '#label/examination/assignment/actions.ts';
import { recordOutsideAdvice } from '#label/examination/committee/advice.actions.ts';
import { labelSessions } from '#label/examination/committee/meeting.page.ts';
import { proposeCandidature } from '#label/examination/committee/proposal.actions.ts';
import { keepAct } from '#label/examination/decisions/document.page.ts';
import { writeDecision } from '#label/examination/decisions/draft.actions.ts';
import { decisionPlace, signerNotice } from '#label/examination/decisions/mail-link.page.ts';
import { findDecisionFile } from '#label/examination/decisions/queries.ts';
import { signDecision } from '#label/examination/decisions/signing.actions.ts';
import { acceptCompleteness } from '#label/examination/examination/completeness.actions.ts';
import { sessionSubject } from '#label/examination/jury/session-slug.rules.ts';
import { placeDossier } from '#label/examination/jury/sessions.actions.ts';
import { giveReview, saveReview } from '#label/examination/scoring/review.actions.ts';
import type { Review } from '#label/examination/scoring/reviews.queries.ts';
import { opinionWords } from './messages.ts';
import { decisionReasons, opinionText } from './opinion.rules.ts';
import { accepted, actingAs, freshKey, readStoryContent, required } from './players.example.ts';
import { averageScore, isExpertRecused, storyReviews } from './progress.queries.ts';
import { applicationId, juryMeeting, type Player, scoreScale, applicationSlug as slug } from './rules.ts';

const expertId = exampleId('person/expert');

async function readApplication({ ctx }: Visit): Promise<Candidature> {
  return required(await findCandidature(ctx, slug), 'NOT_FOUND');
}

async function expertsReview({ ctx }: Visit): Promise<Review | undefined> {
  return (await storyReviews(ctx)).find((one) => one.expertId === expertId);
}

async function sendToExpert(visit: Visit): Promise<void> {
  const { ctx, viewer } = await actingAs(visit, 'programme-office');
  const { publicUrl } = visit.site;
  const input = { slug, linkTo: (path: string): string => publicUrl + path };
  const contactId = exampleId('person/programme-office');
  if ((await readApplication(visit)).state === 'filed')
    await accepted(acceptCompleteness(ctx, viewer, { ...input, contactId, once: freshKey(visit) }));
  if ((await readApplication(visit)).state !== 'proposed') {
    const seen = String((await listDeposits(ctx, applicationId)).length);
    await accepted(proposeCandidature(ctx, viewer, { ...input, seen, once: freshKey(visit) }));
  }
  const session = juryMeeting;
  const place = { session, candidature: slug, sirens: [], territories: [], needs: [] };
  // Refused if it is already there, and the assignment says so if it is not.
  await placeDossier(ctx, viewer, place);
  const pairs = [{ dossier: applicationId, expert: expertId }];
  await accepted(assignDirectly(ctx, viewer, { session, pairs, publicUrl, once: freshKey(visit) }));
}

/** The review is drafted, but for the first score. */
export async function draftReview(visit: Visit): Promise<null> {
  if (!(await expertsReview(visit))) await sendToExpert(visit);
  const { assignmentId, lines } = required(await expertsReview(visit), 'NOT_FOUND');
  if (lines.length > 0) return null;
  const { ctx, viewer } = await actingAs(visit, 'expert');
  const { review } = await readStoryContent(visit.lang);
  const drafted = review.map(({ score, ...line }) => ({
    ...line,
    score: score === null ? null : keptScore(score, scoreScale),
    stance: 'score' as const,
    version: 0,
  }));
  await accepted(saveReview(ctx, viewer, assignmentId, drafted));
  return null;
}

/** Adds the opinion to the record of the committee's meeting, and keeps what that says of other applications. */
async function addToMeeting(visit: Visit, heldOn: string, reasons: string): Promise<void> {
  const { ctx } = await actingAs(visit, 'programme-office');
  const subject = sessionSubject(exampleId(`session/${juryMeeting}`));
  const jury = required(await labelSessions.read(ctx, subject, 'fr'), 'NOT_FOUND');
  const before = await meetingOf(ctx, subject);
  const others = before?.items.filter((one) => one.applicationId !== applicationId) ?? [];
  const withdrawn = (await isExpertRecused(ctx)) ? [expertId] : [];
  const meeting = {
    heldOn,
    present: before?.present ?? [expertId],
    guests: before?.guests ?? '',
    notes: before?.notes ?? '',
    items: [...others, { applicationId, withdrawn, advice: 'favourable', reasons }],
  };
  await accepted(recordMeeting(ctx, jury, before?.version ?? 0, submitted(meeting, freshKey(visit))));
}

async function recordOpinion(visit: Visit): Promise<void> {
  const { ctx, viewer } = await actingAs(visit, 'programme-office');
  const score = averageScore(await storyReviews(ctx));
  const { lang } = visit;
  const opinion = {
    heldOn: civilDay(ctx.now()),
    outcome: 'favourable',
    synthesis: opinionText(score, lang),
    minutes: opinionWords.minutes[lang],
    attest: 'yes',
  };
  await addToMeeting(visit, opinion.heldOn, opinion.synthesis);
  const sent = { form: formOf(new URLSearchParams(opinion)), files: [], once: freshKey(visit) };
  await accepted(recordOutsideAdvice(ctx, viewer, slug, sent));
}

export async function draftDecision(visit: Visit): Promise<null> {
  const { state } = await readApplication(visit);
  if (state !== 'advised') await recordOpinion(visit);
  const { ctx, viewer } = await actingAs(visit, 'programme-office');
  const { draft } = required(await findDecisionFile(ctx, slug), 'NOT_FOUND');
  if (draft?.state === 'in_approval') return null;
  const { review, reasons: praise } = await readStoryContent(visit.lang);
  const reviews = await storyReviews(ctx);
  const criteria = review.map(({ criterion }) => ({ criterion, score: averageScore(reviews, criterion) }));
  const reasons = decisionReasons({ average: averageScore(reviews), criteria }, praise, visit.lang);
  const text = {
    outcome: 'labelled',
    considerations: '',
    reasons,
    recommendations: [],
    until: null,
  } as const;
  await accepted(writeDecision(ctx, viewer, { slug, seen: draft?.texts.length ?? 0, text }));
  await approveDraft(visit, 'programme-office');
  return null;
}

async function approveDraft(visit: Visit, player: Player): Promise<void> {
  const signer = { ...visit, ...(await actingAs(visit, player)) };
  const candidature = await readApplication(visit);
  const { texts } = required((await findDecisionFile(signer.ctx, slug))?.draft, 'NOT_FOUND');
  const notice = { place: decisionPlace(visit, candidature), next: signerNotice(visit, candidature) };
  const approval = { slug, version: texts.length, answer: 'approved', comment: '', ...notice } as const;
  await accepted(signDecision(signer.ctx, signer.viewer, approval, keepAct(signer)));
}

export function grantLabel(visit: Visit): Promise<void> {
  return approveDraft(visit, 'deciding-authority');
}

/** A score that the expert already saved is kept. */
export async function scoreAndGrantLabel(visit: Visit): Promise<void> {
  const { ctx, viewer } = await actingAs(visit, 'expert');
  const review = required(await expertsReview(visit), 'NOT_FOUND');
  const unscored = review.lines.filter(({ stance, score }) => stance === 'score' && score === null);
  const scored = unscored.map((line) => ({ ...line, score: keptScore(4, scoreScale) }));
  const { lines: seen } = await accepted(saveReview(ctx, viewer, review.assignmentId, scored));
  const criteria = review.lines.map(({ criterion }) => criterion);
  await accepted(giveReview(ctx, viewer, review.assignmentId, { criteria, seen }));
  await draftDecision(visit);
  await grantLabel(visit);
}
