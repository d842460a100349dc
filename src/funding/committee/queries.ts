import { sql } from 'kysely';
import {
  agendasOf,
  amendmentsOf,
  deliberationsOf,
  failedRecount,
  findCommittee,
  type OnAgenda,
  ownBallots,
  quorumOf,
  whoSat,
} from '#council/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Role } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { invitedTeam, teamBetween } from '#people/public.ts';
import { applicationsById, ownApplications } from '../applications/queries.ts';
import { awaitingDecision, partiesOf } from '../model/amendment.rules.ts';
import type { Application, CitedVote, Proposal } from '../model/application.rules.ts';
import { isOpenTo, stateOf } from '../model/application-state.rules.ts';
import { minutesPath, proposalSubject, unnamedCapacity, voidVotes } from '../model/committee.rules.ts';
import { type Envelope, managerOn } from '../model/envelope.rules.ts';
import { type Ballots, type Naming, namedAt, recount } from '../model/recount.rules.ts';
import { isInterested } from '../model/rights.rules.ts';
import type { FundingTables } from '../model/tables.ts';
import type { CommitteeTables } from './tables.ts';

type Db = Pick<Ctx, 'db'>;
export type InvestmentCommittee = NonNullable<Awaited<ReturnType<typeof committeeOf>>>;

/** The envelope's committee, the terms put before it and their places on its agendas; null until it is constituted. */
export async function committeeOf(ctx: Db, envelope: Envelope) {
  const db = ctx.db.withTables<CommitteeTables>();
  const its = ['envelope_id', '=', envelope.id] as const;
  const row = await db
    .selectFrom('funding.committee')
    .selectAll()
    .where(...its)
    .executeTakeFirst();
  if (!row) return null;
  const { rows: namings } = await sql<Naming>`
    select person_id as "personId", term, capacity, presides, member.act, named_at as "namedAt",
      revoked_at as "revokedAt", revocation.act as "revokingAct"
    from funding.committee_member as member
    left join funding.committee_revocation as revocation using (envelope_id, person_id, term)
    where envelope_id = ${envelope.id} order by named_at, term, presides desc, capacity, person_id`.execute(
    ctx.db,
  );
  const referrals = await db
    .selectFrom('funding.referral')
    .selectAll()
    .where(...its)
    .execute();
  const questions = new Map(referrals.map((one) => [proposalSubject(one.proposal_id), one]));
  const agendas = await agendasOf(ctx, [...questions.keys()]);
  return {
    organisationId: row.organisation_id,
    act: row.act,
    day: row.on_day,
    namings,
    questions,
    agendas: agendas.filter(
      ({ sitting }) => sitting.organisationId === row.organisation_id && sitting.state !== 'cancelled',
    ),
  };
}

/** Its assembly with those who sat at that moment, each in their capacity, then the named who had no seat. */
export async function assemblyAt({ db }: Db, { organisationId, namings }: InvestmentCommittee, at: Date) {
  const assembly = present(
    await findCommittee({ db, now: () => at }, organisationId),
    'a committee is an assembly',
  );
  const named = new Map(namedAt(namings, at).map((one) => [one.personId, one]));
  const seated = assembly.members.map((one) => one.personId);
  const members = [...new Set([...seated, ...named.keys()])].map((personId) => ({
    ...(named.get(personId) ?? { personId, capacity: unnamedCapacity, act: null, presides: false }),
    isSeated: seated.includes(personId),
  }));
  return { ...assembly, members };
}

/** The sitting being prepared, to which files can still be added. */
export function draftOf(committee: InvestmentCommittee | null) {
  return committee?.agendas.find((one) => one.sitting.state === 'drafted')?.sitting ?? null;
}

