// What a test run prepares once, for the processes that need it: the variables that name its databases and data folders.
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { migrate } from '#kit/db/migrate.ts';
import { openServer } from '#kit/db/server-source.ts';
import { startApp } from './browser/start-app.ts';
import { type Kind, stories } from './kinds.ts';
import { analyze, freshDatabase, type PostgresServer } from './postgres/server.ts';

type Variables = Record<string, string>;

const prepared = new Map<string, Promise<Variables>>();

export async function variablesFor(
  kind: Kind,
  server: PostgresServer | null,
  scratch: string,
): Promise<Variables> {
  const startOn = kind.preparedOnServer ? server : null;
  return {
    ...(server && kind.server ? await serverVariables(kind, server) : {}),
    ...(kind.prepared ? await once(`started ${startOn !== null}`, () => startOnce(startOn, scratch)) : {}),
    ...(kind.preparedOnBoth && server ? await serverInstanceVariables(server, scratch) : {}),
  };
}

async function serverInstanceVariables(server: PostgresServer, scratch: string): Promise<Variables> {
  const started = await once('started true', () => startOnce(server, scratch));
  return {
    TOTEM_TEST_SERVER_FOLDER: started['TOTEM_TEST_PREPARED'] ?? '',
    TOTEM_TEST_SERVER_DATABASE: started['TOTEM_TEST_PREPARED_DATABASE'] ?? '',
  };
}

function once(key: string, prepare: () => Promise<Variables>): Promise<Variables> {
  const variables = prepared.get(key) ?? prepare();
  prepared.set(key, variables);
  return variables;
}

async function serverVariables(kind: Kind, server: PostgresServer): Promise<Variables> {
  return {
    TEST_DATABASE_URL: server.url,
    ...(await once('migrated', () => migratedDatabase(server))),
    ...(kind.server === 'required' || kind === stories
      ? { TOTEM_TEST_SERVER: await freshDatabase(server) }
      : {}),
  };
}

/** An empty database to copy, which is ten times quicker than migrating one. */
async function migratedDatabase(server: PostgresServer): Promise<Variables> {
  const url = await freshDatabase(server);
  const pool = openServer(url, { max: 1 });
  await migrate(pool, new Date()).finally(() => pool.close());
  return { TOTEM_TEST_MIGRATED_DATABASE: nameOf(url) };
}

/** A data folder, and perhaps a database, on which the program was started once with its example, and asked to end. */
async function startOnce(on: PostgresServer | null, scratch: string): Promise<Variables> {
  const dataFolder = mkdtempSync(join(scratch, 'prepared-'));
  const database = on && (await freshDatabase(on));
  const app = await startApp({ dataFolder, env: database ? { DATABASE_URL: database } : {} });
  await app.stop();
  if (!database) return { TOTEM_TEST_PREPARED: dataFolder };
  await analyze(database);
  return { TOTEM_TEST_PREPARED: dataFolder, TOTEM_TEST_PREPARED_DATABASE: nameOf(database) };
}

function nameOf(databaseUrl: string): string {
  return new URL(databaseUrl).pathname.slice(1);
}
