// How many of a territory's companies get a layer from their tags, and how many of a model-labelled sample get the right one.
import { createHash } from 'node:crypto';
import { parse } from 'csv-parse/sync';
import { layerWords } from '#register/settings/layers.messages.ts';
import { layersPath } from '#register/settings/layers.rules.ts';
import { saveForm } from '../test/harness/actor-steps.ts';
import type { Visitor } from '../test/harness/visitor.ts';
import { letters } from './real-lists-expected.ts';

/**
 * By `keyOf`: the fifty first keys among Grenoble's companies that got a layer. Model-labelled from their names and descriptions,
 * without seeing that layer. Medical devices and biotechnology are application areas.
 */
const labels: Readonly<Record<string, string>> = {
  hardware: `062952 069547 10ccab 19ec8c 1c6e26 23826a 26b954 3154b2 3346e6 3e84e2 3fd428 40a166
    40ab93 44fba4 469183 4eb105 52d1b2 541827 5c2a6d 6666c1 666a9f 69fe80`,
  software: `07a336 12a068 2f7135 368641 3b0bf2 48146d 49179b 4d90b0 618f18 6492d3 653cad 68461b`,
  domain: `150c20 280efc 317b42 32b05f 3439b1 34accd 370096 3daed6 468498 513a59 53e934 57a908
    59f8a8 6709b5 6a336f 6b462d`,
};

function keyOf(name: string): string {
  return createHash('sha256').update(letters(name)).digest('hex').slice(0, 6);
}

function share(part: number, whole: number): string {
  return `${part} of ${whole} (${((100 * part) / whole).toFixed(1)} %)`;
}

/** Applies the proposal uncorrected. */
export async function layerLines(lead: Visitor, url: string): Promise<string> {
  (await saveForm(lead, layersPath, {}, layerWords.apply.fr)).withStatus(200);
  const file = await (
    await fetch(`${url}/acteurs.csv?local=yes&kind=startup&kind=sme&kind=large_company`)
  ).text();
  const companies = parse<{ name: string; layer: string }>(file, { bom: true, columns: true });
  const placed = companies.filter(({ layer }) => layer !== '');
  const expected = new Map(
    Object.entries(labels).flatMap(([layer, keys]) => keys.split(/\s+/).map((key) => [key, layer] as const)),
  );
  const checked = placed.filter(({ name }) => expected.has(keyOf(name)));
  const right = checked.filter(({ name, layer }) => expected.get(keyOf(name)) === layer);
  const check =
    checked.length > 0 ? ` Right in the model-labelled sample: ${share(right.length, checked.length)}.` : '';
  return `Companies with a layer: ${share(placed.length, companies.length)}.${check}`;
}
