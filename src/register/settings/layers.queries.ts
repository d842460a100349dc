import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { plainWords } from '#kit/base/text.ts';
import { type CellValue, valueList } from '#kit/fields/field.ts';
import { type Those, thoseInBatches } from '../core/cache.queries.ts';
import { isInferredLayer } from '../core/inferred-layer.queries.ts';
import { owned, ownedActor, type Reader } from '../core/territory.queries.ts';
import type { Layer } from '../core/vocabulary.rules.ts';
import type { Field } from '../fields/field.rules.ts';
import { actorFields } from '../fields/queries.ts';
import { companyKinds } from '../figure-data/fact.rules.ts';
import { partsOf } from '../model/taxonomy.rules.ts';
import { meaningOf, type Tag, type TagChoices, type TaggedCompany } from './layers.rules.ts';

export async function readTagChoices(ctx: Reader): Promise<TagChoices> {
  const { rows } = await sql<{ tag: string; layer: Layer | null }>`
    select tag, layer from register.layer_tag where ${owned(ctx)}`.execute(ctx.db);
  return new Map(rows.map(({ tag, layer }) => [tag, layer]));
}

export interface InferredValue {
  readonly id: string;
  readonly actorId: string;
  readonly layer: Layer;
  readonly isListed: boolean;
}

/** The layers drawn from tags that stand, shown or not. */
export async function inferredValues(ctx: Reader): Promise<InferredValue[]> {
  const { rows } = await sql<InferredValue>`select id, actor_id as "actorId", content #>> '{}' as layer,
      (select state = 'listed' from register.actor where id = v.actor_id) as "isListed"
    from register.standing_value as v where ${isInferredLayer('v')} and ${ownedActor(ctx, 'actor_id')}`.execute(
    ctx.db,
  );
  return rows;
}

const tagLengthMax = 60;
const textLengthMax = 200;

type TagReader = (value: CellValue) => Tag[];

/** Each choice is a tag. A text gives only the tags that are known, since it may hold anything. */
function tagReader({ choices, type }: Field, tagChoices: TagChoices): TagReader {
  const tagsOf = (label: Said): Tag[] => {
    const key = plainWords(label.fr);
    return key === '' || key.length > tagLengthMax ? [] : [{ key, label }];
  };
  if (type !== 'text') {
    const byCode = new Map(choices.map(({ code, label }) => [code, tagsOf(label)]));
    return (value) => valueList(value).flatMap((code) => byCode.get(code) ?? []);
  }
  return (value) =>
    valueList(value)
      .flatMap((text) => partsOf(text))
      .flatMap((text) => tagsOf({ fr: text, en: text }))
      .filter(({ key }) => tagChoices.has(key) || meaningOf(key, tagChoices) !== null);
}

async function taggedAmong(
  ctx: Reader,
  those: Those,
  readers: ReadonlyMap<string, TagReader>,
): Promise<TaggedCompany[]> {
  const companies = await sql<{ id: string; name: string; sectors: string[] }>`
    select id, name, domains || subdomains as sectors from register.actor
    where ${owned(ctx)} and state = 'listed' and kind = any(${companyKinds}::text[]) and ${those('id')}
      and id not in (select actor_id from register.standing_value as v
        where field = 'layer' and ${those('actor_id')} and not ${isInferredLayer('v')})
    order by sort_name collate "C"`.execute(ctx.db);
  const cells = await sql<{ id: string; field: string; value: CellValue }>`
    select actor_id as id, field, value from register.standing_own_value
    where field = any(${[...readers.keys()]}::text[]) and length(value::text) <= ${textLengthMax}
      and ${those('actor_id')} and ${ownedActor(ctx, 'actor_id')}`.execute(ctx.db);
  const cellsById = Map.groupBy(cells.rows, ({ id }) => id);
  return companies.rows.map(({ id, name, sectors }) => {
    const values = [{ field: 'domains', value: sectors }, ...(cellsById.get(id) ?? [])];
    const tags = values.flatMap(({ field, value }) => readers.get(field)?.(value) ?? []);
    return {
      id,
      name,
      tags: [...Map.groupBy(tags, ({ key }) => key).values()].flatMap(([tag]) => tag ?? []),
    };
  });
}

/** The listed companies whose layer no person and no list has given or removed, team-only ones included. */
export async function companiesWithoutLayer(ctx: Reader, choices: TagChoices): Promise<TaggedCompany[]> {
  const fields = (await actorFields(ctx)).filter(
    ({ key, own, type }) => key === 'domains' || (own && ['text', 'choice', 'choices'].includes(type)),
  );
  const readers = new Map(fields.map((field) => [field.key, tagReader(field, choices)]));
  const batches: TaggedCompany[][] = [];
  for await (const those of thoseInBatches(ctx, 2000)) batches.push(await taggedAmong(ctx, those, readers));
  return batches.flat();
}
