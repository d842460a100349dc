import type { Ctx } from '#kit/context/ctx.ts';
import { mayCorrectOpening } from '../../candidature/candidatures/corrections.queries.ts';
import { findAim } from '../../candidature/candidatures/queries.ts';
import type { DossierFile } from '../../candidature/downloads/dossier-file.rules.ts';
import { chosenLabel, labelOf, type NamedLabel } from '../../model/label-request.rules.ts';
import type { Target } from './target.queries.ts';

export interface LabelChange {
  readonly key: string;
  readonly before: NamedLabel | null;
}

/**
 * What the file's label changes. It is left out if the call lacks it, if it needs another kind of place, or if the team may no
 * longer correct its label. A new application takes its label from the form, which proposes the file's.
 */
export async function readLabelChange(
  ctx: Ctx,
  file: DossierFile,
  target: Target,
): Promise<LabelChange | 'left_out' | null> {
  if (!file.label) return null;
  const wanted = labelOf(target.call.content, file.label.key);
  if (!wanted) return 'left_out';
  if (target.kind === 'new') return null;
  const current = target.kind === 'draft' ? target.candidature : target.label;
  const key = current.grantedLabel?.key ?? current.variant;
  if (key === wanted.key) return null;
  const isAbroad = (await findAim(ctx, current.id)).country !== null;
  if (isAbroad !== Boolean(wanted.abroad)) return 'left_out';
  if (target.kind === 'draft' && !(await mayCorrectOpening(ctx, current))) return 'left_out';
  return { key: wanted.key, before: chosenLabel(target.call.content, key) };
}
