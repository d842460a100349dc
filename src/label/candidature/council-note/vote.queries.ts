import { sql } from 'kysely';
import { amendmentsOf, type CitedDeliberation, deliberationsOf, resolutionsOf } from '#council/public.ts';
import { commitmentsOf } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { isSameOrganisation } from '#register/public.ts';
import { mayAddCommitment } from '../../model/support-window.rules.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { dossierVotes } from '../commitments/resolutions.queries.ts';
import { compareRow } from './matching.rules.ts';
import { councilNotes } from './queries.ts';
import { isRequest } from './requests.rules.ts';
import { type CouncilNote, type Pledge, rowOf, termsOf } from './rules.ts';

type Reader = Pick<Ctx, 'db'>;

export interface NoteVote {
  readonly note: CouncilNote;
  /** The latest vote of its council, or else one that no other note accounts for. */
  readonly vote: CitedDeliberation | null;
  readonly isOwnVote: boolean;
  /** The pledges that may be confirmed as voted. Empty until a vote is adopted. */
  readonly unconfirmed: readonly Pledge[];
  /** Those of them that the council read as they stand, and did not amend. */
  readonly certain: readonly Pledge[];
  /** Those that were confirmed, and changed afterwards. */
  readonly changed: readonly Pledge[];
  /** Those that the dossier counts although the council did not vote them. */
  readonly notVoted: readonly Pledge[];
}

function wasProposed({ sent, written, pledges }: CouncilNote, pledge: Pledge): boolean {
  const row = rowOf(pledge);
  const mayBeCounted =
    !pledge.recorded && pledges.some((one) => one.recorded && compareRow(row, one) !== 'different');
  return !mayBeCounted && (sent ?? written).pledges.some((one) => termsOf(one) === termsOf(row));
}

export async function notesWithVotes(ctx: Reader, candidature: Candidature): Promise<NoteVote[]> {
  const notes = await councilNotes(ctx, candidature.id);
  const votes = notes.length > 0 ? await dossierVotes(ctx, candidature) : [];
  if (votes.length === 0)
    return notes.map((note) => ({
      note,
      vote: null,
      isOwnVote: false,
      unconfirmed: [],
      certain: [],
      changed: [],
      notVoted: [],
    }));
  const subject = `label/candidature/${candidature.id}`;
  const hosts = new Map(
    (await deliberationsOf(ctx, subject)).map((one) => [one.id, one.assembly.organisationId]),
  );
  const commitments = await commitmentsOf(ctx, subject);
  const cited = new Map(commitments.map((one) => [one.id, one.resolutionId]));
  const resolutions = resolutionsOf(commitments, votes);
  const isCitedBy = (note: CouncilNote, vote: CitedDeliberation): boolean =>
    note.pledges.some(({ id }) => cited.get(id) === vote.id);
  const isOf = (note: CouncilNote, vote: CitedDeliberation): boolean =>
    hosts.get(vote.id) === note.councilId ||
    isSameOrganisation(note.council, vote.assembly.name) ||
    isCitedBy(note, vote);
  const unclaimed = votes.find((vote) => !notes.some((note) => isOf(note, vote)));
  const all: NoteVote[] = [];
  for (const note of notes) {
    const own = votes.find((one) => isOf(note, one));
    const vote = own ?? unclaimed ?? null;
    const isOpen = note.settledAt === null;
    const changed = note.pledges.filter(({ id }) => resolutions.get(id)?.changedFrom);
    // Once settled, a commitment that differs from its request is what the council voted.
    const waiting = note.pledges.filter((one) =>
      one.recorded && isRequest(one)
        ? isOpen
        : !resolutions.get(one.id)?.isConfirmed || changed.includes(one),
    );
    const unconfirmed = vote?.outcome === 'adopted' && mayAddCommitment(candidature) ? waiting : [];
    const isAsProposed =
      own && isOpen && !isCitedBy(note, own) && (await amendmentsOf(ctx, own.id)).length === 0;
    const isRefused = ({ id }: Pledge): boolean =>
      cited.has(id) &&
      !resolutions.has(id) &&
      (own?.outcome === 'rejected' || (!isOpen && cited.get(id) !== undefined));
    all.push({
      note,
      vote,
      isOwnVote: own !== undefined,
      unconfirmed,
      changed,
      certain: isAsProposed ? unconfirmed.filter((one) => wasProposed(note, one)) : [],
      notVoted: note.pledges.filter(isRefused),
    });
  }
  return all;
}

/** Its pledges wait for the team to say that they were voted. */
export function isUnsettled({ note, unconfirmed }: NoteVote): boolean {
  return unconfirmed.length > 0 && note.settledAt === null;
}

/** The slugs of a territory's dossiers that may have such a note. */
export async function dossiersWithOpenNotes(ctx: Reader, organisationId: string): Promise<string[]> {
  const { rows } = await sql<{ slug: string }>`
    select distinct c.slug from label.council_note as n join label.candidature as c on c.id = n.candidature_id
    where c.organisation_id = ${organisationId} and n.settled_at is null`.execute(ctx.db);
  return rows.map(({ slug }) => slug);
}
