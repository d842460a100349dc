import { sql } from 'kysely';
import { type CitedFigure, type Figure, type Indicator, percentageFault } from '#evidence/public.ts';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Tx } from '#kit/db/database.ts';
import { hidden } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { labelPermissions, ownCandidature, signature } from '../../../core/permissions.ts';
import type { CallIndicator } from '../../../model/call-content.rules.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import type { CandidatureTables, LabelTables } from '../../../model/tables.ts';
import { holdCandidature } from '../../candidatures/locks.queries.ts';
import { type Candidature, findCandidature } from '../../candidatures/queries.ts';
import { lockDraft } from '../draft.actions.ts';
import { findFigureChoice, type SavedFigure } from '../draft.queries.ts';
import { registerCount } from './counts.queries.ts';
import { countKinds, kindDefinitions, proposedCount, type RegisterCount } from './counts.rules.ts';
import { countUnits, registerCountWords, saidCount } from './messages.ts';
import { evidenceSlug, figuresForFile, type OfferedFigure, otherFigures } from './queries.ts';

/** A figure of evidence, or a blank with its reason: never both, never neither (constraint `figure_or_reason`). */
export type Choice = { readonly figureId: string } | { readonly blankReason: string };

export type ChooseFigureRefusal =
  | { readonly code: 'DRAFT_CLOSED' }
  /** The figure is not one of this indicator, was replaced since, or says itself that it is unknown. */
  | { readonly code: 'FIGURE_NOT_OFFERED' }
  | { readonly code: 'SHARE_OUT_OF_RANGE' }
  | { readonly code: 'STALE'; readonly theirs: SavedFigure | null };

/** Chooses among the rival figures of an indicator, or leaves it blank with a reason (LBL-07, F1.10). Never averages. */
export async function chooseFigure(
  ctx: Ctx,
  viewer: Viewer,
  input: {
    readonly slug: string;
    readonly indicator: string;
    readonly choice: Choice;
    readonly version: number;
  },
): Promise<Result<{ readonly version: number }, ChooseFigureRefusal>> {
  await ownCandidature(ctx, viewer, input.slug);
  const candidature = present(await findCandidature(ctx, input.slug), 'an owned candidature exists');
  const indicator = candidature.call.content.indicators.find((one) => one.key === input.indicator);
  if (!indicator) throw new Stop('NOT_FOUND');
  const figureId = 'figureId' in input.choice ? input.choice.figureId : null;
  const blankReason = 'blankReason' in input.choice ? input.choice.blankReason : null;
  const before = await findFigureChoice(ctx, candidature.id, input.indicator);
  if (before && before.figureId === figureId && before.blankReason === blankReason) {
    return ok({ version: before.version });
  }
  if (!mayStillChange(candidature.state)) return refuse({ code: 'DRAFT_CLOSED' });
  if (figureId !== null) {
    const figure = await offeredFigure(ctx, candidature, indicator, figureId);
    if (!figure) return refuse({ code: 'FIGURE_NOT_OFFERED' });
    const fault = figure.value === null ? null : percentageFault(indicator, figure.value, figure.unit);
    if (fault === 'SHARE_OUT_OF_RANGE') return refuse({ code: fault });
  }
  const version = input.version + 1;
  const data = { indicator: input.indicator, version, figure: figureId };
  const saved = await runAction<null, 'STALE'>(ctx, {
    allowed: hidden(labelPermissions, 'candidature.edit'),
    once: null,
    events: { event: 'figure.chosen', subject: `label/draft/${candidature.id}`, data },
    work: async (tx) => {
      const db = tx.withTables<LabelTables>();
      await lockDraft(tx, candidature.id);
      const values = {
        figure_id: figureId,
        blank_reason: blankReason,
        version,
        edited_by: present(viewer.personId, 'a team member is a person'),
        edited_at: ctx.now(),
      };
      if (input.version === 0) {
        const key = { candidature_id: candidature.id, indicator: input.indicator };
        await db
          .insertInto('label.figure_choice')
          .values({ ...key, ...values })
          .execute();
        return ok(null);
      }
      const changed = await db
        .updateTable('label.figure_choice')
        .set(values)
        .where('candidature_id', '=', candidature.id)
        .where('indicator', '=', input.indicator)
        .where('version', '=', input.version)
        .executeTakeFirst();
      return changed.numUpdatedRows === 0n ? refuse('STALE') : ok(null);
    },
    constraints: { figure_choice_once: 'STALE' },
  });
  if (saved.ok) return ok({ version });
  return refuse({ code: 'STALE', theirs: await findFigureChoice(ctx, candidature.id, input.indicator) });
}

async function offeredFigure(
  ctx: Ctx,
  candidature: Candidature,
  indicator: CallIndicator,
  figureId: string,
): Promise<OfferedFigure | undefined> {
  const offered = [
    ...(await figuresForFile(ctx, candidature, indicator)),
    ...(await otherFigures(ctx, candidature.organisationId, indicator)),
  ];
  return offered.find((one) => one.id === figureId);
}

export type AcceptCountRefusal = 'DRAFT_CLOSED' | 'COUNT_CHANGED';

interface Accepted {
  readonly slug: string;
  /** Of the call. */
  readonly indicator: string;
  /** One of `countKinds`. Empty for the one that is proposed for the indicator. */
  readonly kind: string;
  /** The number that the person read. */
  readonly seen: string;
  readonly once: string;
  readonly publicUrl: string;
}

/**
 * Takes what the register counts into the file, as a figure with its definition, perimeter, date and source, beside those already known.
 * Evidence and the journal are public, and learn neither where nor how many.
 */
