import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { type TestContext, test } from 'node:test';
import type { Settings } from '#app/settings.ts';
import { fileStoreOf, keyFileOf } from '#cli/adapters.ts';
import { restoreCommand } from '#cli/commands/restore.ts';
import type { Io } from '#cli/io.ts';
import { openHome } from '#cli/open-home.ts';
import { correctionWords } from '#evidence/corrections/messages.ts';
import { setUpKeys } from '#journal/checkpoints/keys.actions.ts';
import { verifyRecords } from '#journal/verification.queries.ts';
import { loadPeopleExample } from '#people/example/example.ts';
import { findingsPath, publicFindingPath } from '#register/observatory/findings/kept.rules.ts';
import { startBackups } from '#site/backups/runs.actions.ts';
import { settleSiteMode } from '#site/restore/actions.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { host, settingsWith } from '../harness/hosted-site.ts';
import { importLines } from '../harness/link-steps.ts';
import { leadInGrenoble, undo } from '../harness/list-versions.ts';
import { waitAMinute } from '../harness/publishing-steps.ts';
import { draftReport, publishReport } from '../harness/report-steps.ts';
import { runTask } from '../harness/scheduler.ts';
import { storedRows } from '../harness/stored.ts';
import { type World, worldOn } from '../harness/world.ts';

async function start(t: TestContext, settings: Settings): Promise<World> {
  const home = await openHome(settings, () => {});
  t.after(() => home.close());
  const world = worldOn(home.source, { example: true, sandbox: false });
  Object.assign(world.parts, { files: fileStoreOf(settings), keyFile: keyFileOf(settings) });
  const { address } = host(world, settings);
  // For `world.enter`.
  Object.assign(world.parts, { demo: true });
  await settleSiteMode(world.ctx, address, null);
  return world;
}

const names = 'Alvea Borel Cirra Dunea Elmis'.split(' ');
const finding = 'cooperation-research';
const withdrawn = [
  '/rapports-annuels/2026/rapport.pdf',
  '/donnees/registre/1/acteurs.csv',
  '/acteurs/elmis',
  '/acteurs/fovea',
  publicFindingPath(finding),
];

function statuses(site: World): Promise<number[]> {
  return Array.fromAsync(
    [...withdrawn, '/acteurs/alvea'],
    async (path) => (await site.visitor().raw(path)).status,
  );
}

test('the restore leaves out what was withdrawn after the backup, and names it', async (t) => {
  const folder = filesFolder();
  const settings = settingsWith({ TOTEM_BACKUP_FOLDER: folder });
  const live = await start(t, settings);
  await setUpKeys(live.ctx);
  await loadPeopleExample({ ...live.ctx, author: { kind: 'system', id: 'example', mandateId: null } });
  let lead = await leadInGrenoble(live);
  await importLines(lead, [
    'Nom;Type;Ville;Issu de',
    ...names.map((one) => `${one};Start-up;Grenoble;Labo Fictif`),
  ]);
  const second = await importLines(
    lead,
    ['Nom;Type;Ville;Site web', 'Fovea;PME;Grenoble;', 'Alvea;Start-up;Grenoble;https://annule.invalid'],
    'suite.csv',
  );
  await lead.post(findingsPath, { act: 'keep', finding });
  await publishReport(lead, await draftReport(lead, 2026));
  await lead.submit(await lead.get('/donnees/registre'), 'Publier la version du jour');
  assert.deepEqual(new Set(await statuses(live)), new Set([200]));
  await startBackups(live.ctx);
  live.at('2026-11-24T02:01:00Z');
  await runTask(live, 'backups');

  waitAMinute(live);
  lead = await live.enter('mandate/territory-lead');
  const reason = 'Publié par erreur';
  await lead.post('/territoire/rapports/2026/retrait', { reason });
  await lead.send((await lead.get('/donnees/registre/1/retrait')).form(correctionWords.withdraw), { reason });
  await lead.post('/acteurs/elmis/archiver', { reason });
  await lead.post(findingsPath, { act: 'arrange', finding, way: 'remove' });
  await undo(lead, second);
  const expected = await statuses(live);
  assert.equal(expected.indexOf(200), withdrawn.length);
  await runTask(live, 'obligations');

  const lines: string[] = [];
  const io: Io = {
    lang: 'en',
    json: false,
    out: () => {},
    err: (line) => lines.push(line),
    write: () => {},
    input: Readable.from([]),
  };
  const target = settingsWith({ TOTEM_KEY_FILE: settings.keyFile });
  const backup = join(folder, readdirSync(folder).find((one) => one.startsWith('totem-')) ?? '');
  assert.equal(
    await restoreCommand(target, io, [backup], { identity: null, fromBucket: false }, live.ctx.now),
    0,
    lines.join('\n'),
  );
  for (const named of ['(1) 2026', '/donnees/registre/1', 'Elmis', 'suite.csv', '5 entreprises sont issues'])
    assert.ok(
      lines.some((line) => line.includes(named)),
      `${named} in ${lines.join('\n')}`,
    );
  const site = await start(t, target);
  site.at(live.ctx.now().toISOString());
  assert.deepEqual(await statuses(site), expected);
  assert.ok(!(await site.visitor().get('/acteurs/alvea')).body.includes('annule.invalid'));
  assert.equal((await storedRows(site, 'register.import', { state: 'undone' })).length, 1);
  assert.deepEqual((await verifyRecords(site.ctx)).faults, []);
});
