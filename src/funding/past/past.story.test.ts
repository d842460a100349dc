import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { parse } from 'csv-parse/sync';
import { previewWords, storedImportWords, uploadWords } from '#kit/imports/messages.ts';
import { linkTo } from '../../../test/harness/bank-steps.ts';
import { shapeOf } from '../../../test/harness/file-shape.ts';
import { fills, says } from '../../../test/harness/funding-steps.ts';
import { givingFaults } from '../../../test/harness/giving-validator.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import { readJsonSchema, schemaAssertion } from '../../../test/harness/schemas.ts';
import { tableFaults } from '../../../test/harness/table-schema.ts';
import { onEmpty } from '../../../test/harness/world.ts';
import { xsdFaults } from '../../../test/harness/xml-validator.ts';
import { applicationWords } from '../applications/messages.ts';
import { readAwards } from '../applications/queries.ts';
import { verifyBooks } from '../audit/verification.queries.ts';
import { deMinimisCount } from '../calls/ceilings.rules.ts';
import { rehearsalIbans, rehearsalSirets } from '../example/example.ts';
import { totalsOfAwards } from '../model/position.rules.ts';
import { pastWords, rowFaults } from './messages.ts';

const w = { ...storedImportWords, ...uploadWords };
const envelope = '/financements/enveloppes/fonds';
const csv = [
  'Bénéficiaire;SIRET;Objet;Montant (€);Date;Montant versé (€);Date du versement;Instrument;De minimis;Référence',
  `Alpha;${rehearsalSirets[1]};Prototype;30 000;15/03/2024;10 000,50;20/06/2024;Prêt;oui;D-1`,
  `Alpha;${rehearsalSirets[1]};Salon;25 k€;15/03/2025;25 000;16/03/2025;Subvention;oui;D-2`,
  'Bêta;;Étude;5 000;14/02/2025;;;Subvention;;',
  'Bêta;;Étude;5 000;14/02/2025;;;Subvention;;',
  'Gamma;;Usine;90 000;14/02/2025;;;Subvention;;',
  'Delta;;Essai;100;;;;;;',
].join('\n');
const assertIati = schemaAssertion('iati/iati-activities-schema.xsd', 'imported awards', (_, file: string) =>
  xsdFaults('iati/iati-activities-schema.xsd', Buffer.from(file)),
);
const assertGiving = schemaAssertion(
  '360giving/360-giving-package-schema.json',
  'imported awards in 360Giving',
  (schema, file: string) => givingFaults(schema, Buffer.from(file)),
);
const assertScdl = schemaAssertion(
  'scdl-subventions.schema.json',
  'imported awards in SCDL',
  (schema, file: string) => tableFaults(readJsonSchema(schema), parse(file, { bom: true })),
);

/** The FEC has no schema: each line must have a shape that was validated by hand. */
function assertFec(file: string): void {
  const validated = readFileSync(
    new URL('../../../test/schemas/validated/fec.txt.shape', import.meta.url),
    'utf8',
  );
  // The auxiliary account of a beneficiary without a SIRET is « FR- » and a hash, where others have digits.
  const shapes = shapeOf(file.replace(/\tFR-[0-9A-F]{12}\t/g, '\t0\t'));
  assert.deepEqual(
    [...new Set(shapes)].filter((line) => !validated.split('\n').includes(line)),
    [],
  );
  assert.match(file, /Alpha.*\t10000,50\t/);
}

