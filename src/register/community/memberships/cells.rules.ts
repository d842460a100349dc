// A year's membership as columns of the team's table. Their keys end with the year, so that the history stays right in January.
import type { Said } from '#kit/base/i18n.ts';
import type { CellValue } from '#kit/fields/field.ts';
import { tableField } from '#register/actors/fields/describe.rules.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { memberFields } from './fields.rules.ts';
import { isYear, type Membership, type Terms } from './rules.ts';

export interface MembershipKeys {
  readonly member: string;
  readonly category: string;
  readonly dues: string;
  readonly paid: string;
}

export function membershipKeys(year: number): MembershipKeys {
  return {
    member: `member_${year}`,
    category: `member_category_${year}`,
    dues: `dues_${year}`,
    paid: `dues_paid_${year}`,
  };
}

/** The year of one of these columns; null for any other. */
export function membershipKeyYear(key: string): number | null {
  const [, year = ''] = /^(?:member|member_category|dues|dues_paid)_(\d{4})$/.exec(key) ?? [];
  return isYear(year) ? Number(year) : null;
}

export function isMembershipKey(key: string): boolean {
  return membershipKeyYear(key) !== null;
}

/** The filter on who is a member that year, has not paid, or has not renewed. */
export function statusKey(year: number): string {
  return `membership_${year}`;
}

export function statusKeyYear(key: string): number | null {
  return /^membership_\d{4}$/.test(key) ? Number(key.slice(-4)) : null;
}

export function isDuesKey(key: string): boolean {
  return /^dues_\d{4}$/.test(key);
}

export function membershipColumns(year: number): Field[] {
  const keys = membershipKeys(year);
  const dated = (fr: string, en: string): Said => ({ fr: `${fr} ${year}`, en: `${en} ${year}` });
  const { category, duesCents, paid } = memberFields;
  return [
    {
      ...tableField(keys.member, dated('Adhérent', 'Member'), 'boolean'),
      // Those who are no members have an empty cell, like the three others.
      read: ({ values }) => (values[keys.member] === 'yes' ? 'yes' : null),
    },
    { ...tableField(keys.category, dated('Catégorie', 'Category'), 'text'), parse: category.parse },
    {
      ...tableField(keys.dues, dated('Cotisation', 'Dues'), 'number'),
      parse: duesCents.parse,
      show: duesCents.show,
    },
    {
      ...tableField(keys.paid, dated('Paiement', 'Payment'), 'boolean'),
      choices: paid.choices,
      parse: paid.parse,
      show: paid.show,
    },
  ];
}

export const reminderColumn: Field = {
  ...tableField('last_reminder', { fr: 'Dernière relance', en: 'Last reminder' }, 'date'),
  editable: false,
};

export function membershipCells(year: number, terms: Terms | undefined): Record<string, CellValue> {
  const keys = membershipKeys(year);
  return {
    [keys.member]: terms ? 'yes' : null,
    [keys.category]: terms?.category ?? null,
    [keys.dues]: terms?.duesCents?.toString() ?? null,
    [keys.paid]: terms ? (terms.paid ? 'yes' : 'no') : null,
  };
}

/** A membership as a row of its own, for a person or an organisation that the directory does not list. It has no slug. */
export function membershipRow(membership: Membership): StoredActor {
  const { id, organisation, name, year } = membership;
  return {
    id,
    slug: '',
    rank: 0,
    values: { name: organisation ?? name, ...membershipCells(year, membership) },
  };
}
