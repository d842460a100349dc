import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { exportList } from '#kit/lists/export.ts';
import { ActorIndex, askWhichName } from '#register/public.ts';
import { listFixture, type TriedFile, tryFile } from '../../../test/harness/import-file.ts';
import { listOf } from '../registrations/list.page.tsx';
import type { ImportedRegistration, Registration } from '../registrations/rules.ts';
import { planImport } from './import.rules.ts';
import { attendeesTarget } from './import-target.rules.ts';

type Answers = Record<string, string>;

function tried(
  file: string | Uint8Array,
  answers: Answers = {},
  held: readonly Registration[] = [],
): Promise<TriedFile<ImportedRegistration>> {
  const content = typeof file === 'string' && file.endsWith('.csv') ? listFixture(`attendees/${file}`) : file;
  return tryFile(attendeesTarget, content, (read) => planImport(held, read), answers);
}

function written({ items }: TriedFile<ImportedRegistration>): string {
  return items.map(({ name, state, attended }) => `${name} ${attended ? 'present' : state}`).join('; ');
}

/** A file, every question that it raises with its answer, and what is then written. */
const cases: readonly (readonly [string, Answers, string])[] = [
  [
    'Ticket name,Attendee name,Ticket used\nEarly bird,Ada Thorne,yes\nLate bird,Ben Usk,no',
    { column: 'attended' },
    'Ada Thorne present; Ben Usk registered',
  ],
  [
    'First Name,Last Name,Email,Fees Paid\nAda,Thorne,ada@thorne.example,0.00\nBen,Usk,ben@usk.example,0.00',
    {},
    'Ada Thorne registered; Ben Usk registered',
  ],
  ['first-name-doubled.csv', {}, 'Lise Orvanne registered; Malo Brécourt registered'],
  ['declined-and-waiting.csv', {}, 'Lise Orvanne registered; Inès Tessandier waiting'],
  ['own-export.csv', {}, 'Lise Orvanne registered; Malo Brécourt waiting'],
  ['absent-in-status.csv', {}, 'Lise Orvanne present; Malo Brécourt registered; Inès Tessandier registered'],
  [
    'attendance-words.csv',
    {},
    'Lise Orvanne present; Malo Brécourt registered; Inès Tessandier present; Noé Quillard present; Zoé Avrillon present; Yann Bastarel present',
  ],
  ['join-time.csv', {}, 'Lise Orvanne present; Malo Brécourt registered'],
  ['one-row-per-day.csv', {}, 'Lise Orvanne present'],
  [
    'several-names-in-a-cell.csv',
    { 'several-names': 'several' },
    'Lise Orvanne registered; Malo Brécourt registered; Inès Tessandier registered',
  ],
  ['luma.csv', {}, 'Lise Orvanne present; Inès Tessandier waiting; Zoé Avrillon registered'],
  ['pretix.csv', {}, 'Lise Orvanne present; Malo Brécourt registered'],
  ['tito.csv', {}, 'Lise Orvanne registered'],
  ['zoom-meeting.csv', {}, 'Lise Orvanne present; Malo Brécourt present'],
  ['addresses-only.csv', {}, ''],
  [
    'Order #,Order Date,Buyer first name,Buyer last name,Buyer email,Attendee first name,Attendee last name,Ticket Type,Total Paid,Attendee Status\n' +
      '1,2026-10-02,Ada,Thorne,ada@thorne.example,Ada,Thorne,Early,0.00,Checked In\n' +
      '1,2026-10-02,Ada,Thorne,ada@thorne.example,Ben,Usk,Early,0.00,Attending\n' +
      '2,2026-10-03,Cy,Vale,cy@vale.example,Cy,Vale,Late,5.00,Not Attending',
    {},
    'Ada Thorne present; Ben Usk registered',
  ],
  [
    'Name,User ID,Event Host,RSVP,Guests,RSVPed on,Joined Group on\nAda Thorne,user 1,Yes,Yes,,2026-10-02,2020-01-02\nBen Usk,user 2,No,No,,2026-10-02,2021-01-02\nCy Vale,user 3,No,Waiting List,1,2026-10-03,2022-01-02',
    {},
    'Ada Thorne registered; Cy Vale waiting',
  ],
  [
    'Nom\tPremière participation\tDernier départ\tDurée de la réunion\tE-mail\tRôle\nThorne, Ada (Externe)\t05/11/26 18:01:02\t05/11/26 19:00:00\t58 min 58s\tada@thorne.example\tParticipant',
    {},
    'Ada Thorne present',
  ],
  [
    'Horodateur,Votre nom,Votre prénom,Serez-vous présent ?\n02/10/2026 10:00:00,Aubrac,Léa,Oui\n02/10/2026 11:00:00,Belmas,Tom,Non\n02/10/2026 12:00:00,Cazal,Eva,Peut-être',
    { 'value:Peut-être': '' },
    'Léa Aubrac registered',
  ],
  [
    'Nom;Prénom;Tarif;Composté;Date de compostage\nAubrac;Léa;Plein;Oui;05/11/2026 18:03\nBelmas;Tom;Réduit;Non;',
    {},
    'Léa Aubrac present; Tom Belmas registered',
  ],
  [
    'NOM Prénom;Signature matin;Signature après-midi\nAUBRAC Léa;;x\nM. BELMAS Tom;;',
    {},
    'Léa AUBRAC present; Tom BELMAS registered',
  ],
  [
    'Nom;Prénom;Badge retiré\nAubrac;Léa;oui\nBelmas;Tom;non',
    { column: 'attended' },
    'Léa Aubrac present; Tom Belmas registered',
  ],
  [
    'Nom;Prénom;Statut\nAubrac;Léa;En attente\nBelmas;Tom;Confirmé',
    { 'value:En attente': 'waiting' },
    'Léa Aubrac waiting; Tom Belmas registered',
  ],
  [
    'Nom;Prénom;Statut;Annulé le\nAubrac;Léa;Validé;03/11/2026\nBelmas;Tom;Validé;',
    {},
    'Tom Belmas registered',
  ],
  ['Nom;Prénom;Statut\nAubrac;Léa;Inscrite\nAubrac;Léa;Annulé', { 'cancelled-later': 'no' }, ''],
  [
    'Nom;Société\nLéa Aubrac;Kerlum\nAubrac Léa;Algomer',
    { namesakes: 'other' },
    'Léa Aubrac registered; Aubrac Léa registered',
  ],
  [
    'Attendee Report\nHost Details\nAttended,User Name (Original Name),Email\nYes,Ada Thorne,ada@thorne.example\n' +
      'Attendee Details\nAttended,User Name (Original Name),Email\nYes,Ben Usk,ben@usk.example\nYes,Fireflies.ai Notetaker,fred@notes.example',
    { role: 'no' },
    'Ben Usk present',
  ],
  [
    'Nom;Présence;Rôle\nLéa Aubrac;✓;Organisatrice\nTom Belmas;✗;Participant\nOtter.ai (Tom);✓;Participant',
    { role: 'yes' },
    'Léa Aubrac present; Tom Belmas registered',
  ],
  ['Name,Ticket Type\nAda Thorne,Standard\nBen Usk,Waitlist', {}, 'Ada Thorne registered; Ben Usk waiting'],
];

