import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { everybody } from '#kit/http/route-line.ts';
import type { LinkHolder } from '#register/public.ts';
import { addAccessRequest } from '#register/writes.ts';

/** The request is for the address that the link was sent to, so a forwarded link lets nobody else in. */
export function askForAccess(
  ctx: Ctx,
  holder: LinkHolder,
  { values: { name }, once }: Submitted<{ readonly name: string }>,
): Promise<Result<null, Repeated>> {
  return runAction<null>(ctx, {
    allowed: everybody(),
    once,
    events: { event: 'company_access.requested', subject: 'register/contacts' },
    work: async (tx) => {
      await addAccessRequest(tx, { ...holder, name, at: ctx.now() });
      return ok(null);
    },
  });
}
