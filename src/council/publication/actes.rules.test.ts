import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mediaTypes } from '#kit/files/file-types.ts';
import { someAct } from '../../../test/harness/act-record.ts';
import { hasSchemaOrSkip, schemaAssertion } from '../../../test/harness/schemas.ts';
import { xsdFaults } from '../../../test/harness/xml-validator.ts';
import { actsMatters } from '../law/acts-matter.rules.ts';
import {
  type ActesAct,
  actesXml,
  departmentOfAddress,
  isUsualAnnex,
  typedDepartment,
} from './actes.rules.ts';

const schema = 'actes/actesv1_1-slow.xsd';
const assertValid = schemaAssertion(schema, '@CTES validation of the message', xsdFaults);
const platform = { department: '038', classificationDate: '2026-09-01' };

function message(change: Partial<ActesAct> = {}) {
  const made = actesXml({ ...someAct(), ...change }, platform);
  assert.ok(made.ok, JSON.stringify(made));
  return { ...made.value, text: Buffer.from(made.value.bytes).toString('latin1') };
}

test('the message is valid by the XML schema of @CTES, in ISO-8859-1, and nothing of its object is lost', () => {
  const { bytes, text, name, documentName } = message();
  assertValid(bytes);
  assert.match(text, /^<\?xml version="1.0" encoding="ISO-8859-1"\?>/);
  assert.match(text, /actes:Date="2027-02-25" actes:NumeroInterne="2027_00012" actes:CodeNatureActe="1"/);
  assert.match(text, /« v&#339;u » d&#8217;essai &amp; suite/);
  assert.match(
    text,
    /<actes:CodeMatiere1 actes:CodeMatiere="8"\/>\n<actes:CodeMatiere2 actes:CodeMatiere="9"\/>/,
  );
  assert.equal(name, '038-999901242-20270225-2027_00012-DE-1-1_0.xml');
  assert.equal(documentName, '99_DE-038-999901242-20270225-2027_00012-DE-1-1_1.pdf');
  assert.ok(text.includes(`<actes:NomFichier>${documentName}</actes:NomFichier>`));
});

test('annexes are declared under names of the standard, whatever they were called', () => {
  const annexes = [
    { filename: 'Convention n°1 – œuvre & <suite>.PDF', mediaType: 'application/pdf' },
    { filename: 'plan.v2.jpeg', mediaType: 'image/jpeg' },
    { filename: 'tarifs.csv', mediaType: 'text/csv; charset=utf-8' },
  ];
  const { bytes, text, id, annexNames } = message({ annexes });
  assertValid(bytes);
  assert.deepEqual(
    annexNames,
    ['2.pdf', '3.jpg'].map((end) => `99_DE-${id}-1-1_${end}`),
  );
  assert.match(text, /actes:Nombre="2"/);
  for (const name of annexNames) assert.ok(text.includes(`<actes:NomFichier>${name}<`));
  assert.deepEqual(annexes.map(isUsualAnnex), [true, true, false]);
});

test('the message meets what S²LOW checks beyond the schema', () => {
  const docx = { filename: 'convention.docx', mediaType: mediaTypes.docx };
  for (const [number, sent] of [
    ['del-2027-12bis', 'DEL_2027_12BIS'],
    ['n° 4 é', 'N_4_E'],
    ['-a-', 'A'],
  ] as const) {
    const { bytes, text, id, annexNames } = message({ number, object: 'é'.repeat(500), annexes: [docx] });
    assertValid(bytes);
    assert.ok(text.includes(`actes:NumeroInterne="${sent}"`), text);
    assert.equal(id, `038-999901242-20270225-${sent}-DE`);
    assert.equal(/<actes:Objet>(.*)</.exec(text)?.[1]?.length, 499);
    assert.deepEqual(annexNames, []);
  }
  assert.deepEqual(actesXml({ ...someAct({ object: ' \ufffe' }), sharesNumber: true }, platform), {
    ok: false,
    refusals: ['NUMBER_SHARED', 'OBJECT_MISSING'],
  });
  for (const { code } of actsMatters) assert.match(code, /^[1-9]\.[1-9]\d?$/, 'two levels, neither zero');
});

test('the département is read as clerks write it, and from an address only when it is certain', () => {
  assert.deepEqual(['38', ' 2a', '1', '974', '038', '', '380', 'Isère'].map(typedDepartment), [
    '038',
    '02A',
    '001',
    '974',
    '038',
    null,
    null,
    null,
  ]);
  const addresses = [
    '3 rue Haute, CS 50053\n38031 Grenoble Cedex',
    '97400 Saint-Denis',
    '20000 Ajaccio',
    'BP 12345 Lannion',
  ];
  assert.deepEqual(addresses.map(departmentOfAddress), ['038', '974', '', '']);
});

test('H15: an object of 640 characters is cut within 500 and the message stays valid', () => {
  const { bytes, text } = message({ object: 'délibéré '.repeat(80).trim() });
  assertValid(bytes);
  const object = /<actes:Objet>(.*)<\/actes:Objet>/.exec(text)?.[1] ?? '';
  assert.ok(object.length <= 500 && object.length > 480 && object.endsWith('...'), `${object.length}`);
});

if (hasSchemaOrSkip(schema, 'broken @CTES messages'))
  test('the same schema refuses an object that is not cut, and DocumentPapier, which it does not know', () => {
    const { text } = message();
    const long = text.replace(
      /<actes:Objet>.*<\/actes:Objet>/,
      `<actes:Objet>${'x'.repeat(501)}</actes:Objet>`,
    );
    assert.notDeepEqual(xsdFaults(schema, Buffer.from(long, 'latin1')), []);
    const paper = text.replace(
      '</actes:Acte>',
      '<actes:DocumentPapier>N</actes:DocumentPapier></actes:Acte>',
    );
    assert.match(xsdFaults(schema, Buffer.from(paper, 'latin1')).join(), /DocumentPapier/);
  });

test('what is not known is refused, every reason at once, and a number too long is never cut (H15)', () => {
  const nothing = actesXml(
    someAct({
      number: null,
      matter: null,
      date: null,
      body: { slug: 'essai', name: 'Essai', siret: null },
    }),
    { department: '', classificationDate: '2026-02-30' },
  );
  assert.deepEqual(nothing, {
    ok: false,
    refusals: [
      'NUMBER_MISSING',
      'MATTER_MISSING',
      'SIREN_MISSING',
      'DATE_MISSING',
      'DEPARTMENT_INVALID',
      'CLASSIFICATION_DATE_INVALID',
    ],
  });
  assert.deepEqual(actesXml(someAct({ number: '2027.00012-CAND-SOUTIEN' }), platform), {
    ok: false,
    refusals: ['NUMBER_OVER_15_CHARACTERS'],
  });
  for (const outcome of ['rejected', 'not_adopted'] as const)
    assert.deepEqual(actesXml(someAct({ outcome }), platform), { ok: false, refusals: ['NOT_ADOPTED'] });
  assert.ok(actesXml(someAct({ outcome: 'noted', mode: 'noted' }), platform).ok);
});

test('a department is three characters, Corsica and overseas included', () => {
  for (const [department, accepted] of [
    ['038', true],
    ['02A', true],
    ['974', true],
    ['38', false],
    ['0380', false],
    ['02C', false],
  ] as const)
    assert.equal(actesXml(someAct(), { ...platform, department }).ok, accepted, department);
});
