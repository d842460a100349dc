// The pictures and text boxes of a drawing, in DrawingML or in the older VML. Anything else is reported.
import { anchorSpot, type Spot, type TextBox, vmlSpot } from './box-order.ts';
import { isIcon, isNarrow, signOfIcon, stockIconName } from './icons.ts';
import type { Crop, WordPicture } from './model.ts';
import { isUnreadable, pictureFile, writtenDescription } from './pictures.ts';
import { type Place, type Reading, spend } from './reading.ts';
import { child, descendants, shownChildren, type Xml } from './xml.ts';

export interface Drawing {
  readonly pictures: WordPicture[];
  readonly boxes: TextBox[];
  /** The text that stands for its icons. */
  readonly signs: string[];
  isFloating: boolean;
}

interface Search extends Drawing {
  readonly place: Place;
  readonly reading: Reading;
  /** The text is written over it. */
  isBackground: boolean;
}

/** What a picture takes from around it: millimetres for each unit of its size, and its frame's name and description. */
interface Frame {
  readonly scale: readonly [x: number, y: number];
  readonly attributes: Xml['attributes'];
  readonly extent?: Xml | undefined;
  /** The corner from which its members are placed. */
  readonly origin: Spot;
}

interface Shown {
  readonly id: string | undefined;
  readonly cuts: readonly number[];
  readonly size: readonly number[];
  readonly degrees: number;
  readonly flips: readonly [across: boolean, down: boolean];
  readonly description: string;
  readonly isSvg?: boolean;
  readonly name: string;
}

const mmPerEmu = 1 / 36_000;
/** Totem would print a smaller picture several times as large. Its own exports keep their size, and are spared. */
const pictureMmMin = 2;
const isTrue = (value: string | undefined): boolean => value === '1' || value === 'true';
/** Without its unit. */
const numberOf = (value: string | undefined): number => {
  const number = Number(value?.replace(/[a-z%]{1,3}$/, ''));
  return Number.isFinite(number) ? number : 0;
};

/** For a `w:drawing`, a `w:pict` or a `w:object`. */
export function readDrawing(element: Xml, place: Place, reading: Reading): Drawing {
  const search: Search = {
    pictures: [],
    boxes: [],
    signs: [],
    isFloating: false,
    isBackground: false,
    place,
    reading,
  };
  if (element.name === 'w:object') reading.notices.add('objects');
  for (const one of shownChildren(element)) {
    if (one.name === 'wp:inline' || one.name === 'wp:anchor') readFrame(one, search);
    else if (one.name === 'w:drawing') for (const frame of one.children) readFrame(frame, search);
    else readVml(one, [0, 0], undefined, search);
  }
  return search;
}

function readFrame(element: Xml, search: Search): void {
  const attributes = child(element, 'wp:docPr')?.attributes ?? {};
  const graphics = shownChildren(child(element, 'a:graphic', 'a:graphicData'));
  search.isFloating ||= element.name === 'wp:anchor';
  search.isBackground ||=
    isTrue(element.attributes['behindDoc']) && child(element, 'wp:wrapNone') !== undefined;
  if (isTrue(attributes['hidden'])) search.reading.notices.add('hidden');
  else if (graphics.length === 0) search.reading.notices.add('objects');
  else
    for (const graphic of graphics)
      readGraphic(
        graphic,
        {
          scale: [mmPerEmu, mmPerEmu],
          attributes,
          extent: child(element, 'wp:extent'),
          origin: anchorSpot(element, search.reading),
        },
        search,
      );
}

function readGraphic(element: Xml, frame: Frame, search: Search): void {
  const { notices } = search.reading;
  spend(search.reading, 'elements');
  if (/Pr$|^wpc:(bg|whole)$|:extLst$/.test(element.name)) return;
  const own = (child(element, 'pic:nvPicPr') ?? element).children.find(({ name }) => name.endsWith(':cNvPr'));
  if (isTrue(own?.attributes['hidden'])) notices.add('hidden');
  else if (element.name === 'pic:pic')
    readPicture(child(element, 'pic:blipFill'), child(element, 'pic:spPr'), frame, search);
  else if (element.name === 'wps:wsp') {
    const [shape, box] = [child(element, 'wps:spPr'), child(element, 'wps:txbx', 'w:txbxContent')];
    const fill = child(shape, 'a:blipFill');
    if (fill) readPicture(fill, shape, frame, search);
    const transform = child(shape, 'a:xfrm');
    const height = numberOf((frame.extent ?? child(transform, 'a:ext'))?.attributes['cy']) * frame.scale[1];
    if (box) search.boxes.push({ content: box, ...cornerOf(transform, frame), height });
    if (!fill && descendants(box, 'w:t').length === 0) notices.add('shapes');
  } else if (/^wpg:(wgp|grpSp)$|^wpc:wpc$/.test(element.name)) {
    const transform = child(element, 'wpg:grpSpPr', 'a:xfrm');
    const ratio = (side: string): number =>
      numberOf(child(transform, 'a:ext')?.attributes[side]) /
        (numberOf(child(transform, 'a:chExt')?.attributes[side]) || Number.NaN) || 1;
    const scale = [frame.scale[0] * ratio('cx'), frame.scale[1] * ratio('cy')] as const;
    const origin = moved(cornerOf(transform, frame), child(transform, 'a:chOff'), [-scale[0], -scale[1]]);
    for (const member of shownChildren(element))
      readGraphic(member, { scale, attributes: {}, origin }, search);
  } else notices.add('objects');
}

