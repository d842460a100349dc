import assert from 'node:assert/strict';
import { test } from 'node:test';
import { proposedLayer } from './layers.rules.ts';

test('a layer is proposed only where the tags and the description agree', () => {
  for (const [tags, description, layer] of [
    ['saas,deep tech', 'small nuclear reactors', 'hardware'],
    ['saas', 'small nuclear reactors', null],
    ['saas,fashion', 'a fashion brand for women', null],
    ['saas', '', null],
    ['saas', 'a platform for accountants', 'software'],
    ['semiconductors', '', 'hardware'],
    ['hardware', 'software for factories', null],
    ['biotechnology', 'antibodies against cancer', 'domain'],
    ['energy', 'we change the world', null],
  ] as const)
    assert.equal(proposedLayer({ tags: tags.split(','), description }, new Map()), layer, description);
});

test('what a team said of a tag in an earlier release still holds', () => {
  const evidence = { tags: ['saas', 'energie'], description: 'a platform for accountants' };
  assert.equal(proposedLayer(evidence, new Map([['energie', 'domain']])), 'domain');
  assert.equal(proposedLayer(evidence, new Map([['saas', null]])), null);
});
