// Applies the team's answers about the perimeter to a list's rows, once it is known who each is about.
import { type LazySequence, withPauses } from '#kit/base/sequence.ts';
import type { KnownActor } from '#register/actors/actors/known-actor.rules.ts';
import type { ActorIndex } from '#register/actors/actors/name-index.rules.ts';
import type { LocalRows } from '#register/actors/model/import-fields.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import { perimeterOf, townSide } from '#register/actors/places/in-perimeter.rules.ts';
import { nameKey } from '#sirene/public.ts';
import type { ImportTerms, MatchedRow, Matches } from '../plan-import.rules.ts';
import { isTeamOnly } from '../visibility/rules.ts';
import { leftOutAs, type RowSide, rowSides } from './side.rules.ts';
import { actorsOnBothSides } from './sites.rules.ts';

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
  { row, creates, remarks: said }: MatchedRow,
  side: RowSide | undefined,
  { noTown }: LocalRows,
): RowRemark[] {
  if (side === undefined || (side === 'none' && noTown === 'local')) return [];
  const hasPlace = row.values.some(({ field }) => field === 'commune' || field === 'country');
  const remarks: RowRemark[] = side === 'outside' ? [{ code: 'OUTSIDE_KEPT' }] : [];
  const isHidden = creates !== 'no' && side !== 'outside' && noTown === 'team';
  if (isHidden && !isTeamOnly({ remarks: said }))
    remarks.push({ code: 'TEAM_ONLY' }, { code: 'TEAM_WITHOUT_TOWN' });
  return creates === 'no' || hasPlace ? remarks : [...remarks, { code: 'COUNTS_BY_TOWN' }];
}

const placeFields: readonly string[] = ['commune', 'city', 'country', 'position'];

function withoutPlace(row: MatchedRow['row']): MatchedRow['row'] {
  return { ...row, values: row.values.filter(({ field }) => !placeFields.includes(field)) };
}

/** Its town is the one inside. */
function onBothSides(met: MatchedRow, becomesLocalSite: boolean): MatchedRow {
  const { row, remarks } = met;
  return {
    ...met,
    row: row.side === 'outside' ? withoutPlace(row) : row,
    remarks: becomesLocalSite ? [...remarks, { code: 'LOCAL_SITE' }] : remarks,
  };
}

/** A national list may give another of a local company's addresses, so it moves nobody out. */
function placedOutside(met: MatchedRow, { outside }: LocalRows): MatchedRow {
  const { remarks } = met;
  const row = withoutPlace(met.row);
  if (row.values.length === met.row.values.length) return met;
  if (outside === 'keep') return { ...met, remarks: [...remarks, { code: 'MOVES_OUTSIDE' }] };
  return { ...met, row, remarks: [...remarks, { code: 'LOCAL_TOWN_KEPT' }] };
}

/** A row about a listed organisation is never left out. One that may be keeps its question. */
export async function withLocalRows(
  { rows, repeated }: Pick<Matches, 'rows' | 'repeated'>,
  known: ActorIndex,
  chosen: LocalRows,
  { columns, perimeter = [], countings }: ImportTerms,
): Promise<LazySequence<MatchedRow>> {
  // Without a perimeter nobody is left out, so the rows need no further reading.
  if (perimeter.length === 0)
    return rows.map((met) =>
      met.row.side === 'unread'
        ? { ...met, remarks: [...met.remarks, ...keptRemarks(met, 'unread', chosen)] }
        : met,
    );
  const { sides, unlisted } = await newRows(rows, known);
  const spread = await actorsOnBothSides(rows, columns, repeated);
  const places = perimeterOf(perimeter);
  const isLocal = (actor?: KnownActor): boolean =>
    actor?.state === 'listed' && townSide(actor, places) === 'inside';
  // With the town inside, it would otherwise count in full.
  const movesIn = ({ row }: MatchedRow, actor?: KnownActor): boolean =>
    row.side === 'inside' &&
    actor?.state === 'listed' &&
    townSide(actor, places) === 'outside' &&
    !countings?.has(actor.id);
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
    if (spread.has(actor)) {
      const isNewHere = met.creates !== 'no' || movesIn(met, known.withId(actor));
      return onBothSides({ ...met, links, remarks }, isNewHere && spread.get(actor) === 'local_site');
    }
    if (row.side === 'outside' && isLocal(known.withId(actor)))
      return placedOutside({ ...met, links, remarks }, chosen);
    return { ...met, links, remarks: [...remarks, ...keptRemarks(met, side, chosen)] };
  });
}
