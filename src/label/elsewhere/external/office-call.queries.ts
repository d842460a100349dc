import type { Ctx } from '#kit/context/ctx.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type CallDates, callDoor } from '../../call/calls/opening-period.rules.ts';
import { listCalls } from '../../call/calls/queries.ts';
import { type LabelCalls, labelCallsOf, type OfficeCall, readLabelCalls } from './office-call.rules.ts';

function isCurrent(call: CallDates, at: Date): boolean {
  return ['open', 'to_come'].includes(callDoor(call, at).kind);
}

/** On the office's site. */
export async function publishedLabelCalls(ctx: Pick<Ctx, 'db' | 'now'>): Promise<LabelCalls> {
  return labelCallsOf((await listCalls(ctx)).filter((call) => isCurrent(call, ctx.now())));
}

/** On a territory's site, from the last reading of the office that it follows. */
export async function officeCalls({ ctx, site }: Visit, organisationId: string): Promise<OfficeCall[]> {
  const followed = await site.officeLabelCalls?.(ctx, organisationId);
  const calls = followed ? readLabelCalls(followed.office, followed.calls) : [];
  return calls.filter((call) => isCurrent(call, ctx.now()));
}
