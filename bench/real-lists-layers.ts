// How many of a territory's companies get a layer from their tags, and how many of a model-labelled sample get the right one.
import { createHash } from 'node:crypto';
import { parse } from 'csv-parse/sync';
import { layerWords } from '#register/settings/layers.messages.ts';
import { layersPath } from '#register/settings/layers.rules.ts';
import { saveForm } from '../test/harness/actor-steps.ts';
import type { Visitor } from '../test/harness/visitor.ts';
import { letters } from './real-lists-expected.ts';

/** LABELS */
const labels: Readonly<Record<string, string>> = {
  hardware: '',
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
