import {
  type ClosingDraft,
  closesSoon,
  draftKey,
  laterClosing,
  permissionsToRemind,
} from '#intake/public.ts';
import { firstEmailIn } from '#kit/base/email.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { MailTopic } from '#kit/context/mail-topic.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { among } from '#kit/db/parameters.ts';
import { publishedCalls } from '../ledger/envelopes.queries.ts';
import { type Call, callState, closingOf } from '../model/call.rules.ts';
import { managerOn } from '../model/envelope.rules.ts';
import { applyPath, callSubject } from '../model/paths.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import type { FundingTables } from '../model/tables.ts';

/** The grant drafts that are due soon, by their call or by leave to file late. Checks no right. */
export async function closingGrantDrafts(ctx: Pick<Ctx, 'db' | 'now'>): Promise<ClosingDraft[]> {
  const at = ctx.now();
  const permissions = Map.groupBy(await permissionsToRemind(ctx, civilDay(at)), (one) => one.call);
  const closingFor = (call: Call, organisationId: string): ClosingDraft['closing'] => {
    const late = permissions.get(callSubject(call.id))?.find((one) => one.organisationId === organisationId);
    return late ? laterClosing(closingOf(call), { closesOn: late.until, closesAt: null }) : closingOf(call);
  };
  const calls = (await publishedCalls(ctx)).filter(
    (one) =>
      callState(one, at) !== 'to_come' &&
      (closesSoon(closingOf(one), at) || permissions.has(callSubject(one.id))),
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
      .filter((one) => one.callId === call.id && closesSoon(closingFor(call, one.organisationId), at))
      .map(({ organisationId }) => ({
        call: callSubject(call.id),
        title: call.title,
        topic: grantDraftTopic,
        closing: closingFor(call, organisationId),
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
