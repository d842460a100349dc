// Minutes that were signed before release 0.9 are rendered from their stored text. The text in the fixture was made with the
// first layout of the minutes, and must never be updated.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import type { Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { renderRtf } from '#kit/pdf/rtf.ts';
import { at, itemOf, recordOf, seatId } from '../../../test/harness/sitting-record.ts';
import { adoptionLine } from './adoption-text.component.ts';
import { minutesDocument } from './download.page.ts';
import { recordWords } from './messages.ts';
import type { MinutesFound } from './queries.ts';
import type { MinutesText } from './text.rules.ts';

const fixture = new URL('../../../test/upgrade/fixtures/signed-minutes.json', import.meta.url);
const stored = JSON.parse(readFileSync(fixture, 'utf8')) as Record<Lang, MinutesText>;
const letterhead = {
  logo: null,
  above: '',
  name: 'Métropole',
  address: '1, rue Haute',
  contact: '',
  footer: '',
};
const signed = { signedOn: '2026-11-24', recordedAt: at(900) };
const found: MinutesFound = {
  record: recordOf([itemOf({})], {
    names: new Map([
      ['p1', 'Membre Un'],
      ['p3', 'Membre Trois'],
    ]),
  }),
  life: {
    versions: [{ version: 1, sha256: 'a'.repeat(64), frozenAt: at(100) }],
    adoption: {
      version: 1,
      by: { slug: 'y', title: { fr: 'Séance suivante', en: 'Next sitting' }, openedAt: at(800) },
      corrections: 'Page 2 : lire « vingt ».',
      votes: { for: 12, against: 1, abstain: 2 },
      recordedAt: at(800),
    },
    signatures: [
      { seatId: seatId(1), capacity: 'president', ...signed },
      { seatId: seatId(3), capacity: 'secretary', ...signed },
    ],
  },
  due: [],
  state: 'published',
  publishedAt: at(900),
};

test('minutes signed under the first layout keep their text', () => {
  const rtfs: string[] = [];
  for (const lang of ['fr', 'en'] as const) {
    const footer = recordWords.adoptedFooter[lang](1);
    const document = minutesDocument(lang, stored[lang], found, footer, at(900), 'a'.repeat(64), true);
    rtfs.push(sha256(renderRtf(document, letterhead)));
  }
  assert.deepEqual(rtfs, [
    'c2cbc38bc2a37c41ebae0c71917b904012f81378280e6a18a35a11ddeed2c76a',
    'c337cfecf29fa49c9e46a6b699d22e74d212902162ddf1d6e00f61315d5ba0ff',
  ]);
});

test('later minutes do not repeat a date that the adopting sitting’s title gives', () => {
  const { adoption } = found.life;
  assert.ok(adoption);
  const line = (fr: string): string => {
    const by = { slug: 'y', title: { fr, en: fr }, openedAt: new Date('2027-02-01T18:00:00Z') };
    return adoptionLine({ ...adoption, by }, { ...stored.fr, wording: 2 }, 'fr');
  };
  for (const title of [
    'Conseil du 1er février 2027',
    'CONSEIL DU 1 FÉVRIER 2027',
    'Conseil (01/02/2027)',
    'Conseil',
  ])
    assert.equal(line(title).match(/2027/g)?.length, 1, title);
  assert.equal(line('Conseil du 11 février 2027').match(/2027/g)?.length, 2);
});
