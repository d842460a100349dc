import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ImportFile } from '#kit/imports/spec.ts';
import { encodingNamed } from '#kit/tables/encoding.ts';
import { caseBytes } from '../../../test/harness/cases.ts';
import { listFixture, tryFile } from '../../../test/harness/import-file.ts';
import type { HoldingNow } from '../model/assembly.rules.ts';
import type { Decide, KnownPerson } from './doubts.rules.ts';
import { changesSomething, type ListPlan, type Planned, planImport } from './import.rules.ts';
import { mayBeSamePerson } from './names.rules.ts';
import type { Roster } from './people.rules.ts';
import { askingOn } from './questions.messages.ts';
import { reduceList } from './reduce.rules.ts';
import { planRenewal } from './renewal.rules.ts';
import { previewRows } from './rows.messages.ts';
import { headedField, membersTarget } from './target.messages.ts';

const today = '2026-04-01';
const names = ['Lise Orvanne', 'Malo Brécourt', 'Inès Tessandier', 'Noé Quillard'];
const emails = ['lise@orvanne', 'malo@brecourt', 'ines@tessandier', 'noe@quillard'];
/** Those of before.csv. Their ids are lise, malo, ines and noe. */
const people = names.map((name, at): KnownPerson => {
  const email = `${emails[at]}.example`;
  return { personId: email.split('@')[0] ?? '', name, email, commune: null, mayReaddress: true };
});
const holdings = people.map(
  ({ personId }, at): HoldingNow => ({
    ...{ id: personId, number: at + 1, groupId: at < 2 ? 'g1' : 'g2', personId, startsOn: '2020-07-15' },
    ...{ endsOn: null, begunBy: 'installed', endedBy: null, seenOn: null },
  }),
);
const seated: Roster = {
  assembly: {
    ...{ id: 'x', slug: 'x', name: 'Conseil', organisationId: 'o', seats: 20, renewals: [] },
    ...{ profile: 'community', standing: 'real', holdings, substitutes: [] },
    groups: [
      { id: 'g1', rank: 1, name: 'Littoral' },
      { id: 'g2', rank: 2, name: 'Bocage' },
    ],
  },
  today,
  hasSubstitutes: true,
  people,
  takenAddresses: new Set(),
  ranks: new Map(),
  typed: new Set(),
};
const empty: Roster = { ...seated, people: [], assembly: { ...seated.assembly, holdings: [] } };

type Answers = Readonly<Record<string, string>>;
type Plan = ListPlan & { readonly leaving?: readonly KnownPerson[] };

function lineOf(one: Planned): string {
  const who = one.personId ? `${one.personId}${one.readdress ? ` ${one.email}` : ''}` : `+${one.name}`;
  if (one.kind === 'substitute') return `${who} for ${one.number}`;
  return [one.number, who, one.rank !== null && `#${one.rank}`, one.commune].filter(Boolean).join(' ');
}

/** The open questions; else a line for each person (`+` if new), each remark and each person who leaves (`-`). */
async function read(
  purpose: 'import' | 'renewal',
  content: string | Uint8Array,
  answers: Answers,
  planList: (file: ImportFile, decide: Decide) => Plan,
): Promise<readonly string[]> {
  const text =
    typeof content === 'string' && content.endsWith('.csv') ? listFixture(`council/${content}`) : content;
  const known = (heading: string): string | null =>
    headedField(membersTarget(seated.assembly, 'import'), heading);
  const bytes = await reduceList(Buffer.from(text), {
    known,
    assembly: '',
    today,
    encoding: encodingNamed(answers['encoding']),
  });
  assert.ok(bytes.ok);
  assert.doesNotMatch(
    Buffer.from(bytes.value).toString('latin1'),
    /\/19\d\d|19\d\d-\d\d-/,
    'no birth date travels',
  );
  const target = membersTarget(seated.assembly, purpose);
  const tried = await tryFile(
    target,
    bytes.value,
    (file) => {
      const plan = planList(file, askingOn(file.ask, 'fr'));
      return { items: [plan], rows: previewRows(plan, 'fr') };
    },
    answers,
  );
  const [plan] = tried.items;
  if (plan === undefined) return tried.open.map((name) => `${name}?`);
  assert.equal(
    new Set(tried.rows.map((row) => row.line)).size,
    tried.review.rows.length,
    'every row is named',
  );
  return [
    ...plan.people.filter(changesSomething).map(lineOf),
    ...plan.remarks.map(({ line, name: _, ...remark }) => `row ${line} ${Object.values(remark).join()}`),
    ...(plan.leaving ?? []).map((one) => `-${one.personId}`),
  ];
}

