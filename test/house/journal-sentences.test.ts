import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { actionText } from '#journal/sentences/messages.ts';

const root = join(import.meta.dirname, '../..');

function sources(folder: string, names: RegExp): string {
  return readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => names.test(file))
    .map((file) => readFileSync(join(root, folder, file), 'utf8'))
    .join('\n');
}

/** After `event:`, as an argument of an `…Event` function, or ending in a participle. A kind built at run time is not found. */
const kindPatterns = [
  /\bevent(?::| =) (?:.*[?:] )?'([a-z_]+\.[a-z_]+)'/g,
  /\bevent(?::| =) (?:.*?\? )?'([a-z_]+\.[a-z_]+)'/g,
  /Events?\((?:\w+, )?'([a-z_]+\.[a-z_]+)'/g,
  /'((?!excluded\.)[a-z_]{3,}\.[a-z_]*(?:[^e]ed|drawn|undone|given|chosen|written))'/g,
];

test('every kind of journal entry in the sources has a sentence', () => {
  const code = sources('src', /(actions|writes|example|record)\.ts$/);
  const tables = new Set(sources('migrations', /\.sql$/).match(/(?<=create table )[\w.]+/gi));
  const kinds = new Set(kindPatterns.flatMap((one) => [...code.matchAll(one)].map(([, kind = '']) => kind)));
  const missing = [...kinds].filter((kind) => !tables.has(kind) && actionText(kind, 'en') === null);
  assert.ok(kinds.size > 500);
  assert.deepEqual(missing, [], `Add a noun, a verb or the whole kind in src/journal/sentences/: ${missing}`);
});
