import { sql } from 'kysely';
import { type Commitment, cachedCommitments, commitmentOnlyEvents } from '#evidence/public.ts';
import { cached } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { isExampleLabel, isStoryLabel } from '../../candidature/candidatures/example-label.queries.ts';
import { grantedRenewals } from '../../candidature/commitments/label-commitments.queries.ts';
import type { OfficeCommitment } from '../../model/office-application.rules.ts';
import { withPayments } from './payments.queries.ts';
import { hadHappened } from './progress.rules.ts';
import {
  type Noted,
  type PublicCommitment,
  publicCommitment,
  toOfficeCommitment,
} from './public-commitment.rules.ts';

interface Published {
  /** Of its application, or of the label that its application renewed. */
  readonly slug: string;
  readonly commitment: Commitment;
  readonly noted: readonly Noted[];
}

/** Both by journal subject. */
const cachedApplications = cached({
  dependsOn: ['label', 'evidence'],
  ignoredEvents: commitmentOnlyEvents,
  load: async (ctx: Pick<Ctx, 'db'>) => {
    const { rows } = await sql<{ id: string; slug: string }>`
      select id, slug from label.candidature as c
      where known_from <> 'never'
        and (standing <> 'rehearsal' or ${isExampleLabel('c')} or ${isStoryLabel('c')})`.execute(ctx.db);
    return {
      slugs: new Map(rows.map(({ id, slug }) => [`label/candidature/${id}`, slug])),
      renewals: new Map((await grantedRenewals(ctx)).map((one) => [`label/candidature/${one.id}`, one])),
    };
  },
});

/** A renewal's commitments date from the day on which it was granted. */
async function readPublished(ctx: Pick<Ctx, 'db'>): Promise<Published[]> {
  const { slugs, renewals } = await cachedApplications(ctx);
  const { rows } = await sql<Noted & { commitmentId: string }>`
    select commitment_id as "commitmentId", outcome, happened, said from label.delivery order by at, id`.execute(
    ctx.db,
  );
  const deliveries = Map.groupBy(rows, (one) => one.commitmentId);
  return (await withPayments(ctx, await cachedCommitments(ctx))).flatMap((one) => {
    const renewal = renewals.get(one.subject);
    const slug = slugs.get(renewal ? `label/candidature/${renewal.labelId}` : one.subject);
    const commitment = renewal ? { ...one, asOf: civilDay(renewal.grantedAt) } : one;
    return slug ? { slug, commitment, noted: deliveries.get(one.id) ?? [] } : [];
  });
}

/** Every application's published commitments as they stood on a day, by its slug. */
export async function publicCommitments(
  ctx: Pick<Ctx, 'db'>,
  day: string,
): Promise<Map<string, PublicCommitment[]>> {
  const commitments = (await readPublished(ctx))
    .filter(({ commitment }) => hadHappened(commitment.asOf, day))
    .map(({ slug, commitment, noted }) => publicCommitment(slug, commitment, noted, day));
  return Map.groupBy(commitments, (one) => one.application);
}

/** The same commitments, as the office sends them to the territories' own sites. */
export async function officeCommitments(ctx: Pick<Ctx, 'db'>): Promise<Map<string, OfficeCommitment[]>> {
  const bySlug = Map.groupBy(await readPublished(ctx), (one) => one.slug);
  return new Map(
    [...bySlug].map(([slug, own]) => [slug, own.map((one) => toOfficeCommitment(one.commitment, one.noted))]),
  );
}
