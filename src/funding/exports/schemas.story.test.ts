import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { camt053, executed } from '../../../test/harness/bank-statement.ts';
import { payableLoans } from '../../../test/harness/bank-steps.ts';
import { eventfulBooks } from '../../../test/harness/eventful-books.ts';
import { shapeOf } from '../../../test/harness/file-shape.ts';
import { abroad, anotherFile } from '../../../test/harness/funding-steps.ts';
import { givingFaults } from '../../../test/harness/giving-validator.ts';
import { schemaAssertion } from '../../../test/harness/schemas.ts';
import { onPeople, story } from '../../../test/harness/world.ts';
import { xsdFaults } from '../../../test/harness/xml-validator.ts';

const beyond = (some: string[], others: string[]) => some.filter((one) => !others.includes(one));

/** Not TOTEM_ACCEPT: accepting a site map must not accept a file that no validator saw. */
function assertValidated(files: Readonly<Record<string, string>>): void {
  const folder = process.env['TOTEM_TO_VALIDATE'];
  const changes = Object.entries(files).flatMap(([name, file]) => {
    const shape = [...new Set(shapeOf(file))].sort();
    if (folder) {
      writeFileSync(`${folder}/${name}`, file);
      writeFileSync(`${folder}/${name}.shape`, `${shape.join('\n')}\n`);
    }
    const pinned = new URL(`../../../test/schemas/validated/${name}.shape`, import.meta.url);
    const known = readFileSync(pinned, 'utf8').trimEnd().split('\n');
    return [
      ...beyond(known, shape).map((line) => `${name} - ${line}`),
      ...beyond(shape, known).map((line) => `${name} + ${line}`),
    ];
  });
  const advice = 'The shape has changed: validate again by hand, as test/schemas/README.md says.';
  assert.ok(changes.length === 0, [advice, ...changes].join('\n'));
}

const iati = 'iati/iati-activities-schema.xsd';
const giving = '360giving/360-giving-package-schema.json';
const pain = 'iso20022/pain.001.001.09.xsd';

/** A pattern, what replaces it, and the fault that the validator must then report. */
type Breakage = readonly [RegExp, string, RegExp];

/** Expects no fault in a file, and the given fault after each breakage. */
function validation(
  schema: string,
  faultsOf: (schema: string, file: Buffer) => string[],
  breakages: readonly Breakage[],
): (file: string) => void {
  return schemaAssertion(schema, 'validation of an export and of broken copies', (_, file: string) => {
    for (const [pattern, replacement, fault] of breakages)
      assert.match(faultsOf(schema, Buffer.from(file.replace(pattern, replacement))).join(), fault);
    return faultsOf(schema, Buffer.from(file));
  });
}

const assertIati = validation(iati, xsdFaults, [
  [/<iati-identifier>.*?<\/iati-identifier>/, '', /Expected is.*iati-identifier/],
  [/iso-date="[^"]+"/, 'iso-date="23/11/2026"', /iso-date.*not a valid value/],
]);
const assertGiving = validation(giving, givingFaults, [
  [/"recipientOrganization"/, '"recipient"', /required property 'recipientOrganization'/],
  [/"amountAwarded": ?([\d.]+)/, '"amountAwarded": "$1"', /amountAwarded must be number/],
  [/"awardDate": ?"[^"]+"/, '"awardDate": "23/11/2026"', /awardDate must match/],
]);
const assertPain = validation(pain, xsdFaults, [
  [/>TRF</, '>CASH<', /PmtMtd.*enumeration/],
  [/<EndToEndId>/, '$&TOO-LONG-', /EndToEndId.*maxLength/],
  [/ Ccy="EUR"/, '', /Ccy.*required/],
]);

story('IATI and 360Giving follow their schemas, and the FEC keeps its validated shape', async (world) => {
  await eventfulBooks(world);
  const file = async (name: string) => (await world.visitor().raw(`/financements/exports/${name}`)).text();
  assertIati(await file('iati-repetition.xml'));
  assertGiving(await file('360giving-repetition.json'));
  assertValidated({ 'fec.txt': await file('fec-repetition.txt?annee=2026') });
});

onPeople('pain.001 follows its schema, and the test statements keep their validated shape', async (world) => {
  const { body } = await (await payableLoans(world, [1, 2])).send();
  assertPain(body);
  const bank = executed(body);
  const statement = { ...bank, id: 'R-1', lines: [bank.lines, { cents: 5n }, { cents: -7n, pending: true }] };
  assertValidated({
    'camt.053.001.02.xml': camt053({ ...statement, version: '02' }),
    'camt.053.001.08.xml': camt053(statement),
  });
});

onPeople('exports stay valid with beneficiaries abroad, and keep them apart', async (world) => {
  const { stage } = await payableLoans(world, [1]);
  const says = abroad(stage.day(-30));
  await anotherFile(world, { until: 'paid', says });
  const korean = { ...says, country: 'KR', accountNumber: '7654321' };
  await anotherFile(world, { key: 'second', by: 2, until: 'paid', says: korean });
  const file = async (name: string) => (await world.visitor().raw(`/financements/${name}`)).text();
  const activities = await file('exports/iati-repetition.xml');
  assertIati(activities);
  assert.match(activities, /ref="FR-RCS-000000109-JP-010401".*recipient-country code="JP"/s);
  assertGiving(await file('exports/360giving-repetition.json'));
  assert.match(await file('exports/fec-repetition.txt'), /\tJP-010401\t/);
  assert.doesNotMatch(await file('exports/scdl-subventions-repetition.csv?seuil=aucun'), /Un salon/);
  const { rows } = JSON.parse(await file('tableau.json?par=beneficiaire'));
  assert.deepEqual(rows.map((one: { key: string }) => one.key).sort(), [
    '000000117',
    'JP-010401',
    'KR-010401',
  ]);
});
