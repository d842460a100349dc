import { type Area, isRoleOffered } from '#kit/context/areas.ts';
import type { SiteReader } from '../core/form-reader.rules.ts';
import {
  activities,
  areasOffOf,
  type NewOrganisation,
  neededOrganisations,
  optionalAreas,
  type SiteSettings,
  timeZoneChoices,
} from '../core/settings.rules.ts';

/** Sent with the areas' boxes. A form without it leaves the areas as they are. */
export const areasAskedField = 'areasAsked';

export function areaField(area: Area): string {
  return `area-${area}`;
}

export function readSettings(read: SiteReader, unticked?: readonly Area[]): SiteSettings {
  const runs = activities.filter((activity) => read.has(activity));
  if (runs.length === 0) read.object(null, 'NOTHING_RUN');
  return {
    runs,
    unticked: read.has(areasAskedField)
      ? optionalAreas.filter((area) => !read.has(areaField(area)))
      : unticked,
    timeZone: read.choice(
      'timeZone',
      timeZoneChoices('fr').map((zone) => zone.value),
    ),
  };
}

/** The organisations to create for these activities. One left unnamed is named after the site or the programme. */
export function readNewOrganisations(
  read: SiteReader,
  settings: SiteSettings,
  siteName: string,
  existing: readonly { readonly kind: string; readonly name: string }[],
): NewOrganisation[] {
  const { runs } = settings;
  const areasOff = areasOffOf(settings);
  const named = (suffix: string): string => (runs.length === 1 ? siteName : `${siteName} (${suffix})`);
  const programme =
    read.plain('programmeName', 120) ||
    existing.find((one) => one.kind === 'programme_office')?.name ||
    siteName;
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
    .map((needed) => ({ ...needed, name: read.plain(needed.field, 120) || defaults[needed.kind] }));
}