test('each list gives its right result, after the questions that it needs and no other', async () => {
  for (const [file, answers, expected] of cases) {
    const result = await tried(file, answers);
    assert.deepEqual([result.open, written(result)], [[], expected], file);
    for (const name of Object.keys(answers))
      assert.ok((await tried(file)).open.includes(name), `${file} does not ask ${name}`);
  }
});

const lise: Registration = {
  id: 'a',
  name: 'Lise Orvanne',
  email: 'lise@orvanne.example',
  organisation: null,
  state: 'registered',
  attended: false,
  lang: 'fr',
  seat: 1,
  rank: 1,
  createdAt: new Date(0),
  changeId: null,
  earlier: null,
  imported: null,
};

test('« Présents » counts only where the file does not say who came', async () => {
  const as = { as: 'attended' };
  for (const file of ['absent-in-status.csv', 'join-time.csv'])
    assert.equal(written(await tried(file, as)), written(await tried(file)));
  assert.equal(
    written(await tried('declined-and-waiting.csv', as)),
    'Lise Orvanne present; Inès Tessandier waiting',
  );
  const byAddress = await tried('addresses-only.csv', as, [lise]);
  assert.equal(written(byAddress), 'Lise Orvanne present');
  assert.partialDeepStrictEqual(byAddress.rows, [
    { outcome: 'updated' },
    { name: 'malo@brecourt.example', outcome: 'skipped' },
  ]);
});