async function renewed(content: string, answers: Answers = {}, roster = seated): Promise<string> {
  const asked = { day: '2026-04-09', seats: 20, corrected: null };
  return (
    await read('renewal', content, answers, (file, decide) => planRenewal(file, roster, asked, decide))
  ).join(', ');
}

async function imported(
  content: string | Uint8Array,
  answers: Answers = {},
  roster = empty,
): Promise<string> {
  return (await read('import', content, answers, (file, decide) => planImport(file, roster, decide))).join(
    ', ',
  );
}

test('each sample renewal has its right result', async () => {
  const expected = {
    'before.csv': '1 lise, 2 malo, 3 ines, 4 noe',
    'surname-first.csv': '1 lise #0, 2 malo, 3 ines, 4 noe',
    'vice-president-titles.csv':
      '1 lise #0, 2 malo #3, 3 ines #2, 4 noe #1, 5 +Zoé Avrillon #17, 6 +Yann Bastarel, 7 +Maud Corvisy',
    'rne-two-rows-for-one-person.csv':
      '1 lise #0 Exempleville, 2 malo #1 Exempleville, 3 ines Exempleville, row 3 2, row 5 4, -noe',
    'rne-fuller-names.csv': 'person?, person?',
    'rne-namesakes.csv':
      '1 lise #0 Exempleville, 2 +Hugo DORLANNE Exempleville, 3 +Hugo DORLANNE Exempleville, -malo, -ines, -noe',
    'new-address.csv': 'person?',
    'substitutes.csv': '1 lise #0, 2 malo, row 4 SUBSTITUTE_OF_NOBODY, -ines, -noe',
    'surname-holds-first-name.csv':
      '1 lise #0, 2 +Martin Saint-Martin, 3 +Jean Jean-Louis, -malo, -ines, -noe',
    'substitutes-beside.csv':
      '1 lise #0 Plouvarec, 2 malo #2 Kerlanou, 3 ines Lannivoz, +Léa FAUVARQUE for 2, row 6 SUBSTITUTE_OF_NOBODY, -noe',
    'substitutes-below.csv':
      '1 lise Plouvarec, 2 malo Kerlanou, 3 ines Lannivoz, 4 noe Lannivoz, +Léa Fauvarque for 2, +Paul Garneaux for 1, row 2 HEADING, row 7 HEADING, row 11 NOBODY, row 10 SUBSTITUTE_OF_NOBODY',
  };
  const results = Object.keys(expected).map(async (name) => [name, await renewed(name)]);
  assert.deepEqual(Object.fromEntries(await Promise.all(results)), expected);
});

test('an answer says who somebody is, and which address they keep', async () => {
  const others = '2 malo, -ines, -noe';
  assert.equal(await renewed('new-address.csv', { person: 'lise' }), `1 lise #0, ${others}`);
  assert.equal(
    await renewed('new-address.csv', { person: 'readdress-lise' }),
    `1 lise l.orvanne@agglo.example #0, ${others}`,
  );
  assert.equal(
    await renewed('new-address.csv', { person: 'other' }),
    '1 +Lise Orvanne #0, 2 malo, -lise, -ines, -noe',
  );
  const used = { ...seated, people: people.map((one) => ({ ...one, mayReaddress: false })) };
  assert.equal(await renewed('new-address.csv', { person: 'readdress-lise' }, used), 'person?');
  const inherited = 'Nom;Courriel\nPaul Garneaux;lise@orvanne.example';
  assert.equal(await renewed(inherited), 'address?');
  assert.match(await renewed(inherited, { address: 'other' }), /^1 \+Paul Garneaux, -lise/);
});

