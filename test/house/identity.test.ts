import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { globSync } from 'tinyglobby';
import { root } from '../kinds.ts';

/** A list of legal forms, the key of letters, or an organisation's name that is folded and then compared. */
const ownRule =
  /[|' ]sarl[|' ]|\bstructureKey\(|(?:plainWords|plainText|foldedText|foldName|register\.plain)\([\w.]*(?:organisation|company|beneficiary|employer|structure)\w*(?: \?\? '')?\)(?: [!=]==? (?!'')|\})/;

const exceptions = {
  'jury/panels/queries.ts': 'keeps the rankings that an earlier release closed',
  'kit/base/structure-key.ts': 'makes the stored key of a letter',
  'register/actors/actors/name-alerts.rules.ts': 'tells a company from a person',
  'register/imports/visibility/rules.ts': 'tells a column of legal forms from one of statuses',
  'register/actors/logos/rules.ts': 'chooses the initials of a monogram',
};

test('only the rule of identity says whether two organisations are the same', () => {
  // These folders of the label store and compare letters by their key.
  const ignore = [
    '**/*.test.ts',
    'register/actors/actors/identity*',
    'sirene/**',
    'label/*/{letters,import,filing,downloads}/**',
  ];
  const files = globSync('**/*.{ts,tsx}', { cwd: `${root}/src`, ignore });
  const found = files.filter((file) => ownRule.test(readFileSync(`${root}/src/${file}`, 'utf8')));
  assert.deepEqual(found.sort(), Object.keys(exceptions).sort());
});
