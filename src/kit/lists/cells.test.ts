import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Fragment, h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { defaultCell } from './cells.tsx';

test('choices without a colour have a visible separator, and coloured ones a hidden one', () => {
  const hidesSeparator = (count: number): boolean => {
    const choices = Array.from({ length: count }, (_, at) => ({ value: `c${at}`, label: `Choice ${at}` }));
    const cell = defaultCell(
      { id: 'sectors', head: '', type: 'choices', choices, value: () => ['c0', 'c1'] },
      'fr',
    );
    const html = renderToString(h(Fragment, null, cell(null)));
    assert.match(html, / ; /);
    return html.includes('visually-hidden');
  };
  assert.deepEqual([hidesSeparator(3), hidesSeparator(60)], [true, false]);
});
