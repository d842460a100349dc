import { sql } from 'kysely';
import {
  allFigures,
  type CitedFigure,
  type Figure,
  figuresOf,
  findFigures,
  type IndicatorFigures,
  isUnknown,
  listSources,
  type Source,
} from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { slugKey } from '#kit/base/slug-of.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { findScope } from '#people/public.ts';
import type { CallIndicator } from '../../../model/call-content.rules.ts';
import type { Count } from '../../../model/definitions.rules.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import { readFigureChoices } from '../draft.queries.ts';
import { countedAs } from './counts.rules.ts';

/** The private figures that a file may present: those its team typed or took from the register, and those it began with as the copy of an earlier one. */
export async function countedFigures(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  alsoIds: readonly string[] = [],
): Promise<CitedFigure[]> {
  const { rows } = await sql<{ content: CitedFigure }>`
    select content from label.counted_figure
    where candidature_id = ${candidatureId} or id = any(${alsoIds}::uuid[])
      or id in (select figure_id from label.figure_choice where candidature_id = ${candidatureId})
    order by at, id`.execute(ctx.db);
  const newer = new Map(rows.map(({ content: { figure } }) => [figure.replaces, figure.id]));
  return rows.map(({ content: { indicator, figure } }) => ({
    indicator,
    figure: { ...figure, replacedBy: newer.get(figure.id) ?? null },
  }));
}

type Reading = Pick<Ctx, 'db'>;

/** The sources that a typed figure may cite: those of the dossier's other figures, then the territory's. Each comes once. */
export async function knownSources(ctx: Reading, { id, organisationId }: Candidature): Promise<Source[]> {
  const typed = (await countedFigures(ctx, id)).flatMap(({ figure }) =>
    figure.replacedBy === null ? (figure.source ?? []) : [],
  );
  const territory = await findScope(ctx, 'territory', organisationId);
  const all = [...typed, ...(territory ? await listSources({ ...ctx, territory }) : [])];
  const alike = Map.groupBy(all, (one) =>
    JSON.stringify([one.publisher, one.title.fr, one.url, one.published]),
  );
  return [...alike.values()].flatMap(([first]) => first ?? []);
}

/** A figure that may be presented for an indicator, with what it counts. */
export interface OfferedFigure extends Figure {
  readonly unit: Said;
  /** The name of its indicator, when it is not the one that the call asks for. */
  readonly recordedAs?: Said;
  /** Kept with the dossier, where it can be corrected. */
  readonly isPrivate?: boolean;
}

/** The slug under which a territory records what this indicator of a call asks for. */
export function evidenceSlug({ evidence, name }: CallIndicator): string {
  return evidence ?? slugKey(name.fr).slice(0, 60).replace(/-$/, '');
}

/** This territory's figures for an indicator of the call, side by side: none is dropped, none is averaged (GRE-16). */
export async function rivalFigures(
  ctx: Reading,
  organisationId: string,
  indicator: CallIndicator,
): Promise<OfferedFigure[]> {
  const territory = await findScope(ctx, 'territory', organisationId);
  return territory
    ? (await figuresOf({ ...ctx, territory }, [evidenceSlug(indicator)])).flatMap(offered)
    : [];
}

/** The same for one file, with the counts that its team took from the register and the figure it has already chosen. */
export async function figuresForFile(
  ctx: Reading,
  candidature: Candidature,
  indicator: CallIndicator,
): Promise<OfferedFigure[]> {
  const [figures = []] = await figuresForEach(ctx, candidature, [indicator]);
  return figures;
}

/** For several indicators at once, in their order. */
export async function figuresForEach(
  ctx: Reading,
  { id, organisationId }: Candidature,
  indicators: readonly CallIndicator[],
): Promise<OfferedFigure[][]> {
  const territory = await findScope(ctx, 'territory', organisationId);
  const rivals = territory ? await figuresOf({ ...ctx, territory }, indicators.map(evidenceSlug)) : [];
  const counts = await countedFigures(ctx, id);
  const choices = await readFigureChoices(ctx, id);
  const chosen = await findFigures(
    ctx,
    choices.flatMap((one) => one.figureId ?? []),
  );
  const alone = (one: CitedFigure): OfferedFigure[] => offered({ ...one, figures: [one.figure] });
  return indicators.map((indicator) => {
    const isAsked = (one: Pick<CitedFigure, 'indicator'>): boolean =>
      one.indicator.slug === evidenceSlug(indicator);
    const chosenId = choices.find((one) => one.indicator === indicator.key)?.figureId;
    const all = [
      ...rivals.filter(isAsked).flatMap(offered),
      ...counts
        .filter(isAsked)
        .flatMap(alone)
        .map((one) => ({ ...one, isPrivate: true })),
      ...chosen.filter(({ figure }) => figure.id === chosenId).flatMap(alone),
    ];
    return [...new Map(all.map((one) => [one.id, one])).values()];
  });
}

/** Where the territory has no figure under the call's indicator, those that it recorded under names of its own. */
export async function otherFigures(
  ctx: Reading,
  organisationId: string,
  indicator: CallIndicator,
): Promise<OfferedFigure[]> {
  const hasRivals = (await rivalFigures(ctx, organisationId, indicator)).length > 0;
  return hasRivals ? [] : territoryFigures(ctx, organisationId);
}

export async function territoryFigures(
  ctx: Reading,
  organisationId: string,
): Promise<(OfferedFigure & { readonly slug: string })[]> {
  const territory = await findScope(ctx, 'territory', organisationId);
  if (!territory) return [];
  return (await allFigures({ ...ctx, territory })).flatMap((one) =>
    offered(one).map((figure) => ({ ...figure, recordedAs: one.indicator.name, slug: one.indicator.slug })),
  );
}

function offered({ indicator, figures }: IndicatorFigures): OfferedFigure[] {
  return figures
    .filter((one) => !isUnknown(one) && one.replacedBy === null && !one.withdrawn)
    .map((one) => ({ ...one, unit: one.unit ?? indicator.unit }));
}

/** What audits count again for this indicator of a call, if anything. */
export function countOf(indicator: CallIndicator | undefined): Count | null {
  return (indicator && countedAs.get(evidenceSlug(indicator))) ?? null;
}
