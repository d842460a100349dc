// Which sectors a chart names. The dashboard and the annual report share this.
import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';

export interface SectorLine {
  /** That of a sector under another is its parent's, a dot and a name. */
  readonly key: string;
  readonly label: Said;
  readonly count: number;
}

/** How many organisations have exactly these sectors. */
export interface SectorSet {
  readonly codes: readonly string[];
  readonly count: number;
}

const sectorsMax = 10;
const partsMax = 5;
/** A chart of so few sectors is drawn whole. */
const fewSectors = 5;

function leadersOf<Line extends SectorLine>(sectors: readonly Line[]): readonly Line[] {
  const shared = sectors.filter((one) => one.count > 1).length;
  const count = Math.min(shared || fewSectors, sectorsMax);
  return sectors.length <= Math.max(fewSectors, count + 1) ? sectors : sectors.slice(0, count);
}

/**
 * The largest sectors, each followed by its largest parts, and one line for the others. That line counts each of the `organisations`
 * once, however many of those sectors it has.
 */
export function leadingSectors<Line extends SectorLine>(
  lines: readonly Line[],
  organisations: readonly SectorSet[],
): { leading: Line[]; others: SectorLine | null } {
  const keys = new Set(lines.map((one) => one.key));
  const parentOf = ({ key }: Line): string => key.slice(0, Math.max(0, key.indexOf('.')));
  const sorted = lines.toSorted((a, b) => b.count - a.count);
  const sectors = sorted.filter((one) => !keys.has(parentOf(one)));
  const leaders = leadersOf(sectors);
  const rest = new Set(sectors.slice(leaders.length).map((one) => one.key));
  const smallest = rest.size === 0 ? 0 : (leaders.at(-1)?.count ?? 0);
  const parts = sorted
    .filter((one) => one.count >= smallest && leaders.some(({ key }) => key === parentOf(one)))
    .slice(0, sectorsMax + partsMax - leaders.length);
  const leading = leaders.flatMap((one) => [one, ...parts.filter((part) => parentOf(part) === one.key)]);
  if (rest.size === 0) return { leading, others: null };
  const isOther = (code: string): boolean => rest.has(code);
  const count = organisations.reduce((sum, one) => (one.codes.some(isOther) ? sum + one.count : sum), 0);
  const label = {
    fr: counted(rest.size, 'fr', 'autre domaine', 'autres domaines'),
    en: counted(rest.size, 'en', 'other sector'),
  };
  return { leading, others: { key: 'others', label, count } };
}