/** A shape that fills its frame has no offset of its own. */
function cornerOf(transform: Xml | undefined, { origin, extent, scale }: Frame): Spot {
  return extent ? origin : moved(origin, child(transform, 'a:off'), scale);
}

function moved(spot: Spot, offset: Xml | undefined, [across, down]: readonly [number, number]): Spot {
  const { x, y } = offset?.attributes ?? {};
  return { ...spot, x: spot.x + numberOf(x) * across, y: spot.y + numberOf(y) * down };
}

function readPicture(fill: Xml | undefined, shape: Xml | undefined, frame: Frame, search: Search): void {
  const [transform, blip] = [child(shape, 'a:xfrm'), child(fill, 'a:blip')];
  const { cx, cy } = (frame.extent ?? child(transform, 'a:ext'))?.attributes ?? {};
  const { rot, flipH, flipV } = transform?.attributes ?? {};
  const outline = child(shape, 'a:prstGeom')?.attributes['prst'] ?? 'rect';
  const hasEffect = blip?.children.some(
    ({ name, attributes }) =>
      name !== 'a:extLst' && (!/^a:(lum|alphaModFix)$/.test(name) || Object.keys(attributes).length > 0),
  );
  if (outline !== 'rect' || child(shape, 'a:custGeom') || hasEffect)
    search.reading.notices.add('pictureEffects');
  const { descr, title, name = '' } = frame.attributes;
  addPicture(search, {
    id: blip?.attributes['r:embed'],
    cuts: cutsOf(fill),
    size: [numberOf(cx) * frame.scale[0], numberOf(cy) * frame.scale[1]],
    degrees: numberOf(rot) / 60_000,
    flips: [isTrue(flipH), isTrue(flipV)],
    description: writtenDescription(descr, title),
    isSvg: descendants(blip, 'a:ext').some(({ children }) => children[0]?.name.endsWith(':svgBlip')),
    name,
  });
}

/** From the left, the top, the right and the bottom. A picture that fills a shape is also cut where it overflows. */
function cutsOf(fill: Xml | undefined): number[] {
  const sides = (rectangle: Xml | undefined): number[] =>
    ['l', 't', 'r', 'b'].map((side) => {
      const value = rectangle?.attributes[side];
      return numberOf(value) / (value?.endsWith('%') ? 100 : 100_000);
    });
  const [source, target] = [sides(child(fill, 'a:srcRect')), sides(child(fill, 'a:stretch', 'a:fillRect'))];
  const between = (cuts: number[], side: number): number =>
    1 - (cuts[side] ?? 0) - (cuts[(side + 2) % 4] ?? 0);
  return source.map(
    (cut, side) =>
      cut + (Math.max(0, -(target[side] ?? 0)) * between(source, side)) / (between(target, side) || 1),
  );
}

const mmPerUnit: Readonly<Record<string, number>> = { pt: 25.4 / 72, in: 25.4, cm: 10, mm: 1, px: 25.4 / 96 };

