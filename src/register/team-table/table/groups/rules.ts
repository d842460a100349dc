// The cohorts and the delegations that organisations are in, as columns of the team's table.
import type { Said } from '#kit/base/i18n.ts';
import type { CompanyGroup, CompanyGroups } from '#kit/context/company-groups.ts';
import { valueList } from '#kit/fields/field.ts';
import { tableField } from '#register/actors/fields/describe.rules.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { listSeparator } from '../grid.rules.ts';

type GroupKey = keyof CompanyGroups;

/** Also their headings in files: never reword one. */
const headings: Readonly<Record<GroupKey, Said>> = {
  champion: { fr: 'Champion (promotions)', en: 'Champion (cohorts)' },
  delegation: { fr: 'Délégation (missions)', en: 'Delegation (missions)' },
};

export function isGroupKey(key: string): boolean {
  return Object.hasOwn(headings, key);
}

export function isGroupHeading(heading: string): boolean {
  return Object.values(headings).some(({ fr, en }) => heading === fr || heading === en);
}

/** It reads a row's rank, and none of its values. */
function groupField(key: GroupKey, groups: readonly CompanyGroup[]): Field {
  const byRank = new Map<number, string[]>();
  for (const { slug, ranks } of groups)
    for (const rank of ranks) byRank.set(rank, [...(byRank.get(rank) ?? []), slug]);
  const names = new Map(groups.map(({ slug, name }) => [slug, name]));
  return {
    ...tableField(key, headings[key], 'choices'),
    exportName: { ...headings[key], isLast: true },
    choices: groups.map(({ slug, name }) => ({ code: slug, label: name, parent: null, colour: 'blue' })),
    editable: false,
    read: ({ rank }) => (rank === undefined ? null : (byRank.get(rank) ?? null)),
    show: (value, lang) =>
      valueList(value)
        .map((slug) => names.get(slug)?.[lang])
        .join(listSeparator),
  };
}

/** A column exists once one of the territory's organisations is in such a group. */
export function groupFields(groups: CompanyGroups | undefined): Field[] {
  return (['champion', 'delegation'] as const).flatMap((key) =>
    groups?.[key].length ? groupField(key, groups[key]) : [],
  );
}
