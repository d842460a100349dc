import assert from 'node:assert/strict';
import { declaredSeals, verifyTable } from '#journal/public.ts';
import { closureWords } from '#register/public.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { payableLoans } from '../../../test/harness/bank-steps.ts';
import { anotherFile, fills } from '../../../test/harness/funding-steps.ts';
import { confirmImport, judgeList } from '../../../test/harness/import-steps.ts';
import { exported } from '../../../test/harness/list-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { storedRow, storedRows } from '../../../test/harness/stored.ts';
import { taskButtons } from '../../../test/harness/task-pages.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { applicationWords } from '../applications/messages.ts';
import { publishCall } from '../calls/actions.ts';
import { selectionWords } from '../core/messages.ts';
import { findEnvelope } from '../ledger/envelopes.queries.ts';
import { steps } from '../model/application-state.rules.ts';
import { deMinimisPath } from '../model/paths.rules.ts';
import { taskWords } from '../overview/workspace.messages.ts';
import { aidStateNames, countWords, deMinimisRefusals, registerWords } from './messages.ts';
import { scopeWords } from './scope.messages.ts';

/** Those of the applicants 1 to 4. */
const sirens = ['', '000000117', '000000125', '000000133', '000000141'];
const decision = { act: 'Décision 9', reasons: 'Bon projet.' };
const idOf = (path: string) => path.split('/').at(-1);

/** With a call for loans and grants that asks for a de minimis declaration. */
async function withCall(world: World) {
  const { stage, manager } = await payableLoans(world, [2]);
  const envelope = (await findEnvelope(world.ctx, 'acceleration-repetition')) ?? assert.fail();
  const call = {
    ...{ purpose: 'project', titleFr: 'Prêts', titleEn: 'Loans', opensOn: stage.day(-100) },
    ...{ 'track-1-name': 'Tous', loan: 'yes', grant: 'yes', de_minimis: 'yes' },
    ...{ threshold: '23 000', operator: 'above' },
  };
  assert.ok((await publishCall(await stage.hand('fund-manager'), envelope, stage.sent(call))).ok);
  const file = (by: 1 | 2 | 3 | 4, euros: number, until: 'filed' | 'proposed' | 'awarded', more = {}) =>
    anotherFile(world, { key: `${by}-${euros}`, by, call: 'prets', tranches: [euros], until, ...more });
  const award = (path: string) => fills(manager, `${path}/attribution`, decision);
  const count = async (path: string, answers: Record<string, string | string[]>) =>
    manager.send((await manager.get(`${path}/de-minimis/calcul`)).form(selectionWords.save), {
      reason: 'Vérifié',
      ...answers,
    });
  return { stage, manager, file, award, count };
}

async function addSisters(world: World, until = '') {
  const lead = await world.enter('mandate/territory-lead');
  const list = `Nom;Type;SIREN\nHolding;PME;\nAlpha;PME;${sirens[1]}\nGamma;PME;${sirens[3]}\n`;
  await confirmImport(lead, await judgeList(lead, list));
  for (const slug of ['alpha', 'gamma'])
    await lead.post(`/acteurs/${slug}/liens`, {
      type: 'subsidiary_of',
      to: 'Holding',
      until,
      once: `un-lien-de-${slug}`,
    });
}

const isOver = { _form: 'OVER_DE_MINIMIS' };

onPeople('the ceiling counts the companies that the directory or an applicant links', async (world) => {
  const { manager, file, award, count } = await withCall(world);
  await file(1, 200_000, 'awarded', { says: { linkedSirens: sirens[4] } });
  const sister = await file(3, 150_000, 'proposed');
  await addSisters(world);
  assert.deepEqual((await award(sister)).refusals(deMinimisRefusals), isOver);
  (await manager.get(sister)).shows(filled(countWords.linked, { amount: 20_000_000n }), scopeWords.others);

  const wrong = await count(sister, { added: '123' });
  assert.deepEqual(wrong.refusals(deMinimisRefusals), { added: 'LINKED_SIREN_INVALID' });
  await count(sister, { counted: [] });
  assert.equal((await award(sister)).status, 200);

  // The fourth declares no link, but the first one's award named it.
  await assert.rejects(file(4, 100_001, 'proposed'), /OVER_DE_MINIMIS/);
  await assert.rejects(
    file(2, 100_002, 'proposed', { says: { linkedSirens: sirens[1] } }),
    /OVER_DE_MINIMIS/,
  );
  await file(2, 100_003, 'awarded');
});

onPeople('a selection cannot pass the ceiling by awarding two linked companies at once', async (world) => {
  const { manager, file } = await withCall(world);
  const paths = [await file(1, 200_000, 'proposed'), await file(3, 150_000, 'proposed')];
  await addSisters(world);
  const rows = paths.map((path) => `ligne=${idOf(path)}`).join('&');
  const preview = await fills(manager, `/financements/dossiers/selection/attribution?${rows}`, decision);
  preview.shows(deMinimisRefusals.OVER_DE_MINIMIS);
  const answers = await Promise.all(paths.map((path) => fills(manager, `${path}/attribution`, decision)));
  assert.deepEqual(answers.map((one) => one.status).sort(), [200, 422]);
});

