// Hosts that forget their disk: every start below has a new, empty data folder.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { after, type TestContext, test } from 'node:test';
import { dataDeclarations } from '#app/data.ts';
import { hostingWords, sayFileKinds } from '#cli/hosting.messages.ts';
import { createLog } from '#cli/log.ts';
import { commandWords } from '#cli/messages.ts';
import { readCall } from '#cli/read-call.ts';
import { runCommand } from '#cli/run-command.ts';
import { keyWords } from '#journal/checkpoints/keys.messages.ts';
import { fromKeyVariable } from '#journal/checkpoints/keys.rules.ts';
import { lockFolder } from '#kit/db/folder-lock.ts';
import { type RunningApp, startApp } from '../browser/start-app.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { sendTo } from '../harness/http-visitor.ts';
import { until } from '../harness/local-servers.ts';
import { findSeaweed, startS3Server } from '../harness/s3-server.ts';
import { Visitor } from '../harness/visitor.ts';
import { windowOf } from '../journey/in-process.ts';
import { logo } from '../journey/site.ts';
import { User } from '../journey/user.ts';
import { freshDatabase, postgresServer } from '../postgres/server.ts';

type Variables = Readonly<Record<string, string>>;

const server = await postgresServer({ tuned: true });
after(() => server?.stop());

async function totem(line: string, env: Variables): Promise<{ code: number; out: string; err: string }> {
  const [out, err]: [string[], string[]] = [[], []];
  const call = readCall(line.split(' '), { TOTEM_DATA: filesFolder(), ...env });
  const code = await runCommand(call, {
    io: {
      lang: call.lang,
      json: call.json,
      out: (text) => out.push(text),
      err: (text) => err.push(text),
      write: (text) => out.push(text),
      input: Readable.from([]),
    },
    untilStopped: async () => {},
  });
  return { code, out: out.join('\n'), err: err.join('\n') };
}

