import { type ClosingDraft, closesSoon, draftKey } from '#intake/public.ts';
import { firstEmailIn } from '#kit/base/email.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { MailTopic } from '#kit/context/mail-topic.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { among } from '#kit/db/parameters.ts';
import { publishedCalls } from '../ledger/envelopes.queries.ts';
import { callState, closingOf } from '../model/call.rules.ts';
import { managerOn } from '../model/envelope.rules.ts';
import { applyPath, callSubject } from '../model/paths.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import type { FundingTables } from '../model/tables.ts';

/** The drafts of the grant calls that close soon. Checks no right. */
export async function closingGrantDrafts(ctx: Pick<Ctx, 'db' | 'now'>): Promise<ClosingDraft[]> {
  const at = ctx.now();
  const calls = (await publishedCalls(ctx)).filter(
    (one) => callState(one, at) === 'open' && closesSoon(closingOf(one), at),
  );
  if (calls.length === 0) return [];
  const callIds = calls.map((one) => one.id);
  const drafts = await ctx.db
    .withTables<FundingTables>()
    .selectFrom('funding.draft')
    .select(['call_id as callId', 'organisation_id as organisationId'])
    .where(among('call_id', callIds))
    .execute();
  return calls.flatMap((call) =>
    drafts
      .filter((one) => one.callId === call.id)
      .map(({ organisationId }) => ({
        call: callSubject(call.id),
        title: call.title,
        topic: grantDraftTopic,
        closing: closingOf(call),
        organisationId,
        roles: fundingPermissions['funding.apply'],
        path: applyPath(call, organisationId),
        replyTo: firstEmailIn(call.rules.contact ?? ''),
        office: {
          role: 'fund_manager',
          organisationId: managerOn(call.envelope, civilDay(at))?.organisationId,
        },
      })),
  );
}

/** It is still a draft, and its call closes on the day that the reminder gives. */
export const grantDraftTopic: MailTopic = {
  name: 'grant.draft',
  holds: async (ctx, { id }) => (await closingGrantDrafts(ctx)).some((one) => draftKey(one) === id),
};
