import { sha256 } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { ListedCompany } from '#register/public.ts';
import { type Written, writeAct } from '../core/actions.ts';
import { type NewPlan, planMission, withNews } from '../missions/actions.ts';
import type { Teller } from '../missions/news.actions.ts';
import { changeDelegation } from '../missions/writes.ts';

export interface Joining {
  readonly companies: readonly ListedCompany[];
  /** The slug of the mission, unless `plan` gives a new one. */
  readonly mission: string;
  readonly plan: NewPlan | null;
  readonly tell: boolean;
}

/** Adds organisations to a mission, which is announced first if it is new. The caller checks that it is the team's own. */
export async function joinFromTable(ctx: Ctx, sent: Submitted<Joining>, teller: Teller): Written {
  const { companies, mission, plan } = sent.values;
  const planned = plan ? await planMission(ctx, null, { ...sent, values: plan }) : ok({ slug: mission });
  if (!planned.ok) return planned;
  const { slug } = planned.value;
  const joining = companies.map((one) => ({ slug: one.slug, name: one.name, siren: null }));
  return writeAct(
    ctx,
    plan ? sha256(sent.key) : sent.key,
    { event: 'mission.joined', slug },
    withNews(teller, slug, (tx) => changeDelegation(tx, slug, { joining, leaving: [] })),
  );
}