/** This committee's last vote on these terms, as they were referred: the secretariat may add to the note, not rewrite it. */
export async function lastVote(ctx: Db, committee: InvestmentCommittee, file: Application) {
  const { organisationId, questions, agendas } = committee;
  const subject = proposalSubject(file.proposal?.id ?? '');
  const asked = questions.get(subject);
  if (!asked) return null;
  const folded = (text: string | null) => (text ?? '').replace(/\s+/g, ' ');
  const all = await deliberationsOf(ctx, subject, { organisationId, personId: null });
  const votes = all.flatMap(({ id, sitting, object, outcome, wording, versions: [first] }) => {
    const place = agendas.find((one) => one.sitting.slug === sitting?.slug && one.rank === sitting.rank);
    const counts =
      place?.state === 'voted' &&
      object === asked.question &&
      folded(place.note).includes(folded(asked.note));
    return counts && first ? [{ id, outcome, wording, at: first.at, place }] : [];
  });
  const last = votes.toSorted((a, b) => a.at.getTime() - b.at.getTime()).at(-1);
  if (!last) return null;
  const failed = last.outcome === 'not_adopted' && (await failedRecount(ctx, last.id));
  if (last.outcome !== 'adopted' && !failed) return { ...last, outcome: 'rejected' as const };
  // An award judged its vote once and for all: a mandate backdated since does not undo it.
  const flaw = file.decision?.vote
    ? null
    : await flawOf(ctx, committee, file, { ...last, ballots: await ownBallots(ctx, last.id) });
  if (flaw || failed) return { ...last, outcome: 'void', flaw: flaw ?? 'VOTE_SHORT' } as const;
  // Adopted with an amendment, they are other terms than those that would be awarded.
  const isAmended = (await amendmentsOf(ctx, last.id)).some((one) => one.outcome === 'adopted');
  return { ...last, outcome: isAmended ? 'amended' : 'approved' } as const;
}

/** Why an adoption approves nothing: the manager's secretariat keeps the seats and the room, and interests arise after the referral. */
export async function flawOf(
  ctx: Db,
  committee: InvestmentCommittee,
  file: Application,
  { ballots: cast, at, place }: { ballots: Ballots; at: Date; place: OnAgenda },
) {
  const { personIds, openedAt } = await whoSat(ctx, place.sitting.id);
  const holders = async (organisationId: string, role?: Role) =>
    (await teamBetween(ctx, organisationId, civilDay(openedAt ?? at), civilDay(at)))
      .filter((one) => !role || one.role === role)
      .map((one) => one.personId);
  const sat = [...personIds, ...(await holders(committee.organisationId, 'council_president'))];
  const manager = managerOn(file.call.envelope, civilDay(at));
  const managers = manager ? await holders(manager.organisationId, 'fund_manager') : [];
  // An act of the same instant comes after the vote.
  const named = namedAt(committee.namings, new Date(at.getTime() - 1));
  const wasNamed = (id: string) => named.some((one) => one.personId === id);
  if (sat.some((id) => !wasNamed(id) || managers.includes(id))) return 'VOTE_INTRUDED';
  const { members, quorum, castingVote } = await assemblyAt(ctx, committee, at);
  const inside = [...sat, ...members.filter((one) => one.isSeated).map((one) => one.personId)];
  const teams = await Promise.all(partiesOf(file).map((id) => holders(id)));
  const interested = teams.flat().filter((id) => inside.includes(id));
  if (interested.some((id) => !place.keptOut.includes(id))) return 'VOTE_INTERESTED';
  const ballots = new Map(cast);
  for (const id of interested) ballots.delete(id);
  const { required } = quorumOf({ inOffice: named.length, present: ballots.size, rule: quorum });
  return recount(named, ballots, { required, castingVote });
}

/** Seated and not named, with their address: the secretariat typed the name, the address is what signs in. */
export async function unnamedMembers(ctx: Pick<Ctx, 'db' | 'now'>, committee: InvestmentCommittee) {
  const team = await invitedTeam(ctx, committee.organisationId);
  const { members } = await assemblyAt(ctx, committee, ctx.now());
  const unnamed = members.filter((one) => one.act === null);
  return unnamed.flatMap(({ personId }) => team.find((one) => one.personId === personId) ?? []);
}

export interface CommitteeFile extends Application {
  readonly proposal: Proposal;
  /** `waiting` again after a sitting that did not vote, or whose vote is void: `wording` then says why. */
  readonly hearing: 'waiting' | 'scheduled' | 'approved' | 'amended' | 'rejected';
  readonly wording: Said | null;
}

