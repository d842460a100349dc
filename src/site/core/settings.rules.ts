import { type Area, withDependants } from '#kit/context/areas.ts';

/** What an instance can run. */
export const activities = ['territory', 'programme', 'council'] as const;
export type Activity = (typeof activities)[number];

export interface SiteSettings {
  readonly timeZone: string;
  readonly runs: readonly Activity[];
  /** The unticked areas. Absent until the form that asks for them has been sent. */
  readonly unticked?: readonly Area[] | undefined;
  /** The main territory's workspace opens on its application, with a short menu. */
  readonly opensOnApplication?: boolean;
}

/** The areas that an application does not need, each with the page that opens once the menu has switched it on. */
export const laterAreas = [
  { area: 'members', path: '/territoire/adherents' },
  { area: 'events', path: '/territoire/evenements' },
  { area: 'posts', path: '/actualites' },
  { area: 'places', path: '/appels' },
  { area: 'surveys', path: '/territoire/enquetes' },
  { area: 'reports', path: '/territoire/rapports' },
] as const satisfies readonly { area: Area; path: string }[];

/** The areas that have a box of their own. The programme and the council follow their activity. */
export const optionalAreas = [
  'labels',
  'funding',
  'international',
  'members',
  'surveys',
  'events',
  'champions',
  'places',
  'reports',
  'applying',
  'posts',
] as const satisfies readonly Area[];

/**
 * The areas that are off. Before areas existed, an unticked activity only left the public menu: until they are chosen, one
 * that is `inUse` stays on.
 */
export function areasOffOf(
  { runs, unticked }: Omit<SiteSettings, 'timeZone'>,
  inUse: readonly Activity[] = [],
): Area[] {
  const kept = unticked ? runs : [...runs, ...inUse];
  const stopped = (['programme', 'council'] as const).filter((one) => !kept.includes(one));
  return withDependants([...stopped, ...(unticked ?? [])]);
}

/** The live topic published when the settings or an identity change. */
export const settingsTopic = 'site/settings';

/** The organisations each activity needs, the form field that names each, and the mandate its creator receives. */
export const neededOrganisations = [
  { activity: 'territory', kind: 'territory', field: 'territoryName', role: 'territory_lead' },
  { activity: 'programme', kind: 'programme_office', field: 'programmeName', role: 'programme_office' },
  { activity: 'programme', kind: 'ministry', field: 'authorityName', role: 'deciding_authority' },
  { activity: 'programme', kind: 'operator', field: 'operatorName', role: 'operator' },
  { activity: 'programme', kind: 'fund_manager', field: 'fundManagerName', role: 'fund_manager' },
  { activity: 'council', kind: 'council', field: 'councilName', role: 'council_secretariat' },
] as const;
export type NeededOrganisation = (typeof neededOrganisations)[number];
export type NewOrganisation = NeededOrganisation & { readonly name: string };

/** The civil day, YYYY-MM-DD, in a zone that is not yet the instance's. */
export function dayIn(timeZone: string, at: Date): string {
  return at.toLocaleDateString('sv-SE', { timeZone });
}
