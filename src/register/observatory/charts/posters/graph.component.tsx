// The links as a picture: a card for each of the most linked organisations, with the others around it.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { nameWidth } from '#kit/blocks/name-width.ts';
import { kinds, type RelationType, relationTypes } from '#register/actors/core/vocabulary.rules.ts';
import type { GraphView } from '../graph.queries.ts';
import type { ActorGraph, Hub } from '../graph.rules.ts';
import { graphWords, lookingWords } from '../messages.ts';
import { fittedName } from '../placement.rules.ts';
import type { NamedPicture } from './canvas.component.tsx';
import { AreaLink, type Canvas, type CanvasSize, canvasSizes, Icon, NameLink } from './names.component.tsx';

/** Each can be seen on a light and on a dark ground. */
const colours: Readonly<Record<RelationType, string>> = {
  spun_off_from: '#e5532a',
  incubated_by: '#1a9a8f',
  accelerated_by: '#4f9a3d',
  funded_by: '#b08410',
  partner_of: '#3f82d6',
  member_of: '#7d929b',
  supervised_by: '#9a63c9',
  subsidiary_of: '#cf5a94',
  located_in: '#a07a5a',
  became: '#66808a',
};

const [gap, head, row, keyRow] = [8, 54, 27, 18];

interface Card {
  readonly hub: Hub;
  readonly spokes: Hub['spokes'];
  /** What its colours mean, each at its place under the names. */
  readonly key: readonly { text: string; colour: string; x: number; line: number }[];
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

type Frame = Omit<Canvas, 'href' | 'logos'>;

function keyOf(spokes: Hub['spokes'], width: number, { lang }: Frame): Card['key'] {
  const types = new Map(spokes.map(({ type, side }) => [relationTypes[type][side][lang], colours[type]]));
  let [x, line] = [12, 0];
  return [...types].map(([text, colour]) => {
    const long = 30 + nameWidth(text, 12);
    if (x + long > width) [x, line] = [12, line + 1];
    x += long;
    return { text, colour, x: x - long, line };
  });
}

function rowsOf(spokes: Hub['spokes']): number {
  return Math.max(2, Math.ceil(spokes.length / 2));
}

/** Line after line, while there is room. The organisation that was asked for has a line of its own, and all its links. */
function placeCards(hubs: readonly Hub[], frame: Frame): Card[] {
  const across = Math.max(1, Math.floor(frame.width / 400));
  const cards: Card[] = [];
  for (let y = 1; cards.length < hubs.length;) {
    const line = hubs.slice(cards.length, cards.length + (hubs[cards.length]?.isCentre ? 1 : across));
    const width = Math.floor((frame.width - 2 + gap) / (y === 1 ? line.length : across)) - gap;
    const sized = line.map((hub, rank) => {
      const spokes = hub.isCentre ? hub.spokes : hub.spokes.slice(0, frame.heightMax < 1100 ? 14 : 18);
      const key = keyOf(spokes, width, frame);
      const height = head + rowsOf(spokes) * row + ((key.at(-1)?.line ?? 0) + 1) * keyRow + 14;
      return { hub, spokes, key, x: 1 + rank * (width + gap), y, width, height };
    });
    const height = Math.max(...sized.map((card) => card.height));
    if (y > 1 && y + height > frame.heightMax) break;
    cards.push(...sized.map((card) => ({ ...card, height })));
    y += height + gap;
  }
  return cards;
}

export function graphTitle({ edges, nodes }: ActorGraph, lang: Lang): string {
  if (edges.length === 0) return lookingWords.graphTitle[lang];
  return graphWords.count[lang](
    edges.length,
    formatNumber(edges.length, lang),
    formatNumber(nodes.length, lang),
  );
}

/** What must be known to read a drawing of this size. */
export function graphFacts(
  { whole, hubs, total, undated, asked, types }: GraphView,
  size: CanvasSize,
  lang: Lang,
): string[] {
  const w = inLang(graphWords, lang);
  if (types.length === 0) return [w.noneYet];
  const number = (value: number) => formatNumber(value, lang);
  const beside = whole.nodes.length - asked;
  const cards = placeCards(hubs, { ...canvasSizes[size], lang });
  const drawn = new Set(cards.flatMap((card) => card.spokes.map((one) => one.edge))).size;
  const facts: string[] = whole.edges.length === 0 ? [w.none] : [];
  if (drawn < whole.edges.length) facts.push(w.cut(number(drawn), number(whole.edges.length)));
  if (undated > 0) facts.push(w.undated(undated, number(undated)));
  if (whole.hidden > 0) facts.push(w.hidden(whole.hidden, number(whole.hidden)));
  if (beside > 0) facts.push(w.beside(beside, number(beside)));
  if (whole.centre === null && total > asked) facts.push(w.alone(total - asked, number(total - asked)));
  return facts.length > 0 ? [facts.join(' ')] : [];
}

/** `pathOf` gives the page of all the links of one organisation. */
export function graphPicture(hubs: readonly Hub[], pathOf: (slug: string) => string): NamedPicture {
  return {
    named: (frame) =>
      placeCards(hubs, frame).flatMap(({ hub, spokes }) => [
        { slug: hub.slug, isLarge: true },
        ...spokes.map(({ other }) => ({ slug: other.slug, isLarge: false })),
      ]),
    draw: (canvas) => {
      const cards = placeCards(hubs, canvas);
      const height = Math.max(...cards.map((card) => card.y + card.height)) + 1;
      const node = (
        <svg
          class="picture"
          viewBox={`0 0 ${canvas.width} ${height}`}
          aria-label={graphWords.caption[canvas.lang]}
        >
          {cards.map((card) => (
            <HubCard key={card.hub.slug} card={card} canvas={canvas} path={pathOf(card.hub.slug)} />
          ))}
        </svg>
      );
      return { width: canvas.width, height, node };
    },
  };
}

function HubCard({ card, canvas, path }: { card: Card; canvas: Canvas; path: string }): VNode {
  const { hub, spokes, key, x, y, width, height } = card;
  const { lang } = canvas;
  const keyTop = height - ((key.at(-1)?.line ?? 0) + 1) * keyRow + 6;
  const [centre, middle] = [width / 2, Math.round((head + keyTop - 20) / 2)];
  const name = fittedName(hub.name, 15.5, width - 24);
  const links = graphWords.links[lang](hub.degree, formatNumber(hub.degree, lang));
  const cut = spokes.length < hub.degree ? graphWords.drawn[lang](spokes.length) : '';
  return (
    <g transform={`translate(${x} ${y})`}>
      <rect class={hub.isCentre ? 'p-cell-held' : 'p-cell'} width={width} height={height} rx={8} />
      <AreaLink
        {...{ canvas }}
        path={`/acteurs/${hub.slug}`}
        area={{ x: 0, y: 1, width, height: 26 }}
        title={name !== hub.name && hub.name}
      >
        <text class="p-head" x={12} y={23}>
          {name}
        </text>
      </AreaLink>
      <AreaLink
        canvas={canvas}
        path={path}
        area={{ x: 0, y: 27, width, height: 26 }}
        title={`${links} (${hub.name})`}
      >
        <text class="p-note" x={12} y={41}>
          <tspan class="p-more">{links}</tspan>
          {`${cut} · ${kinds[hub.kind][lang]}`}
        </text>
      </AreaLink>
      {spokes.map((spoke, rank) => {
        const onRight = Math.ceil(spokes.length / 2);
        const [sign, place, count] =
          rank < onRight ? [1, rank, onRight] : [-1, rank - onRight, spokes.length - onRight];
        const down = (place - (count - 1) / 2) * row;
        // The ends lie on an ellipse, so that the middle ones are the furthest from the centre.
        const reach = Math.round(width * (0.07 + 0.065 * Math.sqrt(1 - ((2 * down) / (count * row)) ** 2)));
        const room = centre - reach - 8;
        const area = {
          x: sign > 0 ? centre + reach : 8,
          y: middle + down - row / 2,
          width: room,
          height: row,
        };
        const bend = centre + (sign * reach) / 3;
        return (
          <g key={spoke.edge}>
            <path
              d={`M${centre} ${middle}Q${Math.round(bend)} ${middle + down} ${centre + sign * reach} ${middle + down}`}
              fill="none"
              stroke={colours[spoke.type]}
              stroke-width="1.6"
            >
              <title>{`${hub.name}, ${relationTypes[spoke.type][spoke.side][lang]}, ${spoke.other.name}`}</title>
            </path>
            <NameLink of={spoke.other} canvas={canvas} area={area} isMirrored={sign < 0} />
          </g>
        );
      })}
      <circle class="p-cell" cx={centre} cy={middle} r={25} />
      <Icon of={hub} canvas={canvas} x={centre - 17} y={middle - 17} side={34} />
      {key.map(({ text, colour, x: left, line }) => (
        <g key={text} transform={`translate(${left} ${keyTop + line * keyRow})`}>
          <path d="M0 -4h14" stroke={colour} stroke-width="3" />
          <text class="p-note" x={18}>
            {text}
          </text>
        </g>
      ))}
    </g>
  );
}
