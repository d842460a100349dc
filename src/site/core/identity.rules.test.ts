import assert from 'node:assert/strict';
import { test } from 'node:test';
import { contrast } from '#kit/base/colour.ts';
import { logoFault } from './identity.rules.ts';
import { paletteOf } from './palette.rules.ts';

test('#767676 is the lightest grey that can be read on white', () => {
  assert.deepEqual(
    ['#000000', '#767676', '#777777'].map((grey) => contrast(grey, '#ffffff').toFixed(2)),
    ['21.00', '4.54', '4.48'],
  );
});

test('any colour gives shades that can be read in both themes', () => {
  const levels = ['00', '40', '76', 'c0', 'ff'];
  for (const colour of levels.flatMap((r) => levels.flatMap((g) => levels.map((b) => `#${r}${g}${b}`)))) {
    const palette = paletteOf(colour);
    for (const surface of ['#ffffff', '#e7eeee', palette['--brand-wash-light']])
      assert.ok(contrast(palette['--brand-ink-light'], surface) >= 4.5, colour);
    for (const surface of ['#14222a', '#12232b', palette['--brand-wash-dark']])
      assert.ok(contrast(palette['--brand-ink-dark'], surface) >= 4.5, colour);
    for (const surface of ['#ffffff', '#e7eeee'])
      assert.ok(contrast(palette['--brand-mark-light'], surface) >= 3, colour);
    assert.ok(contrast(palette['--brand-mark-dark'], '#14222a') >= 3, colour);
    for (const text of ['#cfe0e4', '#ffb79a', '#9be3bb', '#ffd166'])
      for (const banner of [palette['--deep'], palette['--deep-light']])
        assert.ok(contrast(text, banner) >= 4.5, colour);
  }
});

test('an SVG logo is a drawing and nothing else', async () => {
  for (const [inside, fault] of [
    ['<style>.a{fill:red}</style><path id="a" opacity="1"/><use href="#a"/>', null],
    ['<s:script xmlns:s="http://www.w3.org/2000/svg"/>', 'LOGO_SCRIPT'],
    ['<g onload="void 0"/>', 'LOGO_SCRIPT'],
    ['<a href="java&#115;cript:void 0"/>', 'LOGO_SCRIPT'],
    ['<set attributeName="href" to="x"/>', 'LOGO_SCRIPT'],
    ['<foreignObject/>', 'LOGO_SCRIPT'],
    ['<image href="other.png"/>', 'LOGO_EXTERNAL'],
    ['<g>', 'LOGO_UNREADABLE'],
  ] as const)
    assert.equal(
      await logoFault('svg', Buffer.from(`<svg xmlns="http://www.w3.org/2000/svg">${inside}</svg>`)),
      fault,
      inside,
    );
});

test('a PNG logo is judged on its dimensions too', async () => {
  const header = (width: string): Buffer =>
    Buffer.from(`89504e470d0a1a0a0000000d49484452${width}00000100`, 'hex');
  assert.equal(await logoFault('png', header('00000100')), null);
  assert.equal(await logoFault('png', header('00010000')), 'LOGO_DIMENSIONS');
});
