// The landscape as a poster: a coloured label for each band, and its boxes beside it. On a phone they go under it.

import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { formatShortAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { countedApart } from '#kit/formats/fictitious.ts';
import { listWords } from '#register/actors/core/messages.ts';
import { factText } from '#register/actors/figures/data/fact-text.rules.ts';
import { statedWords } from '#register/actors/figures/data/stated-total.rules.ts';
import { latestOf } from '#register/actors/figures/data/summary.rules.ts';
import { type ActorFilters, addressOf } from '#register/actors/model/filters.rules.ts';
import type { Sketch } from '../drawing.component.tsx';
import type { Landscape, LandscapeEntry } from '../landscape.queries.ts';
import { type Band, groupNames } from '../landscape.rules.ts';
import { landscapeWords } from '../messages.ts';
import { fittedName } from '../placement.rules.ts';
import type { NamedPicture } from './canvas.component.tsx';
import { type PlacedBox, placeBoxes, type Rectangle, sizes } from './landscape-layout.rules.ts';
import { AreaLink, type Canvas, type CanvasSize, canvasSizes, Icon, NameLink } from './names.component.tsx';

const bandColours: Readonly<Record<Band<unknown>['key'], string>> = {
  domain: '#b4472a',
  software: '#0e7a74',
  hardware: '#1c4a5a',
  transversal: '#5d4a8a',
  unknown: '#2f5f96',
  support: '#566870',
};

const [labelWidth, stripHeight, rowsMost, rowsLeast] = [104, 36, 14, 3];

interface Box {
  readonly title: string;
  readonly count: number;
  readonly filters: ActorFilters;
  readonly entries: readonly LandscapeEntry[];
}

interface PlacedBand {
  readonly band: Band<LandscapeEntry>;
  readonly label: Rectangle;
  readonly placed: readonly PlacedBox<Box>[];
}

/** The same objects at each height that is tried, so that a name is measured once. */
const boxesOf = memoize((band: Band<LandscapeEntry>, lang: Lang): Box[] =>
  band.boxes.map(({ label, count, filters, rows }) => {
    const closed = landscapeWords.closed[lang];
    const entries = rows.map((one) => (one.isClosed ? { ...one, name: one.name + closed } : one));
    return { title: label[lang], count, filters, entries };
  }),
);

function placeBands(
  landscape: Landscape,
  canvas: Omit<Canvas, 'href' | 'logos'>,
  rowsMax = rowsMost,
): { bands: PlacedBand[]; height: number } {
  const { width, heightMax, lang } = canvas;
  const isNarrow = width < 600;
  const left = isNarrow ? 0 : labelWidth + sizes.gap;
  let y = 1;
  const bands = landscape.bands.map((band) => {
    const frame = { x: left + 1, y: isNarrow ? y + stripHeight + 6 : y, width: width - left - 2 };
    const { placed, bottom } = placeBoxes(boxesOf(band, lang), frame, rowsMax);
    const label = {
      x: 0,
      y,
      width: isNarrow ? width : labelWidth,
      height: isNarrow ? stripHeight : bottom - y,
    };
    y = bottom + (isNarrow ? 18 : sizes.gap);
    return { band, label, placed };
  });
  return y > heightMax && rowsMax > rowsLeast
    ? placeBands(landscape, canvas, rowsMax - 1)
    : { bands, height: y };
}

export function landscapePicture(landscape: Landscape): NamedPicture {
  return {
    named: (frame) =>
      placeBands(landscape, frame).bands.flatMap((band) =>
        band.placed.flatMap((box) => box.names.map((one) => one.entry)),
      ),
    draw: (canvas) => landscapeSketch(landscape, canvas),
  };
}

export function landscapeTitle({ total, fictitious, bands }: Landscape, lang: Lang): string {
  const isWhole = ['hardware', 'domain'].every((layer) => bands.some(({ key }) => key === layer));
  return countedApart(landscapeWords[isWhole ? 'wholeTitle' : 'title'][lang], total, fictitious, lang);
}

/** What must be known to read a drawing of this size. */
export function landscapeFacts(landscape: Landscape, size: CanvasSize, lang: Lang): string[] {
  const w = inLang(landscapeWords, lang);
  const named = landscapePicture(landscape).named({ ...canvasSizes[size], lang }).length;
  const cut =
    named < landscape.total && w.cut(formatNumber(named, lang), formatNumber(landscape.total, lang));
  const hasOthers = landscape.bands.some(({ label }) => label.fr === groupNames.noLayer.fr);
  const closed = landscape.hasClosed && w.withClosed;
  return [
    [landscape.large && `${w[landscape.large]}.`, closed, cut, w.once, hasOthers && w.unknownLayer]
      .filter(Boolean)
      .join(' '),
  ];
}

function landscapeSketch(landscape: Landscape, canvas: Canvas): Sketch {
  const { bands, height } = placeBands(landscape, canvas);
  const { width, lang } = canvas;
  const node = (
    <svg class="picture" viewBox={`0 0 ${width} ${height}`} aria-label={landscapeWords.caption[lang]}>
      {bands.map((one) => (
        <g key={one.band.key}>
          <BandLabel {...one} canvas={canvas} />
          {one.placed.map((box) => (
            <BoxOfNames key={box.box.title} placed={box} canvas={canvas} />
          ))}
        </g>
      ))}
    </svg>
  );
  return { width, height, node };
}

function listPath({ filters }: { readonly filters: ActorFilters }): string {
  return addressOf('/acteurs', { filters });
}

function BandLabel({ band, label, canvas }: PlacedBand & { canvas: Canvas }): VNode {
  const count = formatNumber(band.count, canvas.lang);
  const text = band.label[canvas.lang];
  const isStrip = label.height === stripHeight;
  const lines = isStrip ? [text] : (text.match(/\S.{0,11}(?= |$)|\S+/g) ?? []);
  return (
    <AreaLink canvas={canvas} path={listPath(band)} area={label}>
      <rect {...label} rx={8} fill={bandColours[band.key]} />
      <text class="p-on-colour" x={11} y={label.y + (isStrip ? 24 : 27)} style="font-size:15px">
        <tspan data-count style={`font-size:${isStrip ? 19 : 24}px`}>
          {count}
        </tspan>
        {lines.map((line) => (
          <tspan key={line} {...(isStrip ? { dx: 4 } : { x: 11, dy: 16 })}>
            {`${line} `}
          </tspan>
        ))}
      </text>
    </AreaLink>
  );
}

function BoxOfNames({ placed, canvas }: { placed: PlacedBox<Box>; canvas: Canvas }): VNode {
  const { box, x, y, width, height, names, more } = placed;
  const { lang } = canvas;
  const count = formatNumber(box.count, lang);
  const title = fittedName(box.title, 15.5, width - 24 - 8 * count.length);
  const head = { x, y: y + 3, width, height: sizes.head - 4 };
  const rest = canvas.href
    ? landscapeWords.seeAll[lang](count)
    : `+ ${formatNumber(box.count - names.length, lang)}`;
  return (
    <>
      <rect class="p-cell" {...{ x, y, width, height }} rx={8} />
      <AreaLink
        canvas={canvas}
        path={listPath(box)}
        area={head}
        title={title !== box.title && `${box.title} ${count}`}
      >
        <text class="p-head" x={x + sizes.padding} y={y + 23}>
          {title}{' '}
          <tspan class="p-note" font-weight="400" data-count>
            {count}
          </tspan>
        </text>
      </AreaLink>
      {names.map(({ entry, ...area }) => {
        const Name = entry.isLarge ? LargeName : NameLink;
        return <Name key={entry.slug} of={entry} canvas={canvas} area={area} />;
      })}
      {more && (
        <AreaLink canvas={canvas} path={listPath(box)} area={more} title={`${rest} (${box.title})`}>
          <text class="p-more" x={more.x} y={more.y + 17.5}>
            {rest}
          </text>
        </AreaLink>
      )}
    </>
  );
}

/** Its funds raised, or else its headcount. */
function figureOf({ facts }: LandscapeEntry, lang: Lang): string | null {
  if (!facts) return null;
  const { raised, headcount } = latestOf(facts);
  if (raised.euroCents !== null)
    return `${raised.isComplete ? '' : '≥\u00a0'}${formatShortAmount(raised.euroCents, lang)} ${raised.stated ? `(${statedWords.total[lang]})` : listWords.raisedAfter[lang]}`;
  const people = headcount?.bracket?.high ?? headcount?.number ?? null;
  return headcount && people !== null
    ? `${factText(headcount, lang)} ${listWords.peopleIn[lang](people, headcount.date)}`
    : null;
}

function LargeName({ of, canvas, area }: { of: LandscapeEntry; canvas: Canvas; area: Rectangle }): VNode {
  const { x, y, width, height } = area;
  const name = fittedName(of.name, 15, width - 60);
  const figure = figureOf(of, canvas.lang);
  return (
    <AreaLink canvas={canvas} path={`/acteurs/${of.slug}`} area={area} title={name !== of.name && of.name}>
      <rect class="p-cell-held" x={x} y={y + 3} width={width - 8} height={height - 6} rx={7} />
      <Icon of={of} canvas={canvas} x={x + 6} y={y + 9} side={34} />
      <text class="p-count" x={x + 47} y={y + (figure ? 24 : 31)}>
        {name}
      </text>{' '}
      <text class="p-note" x={x + 47} y={y + 39}>
        {figure}
      </text>
    </AreaLink>
  );
}
