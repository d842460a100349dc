import { sql } from 'kysely';
import { type ClosingDraft, closesSoon, draftKey } from '#intake/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { MailTopic } from '#kit/context/mail-topic.ts';
import { applyPath, callPath, callSubject, officeOf, phaseOf } from '../calls/call.rules.ts';
import { listCalls } from '../calls/queries.ts';
import { outreachPermissions } from '../core/access.rules.ts';

interface Holder {
  readonly callId: string;
  readonly organisationId: string | null;
}

/** The drafts of the place calls that close soon. The call's team holds those that it began for a company. Checks no right. */
export async function closingPlaceDrafts(ctx: Pick<Ctx, 'db' | 'now'>): Promise<ClosingDraft[]> {
  const at = ctx.now();
  const calls = (await listCalls(ctx)).filter((one) => phaseOf(one, at) === 'open' && closesSoon(one, at));
  if (calls.length === 0) return [];
  const { rows } = await sql<Holder>`
    select distinct call_id as "callId", organisation_id as "organisationId" from outreach.application
    where state = 'draft' and call_id = any(${calls.map((one) => one.id)}::uuid[])`.execute(ctx.db);
  return calls.flatMap((call) =>
    rows
      .filter((one) => one.callId === call.id)
      .map(({ organisationId }) => ({
        call: callSubject(call),
        title: call.title,
        topic: placeDraftTopic,
        closing: call,
        organisationId: organisationId ?? call.owner.id,
        roles: outreachPermissions[organisationId ? 'call.apply' : 'call.manage'],
        path: organisationId ? `${applyPath(call)}?pour=${organisationId}` : callPath(call),
        office: officeOf(call),
      })),
  );
}

/** It is still a draft, and its call closes on the day that the reminder gives. */
export const placeDraftTopic: MailTopic = {
  name: 'place.draft',
  holds: async (ctx, { id }) => (await closingPlaceDrafts(ctx)).some((one) => draftKey(one) === id),
};
