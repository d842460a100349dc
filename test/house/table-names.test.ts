// SQL escapes the import rules, so the names of tables are checked too.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { floors, kindOf } from './import-table.ts';
import { readSources, root, type SourceFile } from './read-imports.ts';

const sources = readSources();
const moduleOf = (name: string): string => name.replace(/[/.].*/, '');
const layerOf = (module: string): number => floors.findIndex((modules) => modules.includes(module));

/** A table belongs to the module that declares it; a view or a function, to its schema's. */
function readOwners(): Map<string, string> {
  const owners = new Map<string, string>();
  for (const file of readdirSync(join(root, 'migrations'))) {
    const text = readFileSync(join(root, 'migrations', file), 'utf8');
    for (const [, name = ''] of text.matchAll(/create [a-z ]*(?:table|view|function) (\w+\.\w+)/g))
      owners.set(name, moduleOf(name));
  }
  for (const { path, text } of sources.filter((file) => kindOf(file.path) === 'data'))
    for (const [, name = ''] of text.matchAll(/'(\w+\.\w+)': \{/g)) owners.set(name, moduleOf(path));
  return owners;
}

const owners = readOwners();

function namesFromAbove({ path, text }: Pick<SourceFile, 'path' | 'text'>): string[] {
  const module = moduleOf(path);
  if (layerOf(module) < 0) return [];
  const code = text
    .replace(/^\s*(\/\/|\/?\*).*/gm, '')
    // `site` is also a variable, whose `identity` is no table unless it is quoted or follows a word of SQL.
    .replace(/(?<!['"`]|\b(?:from|join|into|update)\s+)\bsite\.identity/g, '')
    .replace(/sql\.id\('(\w+)', '(\w+)'/g, ' $1.$2');
  return [...new Set(code.match(/(?<![\w./])\w+\.\w+/g))].filter((name) => {
    const owner = owners.get(name) ?? module;
    return owner !== module && layerOf(owner) >= layerOf(module);
  });
}

test('a higher or neighbouring module’s table is seen in SQL and in a list', () => {
  const text =
    "sql`select from people.person, council.seat join site.identity`; ['label.letter', 'register.actor']";
  assert.deepEqual(namesFromAbove({ path: 'register/a/queries.ts', text }), [
    'council.seat',
    'site.identity',
    'label.letter',
  ]);
});

test('a module names no table, view or function of a higher or neighbouring one', () => {
  assert.deepEqual(
    sources.flatMap((file) => namesFromAbove(file).map((name) => `${file.path}: ${name}`)),
    [],
    'declare it in the owner’s data.ts, or have app/ pass a function in',
  );
});