export async function acceptCount(
  ctx: Ctx,
  viewer: Viewer,
  { slug, indicator, kind, seen, once, publicUrl }: Accepted,
): Promise<Result<null, AcceptCountRefusal | Repeated>> {
  await ownCandidature(ctx, viewer, slug);
  const {
    id: candidatureId,
    state,
    call,
  } = present(await findCandidature(ctx, slug), 'an owned candidature exists');
  const asked = found(call.content.indicators.find((one) => one.key === indicator));
  const proposed = proposedCount(evidenceSlug(asked));
  const counted = found(kind === '' ? proposed : countKinds.find((one) => one === kind));
  if (!mayStillChange(state)) return refuse('DRAFT_CLOSED');
  const count = await registerCount(ctx, candidatureId, counted);
  if (count === null || String(count.value) !== seen) return refuse('COUNT_CHANGED');
  const at = ctx.now();
  const cited = citedIndicator(asked, at);
  const figure = figureOf(count, cited, at, publicUrl);
  return runAction<null, AcceptCountRefusal>(ctx, {
    allowed: hidden(labelPermissions, 'candidature.edit'),
    once,
    events: { event: 'figure.counted', subject: `label/draft/${candidatureId}`, data: { indicator } },
    work: async (tx) => {
      await keepFigure(tx, viewer, at, candidatureId, {
        indicator: cited,
        figure,
        presentedFor: indicator,
      });
      return ok(null);
    },
  });
}

export function citedIndicator(asked: CallIndicator, at: Date): Indicator {
  const { name, definition, unit } = asked;
  return { id: newId(at), slug: evidenceSlug(asked), name, definition, unit, reading: 'rivals', note: null };
}

interface KeptFigure extends CitedFigure {
  /** The key of the call's indicator, if the dossier presents this figure from now on. */
  readonly presentedFor: string | null;
}

export async function keepFigure(
  tx: Tx,
  viewer: Viewer,
  at: Date,
  candidatureId: string,
  { presentedFor, ...cited }: KeptFigure,
): Promise<void> {
  await tx
    .withTables<CandidatureTables>()
    .insertInto('label.counted_figure')
    .values({
      id: cited.figure.id,
      candidature_id: candidatureId,
      content: JSON.stringify(cited),
      ...signature(viewer, at),
    })
    .execute();
  if (presentedFor === null) return;
  await lockDraft(tx, candidatureId);
  await writeChoice(tx, viewer, at, candidatureId, presentedFor, { figureId: cited.figure.id });
}

/** The caller holds the draft's lock. Answers the choice's new version. */
export async function writeChoice(
  tx: Tx,
  viewer: Viewer,
  at: Date,
  candidatureId: string,
  indicator: string,
  chosen: Choice,
): Promise<number> {
  const choice = {
    figure_id: 'figureId' in chosen ? chosen.figureId : null,
    blank_reason: 'blankReason' in chosen ? chosen.blankReason : null,
    edited_by: signature(viewer, at).person_id,
    edited_at: at,
  };
  const { version } = await tx
    .withTables<LabelTables>()
    .insertInto('label.figure_choice')
    .values({ candidature_id: candidatureId, indicator, version: 1, ...choice })
    .onConflict((conflict) =>
      conflict
        .constraint('figure_choice_once')
        .doUpdateSet({ ...choice, version: sql`label.figure_choice.version + 1` }),
    )
    .returning('version')
    .executeTakeFirstOrThrow();
  return version;
}

/** Adds a typed figure to those that the caller's own dossier may present, and answers its id. The journal learns nothing of it. */
export function enterFigure(
  ctx: Ctx,
  viewer: Viewer,
  candidatureId: string,
  kept: KeptFigure,
  once: string,
): Promise<Result<string, 'DRAFT_CLOSED' | Repeated>> {
  return runAction<string, 'DRAFT_CLOSED'>(ctx, {
    allowed: hidden(labelPermissions, 'candidature.edit'),
    once,
    events: { event: 'figure.entered', subject: `label/draft/${candidatureId}` },
    work: async (tx) => {
      if (!mayStillChange((await holdCandidature(tx, candidatureId)).state)) return refuse('DRAFT_CLOSED');
      await keepFigure(tx, viewer, ctx.now(), candidatureId, kept);
      return ok(kept.figure.id);
    },
  });
}

/** A count that is taken for an indicator of another name keeps its own unit. */
export function figureOf(
  count: RegisterCount,
  { id: indicatorId, slug }: Indicator,
  at: Date,
  publicUrl: string,
): Figure {
  const { countedOn, publisher } = registerCountWords;
  const [id, day] = [newId(at), civilDay(at)];
  const { perimeter, shortPerimeter, definition } = saidCount(count);
  return {
    ...{ id, indicatorId, perimeter, note: definition, value: count.value, precision: count.precision },
    unit: count.counted === proposedCount(slug) ? null : countUnits[count.counted],
    ...{ text: null, unknownReason: null, replaces: null, replacedBy: null },
    ...{ asOf: day, mark: 'S', standing: 'equal' },
    definition: kindDefinitions[count.counted],
    places: count.territories.map(({ code }) => code),
    shortPerimeter,
    source: {
      ...{ id, key: `registre-${id}`, publisher: publisher.fr },
      title: {
        fr: countedOn.fr(formatPartialDate(day, 'fr')),
        en: countedOn.en(formatPartialDate(day, 'en')),
      },
      ...{ url: publicUrl + count.path, published: day, note: null },
    },
  };
}
