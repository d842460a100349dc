import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { showValues, storeValues, withdrawValues } from '../actors/values.actions.ts';
import { holdValues } from '../actors/values.queries.ts';
import { inferredLayerTitle } from '../core/inferred-layer.queries.ts';
import { taxonomyPermissions } from '../core/permissions.ts';
import { territoryOf } from '../core/territory.queries.ts';
import type { Layer } from '../core/vocabulary.rules.ts';
import { storeSource } from '../sources/actions.ts';
import { teamSource } from '../sources/rules.ts';
import { companiesWithoutLayer, inferredValues, readTagChoices } from './layers.queries.ts';
import { meaningOf, proposedLayers, type TagChoices, tagUses } from './layers.rules.ts';
import type { Writer } from './sector-values.actions.ts';

export interface LayerRequest {
  readonly ctx: Ctx;
  readonly viewer: Viewer;
  readonly key: string;
}

type Refusal = Fault<'NOTHING_TO_CHANGE'>;
type Outcome = Result<number, Refusal | Repeated>;

const atOnce = 2_000;

/** `work` answers how many things it changed. The journal is public, so it names no tag. */
function change(
  { ctx, viewer, key }: LayerRequest,
  event: string,
  work: (writer: Writer) => Promise<number>,
): Promise<Outcome> {
  const [acting, territory] = [found(viewer.acting), found(ctx.territory)];
  return runAction<number, Refusal>(ctx, {
    allowed: those(taxonomyPermissions, 'taxonomy.keep'),
    once: key,
    isLong: true,
    events: (count) => ({ event, subject: `register/taxonomy/${territory.id}`, data: { count } }),
    work: async (tx) => {
      await holdValues(tx);
      const count = await work({ tx, reader: { db: tx, territory }, author: { acting, at: ctx.now() } });
      return count > 0 ? ok(count) : refuse({ field: null, code: 'NOTHING_TO_CHANGE' });
    },
  });
}

/** Stores those that differ from what is proposed, and answers their number. */
async function storeTagChoices({ tx, reader, author }: Writer, given: TagChoices): Promise<number> {
  const held = await readTagChoices(reader);
  const rows = [...given]
    .filter(([tag, layer]) => layer !== (meaningOf(tag, held)?.layer ?? null))
    .map(([tag, layer]) => ({ id: newId(author.at), tag, layer }));
  await sql`insert into register.layer_tag (id, territory_id, tag, layer)
    select id, ${territoryOf(reader)}, tag, layer
    from jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) as one (id uuid, tag text, layer text)
    on conflict on constraint layer_tag_once do update set layer = excluded.layer`.execute(tx);
  return rows.length;
}

async function enterLayers({ tx, author }: Writer, added: readonly [string, Layer][]): Promise<void> {
  if (added.length === 0) return;
  const { acting, at } = author;
  const source = { ...teamSource(acting.organisationName, civilDay(at)), title: inferredLayerTitle };
  const sourceId = await storeSource(tx, source, at);
  await storeValues(
    tx,
    added.map(([actorId, content]) => ({ actorId, field: 'layer', content, line: null })),
    { sourceId, mark: 'I', readOn: source.readOn, importId: null, mandateId: acting.id, at },
  );
}

/** Makes `wanted` the only inferred layers. Answers the number of actors that changed. */
async function replaceInferred(writer: Writer, wanted: ReadonlyMap<string, Layer>): Promise<number> {
  const { tx, reader, author } = writer;
  const held = await inferredValues(reader);
  const outdated = held.filter(({ actorId, layer }) => wanted.get(actorId) !== layer);
  const kept = new Set(held.flatMap(({ actorId, layer }) => (wanted.get(actorId) === layer ? actorId : [])));
  const added = [...wanted].filter(([actorId]) => !kept.has(actorId));
  for (let from = 0; from < outdated.length; from += atOnce) {
    const ids = outdated.slice(from, from + atOnce).map(({ id }) => id);
    await withdrawValues(tx, ids, author.acting.id, author.at);
  }
  await enterLayers(writer, added);
  const changed = [...new Set([...outdated.map(({ actorId }) => actorId), ...added.map(([id]) => id)])];
  for (let from = 0; from < changed.length; from += atOnce)
    await showValues(tx, changed.slice(from, from + atOnce));
  return changed.length;
}

/** Keeps the team's choices, and gives each company that has no other layer the one that its tags now show. */
export function applyLayers(request: LayerRequest, given: TagChoices): Promise<Outcome> {
  return change(request, 'layers.applied', async (writer) => {
    const corrected = await storeTagChoices(writer, given);
    const choices = await readTagChoices(writer.reader);
    const companies = await companiesWithoutLayer(writer.reader, choices);
    return (
      corrected + (await replaceInferred(writer, proposedLayers(companies, tagUses(companies, choices))))
    );
  });
}

export function withdrawLayers(request: LayerRequest): Promise<Outcome> {
  return change(request, 'layers.withdrawn', (writer) => replaceInferred(writer, new Map()));
}