test('a near name is asked about, and another name is not', () => {
  const isNear = (name: string, email = ''): boolean =>
    mayBeSamePerson({ name, email, commune: '' }, { name: 'Lise Le Goff', email: '', commune: '' });
  for (const name of [
    'Lise LEGOFF',
    'L. Le Goff',
    'Mme Le Goff',
    'Élisabeth Le Goff',
    'Lise Le Gof',
    'Le Goff-Estival Lise',
  ])
    assert.ok(isNear(name), name);
  assert.ok(isNear('Lise Estival', 'lise.le-goff@agglo.example'));
  for (const name of ['Lise Estival', 'Paul Le Bihan', 'Membre 2']) assert.ok(!isNear(name), name);
});

test('what may leave somebody without a seat, or with another’s, waits for an answer', async () => {
  const file = 'ticks-and-departures.csv';
  assert.equal(await renewed(file), 'column-of-firstName?');
  assert.equal(await renewed(file, { 'column-of-firstName': '1' }), 'role?');
  assert.equal(
    await renewed(file, { 'column-of-firstName': '1', role: 'none' }),
    '1 lise #0, row 3 HAS_LEFT, row 5 NO_SEAT, row 4 SUBSTITUTE_OF_NOBODY, -malo, -ines, -noe',
  );
  const cases = {
    'Localité;Personne désignée\nPlouvarec;Lise Orvanne\nKerlanou;Malo Brécourt':
      'column-of-name?, column?, column?',
    'Nom;Catégorie\nLise Orvanne;A\nMalo Brécourt;B': 'column?',
    'Nom;Fonction\nLise Orvanne;Présidente\nMalo Brécourt;Président': 'office?',
    'Nom;Fonction\nLise Orvanne;Présidente de Grand Lac': 'role?',
    'Nom;Fonction\nHugo Dorlanne;\nDORLANNE Hugo;': 'repeat?',
    'Nom;Fonction;Situation\nLise Orvanne;1re VP;Partie': 'role?',
    'Nom;Nom de baptême\nOrvanne;Lise\nBrécourt;Malo': 'column-of-firstName?',
    'Nom\nLise Orvanne (suppléante : Léa Fauvarque)': 'role?',
    'Nom;Groupe\nLise Orvanne;Litoral': 'group?',
    'Nom;Remplace\nLéa Fauvarque;Malo Brécourt\nLise Orvanne;': 'role?',
    'Nom;Suppléant\nLise Orvanne;Léa Fauvarque\nLéa Fauvarque;': 'repeat?',
    'Nom\nLise Orvanne\nMalo Brécourt (démissionnaire)': 'role?',
  };
  for (const [text, asked] of Object.entries(cases)) assert.equal(await renewed(text), asked, text);
});

