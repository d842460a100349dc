import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { companiesById } from '../companies/company.queries.ts';
import { registerPermissions } from '../core/permissions.ts';
import { lockMemberships } from './actions.ts';
import { issueReceipt } from './announcements.actions.ts';
import { findMembership } from './queries.ts';

/** For a payment that was imported, corrected or recorded without mail. It mails nobody. */
export function issueReceiptAsTeam(
  ctx: Ctx,
  id: string,
  once: string,
): Promise<Result<null, 'NO_RECEIPT' | Repeated>> {
  return runAction<null, 'NO_RECEIPT', unknown>(ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once,
    events: { event: 'membership.receipt_issued', subject: 'register/memberships' },
    lock: (tx) => lockMemberships(tx, ctx),
    work: async (tx) => {
      const reader = { db: tx, territory: ctx.territory };
      const membership = found(await findMembership(reader, id));
      const [company] = await companiesById(reader, membership.actorId ? [membership.actorId] : []);
      const receipt = company && (await issueReceipt(tx, company, membership, ctx.now()));
      return receipt ? ok(null) : refuse('NO_RECEIPT');
    },
  });
}
