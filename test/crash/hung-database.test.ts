import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { hasEmbedded } from '#cli/embedded-folder.ts';
import { startHttpServer } from '#cli/http-server.ts';
import { inTransaction } from '#kit/db/connection.ts';
import { DatabaseUnavailable } from '#kit/db/database-error.ts';
import { openSupervised } from '#kit/db/pglite-supervisor.ts';
import { embeddedMajor } from '#kit/db/pglite-version.ts';
import { dataFolderOf, startApp } from '../browser/start-app.ts';
import { postFields, signedInAsLead, until } from './restart-under-traffic.ts';

const dataFolder = dataFolderOf('hung');
after(() => rmSync(dataFolder, { recursive: true, force: true }));
if (!hasEmbedded(dataFolder)) await (await startApp({ dataFolder })).stop();
const folder = join(dataFolder, 'database');
const open = () =>
  openSupervised({ folder, reserveFile: join(dataFolder, 'disk-reserve'), silenceMaxMs: 2_000 });

test('/healthz fails during a silent statement, not during a long one that works', async (t) => {
  const source = await open();
  const server = await startHttpServer(
    { port: 0, host: '127.0.0.1', trustedProxies: [] },
    {
      appAt: () => async () => new Response(),
      log: () => {},
      databaseAnswers: async () => true,
      isHealthy: () => source.isHealthy(),
    },
  );
  t.after(() => server.close().then(() => source.close()));
  const health = async () => (await fetch(`http://127.0.0.1:${server.port}/healthz`)).status;
  const run = (sql: string) => inTransaction(source, (connection) => connection.exec(sql));

  const seen = new Set<number>();
  let done = false;
  const working = run(`select pg_sleep(0.05), pg_read_file('PG_VERSION') from generate_series(1, 80)`);
  working.finally(() => (done = true));
  await until(async () => seen.add(await health()) && done);
  assert.deepEqual([...seen], [200]);

  const silent = run('select pg_sleep(5)');
  await until(async () => (await health()) === 503);
  await assert.rejects(source.acquire(), DatabaseUnavailable);
  await silent;
  assert.equal(await health(), 200);
});

test('SIGTERM stops a server whose database never answers', async (t) => {
  const source = await open();
  await inTransaction(source, (connection) =>
    connection.exec(`
      create function public.hang() returns trigger language plpgsql as $$ begin
        execute format('copy (select 1) to %L', current_setting('data_directory') || '/hanging');
        loop end loop;
      end $$;
      create trigger hang before insert on site.post execute function public.hang()`),
  );
  await source.close();
  const app = await startApp({ dataFolder, args: ['--lang', 'en'] });
  t.after(app.kill9);
  const lead = await signedInAsLead(app.url);
  const posted = lead.post('/actualites/nouvelle', postFields('Sans fin')).catch(() => null);
  await until(() => existsSync(join(folder, 'hanging')));
  await app.stop();
  await posted;
  assert.match(app.log(), /The database is not answering: it is stopped by force/);
});

test('a folder of another PostgreSQL version is refused, with the way out', async () => {
  const file = join(folder, 'PG_VERSION');
  assert.equal(readFileSync(file, 'utf8').trim(), embeddedMajor);
  writeFileSync(file, '17\n');
  await assert.rejects(
    startApp({ dataFolder, args: ['--lang', 'en'] }),
    /ended with 1.*written by PostgreSQL 17.*embeds PostgreSQL 19.*totem backup.*totem restore/s,
  );
});
