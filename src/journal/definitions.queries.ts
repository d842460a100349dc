// What the migrations define is learnt by running them in a scratch database: a copy kept in the checked one could be edited too.
import { randomUUID } from 'node:crypto';
import { mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { sha256 } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { openDatabase, readOnly } from '#kit/db/database.ts';
import { createMigrationTable, migrate, migrationFiles, migrationText } from '#kit/db/migrate.ts';
import { openPgliteApart } from '#kit/db/pglite-source.ts';
import { schemasOf } from '#kit/db/table-load.ts';
import { catalogQuery, readDefinitions } from './catalog.queries.ts';
import { type Definition, type DefinitionsVerdict, definitionFaults } from './definitions.rules.ts';
import { violatedKeys } from './orphans.queries.ts';
import { faultsNamed } from './seals.rules.ts';

type Reader = Pick<Ctx, 'db'>;

/** In the program's folder: whoever can write there can change the program itself. */
const cacheFile = new URL('../../.cache/definitions.json', import.meta.url);
const manifestFile = new URL('../../package.json', import.meta.url);

interface Expected {
  /** The hash of all that `definitions` depend on. */
  readonly key: string;
  readonly schemas: readonly string[];
  readonly definitions: readonly Definition[];
}

let expected: Promise<Expected> | undefined;

/** Compares the database's views, functions, triggers and the like with those that the migrations define. */
export async function verifyDefinitions(ctx: Reader): Promise<DefinitionsVerdict> {
  expected ??= loadExpected().catch((error: unknown) => {
    expected = undefined;
    throw error;
  });
  const { schemas, definitions } = await expected;
  const faults = definitionFaults(definitions, await readDefinitions(ctx, schemas));
  // The keys are read from the triggers, so those must be the program's.
  if (faults.length === 0) faults.push(...(await violatedKeys(ctx)));
  return {
    intact: faults.length === 0,
    checked: definitions.length,
    faultCount: faults.length,
    faults: faults.slice(0, faultsNamed),
  };
}

/** Reads the cache, or fills it. `npm pack` calls it, so that an installed Totem needs no scratch database. */
export async function loadExpected(): Promise<Expected> {
  const files = await migrationFiles();
  const { dependencies } = JSON.parse(await readFile(manifestFile, 'utf8'));
  const key = sha256(
    JSON.stringify([
      dependencies['@electric-sql/pglite'],
      catalogQuery([], []).toOperationNode(),
      createMigrationTable,
      await Promise.all(files.map(migrationText)),
    ]),
  );
  const cached = await readCache();
  if (cached?.key === key) return cached;
  const schemas = await schemasOf(files);
  const built = { key, schemas, definitions: await definedByMigrations(schemas) };
  await writeCache(built);
  return built;
}

async function definedByMigrations(schemas: readonly string[]): Promise<Definition[]> {
  const source = await openPgliteApart({ folder: null, template: null });
  try {
    await migrate(source, new Date(0));
    return await readDefinitions({ db: readOnly(openDatabase(source)) }, schemas);
  } finally {
    await source.close();
  }
}

function readCache(): Promise<Expected | null> {
  return readFile(cacheFile, 'utf8')
    .then((text): Expected => JSON.parse(text))
    .catch(() => null);
}

/** Where the program's folder is read-only, each process runs the migrations once. */
async function writeCache(content: Expected): Promise<void> {
  const draft = new URL(`${randomUUID()}.part`, cacheFile);
  try {
    await mkdir(new URL('.', cacheFile), { recursive: true });
    await writeFile(draft, JSON.stringify(content));
    await rename(draft, cacheFile);
  } catch {
    await rm(draft, { force: true }).catch(() => {});
  }
}
