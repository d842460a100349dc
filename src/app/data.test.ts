import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { fileOwners } from '#journal/stored-files.queries.ts';
import { columnsIn, declaredReferences, declaredTables } from '#kit/context/declared-tables.ts';
import { references } from '#people/privacy/inventory.rules.ts';
import { dataDeclarations } from './data.ts';

const tables = declaredTables(dataDeclarations);

function tablesOfList(file: string, name: string): string[] {
  const text = readFileSync(new URL(`../people/privacy/${file}`, import.meta.url), 'utf8');
  return (
    text
      .split(`const ${name} = sql`)[1]
      ?.split(';')[0]
      ?.match(/(?<=from )\w+\.\w+/g) ?? []
  );
}

test('the declared references equal the inventory', () => {
  // The inventory gives six tables one list of omitted columns, which only three have.
  const own: Record<string, string[]> = {
    'label.assignment': ['why_fr', 'why_en', 'ended_why'],
    'label.conflict_declaration': ['ended_why'],
    'label.jury_invitation': ['ended_why'],
  };
  assert.deepEqual(
    new Set(declaredReferences(dataDeclarations).map((one) => ({ ...one, omit: columnsIn(one.omit) }))),
    new Set(
      references.map((one) => ({
        ...one,
        omit: (one.omit?.includes('why_fr') ? own[one.table] : one.omit) ?? [],
      })),
    ),
  );
});

test('the declared files equal the list of owners, and the two that it missed', () => {
  const missed = ['register.logo_batch', 'register.survey_answer'];
  const declared = tables
    .filter(({ table }) => !missed.includes(table))
    .flatMap(
      ({ table, files }) => files?.hashes.map((hash) => [table, files.key ?? 'id', hash, files.where]) ?? [],
    );
  assert.deepEqual(
    new Set(declared),
    new Set(fileOwners.map(([table, key, hash, where]) => [table, key, hash, where])),
  );
});

test('the declared addresses, names and notices equal the lists, and what they missed', () => {
  const names = (some: typeof tables): Set<string> => new Set(some.map((one) => one.table));
  const guests = 'label.letter_signatory label.reading_recipient';
  const missed = 'intake.sign_up register.need_link register.introduction_link people.email_change';
  assert.deepEqual(
    names(tables.filter((one) => one.address)),
    new Set([
      ...tablesOfList('subject.queries.ts', 'addressRows'),
      ...columnsIn(guests, missed, 'people.person people.former_name'),
    ]),
  );
  assert.deepEqual(
    names(tables.filter((one) => [one.address].flat()[0]?.name)),
    new Set([...tablesOfList('mail.actions.ts', 'namedAddresses'), ...columnsIn(guests, 'jury.juror')]),
  );
  assert.deepEqual(
    names(tables.filter((one) => one.requiredMail)),
    new Set(tablesOfList('mail.actions.ts', 'councilNotices')),
  );
});
