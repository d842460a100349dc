// The shell recipes of docs/BACKUP.md, taken from the page. Only their folders under /mnt and their database are replaced.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, type TestContext, test } from 'node:test';
import { promisify } from 'node:util';
import { newKeyFile } from '#cli/backup/encryption.ts';
import { backupWords } from '#site/backups/messages.ts';
import { healthPath } from '#site/backups/rules.ts';
import { settingsWords } from '#site/settings/messages.ts';
import { cleanEnvironment, type RunningApp, startApp } from '../browser/start-app.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import { until } from '../harness/local-servers.ts';
import { findSeaweed, startS3Server } from '../harness/s3-server.ts';
import type { Visitor } from '../harness/visitor.ts';
import { logo } from '../journey/site.ts';
import { root } from '../kinds.ts';
import { freshDatabase, postgresServer } from '../postgres/server.ts';

type Variables = Readonly<Record<string, string>>;

const server = await postgresServer({ tuned: true });
after(() => server?.stop());

const totem = 'node_modules/.bin/totem';
const recipes = new Map(
  readFileSync(join(root, 'docs/BACKUP.md'), 'utf8')
    .split(/^## /m)
    .flatMap((section) => {
      const lines = /```sh\n([^`]+)\n```/.exec(section)?.[1]?.split('\n');
      return lines ? [[section.split('\n')[0], lines] as const] : [];
    }),
);

function recipe(heading: string): string[] {
  return recipes.get(heading) ?? assert.fail(heading);
}

/** A folder in which the package is installed. */
function installation(): string {
  const folder = filesFolder();
  for (const name of ['node_modules/.bin', 'mnt/keys', 'mnt/backups'])
    mkdirSync(join(folder, name), { recursive: true });
  symlinkSync(join(root, 'bin/totem.mjs'), join(folder, totem));
  return folder;
}

/** Fails at the first line that fails. */
async function shell(lines: readonly string[], cwd: string, env: Variables): Promise<string> {
  const script = lines.join('\n').replaceAll(' /mnt/', ' ./mnt/');
  const options = { cwd, env: { ...cleanEnvironment(), ...env } };
  return (await promisify(execFile)('sh', ['-ec', script], options)).stdout;
}

async function assertSigns(dataFolder: string, cwd: string, env: Variables): Promise<void> {
  const { problem } = JSON.parse(await shell([`${totem} keys --json --data ${dataFolder}`], cwd, env));
  assert.equal(problem, null);
}

interface Site {
  readonly app: RunningApp;
  readonly admin: Visitor;
  readonly logoPath: string;
}

async function siteWithLogo(t: TestContext, folder: string, env: Variables): Promise<Site> {
  const app = await startApp({ dataFolder: join(folder, 'data'), env, args: ['--empty'] });
  t.after(app.kill9);
  const link = (): string => /\/installation\/\S+/.exec(app.output())?.[0] ?? '';
  await until('the link', 30, () => link() !== '');
  const admin = visitorAt(app.url);
  const home = await admin.send((await admin.get(link())).form(settingsWords.create), {
    personName: 'Anna',
    email: 'anna@armor.example',
    name: 'Armor',
    territory: true,
    files: new File([new Uint8Array(logo.bytes)], logo.name),
  });
  const logoPath = home.root.querySelector('.brand-logo')?.getAttribute('src') ?? assert.fail(home.text);
  return { app, admin, logoPath };
}

test('every recipe is run below', () => {
  const run = ['After a lost disk', 'By command', 'Move to another database', 'Lost files'];
  assert.deepEqual([...recipes.keys()], run);
});

test('with PostgreSQL and S3, a site is restored by command and after a lost disk', async (t) => {
  if (!server) return t.skip('no PostgreSQL server here');
  const weed = findSeaweed();
  if (!weed) return t.skip('SeaweedFS could not be installed');
  const s3 = await startS3Server(weed, filesFolder());
  t.after(s3.stop);
  const key = await newKeyFile();
  const stores = {
    ...s3.env,
    ...Object.fromEntries(Object.entries(s3.env).map(([name, value]) => [`TOTEM_BACKUP_${name}`, value])),
    TOTEM_BACKUP_S3_BUCKET: await s3.addBucket('backups'),
    TOTEM_BACKUP_PUBLIC_KEY: /age1\w+/.exec(key)?.[0] ?? '',
  };
  const onEmptyDatabase = async (): Promise<Variables> => ({
    ...stores,
    DATABASE_URL: await freshDatabase(server),
  });
  const [folder, live] = [installation(), await onEmptyDatabase()];
  const { admin } = await siteWithLogo(t, folder, live);
  await admin.post(healthPath, { act: 'backup' });
  await until('the backup', 120, async () =>
    (await admin.get(healthPath)).text.includes(backupWords.checked.fr),
  );

  const lines = recipe('By command');
  const restoreAt = lines.findIndex((line) => line.startsWith(`${totem} restore`));
  const restored = await onEmptyDatabase();
  await shell(lines.slice(0, restoreAt), folder, live);
  await shell(lines.slice(restoreAt), folder, restored);
  await assertSigns('new-data', folder, restored);

  const [newDisk, recovered] = [installation(), await onEmptyDatabase()];
  writeFileSync(join(newDisk, 'totem-backup-key.txt'), key);
  await shell(recipe('After a lost disk'), newDisk, recovered);
  await assertSigns('data', newDisk, recovered);
});

test('an embedded site moves to PostgreSQL, loses its data folder and gets its files back', async (t) => {
  if (!server) return t.skip('no PostgreSQL server here');
  const folder = installation();
  const dataFolder = join(folder, 'data');
  const { app, logoPath } = await siteWithLogo(t, folder, {});
  await app.stop();
  const env = { DATABASE_URL: await freshDatabase(server) };
  const lines = recipe('Move to another database').map((line) =>
    line.replace(/postgres(ql)?:\S+/, `'${env.DATABASE_URL}'`),
  );
  assert.equal(lines.pop(), `${totem} start`);
  await shell(lines, folder, {});
  await assertSigns('data', folder, env);

  rmSync(dataFolder, { recursive: true });
  await shell(recipe('Lost files'), folder, env);
  const moved = await startApp({ dataFolder, env });
  t.after(moved.stop);
  assert.equal((await visitorAt(moved.url).get(logoPath)).body, logo.bytes.toString());
});
