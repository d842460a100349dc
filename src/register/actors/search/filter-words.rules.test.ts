import assert from 'node:assert/strict';
import { test } from 'node:test';
import { domains } from '../core/vocabulary.rules.ts';
import {
  needFilterNames,
  readFilterWords,
  sectorFilterNames,
  stageFilterNames,
  townFilterNames,
} from './filter-words.rules.ts';

const offered = [
  needFilterNames,
  stageFilterNames,
  sectorFilterNames(Object.entries(domains).map(([code, name]) => ({ code, name }))),
  townFilterNames(['Grenoble', 'Vannes', 'Aix-en-Provence', 'Le Mans'].map((name) => [name, name])),
];

/** The filters' values, then the words left. */
const readings: Readonly<Record<string, string[] | undefined>> = {
  'robotique Grenoble série A': ['robotics', 'Grenoble', 'series_a', ''],
  'raising, health': ['investors', 'health', ''],
  'healthcare companies that are hiring': ['health', 'hiring', ''],
  'entreprises qui lèvent des fonds au Mans': ['investors', 'Le Mans', ''],
  'logiciel de paie à aix en provence': ['Aix-en-Provence', 'logiciel de paie'],
  'santé mentale Grenoble': ['Grenoble', 'santé mentale'],
  'capteurs, santé': ['health', 'capteurs'],
  'bateaux à vannes': ['Vannes', 'bateaux'],
  'vannes industrielles': undefined,
  'hiring platform': undefined,
  'seed treatment': undefined,
  Grenoble: undefined,
  '"robotique Grenoble"': undefined,
  ', ;': undefined,
};
for (const [typed, expected] of Object.entries(readings))
  test(`the filters in « ${typed} »`, () => {
    const read = readFilterWords(typed, offered);
    assert.deepEqual(read ? [...read.filters.map((one) => one.value), read.q] : undefined, expected);
  });
