import { keptByArguments } from '#register/actors/core/last-change.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { codesOf, type RelationType, relationTypes } from '#register/actors/core/vocabulary.rules.ts';
import { actorLinks } from '#register/actors/links/links.queries.ts';
import type { ActorFilters } from '#register/actors/model/filters.rules.ts';
import {
  type ActorGraph,
  actorGraph,
  type GraphNode,
  type GraphRequest,
  type Hub,
  hubsOf,
} from './graph.rules.ts';

/** How many the form offers as centres. */
const nodesMax = 180;

/** All that the page of a graph needs from the register, whatever its language. */
export interface GraphView {
  readonly whole: ActorGraph;
  readonly hubs: readonly Hub[];
  /** How many actors the filters ask for. */
  readonly total: number;
  /** In the whole graph: links without a known beginning, and actors that the filters ask for. */
  readonly undated: number;
  readonly asked: number;
  /** What the form offers: the types and years met, and as centres the most linked actors and those drawn, by name. */
  readonly types: readonly RelationType[];
  readonly years: readonly number[];
  readonly centres: readonly GraphNode[];
}

const byName = new Intl.Collator('fr').compare;

export const graphView = keptByArguments(readView);

async function readView(
  ctx: Reader,
  filters: ActorFilters,
  request: Omit<GraphRequest, 'notices'>,
): Promise<GraphView> {
  const { links, total } = await actorLinks(ctx, filters);
  const whole = actorGraph(links, request, nodesMax);
  const hubs = hubsOf(whole);
  const everybody =
    request.around === null ? whole : actorGraph(links, { ...request, around: null }, nodesMax);
  const centres = new Map(
    [...everybody.nodes.slice(0, nodesMax), ...whole.nodes.slice(0, nodesMax), ...hubs].map((one) => [
      one.slug,
      one,
    ]),
  );
  const [types, dates] = [new Set<RelationType>(), new Set<string | null>()];
  for (const { type, fromDate, untilDate } of links) {
    types.add(type);
    dates.add(fromDate).add(untilDate);
  }
  return {
    whole,
    hubs,
    total,
    undated: whole.edges.filter((one) => one.undated).length,
    asked: whole.nodes.filter((one) => one.asked).length,
    types: codesOf(relationTypes).filter((type) => types.has(type)),
    years: [...new Set([...dates].flatMap((date) => (date === null ? [] : [Number(date.slice(0, 4))])))],
    centres: [...centres.values()].sort((a, b) => byName(a.name, b.name)),
  };
}
