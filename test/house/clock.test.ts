import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { globSync } from 'tinyglobby';
import { root } from '../kinds.ts';

const readsDate =
  /new Date\(\)|Date\.now\(|wallClock|Temporal\.Now|\b(current_date|current_timestamp|clock_timestamp)\b/;

/** It measures delays only. */
const allowed = ['src/kit/db/pglite-timers.test.ts'];

test('the tests beside the code, and their harness, do not read today’s date', () => {
  const files = globSync(['src/**/*.test.ts', 'test/harness/*.ts', 'test/browser/walk*.ts'], { cwd: root });
  assert.deepEqual(
    files.filter((file) => readsDate.test(readFileSync(join(root, file), 'utf8'))),
    allowed,
  );
});
