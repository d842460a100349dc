import { sql } from 'kysely';
import { findFigures } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { lastDeposit } from '../candidatures/deposits.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { readDraft } from '../dossier/draft.queries.ts';
import {
  countedFigures,
  evidenceSlug,
  figuresForFile,
  type OfferedFigure,
  type RegisterCount,
  registerCount,
} from '../dossier/figures/queries.ts';
import type { CallIndicator } from '../model/call-content.rules.ts';
import { countDefinitions } from '../model/definitions.rules.ts';
import { mayStillChange } from '../model/support-window.rules.ts';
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
    const isFromDirectory = figure.source?.key === `registre-${figure.id}`;
    const isCountedHere = figure.definition ? !figure.source?.key.startsWith('import-') : isFromDirectory;
    const count = isOld || isCountedHere ? await registerCount(ctx, id, evidenceSlug(indicator)) : null;
    const hasMoved =
      count &&
      (count.counted === 'research'
        ? isFromDirectory
        : figure.definition === countDefinitions[count.counted]) &&
      figure.value !== count.value;
    if (!isOld && !hasMoved) continue;
    const offered = await figuresForFile(ctx, candidature, indicator);
    old.push({ indicator, figure, newer: newerFigures(figure, offered), count });
  }
  return old;
}

/** By the key of the call's indicator. */
async function presentedFigures(ctx: Ctx, candidatureId: string): Promise<Map<string, OfferedFigure>> {
  const choices = (await readDraft(ctx, candidatureId)).figures;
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
