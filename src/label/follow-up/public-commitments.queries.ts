import { sql } from 'kysely';
import { type Commitment, type CommitmentProgress, cachedCommitments } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type CommitmentStanding, commitmentStanding, outcomes } from '../model/commitment-standing.rules.ts';
import type { Delivery } from './commitment-facts.rules.ts';
import { commitmentOn, followedOf, hadHappened, hasFinding } from './progress.rules.ts';
import { readFollowUp } from './queries.ts';

export interface PublicCommitment extends CommitmentProgress, Pick<Commitment, 'kind' | 'amountCents'> {
  /** The slug of its application, on the office's site. */
  readonly application: string;
  readonly standing: CommitmentStanding;
  /** The outcome is the territory's own statement, read on its site. */
  readonly isReported: boolean;
  /** What was delivered, and its page. Both are null on a territory's own site, where they are private. */
  readonly said: Commitment['wording'] | null;
  readonly path: string | null;
}

type Noted = Pick<Delivery, 'commitmentId' | 'outcome' | 'happened' | 'said'>;

function publicCommitment(
  application: string,
  stored: Commitment,
  noted: readonly Noted[],
  day: string,
): PublicCommitment {
  const commitment = commitmentOn(stored, day);
  const deliveries = noted.filter((one) => hadHappened(one.happened, day));
  const followed = followedOf(commitment, deliveries);
  const standing = commitmentStanding(followed, day);
  const outcome = outcomes.find((one) => one === standing) ?? null;
  const said = deliveries.at(-1)?.said;
  const { id, wording, owner, kind, now } = commitment;
  return {
    application,
    id,
    wording,
    owner,
    kind,
    amountCents: now.amountCents,
    due: followed.due,
    isPostponed: followed.due !== followed.firstDue,
    standing,
    outcome,
    happened: followed.outcomes.findLast((one) => one.outcome === outcome)?.happened ?? now.fulfilledAt,
    isReported: outcome !== null && !hasFinding(commitment, deliveries),
    said: said
      ? { fr: said, en: null }
      : (commitment.events.findLast((one) => one.kind === 'fulfilled')?.words ?? null),
    path: `/candidatures/${application}/suivi#engagement-${id}`,
  };
}

/** Every application's published commitments as they stood on a day, by its slug. */
export async function publicCommitments(
  ctx: Pick<Ctx, 'db'>,
  day: string,
): Promise<Map<string, PublicCommitment[]>> {
  const applications = await sql<{ id: string; slug: string }>`
    select id, slug from label.candidature where known_from <> 'never' and standing <> 'rehearsal'`.execute(
    ctx.db,
  );
  const slugs = new Map(applications.rows.map(({ id, slug }) => [`label/candidature/${id}`, slug]));
  const { rows } = await sql<Noted>`
    select commitment_id as "commitmentId", outcome, happened, said from label.delivery order by at, id`.execute(
    ctx.db,
  );
  const deliveries = Map.groupBy(rows, (one) => one.commitmentId);
  const commitments = (await cachedCommitments(ctx)).flatMap((one) => {
    const slug = slugs.get(one.subject);
    return slug && hadHappened(one.asOf, day)
      ? publicCommitment(slug, one, deliveries.get(one.id) ?? [], day)
      : [];
  });
  return Map.groupBy(commitments, (one) => one.application);
}

/** On a territory's own site: the commitments of its label whose progress its lead has agreed to publish. */
export async function sharedCommitments(
  ctx: Pick<Ctx, 'db' | 'now'>,
  territoryId: string,
  day: string,
): Promise<PublicCommitment[]> {
  const { rows } = await sql<{ id: string; slug: string; shared: string[] }>`
    select c.id, x.office_slug as slug, x.shared_commitments as shared
    from label.external_call as x join label.candidature as c on c.id = x.candidature_id
    where c.organisation_id = ${territoryId} and x.decision = 'awarded' and x.office_record is not null
      and x.shared_commitments is not null
    order by c.added_at, c.id`.execute(ctx.db);
  const commitments: PublicCommitment[] = [];
  for (const { id, slug, shared } of rows)
    for (const { commitment, deliveries } of await readFollowUp(ctx, id, true))
      if (shared.includes(commitment.id))
        commitments.push({ ...publicCommitment(slug, commitment, deliveries, day), said: null, path: null });
  return commitments;
}
