// Writes <release>.json.br: the layout of each export on the release's example. Runs in its checkout: see ../README.md.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { brotliCompressSync } from 'node:zlib';
import { routes } from '#app/routes.ts';
import { usualAddress } from '../../harness/addresses.ts';
import { filesFolder } from '../../harness/files-folder.ts';
import { blankArchive, openInThread } from '../../harness/test-database.ts';
import { type Instance, onInstance } from '../instance.ts';
import { fixture, readSnapshot } from '../snapshot.ts';
import { layoutOf, type RecordedExports, resultDefinitions } from './layout.ts';

const readers = [
  '',
  'territory-lead',
  'programme-office',
  'fund-manager',
  'council-secretariat',
  'administrator',
];
/** What the pages' own scripts read, the API's description, and the same files of other territories. */
const notExports = /(lignes|en-attente|openapi)\.json$|^\/territoires\//;
/** Exports whose address cannot be told from a route. */
const otherAddresses = [
  '/acteurs/chiffres.json?faits=oui',
  '/acteurs/chiffres.csv?faits=oui',
  '/jury/repetition/resultats.csv',
  '/jury/repetition/resultats.json',
  '/programme.json?annee=2025',
  '/territoire/resultats?format=json',
  '/territoire/resultats?format=csv',
];
/** Their links lead to files. */
const listingPages = ['/donnees', '/financements/exports'];
/** By the segment before a route's parameter, the table that has its values. */
const tables: Readonly<Record<string, string>> = {
  enquetes: 'register.campaign',
  evenements: 'events.event',
};

const [release] = process.argv.slice(2);
assert.ok(release, 'usage: record.ts <release>');
const snapshot = readSnapshot(fixture(`${release}-example.json.br`));
const recorded: RecordedExports = { files: [], definitions: resultDefinitions() };

function addressOf(route: string): string {
  const table = snapshot.tables.find(({ name }) => name === tables[/(\w+)\/:id/.exec(route)?.[1] ?? '']);
  const id = table?.rows[0]?.[table.columns.findIndex(({ name }) => name === 'id')];
  if (id) return route.replace(':id', id);
  return route.includes(':') ? (usualAddress(route) ?? route) : route;
}

async function linkedFiles(instance: Instance, path: string): Promise<string[]> {
  const page = await (await instance.get({ who: '', path })).text();
  return [...page.matchAll(/href="(\/[^"?]+\.(?:csv|json|parquet))"/g)].map(([, link = '']) => link);
}

async function recordFile(instance: Instance, path: string): Promise<void> {
  for (const who of readers) {
    const layout = await layoutOf(await instance.get({ who, path }));
    if (!layout) continue;
    if (Object.keys(layout).length > 0) recorded.files.push({ who, path, layout });
    // The team's copy of this file has more columns.
    if (who !== '' || path !== '/acteurs.csv') return;
  }
  process.stdout.write(`Not recorded: ${path}\n`);
}

const source = await openInThread(await blankArchive());
await onInstance({ source, snapshot, folder: filesFolder() }, async (instance) => {
  const files = routes.filter(
    ({ method, path }) => method === 'GET' && /\.(csv|json|parquet)\}?$/.test(path),
  );
  const paths = [...files.map(({ path }) => addressOf(path)), ...otherAddresses];
  for (const page of listingPages) paths.push(...(await linkedFiles(instance, page)));
  for (const path of new Set(paths.filter((one) => !notExports.test(one)))) {
    await recordFile(instance, path);
    if (path.includes('csv')) await recordFile(instance, `/en${path}`);
  }
});
writeFileSync(new URL(`${release}.json.br`, import.meta.url), brotliCompressSync(JSON.stringify(recorded)));
