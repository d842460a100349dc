import { type Call, manages, withAnyMandate } from '#funding/public.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { may, type PermissionTable } from '#kit/context/viewer.ts';

export const outreachPermissions = {
  'outreach.steer': ['programme_office'],
  'outreach.write': ['programme_office', 'fund_manager'],
  'press.edit': ['territory_lead', 'territory_editor'],
} as const satisfies PermissionTable;

/** The programme office writes everything (F0.6); a manager, what a call of their attractiveness envelope funds (F3.4). */
export function writes(hand: ActionContext, call: Call | null = null): boolean {
  if (may(hand.viewer, outreachPermissions, 'outreach.steer')) return true;
  return call?.envelope.axis === 'attractiveness' && manages(hand, call.envelope);
}

/** For links and lists: under any of this person's mandates. */
export function mayWrite(hand: ActionContext, call: Call | null = null): boolean {
  return withAnyMandate(hand, (one) => writes(one, call));
}

export const abroadPath = '/international';
export const pressPath = '/territoire/presse';
export const hubsPath = `${abroadPath}/hubs`;
export const competitionPath = ({ slug }: { readonly slug: string }) => `${abroadPath}/concours/${slug}`;
export const missionPath = ({ slug }: { readonly slug: string }) => `${abroadPath}/missions/${slug}`;
