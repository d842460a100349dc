import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { globSync } from 'tinyglobby';
import { root } from '../kinds.ts';

const copies =
  /Intl\.(?:Number|DateTime)Format|toLocale(?:Date|Time)String|parseFloat|normalize\('NFK?D'\)|replace(?:All)?\((?:'[.,]'|\/\\?[.,]\/g?), (?:'[.,]'|lang)/;

const exceptions = {
  'funding/model/receipt.rules.ts': 'asks how many decimals a currency has',
  'kit/tables/rewritten.ts': 'lists what a spreadsheet may have made of a cell',
  'label/model/expert-names.rules.ts': 'masks names and keeps the other accents',
  'site/core/settings.rules.ts': 'takes the day in another time zone',
};

test('only kit/base and kit/dates read and write numbers and days, and fold names', () => {
  const ignore = ['**/*.test.ts', 'kit/{base,dates}/**'];
  const files = globSync('**/*.{ts,tsx}', { cwd: `${root}/src`, ignore });
  const found = files.filter((file) => copies.test(readFileSync(`${root}/src/${file}`, 'utf8')));
  assert.deepEqual(found.sort(), Object.keys(exceptions));
});