/** One site through its restarts, and its administrator, who stays signed in. */
class Site {
  #app: RunningApp | null = null;
  readonly admin = new Visitor((request) => this.#send(request));
  /** All that the stopped processes wrote. */
  logs = '';

  constructor(t: TestContext) {
    t.after(() => this.stop());
  }

  async restart(env: Variables, args: readonly string[] = []): Promise<RunningApp> {
    await this.stop();
    this.#app = await startApp({ dataFolder: filesFolder(), env: { TOTEM_EMPTY: 'true', ...env }, args });
    return this.#app;
  }

  async stop(): Promise<void> {
    await this.#app?.stop();
    this.logs += `${this.#app?.output()}${this.#app?.log()}`;
    this.#app = null;
  }

  /** The link that the start prints after its address. */
  async printedLink(): Promise<string> {
    const find = (): string | undefined =>
      /\/(installation|connexion)\/\S+/.exec(this.#app?.output() ?? '')?.[0];
    await until('the link', 30, () => find() !== undefined);
    return find() ?? '';
  }

  /** Sends the set-up form, and answers the address of the logo. */
  async setUp(): Promise<string> {
    const user = new User('Anna', windowOf(this.admin), []);
    await user.open(await this.printedLink());
    await user.submit('Créer le site', {
      'Votre nom': 'Anna',
      'Votre adresse': 'anna@armor.example',
      'Nom du site': 'Armor',
      'Un territoire': true,
      Logo: logo,
    });
    return user.root.querySelector('.brand-logo')?.getAttribute('src') ?? assert.fail('no logo');
  }

  /** What /readyz?strict names, after checking that /readyz stays 200; and the warnings on the administrator's first page. */
  async problems(): Promise<{ codes: string; text: string }> {
    assert.equal((await this.admin.get('/readyz')).body, 'ok\n');
    const strict = (await this.admin.get('/readyz?strict')).withStatus(200, 503);
    const page = await this.admin.get('/mon-espace');
    const notices = page.root.querySelectorAll('.notice[data-kind=warning]');
    const codes = strict.body.trim();
    assert.deepEqual(
      [strict.status, notices.length],
      codes === 'ok' ? [200, 0] : [503, codes.split(' ').length],
    );
    const text = notices.flatMap((one) => one.querySelectorAll('p, li').map((line) => line.text));
    return { codes, text: plainSpaces(text.join(' ')) };
  }

  async checkpoint(): Promise<{ status: number; body: string }> {
    return this.admin.get('/journal/point-de-controle.json');
  }

  #send(request: Request): Promise<Response> {
    return sendTo(this.#app?.url ?? assert.fail('the site is stopped'))(request);
  }
}

const plainSpaces = (text: string): string => text.replace(/\s/g, ' ');

function assertSays(text: string, ...messages: string[]): void {
  for (const message of messages)
    assert.ok(plainSpaces(text).includes(plainSpaces(message)), `${message}\n${text}`);
}

test('on PostgreSQL and S3, a restart with an empty folder keeps the logo and goes on signing, also after a rotation', async (t) => {
  if (!server) return t.skip('no PostgreSQL server here');
  const weed = findSeaweed();
  if (!weed) return t.skip('SeaweedFS could not be installed');
  const site = new Site(t);
  const DATABASE_URL = await freshDatabase(server);
  const s3 = startS3Server(weed, filesFolder());
  t.after(async () => (await s3).stop());

  // A first deployment without the bucket or the key: nothing is kept on the disk, and the log says what to set.
  const bare = await site.restart({ DATABASE_URL }, ['--temporary-disk']);
  const strict = (await site.admin.get('/readyz?strict')).withStatus(503);
  assert.equal(strict.body, 'temporary-files signing-key\n');
  assertSays(bare.log(), hostingWords.temporaryFiles.fr, keyWords.generateOne.fr);
  assert.deepEqual(readdirSync(bare.dataFolder), []);

  const first = (await totem('keys generate', {})).out;
  const env = { ...(await s3).env, DATABASE_URL, TOTEM_SIGNING_KEY: first };
  await site.restart(env);
  const logoPath = await site.setUp();
  const saved = await site.checkpoint();

  const second = await site.restart(env, ['--temporary-disk']);
  assert.equal((await site.admin.get(logoPath)).body, logo.bytes.toString());
  assert.equal(JSON.parse((await site.checkpoint()).body).keyId, JSON.parse(saved.body).keyId);
  assert.equal((await site.problems()).codes, 'ok');
  assert.deepEqual(readdirSync(second.dataFolder), []);

  assert.equal((await totem('keys replace-lost', env)).code, 3);
  const rotated = { ...env, TOTEM_SIGNING_KEY: (await totem('keys rotate', env)).out };
  assertSays((await site.problems()).text, keyWords.variableDiffers.fr);
  await site.restart(rotated);
  assert.equal((await site.problems()).codes, 'ok');
  const [retired, active] = JSON.parse((await site.admin.get('/journal/cles.json')).body).keys;
  assert.deepEqual([retired.id, retired.state], [JSON.parse(saved.body).keyId, 'retired']);
  assert.equal(JSON.parse((await site.checkpoint()).body).keyId, active.id);
  const body = new FormData();
  body.set('file', new File([saved.body], 'saved.json'));
  const verdict = await site.admin.raw('/journal/point-de-controle?format=json', { method: 'POST', body });
  assert.partialDeepStrictEqual(await verdict.json(), { result: 'valid' });

  await site.stop();
  const told = site.logs + (await totem('keys --json', rotated)).out;
  for (const value of [first, rotated.TOTEM_SIGNING_KEY]) {
    const privateKey: string = JSON.parse(fromKeyVariable(value)).privateKey.split('\n')[1];
    assert.ok(!told.includes(value.slice(60, 140)) && !told.includes(privateKey));
  }
});

test('a lost disk is shown to the administrator and in the log, and each way out ends its warning', async (t) => {
  if (!server) return t.skip('no PostgreSQL server here');
  const site = new Site(t);
  const env = { DATABASE_URL: await freshDatabase(server) };
  const lost = await site.restart(env);
  await site.setUp();
  const { keyId } = JSON.parse((await site.checkpoint()).body);
  assert.equal((await site.problems()).codes, 'ok');
  const exported = (await totem('keys export', { TOTEM_DATA: lost.dataFolder })).out;

  const app = await site.restart(env);
  const { codes, text } = await site.problems();
  assert.equal(codes, 'signing-key missing-files');
  const [keyFile, files] = [join(app.dataFolder, 'signing-keys.json'), join(app.dataFolder, 'files')];
  for (const told of [text, app.log()])
    assertSays(
      told,
      hostingWords.setKeyVariable.fr,
      hostingWords.keySoughtAt.fr(keyFile),
      hostingWords.replaceKey.fr(hostingWords.run.fr('totem keys replace-lost')),
      sayFileKinds(dataDeclarations, ['site.identity'], 'fr'),
      hostingWords.missingTitle.fr(1),
      hostingWords.otherStore.fr(files, join(lost.dataFolder, 'files')),
      hostingWords.keepFiles.fr,
      hostingWords.recoverFiles.fr,
    );
  const accepted = await totem('files accept --json', { ...env, TOTEM_DATA: app.dataFolder });
  assert.deepEqual(JSON.parse(accepted.out), { place: files, missing: 1 });
  assert.equal((await site.problems()).codes, 'signing-key');

  const withKey = (value: string): Variables => ({ ...env, TOTEM_SIGNING_KEY: value });
  const moved = JSON.parse((await totem('keys --json', withKey(exported))).out);
  assert.partialDeepStrictEqual(moved, { source: 'variable', problem: null, keys: [{ id: keyId }] });
  const cut = await totem('keys rotate', withKey(exported.slice(0, -20)));
  assert.deepEqual(cut, { code: 3, out: '', err: keyWords.variableUnreadable.fr });
  const foreign = withKey((await totem('keys generate', {})).out);
  assert.deepEqual(await totem('keys rotate', foreign), {
    code: 3,
    out: '',
    err: keyWords.variableDiffers.fr,
  });
  const replaced = withKey((await totem('keys replace-lost', foreign)).out);
  const compromised = withKey((await totem('keys compromise', replaced)).out);
  assert.partialDeepStrictEqual(JSON.parse((await totem('keys --json', compromised)).out), {
    problem: null,
    keys: [{ id: keyId, state: 'retired' }, { state: 'compromised' }, { state: 'active' }],
  });
});

test('while the server holds the folder, only a command that can use a new folder suggests one', async (t) => {
  const TOTEM_DATA = filesFolder();
  assert.equal((await totem('migrate', { TOTEM_DATA })).code, 0);
  t.after(await lockFolder(TOTEM_DATA));
  const refusal = { code: 3, out: '', err: commandWords.stopServerFirst.fr(TOTEM_DATA) };
  for (const line of ['keys replace-lost', 'files accept', 'migrate'])
    assert.deepEqual(await totem(line, { TOTEM_DATA }), refusal, line);
  assert.equal((await totem('example load', { TOTEM_DATA })).err, commandWords.folderInUse.fr(TOTEM_DATA));
});

test('a first start on a server is empty, and the example is refused once it has an account', async (t) => {
  if (!server) return t.skip('no PostgreSQL server here');
  const site = new Site(t);
  const env = { DATABASE_URL: await freshDatabase(server), TOTEM_EMPTY: '' };
  await site.restart(env);
  await site.setUp();
  const refused = await totem('example load', env);
  assert.deepEqual([refused.code, refused.err], [3, commandWords.exampleRefused.fr]);
  (await site.admin.get('/acteurs')).lacks('Minalogic');
});

test('a server that seems to be another machine, and has no TLS, is refused until the URL opts out', async (t) => {
  if (!server?.url.includes('@127.0.0.1')) return t.skip('no PostgreSQL server on the loopback address');
  // The same server, under an address that Totem does not take for this machine's.
  // Its parameters may name a Unix socket instead.
  const url = (await freshDatabase(server)).replace('@127.0.0.1', '@[::ffff:127.0.0.1]').replace(/\?.*/, '');
  assertSays((await totem('migrate', { DATABASE_URL: url })).err, commandWords.databaseTls.fr);
  assert.equal((await totem('migrate', { DATABASE_URL: `${url}?sslmode=disable` })).code, 0);
});

test('TOTEM_EMPTY is true or false', () => {
  const empty = (value: string): unknown[] => {
    const call = readCall(['start'], { TOTEM_EMPTY: value });
    return [call.empty, call.faults.length];
  };
  assert.deepEqual(['true', 'TRUE', '1', 'false', '', 'vrai'].map(empty), [
    [true, 0],
    [true, 0],
    [true, 0],
    [false, 0],
    [false, 0],
    [false, 1],
  ]);
});

test('a key is new each time, is hidden in the log, and is not exported from a folder that has none', async () => {
  const { out } = await totem('keys generate', {});
  assert.match(out, /^[\w.-]+$/);
  assert.notEqual(JSON.parse((await totem('keys generate --json', {})).out).signingKey, out);
  const lines: string[] = [];
  createLog('warn', (line) => lines.push(line))({ level: 'error', error: `failed with ${out}` });
  assert.equal(JSON.parse(lines[0] ?? '').error, 'failed with [hidden]');
  assert.partialDeepStrictEqual(await totem('keys export', {}), { code: 1, out: '' });
});
