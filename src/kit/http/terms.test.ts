import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parse } from 'node-html-parser';
import { withTermsExplained } from './terms.ts';

/** The texts of the paragraphs that get an explanation. One at the foot of the page has none. */
function explained(body: string): string[] {
  const page = parse(withTermsExplained(`<main>${body}</main>`, 'en'));
  return page.querySelectorAll('[data-term]').map((one) => one.text);
}

test('a term is explained once, at the first paragraph in view that uses it', () => {
  const body = '<details><p>CGCT 1</p></details><p>None</p><p class="a"><b>CGCT</b> 2</p><p>CGCT 3</p>';
  assert.deepEqual(explained(body), ['CGCT 2']);
  assert.deepEqual(explained('<h1>De minimis</h1><p>@CTES, CGCT</p>'), ['@CTES, CGCT', '', '']);
});

test('a totem and a payable amount are explained, but not the command or a company that was wound up', () => {
  assert.deepEqual(explained('<p>Ouvrir un totem</p><p>Liquidé</p>'), ['Ouvrir un totem', 'Liquidé']);
  assert.deepEqual(explained('<p>Lancez « totem verify ». Liquidée en 2020.</p>'), []);
});

test('a totem is not explained at the foot of a page, where it would be taken for the program', () => {
  assert.deepEqual(explained('<td>Ouvrir le totem</td>'), []);
});

test('attributes, typed answers and names in capitals are not terms', () => {
  assert.deepEqual(explained('<p title="> CGCT">ACTES NORD</p><textarea>de minimis</textarea>'), []);
});