test('a file updates a registration, but not what was changed since the same file', async () => {
  const outcome = async (cells: string, held: Partial<Registration>, answers = {}): Promise<string> => {
    const result = await tried(`Nom;Email;Statut\n${cells}`, answers, [{ ...lise, ...held }]);
    return result.open.join() || written(result);
  };
  const imported = { state: 'registered', attended: false } as const;
  assert.equal(await outcome('ORVANNE Lise;;Présente', { imported }), 'Lise Orvanne present');
  assert.equal(await outcome('ORVANNE Lise;;Présente', { imported: { ...imported, attended: true } }), '');
  assert.equal(await outcome('Lise Orvanne;;Absente', { attended: true }), '');
  assert.equal(await outcome('Lise Orvanne;;Confirmée', { state: 'cancelled', imported }), '');
  assert.equal(await outcome('Lise Orvanne;;Confirmée', { state: 'removed', imported }), 'add-again');
  assert.equal(await outcome('Lise Orvanne;;Confirmée', { state: 'waiting' }), 'waiting-or-registered');
  assert.equal(
    await outcome('Lise Orvanne;;Annulée', {}, { 'registered-or-cancelled': 'update' }),
    'Lise Orvanne cancelled',
  );
  assert.equal(await outcome('Lise Orvanne-Estival;;Présente', {}), 'person');
  assert.equal(
    await outcome('Malo Orvanne;lise@orvanne.example;Présent', {}, { person: 'other' }),
    'Malo Orvanne present',
  );
});

test('importing the list’s own export changes nothing, in either language and format', async () => {
  const among = <Value>(...values: Value[]): fc.Arbitrary<Value> => fc.constantFrom(...values);
  const registration = fc.record({
    name: among(
      null,
      'Léa Aubrac',
      'AUBRAC Léa',
      'M. Tom Belmas',
      'Cazal, Eva',
      'Lise et Malo',
      'Maud',
      'Zoé (invitée)',
      '=1+1',
      'X',
    ),
    organisation: among(null, 'Kerlum', 'Présent'),
    email: among(null, 'lea@aubrac.example', 'tom@belmas.example'),
    state: among<Registration['state']>('registered', 'waiting', 'cancelled'),
    attended: fc.boolean(),
  });
  const property = fc.property(
    fc.array(registration, { minLength: 1, maxLength: 6 }),
    among('fr', 'en'),
    among('csv' as const, 'xlsx' as const),
    async (rows, lang, format) => {
      const held = rows.map((one, at) => ({
        ...lise,
        ...one,
        email: one.name && one.email,
        attended: one.attended && one.state === 'registered',
        id: `${at}`,
      }));
      const visit = { lang, url: new URL('http://localhost/'), ctx: { now: () => new Date(0) } } as never;
      const list = listOf(visit, { id: 'event', title: 'Café' }, held);
      const bytes = new Uint8Array(await (await exportList(visit, list, format)).arrayBuffer());
      const { open, items } = await tried(bytes, { as: 'attended' }, held);
      assert.deepEqual([open, items], [[], []]);
    },
  );
  await fc.assert(property, { numRuns: 25, seed: 1 });
});

test('an organisation that may be a listed one is asked about', async () => {
  const names = { id: '1', slug: 'tarvelo', name: 'Tarvelo', names: [], aliases: [] };
  const index = new ActorIndex([{ ...names, state: 'listed', sirens: [], communeCode: null }]);
  const answered = (answers: Answers): Promise<TriedFile<ImportedRegistration>> =>
    tryFile(
      attendeesTarget,
      'Nom;Entreprise\nLise Orvanne;Groupe Tarvelo\nMalo Brécourt;TARVELO SAS',
      (file) =>
        planImport([], file, undefined, (name) =>
          askWhichName(file.ask, name, index.find({ name, withDoubts: true })),
        ),
      answers,
    );
  assert.deepEqual((await answered({})).open, ['organisation']);
  const { items } = await answered({ organisation: 'tarvelo' });
  assert.deepEqual(
    items.map((one) => one.organisation),
    ['Tarvelo', 'TARVELO SAS'],
  );
});
