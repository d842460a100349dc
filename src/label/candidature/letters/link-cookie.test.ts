import assert from 'node:assert/strict';
import { test } from 'node:test';
import { carryLetterLink } from './link-cookie.page.ts';

test('the cookie that holds a personal link is sent only over HTTPS, on a site that has it', () => {
  const cookie = (publicUrl) =>
    carryLetterLink({ site: { publicUrl }, href: String }, '/lettres', 'secret', true)['set-cookie'];
  assert.match(cookie('https://totem.example'), /^totem_lettre=secret;.*; Secure/);
  assert.doesNotMatch(cookie('http://localhost:3000'), /Secure/);
});
