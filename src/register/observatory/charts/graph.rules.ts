import type { ActorLink, LinkEnd } from '#register/actors/core/actor.rules.ts';
import { codesOf, type RelationType, relationTypes } from '#register/actors/core/vocabulary.rules.ts';
import { type Moment, standingOf } from '#register/actors/links/links.rules.ts';
import type { Extra } from '#register/actors/model/pictures.rules.ts';
import { isSupport } from './landscape.rules.ts';

/** What a graph asks besides the filters: which types of links, when, around whom. */
export interface GraphRequest {
  /** None: all of them. */
  readonly types: readonly RelationType[];
  readonly moment: Moment;
  readonly around: string | null;
  readonly notices: readonly GraphNotice[];
}

/** Something in the address that was not understood, and was left out rather than guessed. */
export interface GraphNotice {
  readonly code: 'TYPE_UNKNOWN' | 'YEAR_INVALID';
  readonly value: string;
}

export const allDates = 'toutes';

/** Reads what the address of a graph asks; `today` is the civil day of the visit. */
export function readGraph(params: URLSearchParams, today: string): GraphRequest {
  const notices: GraphNotice[] = [];
  const given = [...new Set(params.getAll('type'))].filter((one) => one !== '').slice(0, 40);
  const types = given.filter((one): one is RelationType => {
    const known = Object.hasOwn(relationTypes, one);
    if (!known) notices.push({ code: 'TYPE_UNKNOWN', value: one.slice(0, 40) });
    return known;
  });
  const around = params.get('autour') ?? '';
  return {
    types: codesOf(relationTypes).filter((one) => types.includes(one)),
    moment: momentOf(params.get('annee') ?? '', today, notices),
    around: /^[a-z0-9-]{1,200}$/.test(around) ? around : null,
    notices,
  };
}

function momentOf(text: string, today: string, notices: GraphNotice[]): Moment {
  if (text === allDates) return { kind: 'all' };
  if (/^[12]\d{3}$/.test(text)) return { kind: 'year', year: Number(text) };
  if (text !== '') notices.push({ code: 'YEAR_INVALID', value: text.slice(0, 40) });
  return { kind: 'today', day: today };
}

/** The same request as an address writes it: only what differs from today's whole graph. */
export function graphExtra({ types, moment, around }: Omit<GraphRequest, 'notices'>): Extra {
  const when = moment.kind === 'all' ? allDates : moment.kind === 'year' ? String(moment.year) : null;
  return [
    ...types.map((type) => ['type', type] as const),
    ...(when === null ? [] : [['annee', when] as const]),
    ...(around === null ? [] : [['autour', around] as const]),
  ];
}

export interface GraphNode extends LinkEnd {
  /** How many of the links drawn touch it. */
  readonly degree: number;
}

export interface GraphEdge {
  readonly link: ActorLink;
  /** Its beginning is not known: it may have held. */
  readonly undated: boolean;
}

export interface ActorGraph {
  /** Most linked first, at least as far as `actorGraph` was asked to rank them. */
  readonly nodes: readonly GraphNode[];
  readonly edges: readonly GraphEdge[];
  /** Links of these types, around that actor if there is one, that do not hold at that moment. */
  readonly hidden: number;
  /** The actor at the centre; null when none was asked for, or has no link here. */
  readonly centre: GraphNode | null;
}

/**
 * The graph that a request draws: the links of its types that hold at its moment and, around somebody, those between them and their
 * neighbours only.
 */
export function actorGraph(
  links: readonly ActorLink[],
  request: Omit<GraphRequest, 'notices'>,
  ranked = Infinity,
): ActorGraph {
  const { types, moment, around } = request;
  const holding: GraphEdge[] = [];
  const outside: ActorLink[] = [];
  for (const link of links) {
    if (types.length > 0 && !types.includes(link.type)) continue;
    const standing = standingOf(link, moment);
    if (standing === 'outside') outside.push(link);
    else holding.push({ link, undated: standing === 'undated' });
  }
  const near = around === null ? null : neighboursOf(holding, around);
  const edges =
    near === null
      ? holding
      : holding.filter(({ link }) => near.has(link.from.slug) && near.has(link.to.slug));
  const nodes = nodesOf(edges, ranked);
  const touches = ({ from, to }: ActorLink) => near === null || from.slug === around || to.slug === around;
  return {
    nodes,
    edges,
    hidden: outside.filter(touches).length,
    centre: around === null ? null : (nodes.find((one) => one.slug === around) ?? null),
  };
}

