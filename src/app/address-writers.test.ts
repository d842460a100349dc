// Reads the sources for statements that write a name or an address to a declared list of people.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { globSync } from 'tinyglobby';
import { declaredTables } from '#kit/context/declared-tables.ts';
import { dataDeclarations } from './data.ts';

/** Functions that write one without `recordAddresses`, and why they may. */
const exempt: Readonly<Record<string, string>> = {
  moveRegistrations: '`recordAddresses` calls it',
  correctRegistration: 'the registrant corrects their own name, and cannot change the address',
  contactIdOf: 'it gives a row to somebody whom the company already lists',
  placeContacts: 'it copies a stored contact to a separated profile',
  updateContact: '`saveDetails` calls it for new details; a departure changes only who the main contact is',
  addContacts: 'it lists people who have just been given an account',
  upsertSubscribers:
    '`storeSubscribers` calls it for the team; otherwise the owner has confirmed the address, or it follows them',
  followPerson: 'the person or the team said that the address is theirs, and it calls `recordSamePerson`',
  clearInherited: 'it only clears a phone number and a job title',
};

/** Each top-level function, by its first line to its closing brace. */
const functions = globSync('src/**/*.{ts,tsx}', { ignore: ['**/*.test.*'] }).flatMap((path) =>
  readFileSync(path, 'utf8')
    .split(/^(?=(?:export )?(?:async )?(?:function|const|class) )/m)
    .map((text) => ({ path, text, name: /(?:function|const|class) (\w+)/.exec(text)?.[1] ?? '' })),
);

function writesPerson(text: string, table: string): boolean {
  const setsDetails = String.raw`(?:(?!\bwhere\b)[^\x60])*?(?:set|,)\s+(?:name|email) = (?!null)`;
  return new RegExp(
    String.raw`insert into ${table}\b|update ${table}\b${setsDetails}|(?:insertRow|updateRow|insertInto|updateTable)\([^')]*'${table}'`,
  ).test(text);
}

/** It calls `recordAddresses`, or it only serves functions that do. */
function isGuarded({ name, text }: { name: string; text: string }): boolean {
  const records = (body: string): boolean => /\b(?:recordAddresses|upsertContacts)\(/.test(body);
  if (records(text)) return true;
  const callers = functions.filter((one) => one.name !== name && one.text.includes(` ${name}(`));
  return callers.length > 0 && callers.every((one) => records(one.text));
}

test('every writer of a list of people calls recordAddresses', () => {
  const lists = declaredTables(dataDeclarations).filter((one) => typeof one.addressFrom === 'object');
  const unguarded = lists.flatMap(({ table }) => {
    const writers = functions.filter(({ text }) => text.includes(table) && writesPerson(text, table));
    const callers = functions.filter(({ text }) => writers.some(({ name }) => text.includes(` ${name}(`)));
    assert.ok([...writers, ...callers].some(isGuarded), `nothing that writes ${table} calls recordAddresses`);
    return writers.filter((one) => !isGuarded(one)).map((one) => one.name);
  });
  assert.deepEqual(unguarded.sort(), Object.keys(exempt).sort());
});
