// The columns of a file of facts that describe its companies. They serve only if the team accepts to create the unlisted ones.
import type { ColumnChoice, TargetField } from '#kit/imports/target.ts';

const prefix = 'profile:';

/** By their field in a list of organisations. */
const names = {
  commune: ['commune', 'town'],
  postcode: ['code postal', 'postcode'],
  department: ['département', 'département'],
  address: ['adresse', 'address'],
  country: ['pays', 'country'],
  domains: ['secteurs', 'sectors'],
  summary_fr: ['résumé en français', 'summary in French'],
  summary_en: ['résumé en anglais', 'summary in English'],
  active_from: ['début d’activité', 'start of activity'],
} as const;

export const profileFields: readonly TargetField[] = Object.entries(names).map(([name, [fr, en]]) => ({
  name: prefix + name,
  label: { fr: `entreprise : ${fr}`, en: `company: ${en}` },
  repeats: name === 'domains' || name === 'address',
}));

export function isProfileField(field: string | null): boolean {
  return field?.startsWith(prefix) === true;
}

/** Gives the unread columns what a list of organisations would read in them. In a list of amounts, a city is no office's. */
export function withProfileColumns(
  columns: readonly ColumnChoice[],
  asActors: readonly ColumnChoice[],
  hasOffices: boolean,
): ColumnChoice[] {
  return columns.map((column) => {
    const [name = ''] = asActors[column.index]?.field?.split(':') ?? [];
    const isFree =
      column.field === null || (!hasOffices && (column.field === 'city' || column.field === 'country'));
    const isTaken = columns.some(({ field }) => field === prefix + name);
    return isFree && !isTaken && Object.hasOwn(names, name) ? { ...column, field: prefix + name } : column;
  });
}

const identifying: Readonly<Record<string, string>> = { company: 'name', siren: 'siren', website: 'website' };

/** The same columns as a list of organisations has them. */
export function asActorColumns(columns: readonly ColumnChoice[]): ColumnChoice[] {
  return columns.map(({ index, heading, field }) => ({
    index,
    heading,
    field: (isProfileField(field) ? field?.slice(prefix.length) : identifying[field ?? '']) ?? null,
  }));
}
