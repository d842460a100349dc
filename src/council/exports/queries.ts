import type { Ctx } from '#kit/context/ctx.ts';
import { readDeliberation, readDeliberations } from '../deliberations/queries.ts';
import { deliberationSlugOf } from '../model/sitting.rules.ts';
import { readCorrections } from '../sittings/corrections.queries.ts';
import { correctedHeld } from '../sittings/corrections.rules.ts';
import { findHeldSitting } from '../sittings/history.queries.ts';
import type { HeldSitting } from '../sittings/history.rules.ts';
import { type ActRecord, actRecord } from './record.rules.ts';

async function findCorrected(ctx: Pick<Ctx, 'db' | 'now'>, slug: string): Promise<HeldSitting | null> {
  const held = await findHeldSitting(ctx, slug);
  return held && correctedHeld(held, await readCorrections(ctx.db, held.sitting.id));
}

/** A deliberation as every standard reads it, with the sitting it was voted in; null when there is none. */
export async function findAct(
  ctx: Pick<Ctx, 'db' | 'now'>,
  slug: string,
  publicUrl: string,
): Promise<{
  readonly act: ActRecord;
  readonly held: HeldSitting | null;
  readonly organisationId: string;
} | null> {
  const one = await readDeliberation(ctx, slug);
  if (one === null) return null;
  const held = one.sitting === null ? null : await findCorrected(ctx, one.sitting.slug);
  return {
    act: actRecord(one, held?.sitting ?? null, publicUrl),
    held,
    organisationId: one.assembly.organisationId,
  };
}

/** A sitting with the deliberations it made, in the order of its agenda; null when there is none. */
export async function findSittingActs(
  ctx: Pick<Ctx, 'db' | 'now'>,
  slug: string,
  publicUrl: string,
): Promise<{ readonly held: HeldSitting; readonly acts: readonly ActRecord[] } | null> {
  const held = await findCorrected(ctx, slug);
  if (held === null) return null;
  const slugs = held.sitting.items.flatMap((item) => deliberationSlugOf(item) ?? []);
  const all = slugs.length === 0 ? [] : await readDeliberations(ctx, { column: 'slug', value: slugs });
  const acts = slugs.flatMap((each) => all.find((one) => one.slug === each) ?? []);
  return { held, acts: acts.map((one) => actRecord(one, held.sitting, publicUrl)) };
}