test('a substitute is attached by name, seat or commune, where the law has substitutes', async () => {
  const text = 'Élu;Qualité\nLise Orvanne;Titulaire\nLéa Fauvarque;Suppléante de Mme Orvanne';
  assert.match(await renewed(text), /^1 lise, \+Léa Fauvarque for 1, -/);
  assert.match(
    await renewed(text, {}, { ...seated, hasSubstitutes: false }),
    /^1 lise, row 3 NO_SUBSTITUTES, -/,
  );
  assert.equal(await imported('Siège;Nom;T/S\n2;Léa Fauvarque;S', {}, seated), '+Léa Fauvarque for 2');
  const ordered = 'Rang;Nom;Fonction\n3;Lise Orvanne;Vice-présidente\n2;Malo Brécourt;Vice-président';
  assert.match(await renewed(ordered), /^1 lise #2, 2 malo #1, -/);
});

test('an import needs only names, asks the start once, and reads each form that councils have', async () => {
  const bare = 'Nom\nZoé Avrillon\nYann Bastarel';
  assert.equal(await imported(bare), 'starts?');
  assert.equal(await imported(bare, { starts: '2026-04-09' }, seated), '5 +Zoé Avrillon, 6 +Yann Bastarel');
  assert.equal(await imported('before.csv'), names.map((name, at) => `${at + 1} +${name}`).join(', '));
  for (const name of ['clean.csv', 'title-row.csv', 'list.xlsx', 'unicode-text.txt'])
    assert.equal(
      await imported(caseBytes(`members/${name}`)),
      '1 +Inès Tarvel, 2 +Rémi Quinsol, 3 +Léa Morvaz',
      name,
    );
  assert.match(
    await imported(caseBytes('members/mac-roman.csv'), { encoding: 'macintosh' }),
    /^2 \+Rémi Quinsol/,
  );
  assert.match(await imported(caseBytes('members/first-name-column.csv')), /^1 \+Inès TARVEL/);
  assert.match(
    await imported(caseBytes('members/rne.csv')),
    /^1 \+Inès TARVEL.*2 \+Rémi QUINSOL.*3 \+Léa MORVAZ/,
  );
});

test('an older file undoes nothing that was typed since', async () => {
  assert.equal(await imported('before.csv', {}, seated), '');
  const text =
    'Nom;Commune;Fonction\nLise Orvanne;Plouvarec;\nMalo Brécourt;Kerlanou;1er VP\nInès Tessandier;Lannivoz;\nNoé Quillard;;';
  const typed: Roster = {
    ...seated,
    people: people.map((one) => (one.personId === 'lise' ? { ...one, commune: 'Plouha' } : one)),
    typed: new Set(['malo commune', 'ranks']),
    assembly: {
      ...seated.assembly,
      holdings: holdings.map((one) =>
        one.number === 4 ? { ...one, endsOn: '2025-01-01', endedBy: 'resigned' } : one,
      ),
    },
  };
  assert.equal(await imported(text, {}, typed), '3 ines Lannivoz, row 5 HAS_LEFT');
  assert.equal(await imported('before.csv', {}, typed), 'row 5 HAS_LEFT');
  assert.match(
    await imported(text, { communes: 'file' }, typed),
    /^1 lise Plouvarec, 2 malo Kerlanou, 3 ines/,
  );
});

test('every fault of every row is told at once', async () => {
  const rows = [
    'Numéro de siège;Nom;Groupe;Début;E-mail',
    '5;Membre Un;Littoral;2026-04-12;un@exemple.invalid',
    '05;Membre Deux;Littoral;2026-04-12;',
    '7;Membre Trois;Littoral;2026-04-12;UN@exemple.invalid',
    'x;Membre Quatre;;hier;sans arobase',
    '21;Membre Cinq;Littoral;2026-04-12;',
    '1;Membre Six;Littoral;2026-04-12;',
    '8;Ren\u00c3\u00a9;Littoral;2026-04-12;',
    '9;Membre Sept;Littoral;2026-04-12;;en trop',
    '10;;Littoral;2026-04-12;dix@exemple.invalid',
    '１１;Paul Garneaux / Anne Halvry;Ｌｉｔｔｏｒａｌ;2026-04-12;',
  ];
  const faults = (await imported(rows.join('\n'), { starts: today }, seated)).match(/row \d+ \w+/g);
  assert.deepEqual(faults?.sort(), [
    ...[
      'row 10 NAME_REQUIRED',
      'row 11 SEVERAL_NAMES',
      'row 2 SEAT_TWICE',
      'row 3 SEAT_TWICE',
      'row 4 ADDRESS_TWICE',
      'row 5 EMAIL_INVALID',
    ],
    ...[
      'row 5 NUMBER_INVALID',
      'row 5 START_INVALID',
      'row 6 SEAT_UNKNOWN',
      'row 7 SEAT_HELD',
      'row 8 GARBLED',
    ],
    'row 9 CELLS_BEYOND',
  ]);
});
