import { requireRoom } from '#kit/base/memory-room.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { ImportFile, ImportPlan } from '#kit/imports/spec.ts';
import { applicationsById, applicationsOfUnits } from '../applications/queries.ts';
import { isAward } from '../model/application.rules.ts';
import { legalUnitOf } from '../model/beneficiary.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { isInterested } from '../model/rights.rules.ts';
import { type KnownAward, knownAward } from './likeness.rules.ts';
import { planRows } from './planner.actions.ts';
import { awardIds, earlierImports, readRoom } from './queries.ts';
import { readRows } from './rows.actions.ts';
import type { ImportSource, PlannedAward } from './rules.ts';
import { withTerms } from './terms.actions.ts';

const batchSize = 500;
const bytesPerAward = 2_500;
/** For the indexes of names, and each row's outcome. */
const planningBytesEach = 500;
/** For the award that a row adds. A row that was imported before adds none. */
const bytesPerNewRow = 1_500;

/** Reads the books that a file is compared with, and plans its rows. */
export async function planAwards(
  hand: ActionContext,
  envelope: Envelope,
  file: ImportFile,
  { followUp }: ImportSource,
): Promise<ImportPlan<PlannedAward>> {
  const { ctx, today } = hand;
  const stated = readRows(file, envelope.standing, today);
  const read = followUp ? withTerms(stated, file) : stated;
  const rows = [...read.values()].filter((row) => typeof row !== 'string');
  const ids = await awardIds(ctx, envelope.standing);
  const awards: KnownAward[] = [];
  const ownUnits = new Set<string>();
  for (let from = 0; from < ids.length; from += batchSize) {
    requireRoom(ids.length - from, bytesPerAward);
    for (const award of (await applicationsById(ctx, ids.slice(from, from + batchSize))).filter(isAward)) {
      awards.push(knownAward(award));
      if (isInterested(hand, award)) ownUnits.add(legalUnitOf(award));
    }
  }
  for (const one of await applicationsOfUnits(ctx, rows.map(legalUnitOf), undefined, ids))
    if (one.call.envelope.standing === envelope.standing && isInterested(hand, one))
      ownUnits.add(legalUnitOf(one));
  const earlier = await earlierImports(
    ctx,
    rows.map((row) => row.key),
  );
  const standing = new Set(awards.flatMap(({ recorded }) => (recorded?.entries.length ? recorded.id : [])));
  const newRows = Math.max(0, rows.length - earlier.filter((one) => standing.has(one.awardId)).length);
  const count = awards.length + rows.length;
  requireRoom(count, planningBytesEach + (newRows * bytesPerNewRow) / count);
  return planRows(read, file, {
    envelope,
    today,
    awards,
    room: await readRoom(ctx, envelope.id),
    earlier,
    ownUnits,
  });
}
