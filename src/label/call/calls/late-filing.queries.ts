import { lateUntil } from '#intake/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { CallDoor } from './opening-period.rules.ts';

export function callKey(slug: string): string {
  return `label/call/${slug}`;
}

/** Reopens a closed call for a territory that the office allowed to submit late. */
export async function withLateFiling(
  ctx: Pick<Ctx, 'db'>,
  door: CallDoor,
  { slug, organisationId, at }: { slug: string; organisationId: string | undefined; at: Date },
): Promise<CallDoor> {
  if (door.kind !== 'closed' || organisationId === undefined) return door;
  const until = await lateUntil(ctx, callKey(slug), organisationId, civilDay(at));
  return until === null ? door : { kind: 'open', until };
}
