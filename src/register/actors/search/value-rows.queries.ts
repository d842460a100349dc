// By actor, the values that the directory filters and sorts by besides its facets.

import { sql } from 'kysely';
import { memoize } from '#kit/base/memoize.ts';
import { rowFilter } from '#kit/cache/sorted-rows.ts';
import { valueList } from '#kit/fields/field.ts';
import { ownKinds } from '../actors/own-kinds.queries.ts';
import { cachedRows, keptDuringEdits } from '../core/cache.queries.ts';
import { byName, type ListedRow, listedRows } from '../core/listed.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { shippedField } from '../fields/describe.rules.ts';
import type { Field } from '../fields/field.rules.ts';
import { ownFields } from '../fields/queries.ts';
import { type FiguresRow, publicFigureRows } from '../figures/data/cache.queries.ts';
import { declaredStageKey, furthestStage, type Stage, stageOf } from '../figures/data/stage.rules.ts';
import { localKey } from '../model/local-filter.rules.ts';
import { linkedKey, notDomainKey, type OwnFilter } from '../model/own-filters.rules.ts';
import { type ActorNeeds, currentNeeds } from '../needs/queries.ts';
import { localRows } from '../places/local-rows.queries.ts';
import { askedOrganisations, type LinkedOrganisation } from './linked.queries.ts';
import { type PublicTags, publicTagsOf, tagReader, type ValuesRow } from './tags.rules.ts';

/** The own values that have these keys, and the membership that the public sees. */
const storedRows = cachedRows(
  async (ctx, those, keys: readonly string[]): Promise<ValuesRow[]> => {
    const { rows } = await sql<ValuesRow>`
    select a.id, a.rank, jsonb_object_agg(case v.field when 'kind' then 'ownKind' else v.field end, v.value) as "values"
    from (select actor_id, field, value from register.standing_own_value where field = any(${keys}::text[])
      union all select actor_id, 'member', to_jsonb(year::text) from register.public_member) as v
    join register.actor as a on a.id = v.actor_id
    where ${owned(ctx, 'a')} and ${those('v.actor_id')} and (v.field <> 'kind' or starts_with(v.value #>> '{}', a.kind || '.'))
    group by a.id`.execute(ctx.db);
    return rows;
  },
  { reloadOn: ['membership', 'membership_display'] },
);

type Rows = readonly ValuesRow[];

const publicKeys = keptDuringEdits(async (ctx) => [
  'kind',
  declaredStageKey,
  ...(await ownFields(ctx)).filter((field) => field.public).map((field) => field.key),
]);

const tagSources = keptDuringEdits(
  async (ctx): Promise<Field[]> => [
    { ...shippedField('kind'), key: 'ownKind', choices: await ownKinds(ctx) },
    ...(await ownFields(ctx)).filter((field) => field.public),
  ],
);

const taggedWith = memoize((stored: Rows, fields: readonly Field[]) => {
  const read = tagReader(stored, fields);
  return { read, filter: rowFilter<ListedRow>(byName, (row) => read(row).size > 0) };
});

const tagsOf = memoize(publicTagsOf);

export async function publicTags(ctx: Reader): Promise<PublicTags> {
  const [listed, stored] = await Promise.all([listedRows(ctx), storedRows(ctx, await publicKeys(ctx))]);
  const { read, filter } = taggedWith(stored, await tagSources(ctx));
  return tagsOf(filter(listed), read);
}

const valuesByStage = new Map<Stage | null, ValuesRow['values']>();

/** One object for all the companies at a stage, since caches hold several lists of them. */
function stageValues(stage: Stage | null): ValuesRow['values'] {
  const values = valuesByStage.get(stage) ?? { stage };
  valuesByStage.set(stage, values);
  return values;
}

const roundStages = memoize(
  (rows: readonly FiguresRow[]): Rows =>
    rows.flatMap(({ id, rank, facts }) => {
      const stage = stageOf(facts);
      return stage === null ? [] : { id, rank, values: stageValues(stage) };
    }),
);

