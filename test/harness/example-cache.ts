// Keeps the embedded database and the files that loading the example gives, until something that the loading reads changes.
import { createHash } from 'node:crypto';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { globSync } from 'tinyglobby';
import { readSource, root } from '../house/read-imports.ts';

/** A folder where the example is kept whatever code changes, for quick runs while editing. */
export const keptIn = process.env['TOTEM_TEST_KEEP_EXAMPLE'];
const cache = keptIn || join(root, 'node_modules/.cache/totem');
const versionsKept = 3;

export interface CachedExample {
  /** The database, for `openInThread`. */
  readonly archive: string;
  /** The uploaded files. */
  readonly files: string;
}

/** `write` fills the two paths that it is given. Processes that start together may each call it; the first to end is kept. */
export async function cachedExample(write: (into: CachedExample) => Promise<void>): Promise<CachedExample> {
  const folder = join(cache, `example-${keptIn ? 'kept' : inputsHash()}`);
  if (existsSync(folder)) return pathsIn(folder);
  const unfinished = join(cache, `unfinished-${process.pid}`);
  try {
    mkdirSync(pathsIn(unfinished).files, { recursive: true });
    await write(pathsIn(unfinished));
    if (!existsSync(folder)) renameSync(unfinished, folder);
  } finally {
    rmSync(unfinished, { recursive: true, force: true });
  }
  dropOldVersions();
  return pathsIn(folder);
}

export function copyFiles({ files }: CachedExample, folder: string): void {
  cpSync(files, folder, { recursive: true });
}

function pathsIn(folder: string): CachedExample {
  return { archive: join(folder, 'database.tar'), files: join(folder, 'files') };
}

/** Paths from the root: the code that the example's loader imports, the data beside that code, and the data folders. */
export function exampleInputs(): string[] {
  const sources = new Set(['app/example.ts']);
  for (const path of sources)
    if (/\.tsx?$/.test(path))
      for (const one of readSource(path).imports) if (!one.typeOnly) sources.add(one.path);
  const code = [...sources].map((path) => `src/${path}`);
  const folders = new Set(code.map(dirname));
  const data = globSync(['src/**/*.{json,typ,csv,txt,svg}'], { cwd: root }).filter(
    (path) => path.endsWith('.typ') || folders.has(dirname(path)),
  );
  const others = globSync(
    [
      '{example,migrations,templates}/**/*.*',
      'package-lock.json',
      'test/harness/{key-file,test-database,world}.ts',
    ],
    { cwd: root },
  );
  return [...code, ...data, ...others].sort();
}

function inputsHash(): string {
  const hash = createHash('sha1');
  for (const path of exampleInputs()) hash.update(`\0${path}\0`).update(readFileSync(join(root, path)));
  return hash.digest('hex').slice(0, 16);
}

function dropOldVersions(): void {
  const made = (path: string): number => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const versions = readdirSync(cache)
    .filter((name) => name.startsWith('example-'))
    .map((name) => join(cache, name));
  for (const path of versions.sort((a, b) => made(b) - made(a)).slice(versionsKept))
    rmSync(path, { recursive: true, force: true });
}
