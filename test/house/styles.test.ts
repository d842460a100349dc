import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

const styles = new URL('../../src/kit/styles/', import.meta.url);
const ancestors = /(?:^|[\s,])(?:body|html|:root|\.shell|\.list|\.list-page|\[data-grid\])(?::not\()?:has\(/g;

/** What follows the parentheses that open at `from`. */
function afterParentheses(selector, from) {
  let depth = 0;
  for (let at = selector.indexOf('(', from); at < selector.length; at += 1) {
    if (selector[at] === '(') depth += 1;
    if (selector[at] === ')' && --depth === 0) return selector.slice(at + 1);
  }
  return '';
}

function restylesThePage(selector) {
  return [...selector.matchAll(ancestors)].some(({ index }) =>
    /^\s+[^\s,]/.test(afterParentheses(selector, index)),
  );
}

test('no :has() on an ancestor of a list selects what is below it', () => {
  assert.ok(restylesThePage('body:not(:has(.a)) > .b'));
  const selectors = JSON.parse(readFileSync(new URL('order.json', styles), 'utf8')).flatMap((name) =>
    readFileSync(new URL(name, styles), 'utf8')
      .replace(/\/\*.*?\*\//gs, '')
      .match(/[^{};]+(?=\{)/g),
  );
  assert.deepEqual(selectors.filter(restylesThePage), []);
});
