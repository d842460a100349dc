// Gathers the evidence of each funding line.
import { sql } from 'kysely';
import { agendasOf } from '#council/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { undeliveredAbout } from '#people/public.ts';
import type { Outcome } from '../../model/commitment-standing.rules.ts';
import { isPaidInFull } from '../../model/progress.rules.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { citedResolutions } from '../commitments/resolutions.queries.ts';
import type { DossierCommitment } from '../commitments/status.queries.ts';
import type { PledgeRow, StoredNote } from '../council-note/rules.ts';
import { lineRequests } from '../letters/line.queries.ts';
import { promisesFunding } from '../letters/line.rules.ts';
import { pledgeId } from '../letters/pledge.rules.ts';
import { lettersInForce } from '../letters/queries.ts';
import { requestTopicName } from '../letters/requests/rules.ts';
import { type ConsentRecords, consentOf } from '../letters/supporters/rules.ts';
import type { FundingDraft } from './draft.rules.ts';
import { readReceipts } from './news.queries.ts';
import { amountCorrectedAt } from './origin.queries.ts';
import { type Evidence, type LineState, lineState, type Setback } from './state.rules.ts';

type Reader = Pick<Ctx, 'db'>;

/** A commitment in cash or in kind, with what the team entered for it in the plan. */
type FundingCommitment = DossierCommitment & { readonly line: FundingDraft };

/** `id` is the commitment's. */
type Found = Evidence & { readonly id: string };

function centsOf(amount: string | bigint | null): number | null {
  return amount === null ? null : Number(amount);
}

type Listing = Omit<ConsentRecords, 'isTextPublished'>;

/** By request. */
async function readConsents(ctx: Reader, candidatureId: string): Promise<Map<string, Listing>> {
  const { rows } = await sql<Listing & { id: string }>`
    select id, signatory_lists as "signatoryLists", signatory_hides as "signatoryHides", team_lists as "teamLists"
    from label.letter_invitation where candidature_id = ${candidatureId}`.execute(ctx.db);
  return new Map(rows.map((row) => [row.id, row]));
}

async function fromLetters(ctx: Reader, candidatureId: string): Promise<Found[]> {
  const requests = await lineRequests(ctx, candidatureId);
  const open = [...requests.values()].filter(({ isOpen }) => isOpen);
  const failed = await undeliveredAbout(
    ctx,
    requestTopicName,
    open.map(({ invitationId }) => invitationId),
  );
  const asked = open
    .filter(({ invitationId }) => !failed.has(invitationId))
    .map(({ line, askedAt }): Found => {
      const terms = { kind: line.kind, cents: centsOf(line.amountCents), funders: [line.funder] };
      return { id: line.id, state: 'asked', day: civilDay(askedAt), terms };
    });
  const letters = (await lettersInForce(ctx, candidatureId)).filter(promisesFunding);
  const consents = letters.length > 0 ? await readConsents(ctx, candidatureId) : null;
  const promised = letters.flatMap((letter): Found[] => {
    const { promise, structureName, signedAt } = letter;
    const records = consents?.get(letter.invitationId);
    if (!promise || !records) return [];
    const consent = consentOf({ ...records, isTextPublished: letter.publication === 'published' });
    const line = requests.get(letter.invitationId)?.line;
    const funders = [structureName, line?.funder ?? structureName];
    const terms = { kind: promise.kind, cents: centsOf(promise.amountCents), funders };
    return [{ id: line?.id ?? pledgeId(letter), state: 'promised', day: civilDay(signedAt), terms, consent }];
  });
  return [...asked, ...promised];
}

