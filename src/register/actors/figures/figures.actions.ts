import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { isId, newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { listedActor } from '../actors/lookup.queries.ts';
import type { ValuesOrigin } from '../actors/values.actions.ts';
import { holdValues } from '../actors/values.queries.ts';
import { figurePermissions } from '../core/permissions.ts';
import {
  type ContentColumns,
  columnsOf,
  contentOf,
  type FigureContent,
  sameFigure,
} from '../model/figure.rules.ts';
import type { Indicator } from '../model/indicator.rules.ts';
import type { FigureTables, RegisterTables } from '../model/tables.ts';
import { recordDecided } from '../publishing/choices.actions.ts';
import { withdrawFigures } from '../publishing/copies.actions.ts';
import { decideNew, hideOtherReports } from '../publishing/figures.actions.ts';
import { figureStands } from '../publishing/queries.ts';
import type { Side } from '../publishing/rules.ts';
import { storeFigureVisibility } from '../publishing/visibility.actions.ts';
import { storeSource } from '../sources/actions.ts';
import { listedSources } from '../sources/queries.ts';
import { orTeamSource, type SourceFault, sourceFaults, sourceOf } from '../sources/rules.ts';
import { keptConfidential } from './data/figures.queries.ts';
import {
  type FigureFault,
  type FigureVisibility,
  fullSource,
  type GivenFigure,
  type GivenFigureSource,
  isKeptConfidential,
  type ReadFigure,
  readFigure,
} from './forms.rules.ts';
import { readIndicators } from './indicators.queries.ts';

export interface NewFigure {
  readonly id?: string;
  readonly actorId: string;
  readonly indicator: Pick<Indicator, 'id' | 'measure' | 'kind'>;
  readonly period: PartialDate;
  readonly content: FigureContent;
  readonly note: string | null;
  readonly replaces: string | null;
  /** Of the file; null for what no file brought. */
  readonly line: number | null;
  readonly confidential?: boolean | undefined;
  /** The team asks that this correction be public, even if it hid what it replaces. */
  readonly publishes?: boolean;
  /** For an undo: the side that had hidden it. */
  readonly hiddenBy?: Side | null;
}

const atOnce = 2_000;

/** Adds figures, in their order. Answers their ids. */
export async function storeFigures(
  tx: Tx,
  figures: readonly NewFigure[],
  origin: ValuesOrigin,
): Promise<string[]> {
  const rows = figures.map(({ id, actorId, indicator, period, content, note, replaces, line }) => {
    const { amount_cents, ...columns } = columnsOf(content);
    return {
      id: id ?? newId(origin.at),
      actor_id: actorId,
      indicator_id: indicator.id,
      measure: indicator.measure,
      kind: indicator.kind,
      period,
      ...columns,
      amount_cents: amount_cents === null ? null : String(amount_cents),
      note,
      replaces,
      line,
    };
  });
  for (let from = 0; from < rows.length; from += atOnce) {
    const part = JSON.stringify(rows.slice(from, from + atOnce));
    await sql`insert into register.actor_figure (id, actor_id, indicator_id, measure, kind, period, number, amount_cents, words,
        unknown_reason, note, source_id, mark, read_on, replaces, import_id, line, mandate_id, entered_at)
      -- A correction stays with the profile and the indicator that what it replaces was entered for, merged since or not.
      select one.id, coalesce((select r.actor_id from register.actor_figure as r
          where one.replaces is not null and r.id = one.replaces), one.actor_id),
        coalesce((select r.indicator_id from register.actor_figure as r
          where one.replaces is not null and r.id = one.replaces), one.indicator_id),
        one.measure, one.kind, one.period, one.number::numeric,
        one.amount_cents::bigint, one.words, one.unknown_reason, one.note, ${origin.sourceId}::uuid, ${origin.mark},
        ${origin.readOn}::date, one.replaces, ${origin.importId}::uuid, one.line, ${origin.mandateId}::uuid,
        ${origin.at}::timestamptz
      from rows from (jsonb_to_recordset(${part}::jsonb) as (id uuid, actor_id uuid, indicator_id uuid, measure text, kind text,
        period text, number text, amount_cents text, words text, unknown_reason text, note text, replaces uuid, line integer))
        with ordinality as one (id, actor_id, indicator_id, measure, kind, period, number, amount_cents, words, unknown_reason,
          note, replaces, line, place) order by one.place`.execute(tx);
  }
  const values = rows.map(({ id, actor_id: actorId, replaces }, index) => {
    const { confidential, publishes, hiddenBy = null } = figures[index] ?? {};
    return { id, actorId, replaces, asked: confidential ? 'team' : publishes ? 'public' : hiddenBy } as const;
  });
  const decided = await decideNew(tx, values, origin.importId);
  const hidden = decided.filter((one) => !one.isPublic).map((one) => one.id);
  await storeFigureVisibility(tx, hidden, true, origin, new Set(hidden));
  await recordDecided(tx, decided, origin);
  return rows.map((row) => row.id);
}

export type EnterRefusal =
  | FigureFault
  | SourceFault
  | { readonly field: null; readonly code: 'ALREADY_DONE' | 'CORRECTED_ALREADY' | 'NOT_THE_SAME' };

export interface FigureDraft extends GivenFigure {
  /** Of the actor. */
  readonly slug: string;
  readonly source: GivenFigureSource;
  /** The figure that this one corrects; empty for a figure beside the others. */
  readonly replaces: string;
  /** Without it, a correction is as confidential as what it replaces, and a new amount is confidential. */
  readonly visibility?: FigureVisibility | undefined;
  readonly once: string;
}

/** Enters a figure of an actor beside those that stand, or in the place of one that was wrong. Answers its id. */
export async function enterFigure(
  ctx: Ctx,
  viewer: Viewer,
  draft: FigureDraft,
): Promise<Result<string, EnterRefusal>> {
  const acting = found(viewer.acting);
  const at = ctx.now();
  const today = civilDay(at);
  const known = await listedSources(ctx);
  const source = orTeamSource(fullSource(draft.source, known), acting.organisationName, today);
  const read = readFigure(draft, await readIndicators(ctx.db, ctx.territory), today);
  const faults = [...(read.ok ? [] : read.refusals), ...sourceFaults(source, today)];
  if (faults.length > 0 || !read.ok) return { ok: false, refusals: faults };
  const { indicator, period } = read.value;
  return runAction<string, EnterRefusal>(ctx, {
    allowed: those(figurePermissions, 'figure.enter'),
    once: draft.once,
    events: (figure) => ({
      event: draft.replaces === '' ? 'figure.entered' : 'figure.corrected',
      subject: `register/figure/${figure}`,
      data: { actor: draft.slug, indicator: indicator.code, period, replaces: draft.replaces || null },
    }),
    work: async (tx) => {
      await holdValues(tx);
      const actorId = found(await listedActor(tx, draft.slug)).id;
      const before = draft.replaces === '' ? null : await figureOf(tx, draft.replaces, actorId);
      if (before !== null && !isSame(before, read.value))
        return refuse({ field: null, code: 'NOT_THE_SAME' });
      const { mark, readOn } = sourceOf(source);
      const stored = known.find((one) => one.slug === draft.source.known);
      const sourceId = stored?.id ?? (await storeSource(tx, sourceOf(source), at));
      const visibility = draft.visibility ?? (before === null ? 'accounts' : undefined);
      const confidential = visibility && isKeptConfidential(visibility, indicator);
      const [id, replaces] = [newId(at), before?.id ?? null];
      const publishes = replaces !== null && confidential === false;
      const figure = { ...read.value, id, actorId, replaces, line: null, confidential, publishes };
      const origin = { sourceId, mark, readOn, importId: null, mandateId: acting.id, at };
      const hides = confidential && before !== null && !before.confidential;
      // A figure that is only hidden stays its import's, whose next version and undo then find it.
      const isOnlyHidden = hides && saysTheSame(before, { ...read.value, sourceId, mark });
      if (isOnlyHidden) await storeFigureVisibility(tx, [before.id], true, origin);
      else await storeFigures(tx, [figure], origin);
      const entered = { ...figure, id: isOnlyHidden ? before.id : id };
      if (hides) await hideOtherReports(tx, entered, origin);
      return ok(entered.id);
    },
    constraints: { figure_replaced_once: { field: null, code: 'CORRECTED_ALREADY' } },
  });
}

interface Before extends ContentColumns {
  readonly id: string;
  readonly indicator_id: string;
  readonly period: string;
  readonly note: string | null;
  readonly source_id: string;
  readonly mark: string;
  readonly stands: boolean;
  readonly confidential: boolean;
}

async function figureOf(tx: Tx, id: string, actorId: string): Promise<Before> {
  if (!isId(id)) throw new Stop('NOT_FOUND');
  const { rows } =
    await sql<Before>`select id, indicator_id, period, number::text, amount_cents, words, unknown_reason, note,
      source_id, mark, ${figureStands} as stands, ${keptConfidential} as confidential
    from register.own_figure as f
    where id = ${id}::uuid and actor_id = ${actorId}::uuid`.execute(tx);
  const [one] = rows;
  if (one === undefined) throw new Stop('NOT_FOUND');
  return one;
}

function saysTheSame(before: Before, given: ReadFigure & Pick<ValuesOrigin, 'sourceId' | 'mark'>): boolean {
  const isSameOrigin = before.source_id === given.sourceId && before.mark === given.mark;
  return (
    before.stands &&
    isSameOrigin &&
    before.note === given.note &&
    sameFigure(contentOf(before), given.content)
  );
}

/** A correction says the same thing better; another indicator or another year is another figure. */
function isSame(before: Before, read: ReadFigure): boolean {
  return before.indicator_id === read.indicator.id && before.period === read.period;
}

/** Withdraws a figure: it is shown and counted no more, and stays in the history; what it had corrected stands again, unless `withCorrected`. */
export async function withdrawFigure(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly id: string; readonly withCorrected?: boolean },
): Promise<Result<null, 'ALREADY_DONE'>> {
  const acting = found(viewer.acting);
  const { slug, id } = given;
  if (!isId(id)) throw new Stop('NOT_FOUND');
  const at = ctx.now();
  return runAction<null, 'ALREADY_DONE'>(ctx, {
    allowed: those(figurePermissions, 'figure.enter'),
    once: null,
    events: { event: 'figure.withdrawn', subject: `register/figure/${id}`, data: { actor: slug } },
    work: async (tx) => {
      const db = tx.withTables<FigureTables & RegisterTables>();
      const own = await db
        .selectFrom('register.actor_figure as f')
        .innerJoin('register.actor as a', (join) =>
          join.on(sql<boolean>`a.id = register.survivor(f.actor_id)`),
        )
        .select('f.id')
        .where('f.id', '=', id)
        .where('a.slug', '=', slug)
        .executeTakeFirst();
      if (own === undefined) throw new Stop('NOT_FOUND');
      await db
        .insertInto('register.figure_withdrawal')
        .values({ figure_id: id, at, mandate_id: acting.id, import_id: null })
        .execute();
      if (given.withCorrected) await withdrawFigures(tx, [id], { mandateId: acting.id, at });
      return ok(null);
    },
    constraints: { figure_withdrawn_once: 'ALREADY_DONE' },
  });
}
