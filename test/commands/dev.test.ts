import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { lockFolder } from '#kit/db/folder-lock.ts';
import { gatherAssets } from '#kit/http/assets.ts';
import { frameWords } from '#kit/http/messages.ts';
import { startDev } from '../harness/dev-checkout.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import { asUser } from '../harness/installed-package.ts';

const restarted = /\[dev\] Restarted/;

test('npm run dev serves each save to the same session, outlives errors and leaves nothing behind', async (t) => {
  const node = (await asUser(tmpdir(), 'node', ['--print', 'process.execPath'])).trim();
  const args = ['--empty', '--port', '0', '--administrator', 'developer@exemple.invalid'];
  const dev = startDev(node, args, { TOTEM_DATA: 'real-data' });
  t.after(dev.remove);
  const link = new URL(await dev.printed(/http\S+\/connexion\/\S+/));
  const developer = visitorAt(link.origin);
  await developer.post(link.pathname, {});
  const read = async (path: string): Promise<string> => (await developer.raw(path)).text();
  const assetOf = async (ending: string): Promise<string> =>
    read(new RegExp(`/assets/totem-[\\w-]+\\.${ending}`).exec(await read('/mon-espace'))?.[0] ?? '');
  const firstBuild = await read('/assets/build.txt');
  assert.ok((await assetOf('js')).includes(firstBuild), 'the page knows which build it came from');

  dev.save('src/kit/http/messages.ts', (text) => `${text}export const (`);
  await dev.printed(/src\/kit\/http\/messages\.ts:\d+/);
  await dev.printed(/build failed/);
  assert.equal(await read('/assets/build.txt'), firstBuild);
  dev.save('src/kit/http/messages.ts', (text) => text.replace('export const (', "throw Error('planted');"));
  await dev.printed(/Error: planted/);
  await dev.printed(/has stopped/);

  dev.save('src/kit/http/messages.ts', (text) =>
    text.replace("throw Error('planted');", '').replace(frameWords.skip.fr, 'saved-message'),
  );
  dev.save('src/kit/styles/base.css', (text) => `${text}.saved-style { color: red }`);
  dev.save('src/kit/forms/fields.island.ts', (text) => `${text}console.info('saved-island');`);
  dev.save('docs/guides/office.fr.md', (text) => `${text}\nsaved-guide`);
  dev.save('migrations/9999-draft.sql', () => 'create table totem.draft (id int);');
  await dev.printed(/9999-draft\.sql/);
  await dev.printed(restarted);
  assert.match(await read('/mon-espace?guide=office'), /saved-message.*saved-guide/s);
  assert.match(await assetOf('css'), /saved-style/);
  assert.match(await assetOf('js'), /saved-island/);
  assert.notEqual(await read('/assets/build.txt'), firstBuild);

  const restarts = (): number => dev.lines.filter((line) => restarted.test(line)).length;
  const restartsBefore = restarts();
  dev.save('src/kit/forms/fields.island.ts', (text) => `${text}export const (`);
  await dev.printed(/build failed/);
  dev.save('src/kit/forms/fields.island.ts', (text) =>
    text.replace('export const (', "alert('second-island');"),
  );
  await dev.printed(/scripts updated/);
  assert.match(await assetOf('js'), /second-island/);
  dev.save('src/kit/styles/base.css', (text) => `${text}.second-style { color: red }`);
  await dev.printed(/scripts updated/);
  assert.match(await assetOf('css'), /second-style/);
  assert.ok((await assetOf('js')).includes(await read('/assets/build.txt')));
  assert.equal((await developer.raw('/assets/totem-dev.css')).headers.get('cache-control'), 'no-store');
  assert.equal(restarts(), restartsBefore, 'the server has not restarted');

  // It would fail on the table of the first text.
  dev.save('migrations/9999-draft.sql', (text) => text.replace('int', 'bigint'));
  await dev.printed(restarted);
  assert.match(await read('/mon-espace?guide=office'), /saved-guide/);

  assert.equal(await dev.interrupt(), 0);
  assert.deepEqual(readdirSync(join(dev.folder, '.cache/dev')), ['empty']);
  await (await lockFolder(join(dev.folder, '.cache/dev/empty')))();
  for (const name of ['data', 'real-data']) assert.equal(existsSync(join(dev.folder, name)), false, name);
});

test("the product's assets have nothing of the reload", () => {
  for (const [path, { body }] of gatherAssets(new URL('../../src/app/client.ts', import.meta.url)).files)
    assert.equal(`${path} ${body}`.includes('/assets/build.txt'), false, path);
});
