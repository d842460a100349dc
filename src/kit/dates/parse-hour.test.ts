import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseHour } from './parse-hour.ts';

test('a time of day is read as people type it', () => {
  const cases = {
    '09:00': ['9h', '9 h', '9H00', '9', '9:00', '09:00', '09:00:00', '0900', '9 heures', '9am', '9 a.m.'],
    '14:30': ['14h30', '14\u00a0h\u00a030', '14.30', '1430', '2:30 PM', '14h30min'],
    '12:00': ['midi', 'Noon', '12pm'],
    '00:05': ['0h05', '12:05 am'],
  };
  for (const [hour, texts] of Object.entries(cases))
    for (const text of texts) assert.equal(parseHour(text), hour, text);
});

test('what is no time of day is not guessed', () => {
  for (const text of ['', '24h', '9h60', '9h5', '9.5', '13pm', '0am', 'matin', '9h-10h', 'constructor'])
    assert.equal(parseHour(text), null, text);
});
