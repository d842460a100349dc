import type { VNode } from 'preact';
import type { Commitment, Target } from '#evidence/public.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { directoryPrefix, followedCount } from '../../model/definitions.rules.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { targetWords } from '../commitments/target.messages.ts';
import { findFigureChoice } from './draft.queries.ts';
import { countOf, figuresForFile } from './figures/queries.ts';

/** Today's count, or the figure that the team typed in its dossier. */
async function presentValue(visit: Visit, candidature: Candidature, target: Target): Promise<number | null> {
  const { ctx, site } = visit;
  const countIn = await site.labelResults?.counter(visit, candidature.slug, candidature.organisationId);
  if (target.indicator.startsWith(directoryPrefix))
    return countIn?.(target.indicator.slice(directoryPrefix.length), []).present?.value ?? null;
  const indicator = candidature.call.content.indicators.find(({ key }) => key === target.indicator);
  if (!indicator) return null;
  const choice = await findFigureChoice(ctx, candidature.id, indicator.key);
  const given = (await figuresForFile(ctx, candidature, indicator)).find(({ id }) => id === choice?.figureId);
  const count = countOf(indicator);
  if (!count || (given && !given.definition)) return given?.value ?? null;
  const { code, places } = followedCount(count, given ? { ...given, source: null, note: undefined } : null, [
    target,
  ]);
  return countIn?.(code, places).present?.value ?? given?.value ?? null;
}

/** Warns of each target that the present figure already meets. It may be meant, so it is not refused. */
export async function lowTargetWarnings(
  visit: Visit,
  candidature: Candidature,
  commitments: readonly Commitment[],
): Promise<VNode[]> {
  const { lang } = visit;
  const warnings: VNode[] = [];
  for (const { id, target, now } of commitments) {
    if (!target || now.state === 'fulfilled') continue;
    const present = await presentValue(visit, candidature, target);
    if (present === null || target.value > present) continue;
    const text = targetWords.alreadyMet[lang](
      target.name[lang],
      formatNumber(target.value, lang),
      formatNumber(present, lang),
    );
    warnings.push(<Notice key={id} kind="warning" text={text} />);
  }
  return warnings;
}