/** The applications that wait for a vote or had one, save those in which this reader has an interest. */
export async function committeeFiles(
  hand: ActionContext,
  envelope: Envelope,
  committee: InvestmentCommittee,
): Promise<CommitteeFile[]> {
  const files: CommitteeFile[] = [];
  for (const application of (await ownApplications(hand)).map(awaitingDecision)) {
    const { call, proposal, decision } = application;
    if (!proposal || call.envelope.id !== envelope.id || !call.rules.demands.includes('committee')) continue;
    const places = committee.agendas.filter((one) => one.subject === proposalSubject(proposal.id));
    if (isInterested(hand, application) || isKeptOut(hand, places)) continue;
    const vote = await lastVote(hand.ctx, committee, application);
    const file = { ...application, proposal, wording: vote?.wording ?? null };
    const hearing = places.some(isToCome) ? 'scheduled' : 'waiting';
    if (vote?.outcome === 'void') {
      if (!decision) files.push({ ...file, hearing, wording: voidVotes[vote.flaw] });
    } else if (vote) files.push({ ...file, hearing: vote.outcome });
    else if (!decision) files.push({ ...file, hearing });
  }
  return files;
}

/** A member who also oversees the books learns here no more than in the room. */
export function isKeptOut({ viewer }: ActionContext, places: readonly OnAgenda[]): boolean {
  return places.some((one) => one.keptOut.includes(viewer.personId ?? ''));
}

export function isToCome({ sitting, state }: OnAgenda): boolean {
  return sitting.state !== 'closed' && ['scheduled', 'under_discussion', 'voting'].includes(state);
}

/** An application of this person's own team on which the envelope's committee has yet to be heard. */
export async function ownPendingApplication(
  hand: ActionContext,
  envelope: Envelope,
): Promise<Application | undefined> {
  return (await ownApplications(hand)).find(
    (one) =>
      one.call.envelope.id === envelope.id &&
      one.call.rules.demands.includes('committee') &&
      !awaitingDecision(one).decision &&
      isInterested(hand, one),
  );
}

/** Whether the committee comes next. A rejected application goes back to its manager; a draft amendment waits until it is approved. */
export async function awaitsCommittee(ctx: Db, application: Application): Promise<boolean> {
  const { call } = application;
  const isAmended = isOpenTo(application, 'approveAmendment');
  if (!call.rules.demands.includes('committee')) return false;
  if (!isAmended && stateOf(application) !== 'proposed') return false;
  const committee = await committeeOf(ctx, call.envelope);
  const vote = committee && (await lastVote(ctx, committee, awaitingDecision(application)));
  return isAmended ? vote?.outcome !== 'approved' : !vote || vote.outcome === 'void';
}

/** The vote by which the envelope's committee approved the terms now proposed; without one, `read` is told why. */
export async function favourableVote(
  ctx: Pick<Ctx, 'db'>,
  application: Application,
  read: { object(field: null, code: 'NO_VOTE' | keyof typeof voidVotes): void },
): Promise<CitedVote | null> {
  const { call } = application;
  const committee = await committeeOf(ctx, call.envelope);
  const vote = committee && (await lastVote(ctx, committee, application));
  if (!committee || vote?.outcome !== 'approved') {
    read.object(null, vote?.outcome === 'void' ? vote.flaw : 'NO_VOTE');
    return null;
  }
  const { name, members } = await assemblyAt(ctx, committee, vote.at);
  return {
    committee: name,
    day: civilDay(vote.at),
    wording: vote.wording,
    capacities: members.filter((one) => one.act !== null).map((one) => one.capacity),
    minutesPath: minutesPath(call.envelope, vote.place.sitting.id),
  };
}

/** Why an adoption about to be proclaimed would approve no terms. Null for a valid vote, and for any other subject. */
export async function whyVoteApprovesNothing(
  ctx: Pick<Ctx, 'db'>,
  vote: {
    readonly subject: string;
    readonly sittingId: string;
    readonly at: Date;
    readonly ballots: Ballots;
  },
): Promise<Said | null> {
  const id = vote.subject.slice(proposalSubject('').length);
  if (vote.subject !== proposalSubject(id) || !isId(id)) return null;
  const rows = await ctx.db
    .withTables<FundingTables>()
    .selectFrom('funding.proposal')
    .select('application_id')
    .where('id', '=', id)
    .execute();
  const [application] = await applicationsById(
    ctx,
    rows.map((one) => one.application_id),
  );
  const committee = application && (await committeeOf(ctx, application.call.envelope));
  const place = committee?.agendas.find(
    (one) => one.subject === vote.subject && one.sitting.id === vote.sittingId,
  );
  if (!application || !committee || !place) return null;
  const flaw = await flawOf(ctx, committee, application, { ...vote, place });
  return flaw && voidVotes[flaw];
}