const declaredStages = memoize(
  (rows: Rows): Rows =>
    rows.flatMap(({ id, rank, values }) =>
      values[declaredStageKey] ? { id, rank, values: { stage: values[declaredStageKey] } } : [],
    ),
);

async function declaredStageRows(ctx: Reader): Promise<Rows> {
  return declaredStages(await storedRows(ctx, await publicKeys(ctx)));
}

const furthestStages = memoize((rounds: Rows, declared: Rows): ReadonlyMap<number, Stage> => {
  const byRank = new Map<number, Stage>();
  for (const { rank, values } of [...rounds, ...declared]) {
    const stage = furthestStage([byRank.get(rank), values['stage']]);
    if (stage !== null) byRank.set(rank, stage);
  }
  return byRank;
});

/** By rank, the further of the declared stage and that of the public rounds. */
export async function stagesByRank(ctx: Reader): Promise<ReadonlyMap<number, Stage>> {
  return furthestStages(roundStages(await publicFigureRows(ctx)), await declaredStageRows(ctx));
}

const needValues = memoize(
  (rows: readonly ActorNeeds[]): Rows =>
    rows.map(({ id, rank, needs }) => ({
      id,
      rank,
      values: { need: needs.map((one) => one.kind), country: needs.flatMap((one) => one.countries) },
    })),
);

/** The values of `added` replace those of the same key. */
const joined = memoize((rows: Rows) =>
  memoize((added: Rows): Rows => {
    if (added.length === 0) return rows;
    const byId = new Map(rows.map((row) => [row.id, row]));
    for (const row of added) {
      const before = byId.get(row.id);
      byId.set(row.id, before ? { ...row, values: { ...before.values, ...row.values } } : row);
    }
    return [...byId.values()];
  }),
);

const stageRows = memoize((rounds: Rows, declared: Rows): Rows => {
  const stages = furthestStages(rounds, declared);
  return [...rounds, ...declared].map((row) => {
    const values = stageValues(stages.get(row.rank) ?? null);
    return values === row.values ? row : { ...row, values };
  });
});

const localValues = memoize((rows: readonly ListedRow[]): Rows => {
  const values = { [localKey]: 'yes' };
  return rows.map(({ id, rank }) => ({ id, rank, values }));
});

const sectorValues = memoize(
  (rows: readonly ListedRow[]): Rows =>
    rows.map(({ id, rank, domains, subdomains }) => ({
      id,
      rank,
      values: { [notDomainKey]: [...domains, ...subdomains] },
    })),
);

const linkedValues = memoize((organisations: readonly LinkedOrganisation[]): Rows => {
  const rows = new Map<string, ValuesRow>();
  for (const { slug, linked } of organisations)
    for (const { id, rank } of linked) {
      const slugs = [...valueList(rows.get(id)?.values[linkedKey] ?? null), slug];
      rows.set(id, { id, rank, values: { [linkedKey]: slugs } });
    }
  return [...rows.values()];
});

/** Sectors, who is in the territory and who is linked to an organisation are added only if they are `asked` for. */
export async function valueRows(ctx: Reader, asked: readonly OwnFilter[] = []): Promise<Rows> {
  const stored = await storedRows(ctx, await publicKeys(ctx));
  const staged = stageRows(roundStages(await publicFigureRows(ctx)), await declaredStageRows(ctx));
  const tagged = joined(joined(stored)(staged))((await publicTags(ctx)).rows);
  const usual = joined(tagged)(needValues(await currentNeeds(ctx)));
  const linked = joined(usual)(linkedValues(await askedOrganisations(ctx, asked)));
  const hasSectors = asked.some(([name]) => name === notDomainKey);
  const rows = hasSectors ? joined(linked)(sectorValues(await listedRows(ctx))) : linked;
  return asked.some(([name]) => name === localKey) ? joined(rows)(localValues(await localRows(ctx))) : rows;
}
