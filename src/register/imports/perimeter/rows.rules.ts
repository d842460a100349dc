// Applies the team's answers about the perimeter to a list's rows, once it is known who each is about.
import { type LazySequence, withPauses } from '#kit/base/sequence.ts';
import { nameKey } from '../../actors/identity-names.rules.ts';
import type { KnownActor } from '../../actors/known-actor.rules.ts';
import type { ActorIndex } from '../../actors/name-index.rules.ts';
import type { LocalRows } from '../../model/import-fields.rules.ts';
import type { NotLocalCode, RowRemark } from '../../model/import-row.rules.ts';
import { perimeterOf, townSide } from '../../places/in-perimeter.rules.ts';
import type { MatchedRow } from '../plan-import.rules.ts';
import { type RowSide, rowSides } from './side.rules.ts';

export function leftOutAs(side: RowSide | undefined, { outside, noTown }: LocalRows): NotLocalCode | null {
  if (side === undefined || side === 'inside') return null;
  if (side === 'outside') return outside === 'leave' ? 'OUTSIDE_PERIMETER' : null;
  return noTown === 'leave' ? 'NO_LOCAL_TOWN' : null;
}

interface NewRows {
  /** Of the new organisations that are not inside, by actor. */
  readonly sides: ReadonlyMap<string, RowSide>;
  /** The keys of the names that are set aside or refused, and that the directory lacks. */
  readonly unlisted: ReadonlySet<string>;
}

async function newRows(rows: Iterable<MatchedRow>, known: Iterable<KnownActor>): Promise<NewRows> {
  const sides = new Map<string, RowSide>();
  const unlisted = new Set<string>();
  for await (const { row, actor, creates, outcome } of withPauses(rows)) {
    const { side = 'inside' } = row;
    if (actor === null) {
      if (outcome === 'alert' || (outcome === 'refused' && side === 'outside'))
        unlisted.add(nameKey(row.name));
    } else if (side === 'inside') sides.delete(actor);
    else if (creates !== 'no' || rowSides.indexOf(side) < rowSides.indexOf(sides.get(actor) ?? 'inside'))
      sides.set(actor, side);
  }
  for await (const { names, state } of withPauses(unlisted.size > 0 ? known : []))
    if (state !== 'withdrawn') for (const name of names) unlisted.delete(nameKey(name));
  return { sides, unlisted };
}

function keptRemarks(
  { row, creates }: MatchedRow,
  side: RowSide | undefined,
  { noTown }: LocalRows,
): RowRemark[] {
  if (side === undefined || (side === 'none' && noTown === 'local')) return [];
  const hasPlace = row.values.some(({ field }) => field === 'commune' || field === 'country');
  const remarks: RowRemark[] = side === 'outside' ? [{ code: 'OUTSIDE_KEPT' }] : [];
  return creates === 'no' || hasPlace ? remarks : [...remarks, { code: 'COUNTS_BY_TOWN' }];
}

const placeFields: readonly string[] = ['commune', 'city', 'country', 'position'];

/** A national list may give another of a local company's addresses, so it moves nobody out. */
function placedOutside(met: MatchedRow, { outside }: LocalRows): MatchedRow {
  const { row, remarks } = met;
  const values = row.values.filter(({ field }) => !placeFields.includes(field));
  if (values.length === row.values.length) return met;
  if (outside === 'keep') return { ...met, remarks: [...remarks, { code: 'MOVES_OUTSIDE' }] };
  return { ...met, row: { ...row, values }, remarks: [...remarks, { code: 'LOCAL_TOWN_KEPT' }] };
}

/** A row about a listed organisation is never left out. One that may be keeps its question. */
export async function withLocalRows(
  rows: LazySequence<MatchedRow>,
  known: ActorIndex,
  chosen: LocalRows,
  perimeter: readonly string[],
): Promise<LazySequence<MatchedRow>> {
  // Without a perimeter nobody is left out, so the rows need no further reading.
  if (perimeter.length === 0)
    return rows.map((met) =>
      met.row.side === 'unread'
        ? { ...met, remarks: [...met.remarks, ...keptRemarks(met, 'unread', chosen)] }
        : met,
    );
  const { sides, unlisted } = await newRows(rows, known);
  const places = perimeterOf(perimeter);
  const isLocal = (actor?: KnownActor): boolean =>
    actor?.state === 'listed' && townSide(actor, places) === 'inside';
  const isLeftOut = (actor = ''): boolean => leftOutAs(sides.get(actor), chosen) !== null;
  return rows.map((met): MatchedRow => {
    const { row, actor } = met;
    const side = actor === null && unlisted.has(nameKey(row.name)) ? row.side : sides.get(actor ?? '');
    const remarks = met.remarks.filter(({ slug }) => !isLeftOut(slug));
    const code = leftOutAs(side, chosen);
    if (code !== null) {
      const doubts = remarks.filter((one) => one.code === 'MAY_BE_KNOWN' || one.field === 'commune');
      return { row, actor: null, creates: 'no', outcome: 'alert', links: [], remarks: [{ code }, ...doubts] };
    }
    if (actor === null) return met;
    for (const { toId, to } of met.links)
      if (isLeftOut(toId)) remarks.push({ code: 'LINK_UNKNOWN', text: to });
    const links = met.links.filter(({ toId }) => !isLeftOut(toId));
    if (row.side === 'outside' && isLocal(known.withId(actor)))
      return placedOutside({ ...met, links, remarks }, chosen);
    return { ...met, links, remarks: [...remarks, ...keptRemarks(met, side, chosen)] };
  });
}
