import type { ActionContext } from '#kit/context/action-context.ts';
import type { ImportFile, ImportPlan } from '#kit/imports/spec.ts';
import { applicationsOfUnits, readAwards } from '../applications/queries.ts';
import { legalUnitOf } from '../model/beneficiary.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { isInterested } from '../model/rights.rules.ts';
import { planRows } from './planner.actions.ts';
import { earlierImports, readRoom } from './queries.ts';
import { readRows } from './rows.actions.ts';
import type { ImportSource, PlannedAward } from './rules.ts';
import { withTerms } from './terms.actions.ts';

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
  const awards = await readAwards(ctx, (call) => call.envelope.standing === envelope.standing);
  const applications = await applicationsOfUnits(ctx, rows.map(legalUnitOf), undefined, awards);
  const own = [...awards, ...applications].filter(
    (one) => one.call.envelope.standing === envelope.standing && isInterested(hand, one),
  );
  return planRows(read, file, {
    envelope,
    today,
    awards,
    room: await readRoom(ctx, envelope.id),
    earlier: await earlierImports(
      ctx,
      rows.map((row) => row.key),
    ),
    ownUnits: new Set(own.map(legalUnitOf)),
  });
}
