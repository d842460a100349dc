// The numbers and bullets that Word draws before paragraphs, which the file does not hold (ECMA-376 part 1, 17.9).
import type { Marker } from '../editor/html-lists.ts';
import type { WordNotice } from './messages.ts';
import { formatNumber } from './number-formats.ts';
import { type Chain, inherited, isOn, type Styles } from './styles.ts';
import { drawnText, fontOf } from './symbols.ts';
import { child, childrenNamed, descendants, integer, valueAt, type Xml } from './xml.ts';

export interface Numbered {
  /** From 1. */
  readonly depth: number;
  /** Undefined where Totem's lists cannot show the label, which then stays in the text. */
  readonly marker: Exclude<Marker, 'next'> | undefined;
  /** Empty for an ordinary bullet. */
  readonly label: string;
}

interface List {
  readonly levels: readonly (Xml | undefined)[];
  /** Shared by the lists of one definition, which continue each other. */
  readonly counts: (number | undefined)[];
  /** Each is used once, by the list's first item of that level. */
  readonly restarts: (number | undefined)[];
  /** The levels at which it has had an item of its own. */
  readonly used: Set<number>;
}

const levelRanks = [0, 1, 2, 3, 4, 5, 6, 7, 8];
const labelMax = 100;

function byAttribute(elements: readonly Xml[], name: string): Map<string | undefined, Xml> {
  return new Map(elements.map((element) => [element.attributes[name], element]));
}

const startOf = (level: Xml | undefined): number => integer(valueAt(level, 'w:start')) ?? 0;
const formatOf = (level: Xml | undefined): string =>
  valueAt(descendants(level, 'w:numFmt').at(-1)) ?? 'decimal';

export class Numbering {
  readonly #instances: ReadonlyMap<string | undefined, Xml>;
  readonly #definitions: ReadonlyMap<string | undefined, Xml>;
  readonly #lists = new Map<string, List>();
  readonly #counts = new Map<Xml | undefined, (number | undefined)[]>();
  readonly #styles: Styles;
  readonly #notices: Set<WordNotice>;

  constructor(root: Xml | undefined, styles: Styles, notices: Set<WordNotice>) {
    this.#instances = byAttribute(childrenNamed(root, 'w:num'), 'numId');
    this.#definitions = byAttribute(childrenNamed(root, 'w:abstractNum'), 'abstractNumId');
    this.#styles = styles;
    this.#notices = notices;
  }

  /** Counts the paragraph, so it is called once for each, in order. */
  next(paragraph: Xml, style: Chain): Numbered | undefined {
    const chain = [paragraph, ...style];
    const id = valueAt(inherited(chain, 'w:pPr', 'w:numPr', 'w:numId'));
    if (id === undefined || id === '0') return undefined;
    const list = this.#list(id);
    const linked = style
      .map(({ attributes }) =>
        list.levels.findIndex((one) => valueAt(one, 'w:pStyle') === attributes['styleId']),
      )
      .find((rank) => rank >= 0);
    const rank =
      integer(valueAt(paragraph, 'w:pPr', 'w:numPr', 'w:ilvl')) ??
      linked ??
      integer(valueAt(inherited(style, 'w:pPr', 'w:numPr', 'w:ilvl'))) ??
      0;
    const level = list.levels[rank];
    if (!level) return undefined;
    return { depth: rank + 1, ...this.#label(list, level, rank, count(list, rank)) };
  }

  #label({ levels, counts, used }: List, level: Xml, rank: number, value: number): Omit<Numbered, 'depth'> {
    const pattern = (valueAt(level, 'w:lvlText') ?? '').slice(0, labelMax);
    if (formatOf(level) === 'bullet') {
      const sign = drawnText(pattern, fontOf(child(level, 'w:rPr', 'w:rFonts'))).text.trim();
      return { marker: 'bullet', label: /[☐☑☒✗✘]|\p{L}{2}/u.test(sign) ? sign : '' };
    }
    if (isOn(child(level, 'w:rPr', 'w:vanish'))) return { marker: undefined, label: '' };
    const isLegal = isOn(child(level, 'w:isLgl'));
    const label = pattern.replace(/%([1-9])/g, (_, digit: string) => {
      const [at, format] = [Number(digit) - 1, formatOf(levels[Number(digit) - 1])];
      const number = counts[at] ?? startOf(levels[at]);
      const text = formatNumber(number, isLegal && format !== 'decimalZero' ? 'decimal' : format);
      // LibreOffice does not take a chapter's number from another list, as Word does.
      const isBorrowed = !used.has(at) && number !== startOf(levels[at]) && child(levels[at], 'w:pStyle');
      if (text === undefined || isBorrowed) this.#notices.add('numbers');
      return text ?? String(number);
    });
    const isPlain = pattern.trim() === `%${rank + 1}.` && label.trim() === `${value}.` && value >= 0;
    return { marker: isPlain ? value : undefined, label: drawnText(label, '').text.trim() };
  }

  #list(id: string): List {
    const known = this.#lists.get(id);
    if (known) return known;
    const definitionOf = (numId: string | undefined): Xml | undefined =>
      this.#definitions.get(valueAt(this.#instances.get(numId), 'w:abstractNumId'));
    const link = this.#styles.chain(valueAt(definitionOf(id), 'w:numStyleLink'));
    const definition = definitionOf(valueAt(inherited(link, 'w:pPr', 'w:numPr', 'w:numId')) ?? id);
    const defined = byAttribute(childrenNamed(definition, 'w:lvl'), 'ilvl');
    const overrides = byAttribute(childrenNamed(this.#instances.get(id), 'w:lvlOverride'), 'ilvl');
    const list: List = {
      levels: levelRanks.map((rank) => child(overrides.get(`${rank}`), 'w:lvl') ?? defined.get(`${rank}`)),
      restarts: levelRanks.map((rank) => integer(valueAt(overrides.get(`${rank}`), 'w:startOverride'))),
      counts: this.#counts.get(definition) ?? [],
      used: new Set(),
    };
    this.#counts.set(definition, list.counts);
    this.#lists.set(id, list);
    return list;
  }
}

function count({ levels, counts, restarts, used }: List, rank: number): number {
  const value = restarts[rank] ?? (counts[rank] ?? startOf(levels[rank]) - 1) + 1;
  restarts[rank] = undefined;
  counts[rank] = value;
  used.add(rank);
  for (const other of levelRanks) {
    if (other < rank) counts[other] ??= startOf(levels[other]);
    const restartsAfter = integer(valueAt(levels[other], 'w:lvlRestart')) ?? other;
    if (other > rank && rank < restartsAfter) counts[other] = undefined;
  }
  return value;
}
