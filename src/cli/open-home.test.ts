import assert from 'node:assert/strict';
import { test } from 'node:test';
import { briefSteps } from './open-home.ts';

test('a new database takes one line, and an upgrade one for each migration', () => {
  const printed = (isNewDatabase: boolean): string[] => {
    const lines: string[] = [];
    const say = briefSteps('fr', (line) => lines.push(line));
    for (const detail of ['a.sql', 'b.sql']) say({ step: 'migrating', detail, isNewDatabase });
    return lines;
  };
  assert.deepEqual(printed(true), ['Création de la base…']);
  assert.deepEqual(printed(false), ['Mise à niveau : a.sql', 'Mise à niveau : b.sql']);
});
