import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ballotRequest } from './ballot-mode.rules.ts';

test('a quarter asks for names, a third for secrecy, rounded up on members present', () => {
  const cases = [
    [1, 1, 1],
    [63, 16, 21],
    [88, 22, 30],
    [95, 24, 32],
    [96, 24, 32],
  ] as const;
  for (const [present, quarter, third] of cases) {
    for (const [asked, required] of [
      ['public', quarter],
      ['secret', third],
    ] as const) {
      const at = (requesting: number) => ballotRequest({ present, for: asked, requesting });
      assert.deepEqual(at(required), { required, granted: true });
      assert.deepEqual(at(required - 1), { required, granted: false });
    }
  }
});
