// Three fictitious applications, which wait for the office, an expert and the authority.

import { readFile } from 'node:fs/promises';
import { type JournalEvent, record } from '#journal/record.ts';
import { keptScore, wholeKey } from '#jury/public.ts';
import { addAssignments } from '#jury/writes.ts';
import type { Said } from '#kit/base/i18n.ts';
import { exampleId } from '#kit/base/ids.ts';
import { assert, ok, present, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { lastEdition } from '../call/calls/queries.ts';
import { type Candidature, findCandidature } from '../candidature/candidatures/queries.ts';
import { type OutsideOpinion, storeOutsideAdvice } from '../examination/committee/advice.actions.ts';
import { proposeCandidature } from '../examination/committee/proposal.actions.ts';
import { writeDecision } from '../examination/decisions/draft.actions.ts';
import { awaitedMail } from '../examination/decisions/mail.messages.ts';
import { signDecision } from '../examination/decisions/signing.actions.ts';
import { acceptCompleteness } from '../examination/examination/completeness.actions.ts';
import { answerInvitation, inviteExpert } from '../examination/jury/experts.actions.ts';
import { placeDossier } from '../examination/jury/sessions.actions.ts';
import { invitationsOf } from '../examination/scoring/expertise.queries.ts';
import { giveReview, saveReview } from '../examination/scoring/review.actions.ts';
import { sessionReviews } from '../examination/scoring/reviews.queries.ts';
import type { CriterionReason } from '../model/advice.rules.ts';
import { fileRehearsal } from '../rehearsal/actions.ts';
import { waveWords } from '../rehearsal/messages.ts';
import { examplePerson } from './candidature.example.ts';
import {
  addMaterial,
  championsBlockId,
  type OwnMaterial,
  type SharedMaterial,
} from './waiting-material.example.ts';

/** The shape of `example/waiting.json`. */
interface Content extends SharedMaterial {
  readonly call: string;
  readonly basis: Said;
  readonly blank: string;
  readonly applications: readonly (OwnMaterial & {
    readonly slug: string;
    readonly about: Said;
    readonly awaits: 'office' | 'expert' | 'authority';
    readonly firstAnswer: string;
  })[];
  readonly otherAnswers: readonly string[];
  readonly assignment: Said;
  /** By expert: a score out of five for each criterion, and one reason. */
  readonly reviews: readonly { expert: string; scores: Record<string, number>; reason: string }[];
  readonly opinion: Omit<OutsideOpinion, 'held_on'>;
  readonly reasons: readonly CriterionReason[];
}

interface Application {
  readonly ctx: Ctx;
  readonly office: Viewer;
  readonly content: Content;
  readonly slug: string;
  readonly title: Said;
}

const session = 'repetition';
/** That of the 2014 call. */
const scoreScale = { min: 0, max: 5, step: 0.5 } as const;

/** Answers how many were added. Their actions queue mail, which the caller must not let leave. */
export async function addWaitingApplications(ctx: Ctx): Promise<number> {
  const content: Content = JSON.parse(
    await readFile(new URL('../../../example/waiting.json', import.meta.url), 'utf8'),
  );
  const call = present(await lastEdition(ctx, content.call), 'the example has its call');
  const office = await examplePerson(ctx, 'programme-office');
  for (const own of content.applications) {
    const { slug, name, about, awaits } = own;
    const title = { fr: waveWords.title.fr(name), en: waveWords.title.en(name) };
    const file = {
      ...content,
      call,
      slug,
      title,
      territory: `${name} (fictif)`,
      lead: `Porteur de ${name} (fictif)`,
      grantedBy: exampleId('mandate/programme-office'),
      about,
      answers: [`${own.firstAnswer}\n\n![](block:${championsBlockId})`, ...content.otherAnswers],
      syntax: 2,
      complete: (tx: Tx, at: Date, lead: Viewer, candidature: Candidature) =>
        addMaterial({ tx, at, lead, candidature, material: { ...content, ...own } }),
      rehearses: 'example',
    } as const;
    await record<JournalEvent, never>(
      ctx,
      (filed) => filed,
      async (tx) => ok(await fileRehearsal(ctx, tx, file)),
    );
    if (awaits === 'office') continue;
    const application = { ctx, office, content, slug, title };
    await propose(application);
    const place = { session, candidature: slug, sirens: [], territories: [], needs: [] };
    check(await placeDossier(ctx, office, place));
    await (awaits === 'expert' ? assignTo(application, 'expert') : prepareDecision(application));
  }
  return content.applications.length;
}

async function propose({ ctx, office, slug }: Application): Promise<void> {
  const input = { slug, linkTo: (path: string): string => path };
  const contactId = exampleId('person/programme-office');
  check(await acceptCompleteness(ctx, office, { ...input, contactId, once: `${slug}/complete` }));
  check(await proposeCandidature(ctx, office, { ...input, seen: '1', once: `${slug}/proposal` }));
}

async function assignTo({ ctx, office, content, slug }: Application, expert: string): Promise<void> {
  const expertId = exampleId(`person/${expert}`);
  check(await inviteExpert(ctx, office, { session, expertId, seen: 0, publicUrl: '' }));
  const invitation = present((await invitationsOf(ctx, expertId))[0], 'the expert was invited');
  const answer = { invitationId: invitation.id, answer: 'accepted', promises: 'yes' } as const;
  check(await answerInvitation(ctx, await examplePerson(ctx, expert), answer));
  const assignment = {
    dossier: present(await findCandidature(ctx, slug), 'the application was filed').id,
    expert: expertId,
    session_id: exampleId(`session/${session}`),
    why_fr: content.assignment.fr,
    why_en: content.assignment.en,
    seed: null,
    person_id: exampleId('person/programme-office'),
    mandate_id: exampleId('mandate/programme-office'),
  };
  const event = { event: 'session.assigned', subject: `label/session/${assignment.session_id}` };
  await record(ctx, event, async (tx) => ok(await addAssignments(tx, 'label', [assignment], ctx.now())));
}

async function addReviews(application: Application): Promise<void> {
  const { ctx, content } = application;
  for (const { expert, scores, reason } of content.reviews) {
    await assignTo(application, expert);
    const viewer = await examplePerson(ctx, expert);
    const reviews = await sessionReviews(ctx, exampleId(`session/${session}`));
    const own = reviews.find(({ expertId }) => expertId === viewer.personId);
    const { assignmentId } = present(own, 'the expert was assigned');
    const criteria = Object.keys(scores);
    const lines = [...criteria, wholeKey].map((criterion) => {
      const points = scores[criterion];
      const score = points === undefined ? null : keptScore(points, scoreScale);
      return { criterion, score, reason, stance: 'score' as const, version: 0 };
    });
    const saved = await saveReview(ctx, viewer, assignmentId, lines);
    check(saved);
    if (saved.ok) check(await giveReview(ctx, viewer, assignmentId, { criteria, seen: saved.value.lines }));
  }
}

async function prepareDecision(application: Application): Promise<void> {
  const { ctx, office, content, slug, title } = application;
  await addReviews(application);
  const { id } = present(await findCandidature(ctx, slug), 'the application was filed');
  const opinion = { ...content.opinion, held_on: civilDay(ctx.now()) };
  await record(ctx, { event: 'advice.given', subject: `label/candidature/${id}` }, async (tx) =>
    ok(await storeOutsideAdvice(tx, ctx.now(), office, id, opinion)),
  );
  const text = {
    outcome: 'labelled',
    considerations: '',
    reasons: content.reasons,
    recommendations: [],
    until: null,
  } as const;
  check(await writeDecision(ctx, office, { slug, seen: 0, text }));
  const place = { title, link: { fr: '', en: '' } };
  const next = { mail: awaitedMail(place), sentTo: new Set<string>() };
  const approval = { slug, version: 1, answer: 'approved', comment: '', place, next } as const;
  const issueAct = (): Promise<never> =>
    Promise.reject(new Error('The authority signs last, not the office'));
  check(await signDecision(ctx, office, approval, issueAct));
}

function check(done: Result<unknown, unknown>): void {
  assert(done.ok, `example/waiting.json was refused: ${JSON.stringify(done.ok || done.refusals)}`);
}
