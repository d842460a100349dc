// Offers the layers that Totem proposes for the companies.
import { found } from '#kit/http/stop.ts';
import { completionPath } from '#register/actors/core/table-selection.rules.ts';
import { findingsPath } from '#register/observatory/findings/kept.rules.ts';
import type { FindingsOffer } from '#register/observatory/findings/offers.component.tsx';
import { applyLayers } from '#register/observatory/settings/layers.actions.ts';
import { layerWords } from '#register/observatory/settings/layers.messages.ts';
import { inferredValues, layerProposals } from '#register/observatory/settings/layers.queries.ts';
import { layerForm, waitingLayers } from '#register/team-table/completion/layers.page.tsx';
import { moreWords } from './messages.ts';

const form = layerForm(findingsPath, 'apply', applyLayers, findingsPath);

export const layersOffer: FindingsOffer = {
  act: 'apply',
  postOn: form.postOn,
  draw: async (visit) => {
    const { ctx, lang, href } = visit;
    const waiting = waitingLayers(await layerProposals(ctx), await inferredValues(ctx));
    if (waiting === 0) return null;
    return (
      <>
        <h3>{moreWords.layers[lang]}</h3>
        <p>{layerWords.proposed[lang](waiting)}</p>
        <form.Form
          visit={visit}
          thing={found(ctx.territory).id}
          beside={<a href={href(completionPath)}>{moreWords.review[lang]}</a>}
        />
      </>
    );
  },
};
