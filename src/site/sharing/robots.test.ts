import assert from 'node:assert/strict';
import { test } from 'node:test';
import { robots } from './sitemap.rules.ts';

/** RFC 9309: the longest matching rule decides. */
function isAllowed(path: string): boolean {
  const [longest] = [...robots('').matchAll(/^(Allow|Disallow): (.*)$/gm)]
    .filter(([, , rule]) => new RegExp(`^${rule.replaceAll('?', '\\?').replaceAll('*', '.*')}`).test(path))
    .sort((a, b) => b[2].length - a[2].length);
  return longest?.[1] !== 'Disallow';
}

test('a campaign’s tags neither bar a public page to robots nor open a barred one', () => {
  const tags = 'utm_source=a&utm_medium=b';
  for (const path of [`/en/champions?${tags}`, `/acteurs?domaine=health&${tags}`])
    assert.ok(isAllowed(path), path);
  for (const path of [`/journal?${tags}`, `/lettres/x?${tags}`, '/acteurs?a=1&b=2'])
    assert.ok(!isAllowed(path), path);
});

test('a territory’s search is barred, and not its pages whose title begins with « Recherche »', () => {
  for (const site of ['/territoires/armor', '/en/territoires/armor']) {
    for (const section of ['agenda', 'actualites', 'pages'])
      assert.ok(isAllowed(`${site}/${section}/recherche-et-innovation`), section);
    for (const path of ['/recherche', '/recherche?q=a']) assert.ok(!isAllowed(site + path), path);
  }
});
