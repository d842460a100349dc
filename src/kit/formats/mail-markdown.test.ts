import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mailHtml } from '../context/mail-html.tsx';
import { formatOf, literalValue, plainMail, withFullLinks } from './mail-markdown.ts';

const look = { subject: '', lang: 'fr', sender: '', colour: null, logo: null, unsubscribeUrl: null } as const;

test('the text part has no signs, and keeps lists, addresses and the signature', () => {
  const typed = '# Titre\n\n**Gras** et [agenda](/agenda)\n\n- a\n  - b\n\n3. c\n\n-- \n*Ana*';
  const text = withFullLinks(typed, 'https://a.invalid');
  assert.equal(
    plainMail(text, 'markdown'),
    'Titre\n\nGras et agenda (https://a.invalid/agenda)\n\n- a\n  - b\n\n3. c\n\n-- \n*Ana*',
  );
  assert.equal(plainMail(text, null), text);
  assert.match(
    mailHtml({ ...look, text, format: 'markdown' }),
    /<strong>Gras<\/strong>.*<ol start="3".*\*Ana\*/,
  );
  assert.match(mailHtml({ ...look, text }), /\*\*Gras\*\*/);
});

test('a value formats nothing, and a personal link stays whole', () => {
  const link = `https://a.invalid/x/_a_-${'B'.repeat(37)}-_`;
  for (const value of [
    'A*B*C',
    '_x_',
    '# 1',
    '1. Un',
    '[a](https://b.invalid)',
    '<b>a_b@c.invalid</b>',
    link,
  ]) {
    const text = `**a**\n\n${literalValue(value)}`;
    assert.equal(plainMail(text, 'markdown'), `a\n\n${value}`);
    assert.doesNotMatch(
      mailHtml({ ...look, text, format: 'markdown' }),
      /<(?:em|b|h2|ol)[ >]|>a<\/a>|\u034f/,
    );
  }
  assert.ok(mailHtml({ ...look, text: `**a**\n${link}`, format: 'markdown' }).includes(`href="${link}"`));
  assert.equal(formatOf(`5 * 3\n${link}`), 'plain');
});