onEmpty('past awards are imported once, undone, imported again, and their balance is paid', async (world) => {
  const { person, ids } = await ownProgramme(world);
  const operator = await person('Chloé', ['operator', 'operator']);
  const manager = await person('Bruno', ['fund_manager', 'fund']);
  const opening = {
    nameFr: 'Fonds',
    axis: 'other',
    amount: '100 000',
    credits: '60 000',
    day: '2024-01-01',
    act: 'A',
    funder: 'Cap',
    siret: rehearsalSirets[0],
    iban: rehearsalIbans[0],
    manager: ids.get('fund') ?? '',
  };
  says(await fills(operator, '/financements/enveloppes/nouvelle', opening), 200);
  const path = linkTo(await manager.get(envelope), pastWords.title.fr);
  assert.equal((await (await person('Denis', ['fund_manager', 'agency'])).get(path)).status, 403);
  const preview = async () => {
    const body = new FormData();
    for (const [name, value] of Object.entries((await manager.get(path)).form(w.next.fr).fields))
      body.set(name, value);
    body.set('file', new Blob([csv]), 'aides.csv');
    const page = await manager.get(
      (await manager.raw(path, { method: 'POST', body })).headers.get('location') ?? '',
    );
    const form = page.form(page.root.querySelector('main form[method="post"] button')?.text ?? '');
    return manager.send(form, { 'blank-day': 'skip' });
  };
  const totals = async () => {
    const { committed, paid } = totalsOfAwards(await readAwards(world.ctx));
    return [committed, paid];
  };
  const first = await preview();
  says(first, 200, rowFaults.REPEATED.fr, '90 000 € dépasse les 40 000 €', 'La date d’attribution manque');
  const done = await manager.submit(first, pastWords.apply.fr(3));
  says(done, 200, 'Prototype');
  assert.deepEqual(await totals(), [6_000_000n, 3_500_050n]);
  assert.deepEqual(await sqlOn(world, 'select id from people.outbox_message'), []);
  const again = await preview();
  says(again, 200, previewWords.nothing.fr, rowFaults.KNOWN.fr);
  says(await manager.submit(again, w.abandon.fr), 200, w.wasAbandoned.fr);
  const file = async (name: string) => (await world.visitor().raw(`/financements/exports/${name}`)).text();
  assertIati(await file('iati.xml'));
  assertGiving(await file('360giving.json'));
  assertScdl(await file('scdl-subventions.csv'));
  assertFec(await file('fec.txt'));
  assert.match(await file('scdl-subventions.csv'), /2025-03-15.*Salon.*25000/);
  assert.equal(JSON.parse(await file('360giving.json')).grants.length, 2);
  says(await world.visitor().get('/financements/portefeuille'), 200, 'Alpha');
  assert.ok(!(await manager.get('/financements/appels')).text.includes(pastWords.awards.fr));
  says(await manager.submit(done, w.undo.fr), 200, w.wasUndone.fr);
  assert.deepEqual(await totals(), [0n, 0n]);

  const last = await manager.submit(await preview(), pastWords.apply.fr(3));
  const awards = await readAwards(world.ctx);
  const award = linkTo(last, 'Prototype');
  const loan = awards.find((one) => award.endsWith(one.id));
  assert.equal(loan && deMinimisCount(loan, awards, '2026-11-23')?.total, 2_500_000n);
  says(await world.visitor().get(linkTo(last, 'Étude')), 200, 'aides.csv', 'SIRET non connu');
  const anna = await person('Anna', ['territory_editor', 'armor']);
  const invitation = linkTo(await manager.get(award), applicationWords.inviteHolder.fr);
  says(await fills(manager, invitation, { name: 'Anna', email: 'anna@cap.invalid' }), 200, 'Anna');

  says(await fills(anna, `${award}/compte`, { iban: rehearsalIbans[1] }), 200);
  says(await fills(anna, `${award}/rapport`, { said: 'Livré.' }), 200);
  const accepted = await fills(manager, `${award}/examen`, { outcome: 'accepted', reasons: 'Vu.' });
  says(accepted, 200, applicationWords.payments.fr);
  assert.doesNotMatch((await anna.get(award)).text, /Préparer l’ordre/);
  const payments = '/financements/paiements';
  says(await fills(manager, linkTo(accepted, 'Préparer l’ordre'), {}), 200);
  assert.doesNotMatch((await manager.get(award)).text, /Préparer l’ordre/);
  const approved = await fills(operator, linkTo(await operator.get(payments), 'Approuver l’ordre'), {});
  says(await fills(operator, linkTo(approved, 'Confirmer'), { bankReference: 'V1' }), 200);
  assert.deepEqual(await totals(), [6_000_000n, 5_500_000n]);
  says(await manager.submit(last, w.undo.fr), 422, '« Alpha, Prototype » a de nouvelles écritures');

  // The request and the project's cost are not known: they limit no increase, and no text cites them.
  const study = linkTo(last, 'Étude');
  const raise = (euros: string) =>
    fills(manager, `${study}/avenant`, { reasons: 'Erreur de saisie.', 'tranche-1-amount': euros });
  says(await raise('45 001'), 422, 'il en reste 40 000 €');
  const drafted = await raise('15 000');
  says(drafted, 200, 'Projet d’avenant');
  assert.doesNotMatch(drafted.text, /dépasse le montant demandé/);
  says(await fills(manager, `${study}/approbation-avenant`, { act: 'D-3' }), 200, 'Engagé 15 000 €');
  const stored = JSON.stringify(await sqlOn(world, 'select content from funding.document'));
  assert.match(stored, /s’élève à 15\s000\s€\./);
  assert.doesNotMatch(stored, /coût prévu/);
  assert.equal((await verifyBooks(world.ctx)).intact, true);

  await person('Erwan', ['fund_manager', 'fund']);
  const form = await manager.get(linkTo(await manager.get('/mandats/passation'), 'Erwan'));
  says(form, 200, 'Bêta, Étude');
  const successor =
    form.root.querySelectorAll('select[name=successor] option').at(-1)?.getAttribute('value') ?? '';
  says(await fills(manager, form.path, { successor }), 200, 'Les dossiers sont transmis');
});
