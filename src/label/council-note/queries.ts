import { sql } from 'kysely';
import {
  amendmentsOf,
  type CitedDeliberation,
  citedDeliberations,
  deliberationsOf,
  listAssemblies,
  type SentPapers,
} from '#council/public.ts';
import { commitmentsOf } from '#evidence/public.ts';
import { isId } from '#kit/base/ids.ts';
import { isOffered } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { isSameOrganisation } from '#register/public.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { resembles } from '../letters/pledge.rules.ts';
import { readSupporters } from '../letters/supporters/queries.ts';
import { mayAddCommitment } from '../model/support-window.rules.ts';
import {
  type CouncilNote,
  commitmentOf,
  pledgeKey,
  type SentNote,
  type UncountedPledge,
  uncountedPledges,
} from './rules.ts';
import { namesIn, withoutWithheldNames } from './supporters.rules.ts';

type Reader = Pick<Ctx, 'db'>;

export async function councilNotes(ctx: Reader, candidatureId: string): Promise<CouncilNote[]> {
  const { rows } = await sql<CouncilNote>`
    select id, council, project, pledges, council_id as "councilId", sent, sent_at as "sentAt", settled_at as "settledAt"
    from label.council_note where candidature_id = ${candidatureId} order by council`.execute(ctx.db);
  return rows;
}

export interface Council {
  readonly id: string;
  readonly name: string;
}

/** The councils that hold their meetings on this site. A jury's committee is not one. */
export async function hostedCouncils(ctx: Ctx): Promise<Council[]> {
  if (!isOffered(ctx, { path: '/conseil/seances' })) return [];
  return (await listAssemblies(ctx)).filter((one) => one.openTo === 'everybody');
}

/** All that a clerk reads of a dossier. */
export async function papersSentTo(ctx: Ctx, councilId: string): Promise<SentPapers[]> {
  const { rows } = await sql<{ sent: SentNote; id: string; sender: string; at: Date }>`
    select n.sent, c.id, c.carrier as sender, n.sent_at as at
    from label.council_note as n join label.candidature as c on c.id = n.candidature_id
    where n.council_id = ${councilId} and c.state not in ('abandoned', 'closed') order by n.sent_at`.execute(
    ctx.db,
  );
  const papers: SentPapers[] = [];
  for (const { sent, id, sender, at } of rows) {
    const note = withoutWithheldNames(sent.note, await readSupporters(ctx, id));
    papers.push({ title: sent.title, note, text: sent.text, subject: `label/candidature/${id}`, sender, at });
  }
  return papers;
}

/** The supporters that an agenda item's note names, and that no longer agree to it. */
export async function withheldSupporters(ctx: Ctx, subject: string, note: string): Promise<string[]> {
  const id = subject.replace('label/candidature/', '');
  return isId(id) ? namesIn(note, await readSupporters(ctx, id)).withheld : [];
}

export interface NoteVote {
  readonly note: CouncilNote;
  /** The latest vote of its council, or else one that no other note accounts for. */
  readonly vote: CitedDeliberation | null;
  readonly isOwnVote: boolean;
  /** Empty until a vote is adopted. `isCertain`: nothing says that it was changed or is counted already. */
  readonly uncounted: readonly (UncountedPledge & { readonly isCertain: boolean })[];
}

export async function notesWithVotes(ctx: Reader, candidature: Candidature): Promise<NoteVote[]> {
  const notes = await councilNotes(ctx, candidature.id);
  if (notes.length === 0) return [];
  const subject = `label/candidature/${candidature.id}`;
  const votes = (await citedDeliberations(ctx, subject)).filter(
    ({ standing }) => standing !== 'rehearsal' || candidature.standing === 'rehearsal',
  );
  if (votes.length === 0) return notes.map((note) => ({ note, vote: null, isOwnVote: false, uncounted: [] }));
  const hosts = new Map(
    (await deliberationsOf(ctx, subject)).map((one) => [one.id, one.assembly.organisationId]),
  );
  const isOf = (note: CouncilNote, vote: CitedDeliberation): boolean =>
    hosts.get(vote.id) === note.councilId || isSameOrganisation(note.council, vote.assembly.name);
  const unclaimed = votes.find((vote) => !notes.some((note) => isOf(note, vote)));
  const commitments = await commitmentsOf(ctx, subject);
  const all: NoteVote[] = [];
  for (const note of notes) {
    const own = votes.find((one) => isOf(note, one));
    const vote = own ?? unclaimed ?? null;
    const isAsProposed = own !== undefined && (await amendmentsOf(ctx, own.id)).length === 0;
    const proposed = new Set((note.sent ?? note).pledges.map(pledgeKey));
    const isAdopted = vote?.outcome === 'adopted' && mayAddCommitment(candidature);
    // Once settled, a commitment that differs from its pledge is what the council voted.
    const uncounted = (isAdopted ? uncountedPledges(note, commitments) : [])
      .filter(({ replaces }) => !replaces || note.settledAt === null)
      .map((one) => {
        const draft = commitmentOf(one.pledge, note.council);
        const mayBeCounted = !one.replaces && commitments.some((each) => resembles(draft, each));
        const isUnchanged = isAsProposed && proposed.has(pledgeKey(one.pledge));
        return { ...one, isCertain: isUnchanged && !mayBeCounted && note.settledAt === null };
      });
    all.push({ note, vote, isOwnVote: own !== undefined, uncounted });
  }
  return all;
}

/** The notes whose pledges wait for the team to say that they were voted. */
export async function unsettledNotes(ctx: Reader, candidature: Candidature): Promise<CouncilNote[]> {
  return (await notesWithVotes(ctx, candidature))
    .filter(({ note, uncounted }) => uncounted.length > 0 && note.settledAt === null)
    .map(({ note }) => note);
}

/** The slugs of a territory's dossiers that may have such a note. */
export async function dossiersWithPledges(ctx: Reader, organisationId: string): Promise<string[]> {
  const { rows } = await sql<{ slug: string }>`
    select distinct c.slug from label.council_note as n join label.candidature as c on c.id = n.candidature_id
    where c.organisation_id = ${organisationId} and n.settled_at is null and n.pledges <> '[]'`.execute(
    ctx.db,
  );
  return rows.map(({ slug }) => slug);
}
