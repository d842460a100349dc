// Above the grid: every proposed layer is accepted at once, and those that were can be removed.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { completionPath } from '#register/actors/core/table-selection.rules.ts';
import { applyLayers, withdrawLayers } from '#register/observatory/settings/layers.actions.ts';
import { mayFillLayers } from '#register/observatory/settings/layers.component.tsx';
import { layerRefusals, layerWords } from '#register/observatory/settings/layers.messages.ts';
import {
  type InferredValue,
  inferredValues,
  type LayerProposals,
} from '#register/observatory/settings/layers.queries.ts';

export function layerForm(
  path: string,
  name: 'apply' | 'withdraw',
  act: typeof applyLayers,
  back: string = completionPath,
): DeclaredForm<string> {
  return fieldForm({
    load: (visit: Visit) => found(mayFillLayers(visit) ? visit.ctx.territory : null).id,
    fields: {},
    form: ({ lang }) => ({
      path,
      hidden: { act: name },
      button: { label: layerWords[name][lang], kind: 'secondary' },
    }),
    act: ({ ctx, viewer }, _, { key }) => act({ ctx, viewer, key }),
    refusals: layerRefusals,
    back: () => back,
  });
}

export const layerAcceptance: DeclaredForm<string> = layerForm(
  `${completionPath}/familles`,
  'apply',
  applyLayers,
);
export const layerWithdrawal: DeclaredForm<string> = layerForm(
  `${completionPath}/familles/retrait`,
  'withdraw',
  withdrawLayers,
);

export function waitingLayers(proposals: LayerProposals, inferred: readonly InferredValue[]): number {
  const held = new Map(inferred.map(({ actorId, layer }) => [actorId, layer]));
  return [...proposals].filter(([id, layer]) => layer !== null && layer !== held.get(id)).length;
}

export async function layerOffer(visit: Visit, proposals: LayerProposals): Promise<VNode | null> {
  if (!mayFillLayers(visit)) return null;
  const { ctx, lang } = visit;
  const w = inLang(layerWords, lang);
  const inferred = (await inferredValues(ctx)).filter((one) => one.isListed);
  const waiting = waitingLayers(proposals, inferred);
  const doubtful = inferred.filter(({ actorId }) => proposals.get(actorId) === null).length;
  const sentences = [
    waiting > 0 && w.proposed(waiting),
    inferred.length > 0 && w.inferred(formatNumber(inferred.length, lang)),
    doubtful > 0 && w.doubtful(formatNumber(doubtful, lang)),
  ].filter(Boolean);
  if (sentences.length === 0) return null;
  const thing = found(ctx.territory).id;
  return (
    <Notice kind="info" text={sentences.join(' ')}>
      <div class="row">
        {waiting + doubtful > 0 && <layerAcceptance.Form visit={visit} thing={thing} />}
        {inferred.length > 0 && <layerWithdrawal.Form visit={visit} thing={thing} />}
      </div>
    </Notice>
  );
}
