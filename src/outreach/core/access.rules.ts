import { type Call, manages, withAnyMandate } from '#funding/public.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Area } from '#kit/context/areas.ts';
import { may, type PermissionTable } from '#kit/context/viewer.ts';
import type { Mission, MissionPlan } from './model.rules.ts';

export const outreachPermissions = {
  'outreach.steer': ['programme_office'],
  'outreach.write': ['programme_office', 'fund_manager'],
  'mission.write': ['programme_office', 'fund_manager', 'territory_lead', 'territory_editor', 'beneficiary'],
  'mission.hold': ['territory_lead', 'territory_editor', 'beneficiary'],
  'mission.own': ['territory_lead', 'territory_editor'],
  'call.manage': ['territory_lead', 'territory_editor', 'programme_office'],
  'call.apply': ['beneficiary'],
  'call.file': ['territory_lead', 'territory_editor', 'programme_office', 'beneficiary'],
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

/**
 * A funded mission is run by whoever holds its award today, and another by the territory that announced it. The programme also
 * runs those that no territory announced.
 */
export function runsMission(
  hand: ActionContext,
  { owner, award, holderId, isProgrammes }: Pick<Mission, 'owner' | 'award' | 'holderId' | 'isProgrammes'>,
): boolean {
  const teamId = holderId ?? owner?.id;
  if (teamId && may(hand.viewer, outreachPermissions, 'mission.hold', teamId)) return true;
  return isProgrammes && writes(hand, award?.call);
}

export function missionArea({ isProgrammes }: Pick<MissionPlan, 'isProgrammes'>): Area {
  return isProgrammes ? 'international' : 'places';
}

export const abroadPath = '/international';
export const pressPath = '/territoire/presse';
export const ownMissionsPath = '/territoire/missions';
export const newMissionPath = `${abroadPath}/nouvelle-mission`;
export const hubsPath = `${abroadPath}/hubs`;
export const competitionPath = ({ slug }: { readonly slug: string }) => `${abroadPath}/concours/${slug}`;
export const missionPath = ({ slug }: { readonly slug: string }) => `${abroadPath}/missions/${slug}`;

/** A new picture has a new address, so that no cache shows the old one. */
export function missionPicturePath(
  mission: { readonly slug: string },
  picture: { readonly sha256: string },
): string {
  return `${missionPath(mission)}/image.jpg?v=${picture.sha256.slice(0, 12)}`;
}
