import type { ActionContext } from '#kit/context/action-context.ts';
import { type Particulars, worded } from '#kit/http/objection.ts';
import type { PreviewRow } from '#kit/imports/preview-rows.tsx';
import type { ImportFile, ImportPlan } from '#kit/imports/spec.ts';
import { applicationsOfUnits } from '../applications/queries.ts';
import { type Application, isAward, isImported } from '../model/application.rules.ts';
import { awardTotals } from '../model/application-state.rules.ts';
import { legalUnitOf } from '../model/beneficiary.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { isInterested } from '../model/rights.rules.ts';
import { rowFaults } from './messages.ts';
import { earlierImports, readRoom } from './queries.ts';
import { type PastAward, type RowFault, readAward, takeRoom } from './rules.ts';

export interface PlannedAward extends PastAward {
  readonly version: number;
  /** The organisation that an earlier import into this envelope made for the same beneficiary. */
  readonly organisationId: string | null;
}

function wasDecidedHere(award: PastAward, other: Application): boolean {
  return (
    isAward(other) &&
    !isImported(other) &&
    other.decision.day === award.day &&
    awardTotals(other).committed === award.cents
  );
}

/** What each row would add, or why it is skipped. The envelope's money goes to the rows in the file's order. */
export async function planAwards(
  hand: ActionContext,
  envelope: Envelope,
  { rows, lang }: ImportFile,
): Promise<ImportPlan<PlannedAward>> {
  const { ctx, today } = hand;
  const read = rows.map((row) => ({ row, award: readAward(row, envelope, today) }));
  const sound = read.flatMap(({ award }) => (typeof award === 'string' ? [] : [award]));
  const earlier = await earlierImports(
    ctx,
    sound.map((one) => one.key),
  );
  const known = await applicationsOfUnits(ctx, sound.map(legalUnitOf));
  const byUnit = Map.groupBy(
    known.filter((one) => one.call.envelope.standing === envelope.standing),
    legalUnitOf,
  );
  const room = await readRoom(ctx, envelope.id);
  const items = new Map<string, PlannedAward>();
  const outcomes: PreviewRow[] = [];
  const plan = (award: PastAward): (Particulars & { code: RowFault }) | null => {
    const others = byUnit.get(legalUnitOf(award)) ?? [];
    const before = earlier.get(award.key);
    if (before?.stands || others.some((one) => wasDecidedHere(award, one))) return { code: 'KNOWN' };
    if (items.has(award.key)) return { code: 'REPEATED' };
    if (others.some((one) => isInterested(hand, one))) return { code: 'OWN_ORGANISATION' };
    if (envelope.closedThrough !== null && award.day <= envelope.closedThrough)
      return { code: 'PERIOD_CLOSED', day: envelope.closedThrough };
    const shortage = takeRoom(room, award);
    if (shortage) return shortage;
    // Never an organisation that signed up: anybody may have typed this SIRET.
    const holder = others.find(
      (one) => isImported(one) && one.call.envelope.id === envelope.id && one.amendments.length === 0,
    );
    const version = (before?.version ?? 0) + 1;
    items.set(award.key, { ...award, version, organisationId: holder?.organisationId ?? null });
    return null;
  };
  for (const { row, award } of read) {
    const fault = typeof award === 'string' ? { code: award } : plan(award);
    const detail = fault ? worded(rowFaults[fault.code], fault, lang) : row.cell('purpose');
    outcomes.push({
      line: row.line,
      name: row.cell('beneficiary'),
      outcome: fault ? 'skipped' : 'added',
      detail,
    });
  }
  return { items: [...items.values()], rows: outcomes };
}
