import type { VNode } from 'preact';
import { may } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { taxonomyPermissions } from '#register/actors/core/permissions.ts';
import { completionPath } from '#register/actors/core/table-selection.rules.ts';
import { layerWords } from './layers.messages.ts';

export function mayFillLayers({ ctx, viewer }: Visit): boolean {
  return !!ctx.territory && may(viewer, taxonomyPermissions, 'taxonomy.keep', ctx.territory.id);
}

/** For the team alone. */
export function FillLayersLink({ visit }: { visit: Visit }): VNode | null {
  if (!mayFillLayers(visit)) return null;
  return (
    <p class="no-print">
      <a href={visit.href(completionPath)}>{layerWords.open[visit.lang]}</a>
    </p>
  );
}
