import type { Ctx } from '#kit/context/ctx.ts';
import type { Plan } from '../../model/plan.rules.ts';
import { publicPlan } from '../plan/public.rules.ts';
import { readPlan } from '../plan/queries.ts';
import type { Announcement } from './rules.ts';

/**
 * The copy that was published. Agreements are read as they are today: a post has its holder's name and portrait
 * while the team keeps them, and a funder who may no longer be named is not.
 */
export async function shownPlan(
  ctx: Pick<Ctx, 'db'>,
  { id, content: { plan } }: { readonly id: string; readonly content: Pick<Announcement, 'plan'> },
): Promise<Plan | null> {
  if (!plan) return null;
  const today = await readPlan(ctx, id);
  const named = new Set(today.funding.filter((line) => line.isNamedInPublic).map((line) => line.id));
  const posts = plan.posts.map((post) => {
    const held = post.isFilled ? today.posts.find((one) => one.id === post.id) : undefined;
    return { ...post, name: held?.name ?? null, portrait: held?.portrait ?? null };
  });
  const funding = plan.funding.map((line) => ({ ...line, isNamedInPublic: named.has(line.id) }));
  return publicPlan({ ...plan, posts, funding });
}
