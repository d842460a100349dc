import type { Ctx } from '#kit/context/ctx.ts';
import { findScope } from '#people/public.ts';
import { listDuplicates } from '#register/public.ts';
import type { Owner } from '../core/cohort.rules.ts';

/** The names of each unsettled pair that has one of these companies. A territory's duplicates are for its own team only. */
export async function likelyDuplicates(ctx: Ctx, owner: Owner, ids: readonly string[]): Promise<string[]> {
  const territory = owner.kind === 'territory' ? await findScope(ctx, 'territory', owner.id) : null;
  if (!territory) return [];
  const { open, later } = (await listDuplicates({ ...ctx, territory })).byVerdict;
  const selected = new Set(ids);
  return [...open, ...later]
    .filter(({ a, b }) => selected.has(a.id) || selected.has(b.id))
    .map(({ a, b }) => `${a.name} / ${b.name}`);
}
