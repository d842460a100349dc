import assert from 'node:assert/strict';
import { test } from 'node:test';
import { z } from 'zod';
import {
  boundedJsonText,
  firstIssueIfLarge,
  JsonTooLarge,
  jsonLimits,
  parseBoundedJson,
} from './bounded-json.ts';

const nested = (depth: number): string => '['.repeat(depth) + ']'.repeat(depth);

test('depth and values are bounded, and what is inside a string is not counted', () => {
  assert.ok(parseBoundedJson(nested(jsonLimits.depth)));
  assert.throws(() => parseBoundedJson(nested(jsonLimits.depth + 1)), JsonTooLarge);
  const texts = ['\\', `"${'[{,'.repeat(200)}`, ']'];
  assert.deepEqual(parseBoundedJson(JSON.stringify(texts), { valuesMax: 3 }), texts);
  assert.throws(() => parseBoundedJson(JSON.stringify([...texts, 0]), { valuesMax: 3 }), JsonTooLarge);
  assert.throws(() => parseBoundedJson('["a'), SyntaxError);
});

test('a service’s answer is bounded in bytes too', async () => {
  assert.equal(await boundedJsonText(new Response('{}')), '{}');
  for (const text of [' '.repeat(2_000_001), nested(101)])
    await assert.rejects(boundedJsonText(new Response(text)), JsonTooLarge);
});

test('every fault of a small value is listed, and only the first of a large one', () => {
  const issues = (length: number): number | undefined => {
    const value = Array.from({ length }, () => ({}));
    return z.array(z.object({ a: z.string() })).safeParse(value, firstIssueIfLarge(value)).error?.issues
      .length;
  };
  assert.deepEqual([issues(3), issues(jsonLimits.smallValues)], [3, 1]);
});
