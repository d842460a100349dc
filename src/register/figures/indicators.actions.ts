import { type RawBuilder, sql } from 'kysely';
import { listIndicators } from '#evidence/public.ts';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { figurePermissions } from '../core/permissions.ts';
import { owned, territoryOf } from '../core/territory.queries.ts';
import type { FigureKind, Indicator, Measure } from '../model/indicator.rules.ts';
import type { FigureTables } from '../model/tables.ts';
import { storeSource } from '../sources/actions.ts';
import { listedSources } from '../sources/queries.ts';
import { type SourceFault, sourceFaults, sourceOf } from '../sources/rules.ts';
import {
  fullSource,
  type GivenFigureSource,
  type GivenIndicator,
  type IndicatorFault,
  indicatorCode,
  indicatorFaults,
} from './forms.rules.ts';

export type DefineRefusal =
  | IndicatorFault
  | SourceFault
  | { readonly field: null; readonly code: 'ALREADY_DONE' }
  | { readonly field: 'nameFr'; readonly code: 'NAME_TAKEN' };

export interface IndicatorDraft extends GivenIndicator {
  readonly source: GivenFigureSource;
  /** The slug of the territory's own figure to show beside the total. */
  readonly beside?: string;
  readonly once: string;
}

/** Says what the territory counts from now on. A definition never changes: another one is another indicator. Answers its code. */
export async function defineIndicator(
  ctx: Ctx,
  viewer: Viewer,
  draft: IndicatorDraft,
): Promise<Result<string, DefineRefusal>> {
  const acting = found(viewer.acting);
  const at = ctx.now();
  const known = await listedSources(ctx);
  // A definition is not more or less established: what it is worth is not asked.
  const source = { ...fullSource(draft.source, known), mark: 'S' };
  const faults = [...indicatorFaults(draft), ...sourceFaults(source, civilDay(at))];
  if (faults.length > 0) return { ok: false, refusals: faults };
  const beside = (await listIndicators(ctx, 'fr')).find((one) => one.slug === draft.beside);
  const id = newId(at);
  const code = indicatorCode(draft.nameFr);
  return runAction<string, DefineRefusal>(ctx, {
    allowed: those(figurePermissions, 'indicator.define'),
    once: draft.once,
    events: { event: 'indicator.defined', subject: `register/indicator/${id}`, data: { code } },
    work: async (tx) => {
      const stored = known.find((one) => one.slug === draft.source.known);
      const sourceId = stored?.id ?? (await storeSource(tx, sourceOf(source), at));
      const placed = { id, code, beside: beside?.slug ?? null, sourceId, territoryId: territoryOf(ctx) };
      await storeIndicator(tx, { ...draft, ...placed, at, mandateId: acting.id });
      return ok(code);
    },
    constraints: { indicator_code: { field: 'nameFr', code: 'NAME_TAKEN' } },
  });
}

interface NewIndicator extends GivenIndicator {
  readonly id: string;
  readonly code: string;
  readonly beside: string | null;
  readonly sourceId: string;
  readonly territoryId: string | RawBuilder<string>;
  readonly at: Date;
  readonly mandateId: string | null;
}

export async function storeIndicator(tx: Tx, draft: NewIndicator): Promise<void> {
  await tx
    .withTables<FigureTables>()
    .insertInto('register.indicator')
    .values({
      id: draft.id,
      code: draft.code,
      name_fr: draft.nameFr,
      name_en: draft.nameEn || draft.nameFr,
      definition_fr: draft.definitionFr,
      definition_en: draft.definitionEn || draft.definitionFr,
      counted_fr: draft.countedFr,
      counted_en: draft.countedEn || draft.countedFr,
      unit_fr: draft.unitFr,
      unit_en: draft.unitEn || draft.unitFr,
      measure: draft.measure as Measure,
      currency: draft.measure === 'money' ? 'EUR' : null,
      kind: draft.kind as FigureKind,
      beside: draft.beside,
      source_id: draft.sourceId,
      entered_at: draft.at,
      mandate_id: draft.mandateId,
      territory_id: draft.territoryId,
    })
    .execute();
}

/** A figure needs a stored indicator, so a built-in one is stored with the first list that gives figures for it. */
export async function storeBuiltIn(
  tx: Tx,
  indicator: Indicator,
  origin: Pick<NewIndicator, 'sourceId' | 'territoryId' | 'at' | 'mandateId'>,
): Promise<Indicator> {
  const { name, definition, counted, unit } = indicator;
  const stored = { ...indicator, id: newId(origin.at) };
  await storeIndicator(tx, {
    ...stored,
    ...origin,
    nameFr: name.fr,
    nameEn: name.en,
    definitionFr: definition.fr,
    definitionEn: definition.en,
    countedFr: counted.fr,
    countedEn: counted.en,
    unitFr: unit.fr,
    unitEn: unit.en,
  });
  return stored;
}

export type WithdrawIndicatorRefusal = 'ALREADY_DONE' | 'FIGURES_REST_ON_IT';

/** Takes an indicator off, while no figure rests on it; its code is not given again. */
export async function withdrawIndicator(
  ctx: Ctx,
  viewer: Viewer,
  code: string,
): Promise<Result<null, WithdrawIndicatorRefusal>> {
  const acting = found(viewer.acting);
  const at = ctx.now();
  return runAction<null, WithdrawIndicatorRefusal>(ctx, {
    allowed: those(figurePermissions, 'indicator.define'),
    once: null,
    events: { event: 'indicator.withdrawn', subject: `register/indicator/${code}` },
    work: async (tx) => {
      // The row is held, so that nobody enters a figure of it meanwhile.
      const { rows } = await sql<{ id: string }>`
        select id from register.indicator where code = ${code} and ${owned(ctx)} for update`.execute(tx);
      const [one] = rows;
      if (one === undefined) throw new Stop('NOT_FOUND');
      const resting =
        await sql`select 1 from register.standing_figure where indicator_id = ${one.id}::uuid limit 1`.execute(
          tx,
        );
      if (resting.rows.length > 0) return refuse('FIGURES_REST_ON_IT');
      await tx
        .withTables<FigureTables>()
        .insertInto('register.indicator_withdrawal')
        .values({ indicator_id: one.id, at, mandate_id: acting.id })
        .execute();
      return ok(null);
    },
    constraints: { indicator_withdrawn_once: 'ALREADY_DONE' },
  });
}
