import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { sql } from 'kysely';
import pg from 'pg';
import { hostingWords } from '#cli/hosting.messages.ts';
import { commandWords } from '#cli/messages.ts';
import { databaseAnswers, openDatabase } from '#kit/db/database.ts';
import { DatabaseUnavailable } from '#kit/db/database-error.ts';
import { openServer } from '#kit/db/server-source.ts';
import { startApp } from '../browser/start-app.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { ownServer } from '../postgres/own-server.ts';
import { postFields, restarts, signedInAsLead, underTraffic, until } from './restart-under-traffic.ts';

const server = await ownServer();
after(() => server?.remove());

test('a Totem outlives its PostgreSQL server', async (t) => {
  if (!server) return t.skip('no PostgreSQL server here');
  const options = { dataFolder: filesFolder(), env: { DATABASE_URL: server.url } };
  const [app, other] = await Promise.all([startApp(options), startApp(options)]);
  t.after(() => app.stop());
  await other.stop();

  await t.test('of two first starts at once, one installs the example', () => {
    assert.equal([app, other].filter((one) => one.log().includes(commandWords.loadingExample.fr)).length, 1);
  });

  await t.test('the log says that the server holds the example, and how to start without it', () => {
    assert.ok(app.log().includes(hostingWords.example.fr));
  });

  await t.test('restarts under traffic: 503 meanwhile, and each acknowledged post stored once', async () => {
    const { statuses } = await underTraffic(app.url, server, restarts(server, 3));
    assert.ok(statuses.has(503));
  });

  await t.test('paused: 503, and the page sends what was typed once the server is back', async () => {
    const lead = await signedInAsLead(app.url);
    const fields = postFields('Pendant la panne', 'Un "long" <texte>.');
    const resume = await server.pause();
    const refused = await lead.post('/actualites/nouvelle', fields).finally(async () => {
      const foreign = await fetch(`${app.url}/connexion`, {
        method: 'POST',
        headers: { origin: 'https://elsewhere.example', cookie: 'totem_session=any' },
        body: new URLSearchParams({ email: 'a@example.org' }),
      });
      const api = await fetch(`${app.url}/en/journal`, { headers: { accept: 'application/json' } });
      resume();
      assert.doesNotMatch(await foreign.text(), /a@example.org/);
      assert.deepEqual([api.status, ((await api.json()) as { error: string }).error], [503, 'UNAVAILABLE']);
    });
    assert.deepEqual([refused.status, refused.headers.get('retry-after')], [503, '5']);
    assert.deepEqual(refused.form('Renvoyer').fields, fields);
    await until(async () => (await lead.get('/journal')).status === 200);
    assert.match((await lead.submit(refused, 'Renvoyer')).text, /Un "long" <texte>\./);
  });
});

test('a commit that waits for an absent standby is refused, and the database comes back with it', async (t) => {
  if (!server) return t.skip('no PostgreSQL server here');
  const source = openServer(server.url);
  const admin = new pg.Client(server.url);
  await admin.connect();
  t.after(() => Promise.all([source.close(), admin.end()]));
  const requireStandby = async (names: string): Promise<void> => {
    await admin.query(`alter system set synchronous_standby_names = '${names}'`);
    await admin.query('select pg_reload_conf()');
  };
  const database = openDatabase(source);
  await sql`create table waiting (n int)`.execute(database);
  await requireStandby('*');
  // The setting takes a moment to reach every process.
  const writeUntilRefused = async (): Promise<never> => {
    for (;;) await sql`insert into waiting values (1)`.execute(database);
  };
  await assert.rejects(writeUntilRefused(), DatabaseUnavailable);
  assert.equal(await databaseAnswers(database), false);
  await requireStandby('');
  await until(() => databaseAnswers(database));
});

test('with two hosts, a long statement is left to finish and the promoted standby takes over', async (t) => {
  if (!server) return t.skip('no PostgreSQL server here');
  const standby = await server.standby();
  const source = openServer(
    `postgresql://postgres@127.0.0.1:${standby.port},127.0.0.1:${server.port}/postgres`,
  );
  t.after(() => source.close().then(standby.remove));
  const database = openDatabase(source);
  const port = async (seconds: number): Promise<unknown> =>
    (await sql`select inet_server_port() as port from pg_sleep(${seconds})`.execute(database)).rows;
  assert.deepEqual(await port(1.5), [{ port: server.port }]);
  await Promise.all([assert.rejects(port(60), DatabaseUnavailable), server.stop('immediate')]);
  assert.equal(await databaseAnswers(database), false);
  await standby.promote();
  await until(() => databaseAnswers(database));
  assert.deepEqual(await port(0), [{ port: standby.port }]);
});
