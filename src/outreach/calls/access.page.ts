import type { Lang } from '#kit/base/i18n.ts';
import { eachMandate } from '#kit/context/viewer.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import {
  type CallWithQuestions,
  callPath,
  isOnSite,
  manages,
  ownerListPath,
  type PlaceCall,
} from './call.rules.ts';
import { callWords } from './messages.ts';
import { findCall } from './queries.ts';

/** For links and buttons: under any of this person's mandates. */
export function mayManage({ viewer }: Visit, call: PlaceCall): boolean {
  return eachMandate(viewer).some((one) => manages(one, call));
}

/** The call in the address. A draft exists only for its managers. */
export async function visibleCall(visit: Visit): Promise<CallWithQuestions> {
  const call = await findCall(visit.ctx, visit.params['slug']);
  return found(
    call && isOnSite(visit.ctx, call) && (call.state !== 'draft' || mayManage(visit, call)) ? call : null,
  );
}

export async function managedCall(visit: Visit): Promise<CallWithQuestions> {
  const call = await visibleCall(visit);
  return found(manages(visit.viewer, call) ? call : null);
}

export function callsCrumb(lang: Lang, call: Pick<PlaceCall, 'owner'>): Crumb {
  return { path: ownerListPath(call), label: callWords.calls[lang] };
}

export function callCrumbs(lang: Lang, call: PlaceCall, ...more: Crumb[]): Crumb[] {
  return [callsCrumb(lang, call), { path: callPath(call), label: call.title[lang] }, ...more];
}
