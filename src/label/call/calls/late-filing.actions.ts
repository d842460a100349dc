import type { LateFiling, LateFilingCall } from '#intake/public.ts';
import { recordLateFiling } from '#intake/writes.ts';
import type { Result } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { callPermissions } from '../../core/permissions.ts';

export function decideLateFiling(
  hand: ActionContext,
  call: LateFilingCall,
  sent: Submitted<LateFiling>,
): Promise<Result<null, Objection>> {
  return recordLateFiling(hand, those(callPermissions, 'call.publish'), call, sent);
}
