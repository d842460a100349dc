import { mayWithAny } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { BulkAction } from '#kit/lists/list.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { type SelectionStep, selectionStepNames } from '../../core/selection.messages.ts';

/** In the address, the list of a session's ranking is this followed by the session's slug. */
export const sessionListPrefix = 'seance-';

/** The form that takes a step for a selection of `/instruction`, or of this session's ranking. */
export function stepPath(step: SelectionStep, session?: string): string {
  return `/instruction/selection/etapes/${session ? sessionListPrefix + session : 'dossiers'}/${step}`;
}

/** The authority may stand anywhere in an approval chain. The other steps are the office's. */
export function isOfficeStep(step: SelectionStep): boolean {
  return step !== 'decision' && step !== 'signature';
}

/** The buttons of a list's selection, for those of these steps that the reader may take. */
export function stepActions(
  { viewer, lang }: Visit,
  steps: readonly SelectionStep[],
  session?: string,
): BulkAction[] {
  const keeps = mayWithAny(viewer, officePermissions, 'instruction.keep');
  return steps
    .filter((step) => keeps || !isOfficeStep(step))
    .map((step) => ({ path: stepPath(step, session), label: selectionStepNames[step][lang] }));
}

/** The same form with these candidatures selected. */
export function stepPathFor(step: SelectionStep, slugs: readonly string[]): string {
  return `${stepPath(step)}?${new URLSearchParams(slugs.map((slug) => ['ligne', slug]))}`;
}
