import { type RawBuilder, sql } from 'kysely';
import { listIndicators } from '#evidence/public.ts';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { inBatches } from '#kit/formats/csv-stream.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { holdValues } from '../actors/values.queries.ts';
import { figurePermissions } from '../core/permissions.ts';
import { owned, territoryOf } from '../core/territory.queries.ts';
import type { FigureKind, Indicator, Measure } from '../model/indicator.rules.ts';
import { type Topic, topicsOf } from '../model/indicator.rules.ts';
import type { FigureTables } from '../model/tables.ts';
import { hideFigures } from '../publishing/figures.actions.ts';
import { readChoices, storedFigures } from '../publishing/queries.ts';
import { hiderOf } from '../publishing/rules.ts';
import { storeSource } from '../sources/actions.ts';
import { listedSources } from '../sources/queries.ts';
import { type SourceFault, sourceFaults, sourceOf } from '../sources/rules.ts';
import { isConfidential } from './data/figures.queries.ts';
import {
  fullSource,
  type GivenFigureSource,
  type GivenIndicator,
  type IndicatorFault,
  indicatorCode,
  indicatorFaults,
  proposedTopic,
} from './forms.rules.ts';
import { readIndicators } from './indicators.queries.ts';
import { localJobsCode } from './measured-figures.rules.ts';

export type DefineRefusal =
  | IndicatorFault
  | SourceFault
  | { readonly field: null; readonly code: 'ALREADY_DONE' }
  | { readonly field: 'nameFr'; readonly code: 'NAME_TAKEN' }
  | TopicRefusal;

type TopicRefusal = { readonly field: 'topic'; readonly code: 'TOPIC_MISSING' | 'TOPIC_UNIT' };

export interface IndicatorDraft extends GivenIndicator {
  readonly source: GivenFigureSource;
  /** The slug of the territory's own figure to show beside the total. */
  readonly beside?: string;
  /** Empty to follow its name, which must then suggest one. */
  readonly topic?: string | undefined;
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
  const faults: DefineRefusal[] = [...indicatorFaults(draft), ...sourceFaults(source, civilDay(at))];
  const code = indicatorCode(draft.nameFr);
  const proposed = proposedTopic(code, draft.measure, await readIndicators(ctx.db, ctx.territory));
  const given = draft.topic || proposed;
  const topic = topicsOf[draft.measure === 'money' ? 'money' : 'number'].find((one) => one === given);
  if (!topic) faults.push({ field: 'topic', code: given ? 'TOPIC_UNIT' : 'TOPIC_MISSING' });
  if (faults.length > 0 || !topic) return { ok: false, refusals: faults };
  const beside = (await listIndicators(ctx, 'fr')).find((one) => one.slug === draft.beside);
  const id = newId(at);
  return runAction<string, DefineRefusal>(ctx, {
    allowed: those(figurePermissions, 'indicator.define'),
    once: draft.once,
    events: { event: 'indicator.defined', subject: `register/indicator/${id}`, data: { code } },
    work: async (tx) => {
      const stored = known.find((one) => one.slug === draft.source.known);
      const sourceId = stored?.id ?? (await storeSource(tx, sourceOf(source), at));
      const placed = { id, code, beside: beside?.slug ?? null, sourceId, territoryId: territoryOf(ctx) };
      // A territory that defines both means two different things by them.
      if (topic === 'headcount')
        await sql`update register.indicator set topic = 'staff' where code = ${localJobsCode} and topic = 'headcount' and ${owned(ctx)}`.execute(
          tx,
        );
      await storeIndicator(tx, { ...draft, ...placed, topic, at, mandateId: acting.id });
      return ok(code);
    },
    constraints: { indicator_code: { field: 'nameFr', code: 'NAME_TAKEN' } },
  });
}

interface NewIndicator extends GivenIndicator {
  readonly id: string;
  readonly code: string;
  readonly topic: Topic;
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
      topic: draft.topic,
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

/** Corrects what an indicator measures. Its hidden figures stay hidden, and the others follow the choices made for the new topic. */
export function correctTopic(
  ctx: Ctx,
  viewer: Viewer,
  code: string,
  topic: string,
): Promise<Result<null, TopicRefusal>> {
  const author = { mandateId: found(viewer.acting).id, at: ctx.now() };
  return runAction<null, TopicRefusal>(ctx, {
    allowed: those(figurePermissions, 'indicator.define'),
    once: null,
    isLong: true,
    events: { event: 'indicator.corrected', subject: `register/indicator/${code}`, data: { topic } },
    work: async (tx) => {
      await holdValues(tx);
      const { id, measure } = found(
        (await readIndicators(tx, ctx.territory)).find((one) => one.code === code),
      );
      if (!topicsOf[measure].some((one) => one === topic))
        return refuse({ field: 'topic', code: 'TOPIC_UNIT' });
      const { rows } = await sql<{ actorId: string; hidden: string[] | null }>`
        select coalesce(a.survivor_id, a.id) as "actorId", array_agg(f.id::text) filter (where ${isConfidential(owned(ctx, 'a'), 'figure')}) as hidden
        from register.actor_figure as f join register.actor as a on a.id = f.actor_id join register.indicator as i on i.id = f.indicator_id
        where i.id = ${id}::uuid group by 1`.execute(tx);
      await sql`update register.indicator set topic = ${topic} where id = ${id}::uuid`.execute(tx);
      for (const some of inBatches(rows, 2_000)) {
        const ids = some.map((row) => row.actorId);
        const wereHidden = new Set(some.flatMap((row) => row.hidden ?? []));
        const choices = await readChoices(tx, ids);
        const hidings = (await storedFigures({ db: tx }, ids)).flatMap((figure) => {
          const side =
            figure.hiddenBy ??
            hiderOf(figure, choices.get(figure.actorId)) ??
            (wereHidden.has(figure.id) ? 'team' : null);
          return side && figure.code === code ? [{ figure, side }] : [];
        });
        await hideFigures(tx, hidings, author);
      }
      return ok(null);
    },
  });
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
