// How many of a territory's companies get a proposed layer, and how many of a model-labelled sample get the right one.
import { createHash } from 'node:crypto';
import { parse } from 'csv-parse/sync';
import { completionPath } from '#register/actors/core/table-selection.rules.ts';
import { layerWords } from '#register/observatory/settings/layers.messages.ts';
import { saveForm } from '../test/harness/actor-steps.ts';
import type { Visitor } from '../test/harness/visitor.ts';
import { letters } from './real-lists-expected.ts';

type Labels = Readonly<Record<string, string>>;

/**
 * By territory, layer and `keyOf`. Model-labelled from names and descriptions, without seeing the proposals. Medical devices and
 * biotechnology are applications.
 */
const samples: Readonly<Record<string, Labels>> = {
  // The fifty first keys among the companies that got a layer in release 0.10. The rules were adjusted on them.
  'Grenoble, Grésivaudan, Voironnais': {
    hardware: `062952 069547 10ccab 19ec8c 1c6e26 23826a 26b954 3154b2 3346e6 3e84e2 3fd428 40a166
      40ab93 44fba4 469183 4eb105 52d1b2 541827 5c2a6d 6666c1 666a9f 69fe80`,
    software: `07a336 12a068 2f7135 368641 3b0bf2 48146d 49179b 4d90b0 618f18 6492d3 653cad 68461b`,
    domain: `150c20 280efc 317b42 32b05f 3439b1 34accd 370096 3daed6 468498 513a59 53e934 57a908
      59f8a8 6709b5 6a336f 6b462d`,
  },
  // The fifty first keys among Marseille's rows of df_french_tech.csv, labelled after the rules were written.
  'Aix-Marseille-Provence': {
    hardware: `31233c a53f64 a7c000 ace11a c80724`,
    software: `02a166 05d180 078389 10b097 169504 18bf1c 1b76dc 23eb96 4c0d8c 4d0188 5e4344 6acb9a
      7cf488 8a61a6 954469 9863b3 ab841a caaa0f`,
    domain: `06217f 10370f 1d3b5c 277cac 39a284 3d5d2f 44a2b6 55bb08 595f38 5a0e6e 5d9ff7 69bac0
      6d02a0 714dbd 785457 846833 86bb1e 89f7cb 8ff9d0 99f8c6 a5ee8b b741a9 c14dba c1e08c c59a76 ca9b58 cac90b`,
  },
};

function keyOf(name: string): string {
  return createHash('sha256').update(letters(name)).digest('hex').slice(0, 6);
}

function share(part: number, whole: number): string {
  return `${part} of ${whole} (${((100 * part) / whole).toFixed(1)} %)`;
}

/** Applies the proposal uncorrected. */
export async function layerLines(lead: Visitor, url: string, territory: string): Promise<string> {
  (await saveForm(lead, completionPath, {}, layerWords.apply.fr)).withStatus(200);
  const file = await (
    await fetch(`${url}/acteurs.csv?local=yes&kind=startup&kind=sme&kind=large_company`)
  ).text();
  const companies = parse<{ name: string; layer: string }>(file, { bom: true, columns: true });
  const placed = companies.filter(({ layer }) => layer !== '');
  const expected = new Map(
    Object.entries(samples[territory] ?? {}).flatMap(([layer, keys]) =>
      keys.split(/\s+/).map((key) => [key, layer] as const),
    ),
  );
  const checked = placed.filter(({ name }) => expected.has(keyOf(name)));
  const right = checked.filter(({ name, layer }) => expected.get(keyOf(name)) === layer);
  const none = companies.filter(({ name, layer }) => layer === '' && expected.has(keyOf(name))).length;
  const check =
    checked.length > 0
      ? ` In the model-labelled sample, ${share(right.length, checked.length)} are right, and ${none} got none.`
      : '';
  return `Companies with a layer: ${share(placed.length, companies.length)}.${check}`;
}