/** A sitting that is only being prepared is the clerk's alone, so it gives no day. */
async function fromNotes(
  ctx: Reader,
  candidatureId: string,
  commitments: readonly FundingCommitment[],
): Promise<Found[]> {
  const { rows } = await sql<Pick<StoredNote, 'council' | 'councilId' | 'owners'> & { pledges: PledgeRow[] }>`
    select council, council_id as "councilId", coalesce(owners, '[]') as owners, sent -> 'pledges' as pledges
    from label.council_note
    where candidature_id = ${candidatureId} and sent is not null and (settled_at is null or settled_at < sent_at)`.execute(
    ctx.db,
  );
  const agendas = rows.length > 0 ? await agendasOf(ctx, [`label/candidature/${candidatureId}`]) : [];
  const rejected = new Set(commitments.flatMap((one) => (one.reservation === 'rejected' ? one.id : [])));
  return rows.flatMap(({ council, councilId, owners, pledges }) => {
    const plannedAt = agendas
      .map(({ sitting }) => sitting)
      .find(
        ({ organisationId, state }) =>
          organisationId === councilId && state !== 'drafted' && state !== 'cancelled',
      )?.plannedAt;
    const day = plannedAt ? civilDay(plannedAt) : null;
    const funders = [council, ...owners.flatMap(({ name, answer }) => (answer === 'yes' ? name : []))];
    return pledges.flatMap(({ id, kind, amountCents }): Found[] => {
      const terms = { kind, cents: centsOf(amountCents), funders };
      return id && !rejected.has(id) ? [{ id, state: 'toVote', day, terms }] : [];
    });
  });
}

async function fromVotes(
  ctx: Reader,
  candidatureId: string,
  commitments: readonly FundingCommitment[],
): Promise<Found[]> {
  const citing = commitments.filter(({ resolutionId }) => resolutionId);
  if (citing.length === 0) return [];
  const { rows } = await sql<Pick<Candidature, 'id' | 'standing'>>`
    select id, standing from label.candidature where id = ${candidatureId}`.execute(ctx.db);
  const resolutions = rows[0] && (await citedResolutions(ctx, rows[0], citing));
  return citing.flatMap(({ id }): Found[] => {
    const resolution = resolutions?.get(id);
    return resolution && !resolution.changedFrom ? [{ id, state: 'voted', day: resolution.vote.date }] : [];
  });
}

interface Delivered {
  readonly id: string;
  readonly outcome: Outcome;
  readonly day: PartialDate | null;
  readonly isCurrent: boolean;
}

/** The last word on each commitment counts, a delivery before a fulfilment, unless the amount was corrected after it. */
async function readDeliveries(ctx: Reader, ids: readonly string[]): Promise<Delivered[]> {
  const { rows } = await sql<Delivered>`
    select distinct on (commitment_id) commitment_id as id, outcome, day,
      (at < ${amountCorrectedAt(sql`commitment_id`)}) is not true as "isCurrent"
    from (
      select commitment_id, outcome, happened as day, at, 1 as rank, id from label.delivery where outcome <> 'partly_kept'
      union all
      select commitment_id, 'kept', at, added_at, 2, id from evidence.commitment_event where kind = 'fulfilled') as said
    where commitment_id = any(${ids}::uuid[]) order by commitment_id, rank, at desc, said.id desc`.execute(
    ctx.db,
  );
  return rows;
}

/** By the commitment's id. */
export async function fundingStates(
  ctx: Reader,
  candidatureId: string,
  commitments: readonly FundingCommitment[],
): Promise<ReadonlyMap<string, LineState>> {
  if (commitments.length === 0) return new Map();
  const deliveries = await readDeliveries(
    ctx,
    commitments.map(({ id }) => id),
  );
  const broken = new Set(deliveries.flatMap(({ id, outcome }) => (outcome === 'kept' ? [] : id)));
  const receipts = await readReceipts(ctx, candidatureId);
  const found = [
    ...(await fromLetters(ctx, candidatureId)),
    ...(await fromNotes(ctx, candidatureId, commitments)),
    ...(await fromVotes(ctx, candidatureId, commitments)),
    ...commitments.flatMap(({ id, line: { amount } }): Found[] => {
      const own = receipts.get(id);
      return isPaidInFull(own, amount.totalCents) ? [{ id, state: 'paid', day: own?.day ?? null }] : [];
    }),
    ...deliveries.flatMap(({ id, day, isCurrent }): Found[] =>
      isCurrent ? [{ id, state: 'paid', day }] : [],
    ),
  ];
  const evidence = Map.groupBy(found, ({ id }) => id);
  const unlisted = found.filter(({ consent }) => consent && consent !== 'listed');
  const setbackOf = ({ id, reservation }: FundingCommitment): Setback => {
    if (broken.has(id)) return 'broken';
    return reservation === 'rejected' ? 'rejected' : null;
  };
  return new Map(
    commitments.map((one) => [
      one.id,
      lineState(one.line, evidence.get(one.id) ?? [], setbackOf(one), unlisted),
    ]),
  );
}
