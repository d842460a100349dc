import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type AppParts, createApp } from '#app/app.ts';
import { dataDeclarations } from '#app/data.ts';
import { setUpKeys } from '#journal/checkpoints/keys.actions.ts';
import { exampleId } from '#kit/base/ids.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { filesFolder } from '../../test/harness/files-folder.ts';
import { memoryKeyFile } from '../../test/harness/key-file.ts';
import { setUpWith } from '../../test/harness/site-steps.ts';
import { Visitor } from '../../test/harness/visitor.ts';
import { onEmpty, onPeople } from '../../test/harness/world.ts';
import { logo } from '../../test/journey/site.ts';
import { hostingWords, sayFileKinds } from './hosting.messages.ts';
import { createHostingCheck } from './hosting-checks.ts';
import { readCall } from './read-call.ts';

onPeople('only the administrator sees hosting problems, and a public demo names no path', async (world) => {
  const { settings } = readCall([], { DATABASE_URL: 'postgres://localhost/totem' });
  const hostingProblems = createHostingCheck(
    { ...world.ctx, keyFile: memoryKeyFile('damaged') },
    settings,
    true,
  );
  const titles = async (mandate: string, more: Partial<AppParts> = {}): Promise<string[]> => {
    const visitor = new Visitor(createApp({ ...world.parts, hostingProblems, ...more }));
    await visitor.post('/entrer-comme', { mandate: exampleId(mandate) });
    const page = await visitor.get('/en/mon-espace');
    assert.equal(page.path, '/en/mon-espace');
    return page.root.querySelectorAll('main .notice-title').map((one) => one.text);
  };
  assert.deepEqual(await titles('mandate/administrator'), [
    hostingWords.exampleTitle.en,
    hostingWords.keyTitle.en,
  ]);
  assert.deepEqual(await titles('mandate/administrator', { publicDemo: true }), [
    hostingWords.exampleTitle.en,
  ]);
  assert.deepEqual(await titles('mandate/territory-lead'), []);
});

onEmpty('with the embedded database, lost files and a temporary disk are reported', async (world) => {
  await setUpWith(world, { 'Un territoire': true, Logo: logo });
  const titles = async (args: string[], files = world.ctx.files): Promise<string[]> => {
    const check = createHostingCheck({ ...world.ctx, files }, readCall(args, {}).settings, true);
    return (await check()).map((one) => one.title.en);
  };
  assert.deepEqual(await titles([]), []);
  assert.deepEqual(await titles([], createDiskStore(filesFolder())), [hostingWords.missingTitle.en(1)]);
  assert.deepEqual(await titles(['--temporary-disk']), [
    hostingWords.temporaryDatabaseTitle.en,
    hostingWords.temporaryFilesTitle.en,
  ]);

  await setUpKeys(world.ctx);
  const lost = { ...world.ctx, files: createDiskStore(filesFolder()), keyFile: memoryKeyFile(null) };
  const [key, files] = await createHostingCheck(lost, readCall([], {}).settings, false)();
  const { stopAndRun, replaceKey, acceptFiles } = hostingWords;
  assert.deepEqual([key?.text, key?.steps?.[0]], [hostingWords.keyMissing, hostingWords.setKeyVariable]);
  assert.equal(key?.steps?.[2]?.en, replaceKey.en(stopAndRun.en('totem keys replace-lost')));
  assert.equal(files?.text.en, hostingWords.missingKinds.en('1 site logo'));
  assert.equal(files?.steps?.at(-1)?.en, acceptFiles.en(stopAndRun.en('totem files accept')));
});

test('missing files are counted by kind', () => {
  assert.equal(
    sayFileKinds(dataDeclarations, ['evidence.piece', 'register.logo', 'evidence.piece'], 'en'),
    hostingWords.missingKinds.en('2 attachments and 1 directory logo'),
  );
});
