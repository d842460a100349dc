import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { globSync } from 'tinyglobby';

const register = join(import.meta.dirname, '../../src/register');
const dropped = /(?<![\w/.“])(acteurs?|fiches?|registres?|actors?|profiles?)(?![\w/=]|\.\w)/i;

/** Export headings, stored texts and the names of other things. */
const kept =
  /Identifiant de la fiche|Profile ID|Déclaration de l’acteur|acteur public|registre du commerce|Registre des acteurs/g;

/** Programs read these texts. */
const forPrograms = [
  'directory/api/messages.ts',
  'observatory/open-data/messages.ts',
  'observatory/reconciliation/messages.ts',
];

test('the messages of the register say « organisation » and « annuaire »', () => {
  const files = globSync('**', { cwd: register }).filter(
    (file) => file.endsWith('messages.ts') && !forPrograms.includes(file),
  );
  const found = files.flatMap((file) => {
    const code = readFileSync(join(register, file), 'utf8').replace(/^\s*(\/\/|\/?\*).*$/gm, '');
    const texts = [...code.matchAll(/'([^'\n]*)'|`([^`]*)`/g)].flatMap(([, quoted, template = '']) =>
      quoted === undefined
        ? [template.replace(/\$\{[^}]*\}/g, ''), ...(template.match(/'[^']*'/g) ?? [])]
        : [quoted],
    );
    return texts
      .filter((text) => dropped.test(text.replace(kept, '').replace(/\{\w+\}/g, '')))
      .map((text) => `${file}: ${text}`);
  });
  assert.ok(files.length > 20);
  assert.deepEqual(found, []);
});
