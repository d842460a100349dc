import { type Area, isRoleOffered } from '#kit/context/areas.ts';
import {
  activities,
  areasOffOf,
  type NeededOrganisation,
  type NewOrganisation,
  neededOrganisations,
  type SiteSettings,
} from '../core/settings.rules.ts';

/** What a team can come to do, one box each. */
export const purposes = ['application', ...activities] as const;
export type Purpose = (typeof purposes)[number];

/** An application is a territory's. */
export function settingsFor(ticked: readonly Purpose[]): Pick<SiteSettings, 'runs' | 'opensOnApplication'> {
  const opensOnApplication = ticked.includes('application');
  const runs = activities.filter(
    (one) => ticked.includes(one) || (one === 'territory' && opensOnApplication),
  );
  return { runs, opensOnApplication };
}

export function areaField(area: Area): string {
  return `area-${area}`;
}

/** The names typed for new organisations. */
export type OrganisationNames = Readonly<Partial<Record<NeededOrganisation['field'], string>>>;

/** The organisations to create for these activities. One left unnamed is named after the site or the programme. */
export function newOrganisations(
  names: OrganisationNames,
  settings: SiteSettings,
  siteName: string,
  existing: readonly { readonly kind: string; readonly name: string }[],
): NewOrganisation[] {
  const { runs } = settings;
  const areasOff = areasOffOf(settings);
  const named = (suffix: string): string => (runs.length === 1 ? siteName : `${siteName} (${suffix})`);
  const programme =
    names.programmeName || existing.find((one) => one.kind === 'programme_office')?.name || siteName;
  const defaults = {
    territory: siteName,
    programme_office: named('programme'),
    ministry: `${programme} (autorité de décision)`,
    operator: `${programme} (opérateur)`,
    fund_manager: `${programme} (gestionnaire de fonds)`,
    council: named('conseil'),
  };
  return neededOrganisations
    .filter(({ activity, kind }) => runs.includes(activity) && !existing.some((one) => one.kind === kind))
    .filter(({ role }) => isRoleOffered({ areasOff }, role))
    .map((needed) => ({ ...needed, name: names[needed.field] || defaults[needed.kind] }));
}