/** Whom one step reaches, the middle included; null when it has no link: then the whole graph is drawn. */
function neighboursOf(edges: readonly GraphEdge[], middle: string): ReadonlySet<string> | null {
  const touching = edges.filter(({ link }) => link.from.slug === middle || link.to.slug === middle);
  if (touching.length === 0) return null;
  return new Set(touching.flatMap(({ link }) => [link.from.slug, link.to.slug]));
}

function nodesOf(edges: readonly GraphEdge[], ranked: number): GraphNode[] {
  const nodes = new Map<string, LinkEnd & { degree: number }>();
  const count = ({ slug, name, kind, asked }: LinkEnd): void => {
    const node = nodes.get(slug);
    if (node) node.degree += 1;
    else nodes.set(slug, { slug, name, kind, asked, degree: 1 });
  };
  for (const { link } of edges) {
    count(link.from);
    count(link.to);
  }
  const all = [...nodes.values()];
  const least = new Uint32Array(all.map((one) => one.degree)).sort()[all.length - ranked] ?? 0;
  const first = all.filter((one) => one.degree >= least);
  first.sort((a, b) => b.degree - a.degree || (a.slug < b.slug ? -1 : 1));
  return first.concat(all.filter((one) => one.degree < least));
}

/** An organisation with its links, which a drawing puts around it. */
export interface Hub extends GraphNode {
  readonly isCentre: boolean;
  /** By type. `edge` is the link's rank in the graph, and `side` is how the hub would say it. */
  readonly spokes: readonly {
    readonly edge: number;
    readonly other: LinkEnd;
    readonly type: RelationType;
    readonly side: 'outward' | 'inward';
  }[];
}

const hubsMax = 24;
const spokesMax = 180;

/** Cooperation first, so that it is drawn where there is no room for every link. */
const typeOrder: readonly RelationType[] = [
  'located_in',
  'member_of',
  'funded_by',
  'partner_of',
  'accelerated_by',
  'incubated_by',
  'spun_off_from',
];

/**
 * The centre, then the most linked, where a laboratory, an accelerator or a large firm counts double. One whose links are all around
 * earlier ones is left out.
 */
export function hubsOf({ nodes, edges, centre }: ActorGraph): Hub[] {
  const weight = (node: GraphNode): number =>
    node === centre ? Number.MAX_SAFE_INTEGER : node.degree * (isSupport(node.kind) ? 2.01 : 1);
  const candidates = nodes
    .toSorted((a, b) => weight(b) - weight(a) || (a.slug < b.slug ? -1 : 1))
    .slice(0, 10 * hubsMax);
  const spokesOf = new Map(candidates.map(({ slug }): [string, Hub['spokes'][number][]] => [slug, []]));
  for (const [
    edge,
    {
      link: { from, to, type },
    },
  ] of edges.entries()) {
    spokesOf.get(from.slug)?.push({ edge, type, other: to, side: 'outward' });
    spokesOf.get(to.slug)?.push({ edge, type, other: from, side: 'inward' });
  }
  const covered = new Set<number>();
  const hubs = candidates.flatMap((node) => {
    const spokes = spokesOf.get(node.slug) ?? [];
    if (spokes.every(({ edge }) => covered.has(edge))) return [];
    for (const { edge } of spokes) covered.add(edge);
    spokes.sort(
      (a, b) => typeOrder.indexOf(b.type) - typeOrder.indexOf(a.type) || a.type.localeCompare(b.type),
    );
    return [{ ...node, isCentre: node === centre, spokes: spokes.slice(0, spokesMax) }];
  });
  return hubs.slice(0, hubsMax);
}
