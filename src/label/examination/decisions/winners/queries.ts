import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import {
  type Candidature,
  candidatureOf,
  selectCandidatures,
} from '../../../candidature/candidatures/queries.ts';
import { givesLabel } from '../grants.rules.ts';

export interface Winner extends Pick<Candidature, 'slug' | 'title' | 'carrier'> {
  /** The label granted, where the call has several. */
  readonly label: Said | null;
  readonly signedAt: Date;
}

export interface CallWinners {
  readonly slug: string;
  readonly name: Said;
  /** By label, in the order of the call, then by title. */
  readonly winners: readonly Winner[];
  /** How many applications have the committee's opinion, and wait for their decision. */
  readonly undecided: number;
}

const signedAt = sql<Date | null>`(select max(act.at) from label.decision
  join label.decision_act as act on act.decision_id = decision.id
  join label.decision_text as signed on signed.decision_id = decision.id and signed.version = act.version
  where decision.candidature_id = candidature.id and signed.outcome = 'labelled')`;

function labelOrder({ call, grantedLabel }: Candidature): number {
  return call.content.variants.findIndex(({ key }) => key === grantedLabel?.key);
}

/** The calls that have granted a label by a signed decision. Rehearsals, suspended or withdrawn labels, and what is no label are left out. */
export async function callWinners(ctx: Pick<Ctx, 'db'>): Promise<CallWinners[]> {
  const rows = await selectCandidatures(ctx)
    .select(signedAt.as('signed_at'))
    .where('candidature.standing', '=', 'real')
    .where('candidature.state', 'in', ['advised', 'labelled_trial', 'in_audit', 'confirmed'])
    .execute();
  const all = rows
    .map((row) => ({ ...candidatureOf(row), signedAt: row.signed_at }))
    .filter(
      ({ state, call, grantedLabel, variant }) =>
        state === 'advised' || givesLabel(call.content.variants, grantedLabel?.key ?? variant),
    )
    .sort((a, b) => labelOrder(a) - labelOrder(b) || a.title.fr.localeCompare(b.title.fr, 'fr'));
  return [...Map.groupBy(all, (one) => one.call.slug).values()].flatMap((same) => {
    const winners = same.flatMap(({ slug, title, carrier, grantedLabel, signedAt, state }) =>
      signedAt && state !== 'advised'
        ? { slug, title, carrier, signedAt, label: grantedLabel?.name ?? null }
        : [],
    );
    const [latest] = same.map((one) => one.call).sort((a, b) => b.version - a.version);
    if (!latest || winners.length === 0) return [];
    return {
      slug: latest.slug,
      name: latest.name,
      winners,
      undecided: same.filter((one) => one.state === 'advised').length,
    };
  });
}
