import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { sha256 } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import { canonicalJson } from '#kit/formats/canonical-json.ts';
import { readCallFile } from '../call/calls/call-file.rules.ts';
import {
  type DepositContent,
  type DraftToFreeze,
  depositHash,
  depositText,
  draftFingerprint,
  frozenFingerprint,
  frozenPart,
} from './deposit-content.rules.ts';

const text = readFileSync(new URL('../../../example/call-2014.json', import.meta.url), 'utf8');
const read = readCallFile(JSON.parse(text));
const call = present(read.ok ? read.value : null, 'the shipped call reads');

const draft: DraftToFreeze = {
  candidature: 'essai',
  carrier: 'Une métropole',
  title: { fr: 'Essai', en: 'Trial' },
  call: { slug: call.slug, version: 1, content: call.content },
  answers: [
    { question: 'projet', text: 'Un projet\n« à l’accent »', blankReason: null },
    { question: 'totem', text: '', blankReason: 'pas encore choisi' },
  ],
  figures: [{ indicator: 'entreprises', figureId: 'f', blankReason: null }],
  chosen: [
    {
      id: 'f',
      value: 550,
      precision: 'exact',
      text: null,
      unit: { fr: 'entreprises', en: 'companies' },
      perimeter: { fr: 'p', en: 'p' },
      source: null,
      asOf: null,
      mark: 'P',
    },
  ],
  pieces: [{ id: 'p', slot: 'annexe', filename: 'plan.pdf', sha256: 'aa' }],
  blanks: [
    { slot: 'dossier-type', reason: 'ancienne' },
    { slot: 'dossier-type', reason: 'modèle non retrouvé' },
  ],
  waivers: [{ item: 'directeur', reason: { fr: 'dispensé', en: 'exempted' } }],
  letters: [],
  commitments: [],
};
const content: DepositContent = {
  format: 'totem-deposit-1',
  candidature: draft.candidature,
  number: 1,
  at: '2026-11-23T09:00:00.000Z',
  call: { slug: call.slug, version: 1 },
  carrier: draft.carrier,
  title: draft.title,
  ...frozenPart(draft),
  attests: 'oui',
};

test('the hash is that of a text anybody can write again, key order or not', () => {
  const shuffled = Object.fromEntries(Object.entries(content).reverse()) as unknown as DepositContent;
  assert.equal(depositHash(shuffled), depositHash(content));
  assert.equal(depositHash(content), sha256(canonicalJson(JSON.parse(depositText(content)))));
});

test('changing anything changes the hash', () => {
  const changes: Partial<DepositContent>[] = [
    { number: 2 },
    { at: '2026-11-23T09:00:00.001Z' },
    { carrier: 'Une autre' },
    { answers: [] },
    { figures: [] },
    { pieces: [] },
    { waivers: [] },
    { attests: 'non' },
    { letters: [{ id: 'l', structure: 's', version: 1, signedAt: 'x', sha256: 'y' }] },
  ];
  const hashes = new Set(changes.map((change) => depositHash({ ...content, ...change })));
  assert.equal(hashes.size, changes.length);
  assert.ok(!hashes.has(depositHash(content)));
});

test('everything is frozen in the order of the call: given, blank with its reason, waived, or plainly empty', () => {
  const of = (key: string) => content.answers.find((one) => one.question === key)?.answer;
  assert.deepEqual(of('projet'), { given: 'Un projet\n« à l’accent »' });
  assert.deepEqual(of('totem'), { blank: 'pas encore choisi' });
  assert.deepEqual(of('directeur'), { waived: { fr: 'dispensé', en: 'exempted' } });
  assert.deepEqual(of('gouvernance'), { blank: '' });
  assert.deepEqual(
    content.answers.map((one) => one.question),
    call.content.criteria.flatMap((one) => one.questions.map(({ key }) => key)),
  );
  const slot = (key: string) => content.pieces.find((one) => one.slot === key)?.piece;
  assert.deepEqual(slot('dossier-type'), { blank: 'modèle non retrouvé' });
  assert.deepEqual(slot('annexe'), { given: draft.pieces });
});

test('the fingerprint of what was read ignores the date and the number, and sees every change of the draft', () => {
  assert.equal(draftFingerprint(draft), frozenFingerprint(content));
  const other = { ...draft, answers: [{ question: 'projet', text: 'Un autre', blankReason: null }] };
  assert.notEqual(draftFingerprint(other), draftFingerprint(draft));
  const summary = { fr: 'Un port ouvert.', en: '' };
  const read = draftFingerprint({ ...draft, summary });
  assert.equal(read, frozenFingerprint({ ...content, summary }));
  assert.notEqual(read, draftFingerprint({ ...draft, summary: { ...summary, en: 'An open port.' } }));
});

test('what was filed before a body was composed keeps its text, its hash and its fingerprint to the byte (JRY-04)', () => {
  const filed =
    '{"answers":[{"answer":{"given":"Un projet"},"question":"projet"},{"answer":{"blank":"Pas connu"},"question":"reseaux"}],"at":"2026-11-23T09:00:00.000Z","attests":"J’atteste.","call":{"slug":"french-tech-2014","version":1},"candidature":"digital-grenoble-repetition","carrier":"Grenoble-Alpes Métropole","commitments":[],"figures":[],"format":"totem-deposit-1","letters":[],"number":1,"pieces":[{"piece":{"blank":"À venir"},"slot":"dossier-type"}],"title":{"en":"Digital Grenoble, rehearsal","fr":"Digital Grenoble, répétition"},"waivers":[]}';
  const kept: DepositContent = JSON.parse(filed);
  assert.equal(depositText(kept), filed);
  assert.equal(depositHash(kept), 'd86826435eaa506806b10a4256f475df6ec70611e6b04d124663b7598fcac979');
  assert.equal(frozenFingerprint(kept), '1538ec5bb968227898cb77f2ed86851d021f36e821479c2eafa94e656a8c7f45');
});

test('a composed body is frozen with the rest; none leaves the text as it was', () => {
  const seat = { college: 'Start-up', capacity: '', holder: 'startup', seats: 4, name: null } as const;
  const governance = { seats: [{ ...seat, laureates: null, presides: false, byRight: null }], means: {} };
  assert.deepEqual(frozenPart({ ...draft, governance }).governance, governance);
  assert.notEqual(draftFingerprint({ ...draft, governance }), draftFingerprint(draft));
  assert.equal('governance' in frozenPart({ ...draft, governance: null }), false);
  assert.equal(draftFingerprint({ ...draft, governance: null }), draftFingerprint(draft));
});
