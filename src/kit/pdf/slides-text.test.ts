import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pointsBySlide } from './slides-text.ts';

test('points are shared evenly between slides', () => {
  assert.deepEqual(pointsBySlide([]), []);
  assert.deepEqual(pointsBySlide([...'abcdefg']), [[...'abcd'], [...'efg']]);
});

test('a text too long for a slide continues on the next, and loses nothing', () => {
  for (const text of ['mot '.repeat(500), 'x'.repeat(2000)]) {
    const slides = pointsBySlide([text]);
    assert.ok(slides.every((points) => points.join('').length <= 680));
    assert.equal(slides.flat().join('').replace(/[… ]/g, ''), text.replaceAll(' ', ''));
  }
});
