import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { showValues, storeValues, withdrawValues } from '#register/actors/actors/values.actions.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { taxonomyPermissions } from '#register/actors/core/permissions.ts';
import type { Layer } from '#register/actors/core/vocabulary.rules.ts';
import { storeSource } from '#register/actors/sources/actions.ts';
import { teamSource } from '#register/actors/sources/rules.ts';
import { inferredValues, layerProposals } from './layers.queries.ts';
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

async function enterLayers({ tx, author }: Writer, added: readonly [string, Layer][]): Promise<void> {
  if (added.length === 0) return;
  const { acting, at } = author;
  const source = {
    ...teamSource(acting.organisationName, civilDay(at)),
    title: 'Déduction à partir des mots-clés',
    origin: 'inference',
  } as const;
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

/** Gives each company that has no other layer the one that is proposed now. */
export function applyLayers(request: LayerRequest): Promise<Outcome> {
  return change(request, 'layers.applied', async (writer) => {
    const proposals = [...(await layerProposals(writer.reader))];
    return replaceInferred(writer, new Map(proposals.flatMap(([id, layer]) => (layer ? [[id, layer]] : []))));
  });
}

export function withdrawLayers(request: LayerRequest): Promise<Outcome> {
  return change(request, 'layers.withdrawn', (writer) => replaceInferred(writer, new Map()));
}
