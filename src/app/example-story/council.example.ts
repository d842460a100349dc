// The council's part: a meeting with its vote open, then the result and the published extract.
import { notePresence } from '#council/attendance/presence.actions.ts';
import { proclaimVote } from '#council/deliberations/proclaim.actions.ts';
import { readDeliberation } from '#council/deliberations/queries.ts';
import { addRehearsalPapers } from '#council/example/council.example.ts';
import { publishAct } from '#council/publication/publish.actions.ts';
import { prepareExtract } from '#council/publication/publish.page.tsx';
import { findPublicity } from '#council/publication/queries.ts';
import { simulateBallots } from '#council/rehearsal/simulate.actions.ts';
import { startRehearsal } from '#council/rehearsal/start.actions.ts';
import { openItem } from '#council/sittings/items.actions.ts';
import { moveSitting } from '#council/sittings/sitting.actions.ts';
import { findSitting } from '#council/sittings/sitting.queries.ts';
import { callVote } from '#council/votes/call.actions.ts';
import { closeVote } from '#council/votes/close.actions.ts';
import { exampleId } from '#kit/base/ids.ts';
import type { Visit } from '#kit/http/visit.ts';
import { findCandidature } from '#label/candidature/candidatures/queries.ts';
import { sendNote, settlePledges } from '#label/candidature/council-note/actions.ts';
import { readNoteFacts } from '#label/candidature/council-note/facts.queries.ts';
import { findNote } from '#label/candidature/council-note/queries.ts';
import type { SentNote } from '#label/candidature/council-note/rules.ts';
import { rehearsalNoteId } from '#label/example/council-note.example.ts';
import { readTalk, sentNote } from '#label/parts.tsx';
import { accepted, actingAs, freshKey, required } from './players.example.ts';
import { adoptedResolution, pendingVote } from './progress.queries.ts';
import { applicationId, applicationSlug, applicationSubject } from './rules.ts';

const assemblyId = exampleId('assembly/grenoble-alpes-metropole');

/** Not 2014's, which was unanimous less two abstentions. */
const otherBallots = { against: 6, abstain: 9 } as const;

/** Written now, so that it names the new champions and supporters. Null if the team deleted its note. */
async function sendCouncilNote(visit: Visit): Promise<SentNote | null> {
  const { ctx } = await actingAs(visit, 'territory-lead');
  const note = await findNote(ctx, applicationId, rehearsalNoteId);
  if (!note) return null;
  const facts = await readNoteFacts(ctx, required(await findCandidature(ctx, applicationSlug), 'NOT_FOUND'));
  const papers = { ...sentNote(note, facts), deck: (await readTalk(ctx, note, facts, null)).deck };
  const to = { councilId: assemblyId, papers };
  await accepted(sendNote(ctx, applicationId, { id: note.id, to, once: freshKey(visit) }));
  return papers;
}

export async function openVote(visit: Visit): Promise<null> {
  if (await pendingVote(visit.ctx)) return null;
  const papers = await sendCouncilNote(visit);
  const clerk = await actingAs(visit, 'council-secretariat');
  const slug = await accepted(startRehearsal(clerk.ctx, clerk.viewer, freshKey(visit)));
  const { items } = required(await findSitting(clerk.ctx, slug), 'NOT_FOUND');
  const { id: itemId, rank } = required(
    items.find(({ subject }) => subject === applicationSubject),
    'NOT_FOUND',
  );
  if (papers)
    await addRehearsalPapers(clerk.ctx, { assemblyId, itemId }, { ...papers, subject: applicationSubject });
  const everybody = { slug, whose: { by: 'all' }, kind: 'arrived', once: freshKey(visit) } as const;
  await accepted(notePresence(clerk.ctx, clerk.viewer, everybody));
  const { ctx, viewer } = await actingAs(visit, 'council-president');
  await accepted(moveSitting(ctx, viewer, { slug, event: 'open', once: freshKey(visit) }));
  await accepted(openItem(ctx, viewer, { slug, rank, event: 'open', once: freshKey(visit) }));
  await accepted(callVote(ctx, viewer, { slug, rank, mode: 'public', once: freshKey(visit) }));
  return null;
}

async function announceResult(visit: Visit): Promise<void> {
  const vote = await pendingVote(visit.ctx);
  if (!vote) return;
  const { ctx, viewer } = await actingAs(visit, 'council-president');
  const item = { slug: vote.slug, rank: vote.rank };
  if (vote.state === 'open') {
    await accepted(simulateBallots(ctx, viewer, { ...item, ...otherBallots, once: freshKey(visit) }));
    await accepted(closeVote(ctx, viewer, { ...item, once: freshKey(visit) }));
  }
  await accepted(proclaimVote(ctx, viewer, { ...item, once: freshKey(visit) }));
}

/** The published extract is what enters the dossier. */
async function publishExtract(visit: Visit, slug: string): Promise<void> {
  const { ctx, viewer } = await actingAs(visit, 'council-secretariat');
  const act = required(await readDeliberation(ctx, slug), 'NOT_FOUND');
  if ((await findPublicity(ctx, act.id)).publishedAt !== null) return;
  const author = { author: 'Siège 1 (fictif)', capacity: 'présidence', textVersion: null };
  const publication = { ...author, slug, once: freshKey(visit) };
  await accepted(
    publishAct(ctx, viewer, publication, (one) => prepareExtract({ ...visit, ctx, viewer }, one)),
  );
}

async function confirmPledges(visit: Visit, resolutionId: string): Promise<void> {
  const { ctx, viewer } = await actingAs(visit, 'territory-lead');
  const note = await findNote(ctx, applicationId, rehearsalNoteId);
  if (!note || note.settledAt !== null) return;
  const voted = new Map(note.pledges.map(({ id, amountCents }) => [id, amountCents]));
  const settling = { resolutionId, voted, notVoted: [], once: freshKey(visit) };
  await accepted(settlePledges(ctx, viewer, { candidatureId: applicationId, noteId: note.id }, settling));
}

export async function finishVote(visit: Visit): Promise<null> {
  if (!(await adoptedResolution(visit.ctx))) await announceResult(visit);
  const resolution = await adoptedResolution(visit.ctx);
  if (!resolution) return null;
  await publishExtract(visit, resolution.slug);
  await confirmPledges(visit, resolution.id);
  return null;
}
