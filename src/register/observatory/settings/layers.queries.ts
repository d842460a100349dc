import { sql } from 'kysely';
import { plainWords } from '#kit/base/text.ts';
import { type CellValue, valueList } from '#kit/fields/field.ts';
import { type Those, thoseInBatches } from '#register/actors/core/cache.queries.ts';
import { isInferredLayer } from '#register/actors/core/inferred-layer.queries.ts';
import { keptUntilAct } from '#register/actors/core/last-change.queries.ts';
import { owned, ownedActor, type Reader } from '#register/actors/core/territory.queries.ts';
import type { Layer } from '#register/actors/core/vocabulary.rules.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { actorFields } from '#register/actors/fields/queries.ts';
import { companyKinds } from '#register/actors/figures/data/fact.rules.ts';
import { partsOf } from '#register/actors/model/taxonomy.rules.ts';
import { proposedLayer, type TagChoices } from './layers.rules.ts';

async function readTagChoices(ctx: Reader): Promise<TagChoices> {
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

const textLengthMax = 200;

type TagReader = (value: CellValue) => string[];

function tagReader({ choices, type }: Field): TagReader {
  const byCode = new Map(choices.map(({ code, label }) => [code, plainWords(label.fr)]));
  return (value) =>
    valueList(value).flatMap((one) =>
      type === 'text' ? partsOf(one).map((part) => plainWords(part)) : (byCode.get(one) ?? []),
    );
}

async function proposalsAmong(
  ctx: Reader,
  those: Those,
  readers: ReadonlyMap<string, TagReader>,
  choices: TagChoices,
): Promise<[string, Layer | null][]> {
  const companies = await sql<{ id: string; text: string; sectors: string[] }>`
    select id, left(concat_ws(' ', summary_fr, summary_en), 600) as text, domains || subdomains as sectors from register.actor
    where ${owned(ctx)} and state = 'listed' and kind = any(${companyKinds}::text[]) and ${those('id')}
      and id not in (select actor_id from register.standing_value as v
        where field = 'layer' and ${those('actor_id')} and not ${isInferredLayer('v')})`.execute(ctx.db);
  const cells = await sql<{ id: string; field: string; value: CellValue }>`
    select actor_id as id, field, value from register.standing_own_value
    where field = any(${[...readers.keys()]}::text[]) and length(value::text) <= ${textLengthMax}
      and ${those('actor_id')} and ${ownedActor(ctx, 'actor_id')}`.execute(ctx.db);
  const cellsById = Map.groupBy(cells.rows, ({ id }) => id);
  return companies.rows.map(({ id, text, sectors }) => {
    const values = [{ field: 'domains', value: sectors }, ...(cellsById.get(id) ?? [])];
    const tags = values.flatMap(({ field, value }) => readers.get(field)?.(value) ?? []);
    return [id, proposedLayer({ tags, description: plainWords(text) }, choices)];
  });
}

/** By id, for the listed companies whose layer no person and no list has given or removed, team-only ones included. */
export type LayerProposals = ReadonlyMap<string, Layer | null>;

export const layerProposals = keptUntilAct(async (ctx: Reader): Promise<LayerProposals> => {
  const fields = (await actorFields(ctx)).filter(
    ({ key, own, type }) => key === 'domains' || (own && ['text', 'choice', 'choices'].includes(type)),
  );
  const readers = new Map(fields.map((field) => [field.key, tagReader(field)]));
  const choices = await readTagChoices(ctx);
  const batches: [string, Layer | null][][] = [];
  for await (const those of thoseInBatches(ctx, 2000))
    batches.push(await proposalsAmong(ctx, those, readers, choices));
  return new Map(batches.flat());
});