onPeople('a loan counts for its gross grant equivalent, once it is recorded', async (world) => {
  const { stage, manager, file, award, count } = await withCall(world);
  const loan = await file(1, 400_000, 'filed', { instrument: 'loan' });
  const applicant = await world.enter('mandate/beneficiary-1');
  const correct = (fields: Record<string, string>) => fills(applicant, `${loan}/correction`, fields);
  const asGrant = await correct({ instrument: 'grant', linkedSirens: '000 000 142' });
  assert.deepEqual(asGrant.refusals(deMinimisRefusals), {
    deMinimis: 'OVER_DE_MINIMIS',
    linkedSirens: 'LINKED_SIREN_INVALID',
  });
  await correct({ linkedSirens: '000 000 141, 00000013300017' });
  assert.equal((await stage.application(idOf(loan) ?? '')).linkedSirens, '000000133 000000141');
  const terms = {
    ...{ 'tranche-1-amount': '350 000', 'tranche-1-day': stage.day(10), 'tranche-1-condition': 'Signature' },
    finalReportOn: stage.day(700),
    interestRate: '0 %',
    repaidBy: '2033-12-31',
    repayment: 'En une fois',
  };
  const propose = () => fills(manager, `${loan}/proposition`, terms);
  assert.deepEqual((await propose()).refusals(deMinimisRefusals), isOver);
  const tooHigh = await count(loan, { equivalent: '400 001' });
  assert.deepEqual(tooHigh.refusals(deMinimisRefusals), { equivalent: 'OVER_FACE_VALUE' });
  await count(loan, { equivalent: '40 000' });
  await propose();
  (await award(loan)).shows(filled(countWords.equivalent, { amount: 3_500_000n }));
  const letter = await storedRow(world, 'funding.document', {
    application_id: idOf(loan),
    kind: 'award_letter',
  });
  assert.match(JSON.stringify(letter['content']), /35\s000/);

  await file(1, 265_000, 'proposed');
  await assert.rejects(file(4, 265_001, 'proposed'), /OVER_DE_MINIMIS/);

  const declared = async () => (await exported(manager, await manager.get(deMinimisPath)))[0] ?? {};
  await fills(manager, `${deMinimisPath}/selection/declaration?selection=tout`, {});
  assert.equal((await declared())['État'], aidStateNames.declared.fr);
  await count(loan, { equivalent: '36 000' });
  const row = await declared();
  assert.equal(row['État'], aidStateNames.changed.fr);
  assert.deepEqual([row['Montant'], row[registerWords.equivalent.fr]].map(Number), [350_000, 36_000]);
  assert.equal((await storedRows(world, 'funding.de_minimis_basis')).length, 2);
  for (const seal of (await declaredSeals()).filter(({ name }) => name.startsWith('funding.de_minimis')))
    assert.deepEqual((await verifyTable(world.ctx, seal)).faults, [], seal.name);
});

onPeople(
  'an award follows its company’s new name, and its closure gives the manager a task',
  async (world) => {
    const { manager, award } = await payableLoans(world, [2]);
    const [lead, path] = [await world.enter('mandate/territory-lead'), `/financements/dossiers/${award.id}`];
    await saveForm(lead, '/acteurs/nouveau', { name: 'Beta', kind: 'sme', siren: sirens[2] ?? '' });
    (await manager.get('/financements/aides')).shows(award.beneficiary).lacks('Beta');
    (await manager.get('/mon-espace')).lacks(taskWords.companyClosed);

    await saveForm(lead, '/acteurs/beta/modifier', { name: 'Orvanne', active_until: '2026' });
    const list = await manager.get(`/financements/aides?q=${encodeURIComponent(award.beneficiary)}`);
    list.shows('Orvanne', closureWords.closed);
    assert.equal((await exported(manager, list))[0]?.['Bénéficiaire'], award.beneficiary);
    (await world.visitor().get(path)).shows(
      'Orvanne',
      closureWords.closed,
      applicationWords.filedAs,
      award.beneficiary,
    );
    assert.ok(
      (await taskButtons(manager, taskWords.companyClosed)).includes(`${path}/${steps.decommit.noun}`),
    );

    await saveForm(lead, '/acteurs/beta/modifier', { visibility: 'team' });
    (await world.visitor().get(path)).lacks('Orvanne', closureWords.closed);
  },
);

onPeople(
  'a farm is awarded only once its regime is stated, and under that regime’s ceiling',
  async (world) => {
    const { manager, file, award, count } = await withCall(world);
    await sqlOn(
      world,
      `with edition as (
      insert into sirene.edition (id, kind, title, published_on, filename, sha256, state, rows_read, started_at, ended_at)
      values (gen_random_uuid(), 'legal_units', 'Essai', '2026-11-01', 'essai.csv', repeat('0', 64), 'read', 1, now(), now()) returning id)
    insert into sirene.legal_unit (siren, legal_name, naf, naf_nomenclature, state, diffusion, edition_id, usual_names, words)
    select '${sirens[1]}', 'FERME', '01.13Z', 'NAFRev2', 'active', 'full', id, '{}', '' from edition`,
    );
    const first = await file(1, 40_000, 'proposed');
    assert.deepEqual((await award(first)).refusals(deMinimisRefusals), { _form: 'REGIME_REQUIRED' });
    await count(first, { regime: 'farming' });
    (await award(first)).shows(
      filled(countWords.total, { amount: 4_000_000n, limit: 5_000_000n, text: '1408/2013' }),
    );
    assert.match((await manager.download(`${deMinimisPath}.csv`)).toString(), /1408\/2013/);

    const second = await file(1, 10_001, 'proposed');
    await count(second, { regime: 'farming' });
    assert.deepEqual((await award(second)).refusals(deMinimisRefusals), isOver);
    await count(second, { regime: 'general' });
    (await award(second)).shows(filled(countWords.total, { amount: 5_000_100n, limit: 30_000_000n }));
  },
);
