// An invented list that covers the country, for the tests of the benchmark.
import assert from 'node:assert/strict';
import { factImportWords } from '#register/imports/facts.messages.ts';
import { beginImport, checkColumns, confirmImport } from './import-steps.ts';
import type { SeenPage, Visitor } from './visitor.ts';

const towns = {
  Paris: 60,
  Lyon: 12,
  Marseille: 6,
  Toulouse: 6,
  Bordeaux: 6,
  Lille: 6,
  Nantes: 6,
  Rennes: 4,
  Strasbourg: 4,
  Rouen: 4,
  Dijon: 3,
  Orléans: 3,
};

/** Unlike any other, so that no two rows look like one company. */
function nameOf(rank: number): string {
  const parts = 'bra cle dro fui gan hos jil kor lum mex nia pov'.split(' ');
  const part = (at: number): string => parts[at % parts.length] ?? '';
  return `Z${part(rank)}${part(Math.floor(rank / 12))}${part(5 * rank + Math.floor(rank / 12))}`;
}

/** Name and town: `local` companies in Meylan, then 120 in twelve large towns. */
export function nationalCompanies(local: number): (readonly [name: string, town: string])[] {
  const others = Object.entries(towns).flatMap(([town, count]) => Array<string>(count).fill(town));
  const own = Array.from({ length: local }, (_, at) => [nameOf(120 + at), 'Meylan'] as const);
  return [...own, ...others.map((town, at) => [nameOf(at), town] as const)];
}

/** Six of the eight in semiconductors are the first local ones. Each company raised a million, and the first one thirty. */
export function nationalList(local = 10): string {
  const rows = nationalCompanies(local).map(([name, town], at) => {
    const isChips = at < Math.min(6, local) || at === local || at === local + 1;
    return [name, town, isChips ? 'semiconductors' : 'health', at === 0 ? '€30m' : '€1m'].join(';');
  });
  return ['Nom;Ville;Secteur;Total levé', ...rows, 'Sanslieu;;health;€1m'].join('\n');
}

/** From a public source, as proposed. */
export async function importPublicList(
  lead: Visitor,
  content: string,
  source: Readonly<Record<string, string>> = {},
  answers: Readonly<Record<string, string>> = {},
): Promise<SeenPage> {
  let page = await beginImport(lead, content, { source });
  for (let turn = 0; page.path.includes('/colonnes'); turn += 1) {
    assert.ok(turn < 3, page.root.querySelector('main')?.text);
    page = await checkColumns(lead, page, answers);
  }
  const done = page.has('button', factImportWords.apply)
    ? await lead.send(page.form(factImportWords.apply), {})
    : await confirmImport(lead, page);
  return done.withStatus(200);
}
