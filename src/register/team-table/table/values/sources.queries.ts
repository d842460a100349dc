// Where each column of the table is read from, for every actor at once.
import { type RawBuilder, sql } from 'kysely';
import type { CellValue } from '#kit/fields/field.ts';
import { countingKey } from '#register/actors/core/counting.rules.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { communeValue } from '#register/actors/fields/parse.rules.ts';
import { isColumnKey, kindValue, otherValueRows } from '#register/actors/fields/queries.ts';
import { declaredStageKey } from '#register/actors/figures/data/stage.rules.ts';
import { contactKeys, contactNamesField, isContactKey } from '#register/community/contacts/cells.rules.ts';
import {
  membershipCells,
  membershipKeys,
  membershipKeyYear,
  statusKey,
  statusKeyYear,
} from '#register/community/memberships/cells.rules.ts';
import { withStanding } from '#register/community/memberships/payments/balance.rules.ts';
import { paymentsIn, paymentsOfRow } from '#register/community/memberships/payments/queries.ts';
import { statusIn } from '#register/community/memberships/queries.ts';
import { isFigure } from '../columns.rules.ts';
import { enteredFigures } from '../figures.queries.ts';
import { tableYears } from '../years.rules.ts';
import { figureSource } from './figure-sources.queries.ts';
import type { ActorCondition, ValueSource } from './source.queries.ts';

/** `year` is the current one, on which the main year of the headcounts depends. */
export async function valueSource(ctx: Reader, key: string, year: number): Promise<ValueSource> {
  if (isFigure(key)) return figureSource(key, tableYears(await enteredFigures(ctx), [], year));
  const membersOf = membershipKeyYear(key) ?? statusKeyYear(key);
  if (membersOf !== null) return membershipSource(membersOf);
  if (isContactKey(key)) return contactSource;
  if (key === contactNamesField.key) return contactNamesSource;
  if (key === 'kind') return kindSource;
  if (key === 'commune') return townSource;
  if (key === 'domains') return sectorSource;
  if (isColumnKey(key)) return oneValue(key, (those) => inActorRow(sql`to_json(${sql.ref(key)})`, those));
  if (key === declaredStageKey || key === countingKey || key.startsWith('col_'))
    return oneValue(key, (those) => ownValues(key, those));
  return oneValue(
    key,
    (those) =>
      sql`select actor_id, value::text from (${otherValueRows(those('actor_id'))}) as one where field = ${key}`,
  );
}

function oneValue(key: string, select: ValueSource['select']): ValueSource<CellValue> {
  return {
    family: 'stored',
    keys: [key],
    select,
    values: ([value]) => ({ [key]: value?.length ? value : null }),
  };
}

function inActorRow(json: RawBuilder<unknown>, those: ActorCondition): RawBuilder<unknown> {
  return sql`select id, (${json})::text from register.actor where ${those('id')}`;
}

function ownValues(key: string, those: ActorCondition): RawBuilder<unknown> {
  return sql`select actor_id, value::text from register.own_value where field = ${key} and ${those('actor_id')}`;
}

const kindSource: ValueSource<string> = {
  family: 'stored',
  keys: ['kind'],
  select: (those) => sql`${inActorRow(sql`to_json(kind)`, those)} union all ${ownValues('kind', those)}`,
  values: (rows) => {
    const [shipped, own] = [rows.find((one) => !one.includes('.')), rows.find((one) => one.includes('.'))];
    return { kind: shipped === undefined ? null : kindValue(shipped, own) };
  },
};

const townSource: ValueSource<readonly [name: string, code: string]> = {
  family: 'stored',
  keys: ['commune'],
  select: (those) => inActorRow(sql`'[' || to_json(commune)::text || ',"' || commune_code || '"]'`, those),
  values: ([town]) => ({ commune: town ? communeValue({ name: town[0], code: town[1] }) : null }),
};

const sectorSource = oneValue('domains', (those) => inActorRow(sql`to_json(domains || subdomains)`, those));

/** The three are read together: an address or a number stands in for a missing name. */
const contactSource: ValueSource<readonly (string | null)[]> = {
  family: 'stored',
  keys: Object.keys(contactKeys),
  select: (
    those,
  ) => sql`select actor_id, to_json(array[${sql.join(Object.values(contactKeys).map((one) => sql.ref(one)))}])::text
    from register.contact where main and deleted_at is null and ${those('actor_id')}`,
  values: ([row]) => Object.fromEntries(contactSource.keys.map((key, at) => [key, row?.[at] ?? null])),
};

const contactNamesSource: ValueSource<string> = {
  family: 'stored',
  keys: [contactNamesField.key],
  select: (those) => sql`select actor_id, to_json(concat_ws(' ', first_name, name))::text
    from register.contact where deleted_at is null and ${those('actor_id')}`,
  values: (names) => ({ [contactNamesField.key]: names.join(' ') || null }),
};

type MembershipRow = readonly [
  year: number,
  category: string | null,
  duesCents: string | null,
  payments: string | null,
];

/** The year before tells who has not renewed. */
function membershipSource(year: number): ValueSource<MembershipRow> {
  return {
    family: 'memberships',
    keys: [statusKey(year), ...Object.values(membershipKeys(year))],
    select: (
      those,
    ) => sql`select actor_id, json_build_array(year, category, dues_cents::text, ${paymentsOfRow})::text
      from register.membership as m where year in (${year}, ${year - 1}) and deleted_at is null and ${those('actor_id')}`,
    isPlain: (rows) => rows.filter(([one]) => one === year).length < 2,
    values: (rows) => {
      const held = rows.map(([one, category, dues, payments]) =>
        withStanding({
          year: one,
          category,
          duesCents: dues === null ? null : BigInt(dues),
          payments: paymentsIn(payments),
        }),
      );
      const current = held.find((one) => one.year === year);
      return { [statusKey(year)]: statusIn(year, held), ...membershipCells(year, current) };
    },
  };
}
