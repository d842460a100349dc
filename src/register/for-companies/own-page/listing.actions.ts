import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { hidden } from '#kit/http/route-line.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { storeCorrection } from '#register/actors/updates/corrections.writes.ts';
import { type CompanyVisit, companyPermissions } from '#register/community/companies/company.rules.ts';
import { addClaim, addSender } from './correction.writes.ts';
import { settle } from './edit.actions.ts';
import { type ListingRequest, waitingListingRequests } from './queries.ts';

interface ListingChoice {
  readonly kind: ListingRequest['kind'];
  readonly reason: string;
  /** Cancels the request that waits. */
  readonly cancels: boolean;
}

export function sendListingRequest(
  visit: CompanyVisit,
  { kind, reason, cancels }: ListingChoice,
  key: string,
): Promise<Result<null, 'ALREADY_DONE' | Repeated>> {
  const { ctx, company } = visit;
  const at = ctx.now();
  return runAction<null, 'ALREADY_DONE'>(ctx, {
    allowed: hidden(companyPermissions, kind === 'withdraws' ? 'company.manage' : 'company.read'),
    once: key,
    events: { event: 'company.page_edited', subject: `register/actor/${company.id}`, data: { fields: [] } },
    work: async (tx) => {
      await holdValues(tx);
      const waiting = (await waitingListingRequests(tx, company)).find((one) => one.kind === kind);
      if (cancels !== (waiting !== undefined)) return refuse('ALREADY_DONE');
      if (waiting) {
        await settle(tx, visit, waiting.id, 'refused');
        return ok(null);
      }
      const claimId = await addClaim(tx, visit, company.id);
      await storeCorrection(
        tx,
        { id: newId(at), claim_id: claimId, actor_id: company.id, kind, reason, at },
        [],
      );
      await addSender(tx, visit, claimId);
      return ok(null);
    },
  });
}
