import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import { perimeterRefusals, perimeterText } from '#register/actors/places/perimeter.rules.ts';
import { findTerritory } from '#register/actors/places/territory-codes.rules.ts';
import { choosePeers } from './actions.ts';
import { type Comparison, comparisonPath } from './comparison.rules.ts';
import { comparisonWords, peersRefusals } from './page.messages.ts';
import { readPeers } from './peers.rules.ts';
import { chosenPeers, readComparisons } from './queries.ts';

interface Peers {
  /** That of any real list: they all have the same places. */
  readonly comparison: Comparison;
  readonly chosen: readonly string[];
}

export const peersForm: DeclaredForm<Peers> = fieldForm({
  load: async ({ ctx }): Promise<Peers> => ({
    comparison: found((await readComparisons(ctx)).find(({ list }) => !list.counts.invented)),
    chosen: await chosenPeers(ctx),
  }),
  fields: { peers: ask.long(comparisonWords.peers, { hint: comparisonWords.peersHint }).optional() },
  form: ({ lang }, { chosen }) => ({
    path: comparisonPath,
    saved: { peers: perimeterText(chosen.flatMap((code) => findTerritory(code) ?? [])) },
    button: comparisonWords.savePeers[lang],
  }),
  act: async ({ ctx }, { comparison }, { values }) => {
    const codes = readPeers(values.peers ?? '', comparison);
    return codes.ok ? choosePeers(ctx, codes.value) : codes;
  },
  refusals: { ...perimeterRefusals, ...peersRefusals },
  back: () => comparisonPath,
});
