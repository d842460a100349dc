import assert from 'node:assert/strict';
import { test } from 'node:test';
import { XmlDocument } from 'libxml2-wasm';
import { h } from 'preact';
import { svgFile } from '#kit/http/svg-file.tsx';
import type { Credential } from '../format/credential.rules.ts';
import { badgeSvg } from './badge.component.tsx';

const name = 'A]]>B]]\uffff>C<&';

function titleOf(svg: string) {
  const document = XmlDocument.fromString(svg);
  const title = document.get('//*[local-name()="title"]')?.content;
  document.dispose();
  return title;
}

test('a badge is well-formed XML whatever the name', () => {
  const credential = { credentialSubject: { name, call: name } } as unknown as Credential;
  assert.match(titleOf(badgeSvg(credential, 'IN_FORCE', 'fr')) ?? '', /^A]]>B]]>C<&, /);
});

test('so is a downloaded picture', async () => {
  const picture = h('svg', null, h('text', null, `${name}\u0001`));
  const file = svgFile({ lang: 'fr', title: name, lines: [name], width: 400, height: 9, picture }, 'a.svg');
  assert.equal(titleOf(await file.text()), 'A]]>B]]>C<&');
});