/** `scale` is for the lengths without a unit, which are in their group's own. */
function readVml(element: Xml, scale: readonly number[], group: Spot | undefined, search: Search): void {
  const { name, attributes } = element;
  const { notices } = search.reading;
  spend(search.reading, 'elements');
  if (/^(v:(shapetype|fill|stroke)|o:lock|w10:\w+)$/.test(name) || attributes['hr']) return;
  const style = (property: string): string | undefined =>
    new RegExp(`(?:^|;)\\s*${property}:([^;]*)`).exec(attributes['style'] ?? '')?.[1]?.trim();
  const lengthOf = (property: string, axis: number): number => {
    const length = style(property) ?? '';
    return numberOf(length) * (mmPerUnit[length.slice(-2)] ?? scale[axis] ?? 0);
  };
  const size = ['width', 'height'].map(lengthOf);
  const from = group ?? vmlSpot(style, size[0] ?? 0, search.reading);
  const [x = 0, y = 0] = ['left', 'top'].map(
    (side, axis) => lengthOf(side, axis) + lengthOf(`margin-${side}`, axis),
  );
  const spot = { ...from, x: from.x + x, y: from.y + y };
  const [image, box] = [child(element, 'v:imagedata')?.attributes, descendants(element, 'w:txbxContent')[0]];
  const words = child(element, 'v:textpath')?.attributes['string'];
  search.isFloating ||= style('position') === 'absolute';
  search.isBackground ||= numberOf(style('z-index')) < 0 && !child(element, 'w10:wrap')?.attributes['type'];
  if (style('visibility') === 'hidden') notices.add('hidden');
  else if (!name.startsWith('v:')) notices.add('objects');
  else if (name === 'v:group') {
    const units = (attributes['coordsize'] ?? '').split(',');
    const inner = size.map((length, axis) => length / (numberOf(units[axis]) || 1000));
    const [left = 0, top = 0] = (attributes['coordorigin'] ?? '').split(',').map(numberOf);
    const origin = { ...spot, x: spot.x - left * (inner[0] ?? 0), y: spot.y - top * (inner[1] ?? 0) };
    for (const member of shownChildren(element)) readVml(member, inner, origin, search);
  } else {
    const hasImage = image !== undefined && Object.keys(image).some((key) => key !== 'title');
    const cuts = ['left', 'top', 'right', 'bottom'].map((side) => vmlShare(image?.[`crop${side}`]));
    const flips = [/x/.test(style('flip') ?? ''), /y/.test(style('flip') ?? '')] as const;
    const [id, description] = [image?.['r:id'] ?? image?.['relid'], writtenDescription(attributes['alt'])];
    if (hasImage)
      addPicture(search, {
        id,
        cuts,
        size,
        degrees: numberOf(style('rotation')),
        flips,
        description,
        name: '',
      });
    const text = box ?? words;
    if (text) search.boxes.push({ content: text, ...spot, height: size[1] ?? 0 });
    if (!hasImage && !words && descendants(box, 'w:t').length === 0) notices.add('shapes');
  }
}

function vmlShare(value = ''): number {
  if (value.endsWith('%')) return numberOf(value) / 100;
  return numberOf(value) / (value.endsWith('f') ? 65_536 : 1);
}

function addPicture(
  { pictures, signs, isFloating, isBackground, place, reading }: Search,
  shown: Shown,
): void {
  const [left = 0, top = 0, right = 0, bottom = 0] = shown.cuts.map((cut) => Math.max(0, cut));
  if (left + right >= 1 || top + bottom >= 1) {
    reading.notices.add('hidden');
    return;
  }
  if (shown.size.every((side) => side > 0 && side < pictureMmMin) && !shown.name.startsWith('Totem ')) {
    reading.notices.add('tinyPictures');
    return;
  }
  const file = pictureFile(shown.id, place, reading);
  if (!file || (isUnreadable(file) && (isBackground || isNarrow(shown.size)))) return;
  const crop: Crop | null = left + top + right + bottom > 0 ? { left, top, right, bottom } : null;
  const [across, down] = shown.flips;
  const quarters = Math.round(shown.degrees / 90);
  if (Math.abs(shown.degrees - quarters * 90) > 1) reading.notices.add('pictureEffects');
  // Upside down is mirrored, then turned by half a circle.
  const rotation = ([0, 90, 180, 270] as const).at((quarters + (down ? 2 : 0)) % 4) ?? 0;
  const lengths = shown.size.map((length) => Math.max(0, Math.round(length * 10) / 10));
  const [widthMm = 0, heightMm = 0] = rotation % 180 === 0 ? lengths : lengths.toReversed();
  const share = Math.min(1, widthMm / reading.textWidthMm) || 1;
  const iconName = stockIconName(shown.description, shown.isSvg ?? false);
  const picture: WordPicture = {
    ...file,
    crop,
    isMirrored: across !== down,
    rotation,
    widthMm,
    heightMm,
    share,
    label: iconName ? '' : shown.description,
    hasCaption: false,
    name: shown.name,
  };
  const isTurned = rotation !== 0 || picture.isMirrored;
  const sign = iconName && isIcon(picture) && !isFloating && !isTurned && signOfIcon(iconName);
  if (sign) signs.push(sign);
  else pictures.push(picture);
  if (picture.label !== '') reading.described.add(picture);
}
