// The territory's page against the directory's, each as the first page read after a write, with two national lists imported.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findingWords } from '#register/observatory/findings/messages.ts';
import { findingsPath } from '#register/public.ts';
import { beginImport } from '../test/harness/import-steps.ts';
import { sharedData } from '../test/harness/shared-data.ts';
import { signedIn, startTotem } from './import-totem.ts';
import { inTurns, median } from './load.ts';
import { processorMs } from './peer-side.ts';
import { setUp } from './peer-totem.ts';
import { importList } from './real-lists.ts';
import { readLists } from './real-lists-expected.ts';

const files = ['df_french_tech.csv', 'funding-data.csv'];
const rounds = 21;

export async function benchTerritoryPage(say: (line: string) => void): Promise<void> {
  const data = sharedData('startup_lists');
  if (!data) return say('territory-page: skipped, ../shared/data/startup_lists is not here');
  const folder = mkdtempSync(join(tmpdir(), 'totem-territory-page-'));
  const site = await startTotem(process.execPath, folder);
  try {
    const lead = signedIn(site, await setUp(site));
    await lead.post('/territoire/perimetre/modifier', { perimeter: '200040715' });
    for (const list of readLists(data).filter(({ file }) => files.includes(file)))
      await importList(lead, list, (_, text) =>
        beginImport(lead, text, { name: list.file, source: { title: list.file } }),
      );
    (await lead.send((await lead.get(findingsPath)).form(findingWords.keepBest))).withStatus(200);
    const { action, fields } = (await lead.get('/acteurs/nouveau')).form('Enregistrer');
    let added = 0;
    const [page = [], directory = []] = await inTurns(['/territoire', '/acteurs'], rounds, async (path) => {
      added += 1;
      const name = `Essai ${(added * 2_654_435_761).toString(36)}`;
      const body = { ...fields, once: crypto.randomUUID(), name, kind: 'startup' };
      assert.equal((await lead.postExactly(action, body)).status, 303);
      const [began, used] = [performance.now(), processorMs(site)];
      const { status, at } = await site.line.get(path);
      assert.equal(status, 200);
      return { clock: at - began, processor: processorMs(site) - used };
    });
    for (const kind of ['clock', 'processor'] as const) {
      const [own = 0, other = 0] = [page, directory].map((all) => median(all.map((one) => one[kind])));
      say(
        `/territoire ÷ /acteurs after a write, by the ${kind}: ${(own / other).toFixed(2)} (target: 2); ${own.toFixed(0)} ms and ${other.toFixed(0)} ms, medians of ${rounds}`,
      );
    }
  } finally {
    await site.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}
