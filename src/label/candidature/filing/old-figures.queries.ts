import { sql } from 'kysely';
import { findFigures } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { CallIndicator } from '../../model/call-content.rules.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { lastDeposit } from '../candidatures/deposits.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { choicesInForce } from '../dossier/draft.queries.ts';
import { registerCount } from '../dossier/figures/counts.queries.ts';
import { kindOf, proposedCount, type RegisterCount } from '../dossier/figures/counts.rules.ts';
import {
  countedFigures,
  evidenceSlug,
  figuresForFile,
  type OfferedFigure,
} from '../dossier/figures/queries.ts';
import { isOldFigure, newerFigures } from './old-figures.rules.ts';

export interface OldFigure {
  readonly indicator: CallIndicator;
  readonly figure: OfferedFigure;
  readonly newer: readonly OfferedFigure[];
  /** What the directory counts today. */
  readonly count: RegisterCount | null;
}

/** The figures that need updating: a renewal's old ones, and before the first filing, counts that the directory no longer gives. */
export async function oldFigures(ctx: Ctx, candidature: Candidature): Promise<OldFigure[]> {
  const { id, call, state } = candidature;
  const { rows } = await sql<{ renews: string }>`
    select renews from label.renewal where candidature_id = ${id}
    union select renews from label.external_call
      where candidature_id = ${id} and renews is not null and decision is null`.execute(ctx.db);
  if (!mayStillChange(state) || (!rows[0] && (await lastDeposit(ctx, id)) !== null)) return [];
  const before = rows[0] && [...(await presentedFigures(ctx, rows[0].renews)).values()];
  const presented = await presentedFigures(ctx, id);
  const old: OldFigure[] = [];
  for (const indicator of call.content.indicators) {
    const figure = presented.get(indicator.key);
    if (!figure) continue;
    const isOld = before && isOldFigure(figure, before, civilDay(ctx.now()));
    const count = await countAgain(ctx, id, indicator, figure, Boolean(isOld));
    if (!isOld && !hasMoved(figure, count)) continue;
    const offered = await figuresForFile(ctx, candidature, indicator);
    old.push({ indicator, figure, newer: newerFigures(figure, offered), count });
  }
  return old;
}

/** The draft's counts that the directory no longer gives, even once a version is filed. None when the dossier can no longer change. */
export async function movedCounts(ctx: Ctx, { id, call, state }: Candidature): Promise<OldFigure[]> {
  if (!mayStillChange(state)) return [];
  const presented = await presentedFigures(ctx, id);
  const moved: OldFigure[] = [];
  for (const indicator of call.content.indicators) {
    const figure = presented.get(indicator.key);
    const count = figure ? await countAgain(ctx, id, indicator, figure, false) : null;
    if (figure && hasMoved(figure, count)) moved.push({ indicator, figure, newer: [], count });
  }
  return moved;
}

function isFromDirectory({ id, source }: OfferedFigure): boolean {
  return source?.key === `registre-${id}`;
}

/** Today's count of what the figure counts. A figure that was not counted on this site gets one only if it is old. */
async function countAgain(
  ctx: Ctx,
  candidatureId: string,
  indicator: CallIndicator,
  figure: OfferedFigure,
  isOld: boolean,
): Promise<RegisterCount | null> {
  const isCountedHere = figure.definition
    ? !figure.source?.key.startsWith('import-')
    : isFromDirectory(figure);
  if (!isOld && !isCountedHere) return null;
  return registerCount(ctx, candidatureId, kindOf(figure) ?? proposedCount(evidenceSlug(indicator)));
}

/** Before release 0.9, a count of companies from research kept no definition. */
function hasMoved(figure: OfferedFigure, count: RegisterCount | null): boolean {
  const kind = kindOf(figure) ?? (isFromDirectory(figure) && 'research');
  return count !== null && count.counted === kind && count.value !== figure.value;
}

/** By the key of the call's indicator. */
async function presentedFigures(ctx: Ctx, candidatureId: string): Promise<Map<string, OfferedFigure>> {
  const choices = await choicesInForce(ctx, candidatureId);
  const ids = choices.flatMap((one) => one.figureId ?? []);
  const all = [...(await findFigures(ctx, ids)), ...(await countedFigures(ctx, candidatureId))];
  return new Map(
    choices.flatMap(({ indicator: key, figureId }) => {
      const cited = all.find((one) => one.figure.id === figureId);
      return cited
        ? [[key, { ...cited.figure, unit: cited.figure.unit ?? cited.indicator.unit }] as const]
        : [];
    }),
  );
}
