import { figuresOf } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { findScope } from '#people/public.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { countOf, evidenceSlug } from '../../candidature/dossier/figures/queries.ts';
import { frozenFigure } from '../../candidature/filing/queries.ts';
import type { AuditCopy } from '../../model/audit-copy.rules.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import { definitionOf, givenFigure } from '../../model/definitions.rules.ts';
import type { AuditIndicator } from './figures.rules.ts';

export function auditIndicators({ indicators }: CallContent): AuditIndicator[] {
  return indicators.map((one) => ({ key: one.key, name: one.name, unit: one.unit, count: countOf(one) }));
}

/** Each typed figure gives way to the latest that the territory has published here since, unless that one has a rival. */
export async function withLaterFigures(
  ctx: Ctx,
  { organisationId, call }: Candidature,
  figures: AuditCopy['figures'],
): Promise<AuditCopy['figures']> {
  const territory = await findScope(ctx, 'territory', organisationId);
  const { indicators } = call.content;
  if (!territory || indicators.length === 0) return figures;
  const recorded = await figuresOf({ ...ctx, territory }, indicators.map(evidenceSlug));
  return figures.map((one) => {
    const [asked, given] = [indicators.find(({ key }) => key === one.indicator), givenFigure(one.figure)];
    const own = asked && recorded.find(({ indicator }) => indicator.slug === evidenceSlug(asked));
    if (!own || !given?.asOf || definitionOf(given, countOf(asked)) !== null) return one;
    const [figure, next] = own.figures
      .filter(({ value, replacedBy, withdrawn }) => value !== null && replacedBy === null && !withdrawn)
      .sort((a, b) => (b.asOf ?? '').localeCompare(a.asOf ?? ''));
    if (!figure?.asOf || figure.asOf <= given.asOf || figure.asOf === next?.asOf) return one;
    return { ...one, figure: { given: frozenFigure({ indicator: own.indicator, figure }) } };
  });
}
