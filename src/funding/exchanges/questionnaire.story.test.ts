import assert from 'node:assert/strict';
import { documentWords } from '#intake/parts.tsx';
import { attachmentWords } from '#kit/questionnaire/attachments.messages.ts';
import { editorRefusals, editorWords } from '#kit/questionnaire/editor/messages.ts';
import { followRefusals } from '#kit/questionnaire/follow-question.ts';
import { answerRefusals, fillingWords } from '#kit/questionnaire/messages.ts';
import { smallPdf } from '../../../test/browser/walk.ts';
import { ApiClient, apiAs } from '../../../test/harness/api-client.ts';
import { call, form, openCall, request, signUp } from '../../../test/harness/applying-steps.ts';
import { fills } from '../../../test/harness/funding-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { canReadPdf, pdfText } from '../../../test/harness/pdf-text.ts';
import type { Answers } from '../../../test/harness/seen-form.ts';
import { storedRow, storedRows } from '../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onEmpty, type World } from '../../../test/harness/world.ts';
import { runSealed } from '../../../test/ledger/some-books.ts';
import { draftWords } from '../applications/drafts.messages.ts';
import { applicationsOfUnits } from '../applications/queries.ts';
import { callWords } from '../calls/messages.ts';
import { exchangeRefusals, exchangeWords } from './messages.ts';

const editor = `${call}/questionnaire`;
const drac = '00000001800010';
const pdf = (name: string): File => new File([new Uint8Array(smallPdf())], name);
const isShown = (page: SeenPage, key: string): boolean =>
  page.root.querySelector(`#item-${key}`)?.hasAttribute('hidden') === false;

async function edits(who: Visitor, query: string, answers: Answers): Promise<SeenPage> {
  return who.send((await who.get(`${editor}?${query}`)).form(editorWords.save), answers);
}

async function publishes(who: Visitor): Promise<void> {
  const page = await who.get(`${editor}?vue=publication`);
  (await who.send(page.form(editorWords.publish))).shows(callWords.versionPublished);
}

/** The pasted list gets the keys 13, 14 and 15, with the choices c16 and c17. The other keys are in comments. */
async function prepares(manager: Visitor, colleague: Visitor): Promise<void> {
  const pasted = { list: '# Entreprise\nEffectif\nExportez-vous ?\n- Oui\n- Non', type: 'text' };
  await manager.send((await manager.get(editor)).form(editorWords.addPasted), pasted);
  const [hers, his] = [
    await manager.get(`${editor}?question=14`),
    await colleague.get(`${editor}?question=14`),
  ];
  await manager.send(hers.form(editorWords.save), { type: 'integer' });
  const merged = await colleague.send(his.form(editorWords.save), { hintFr: 'En personnes' });
  assert.equal(merged.status, 409);
  await colleague.send(merged.form(editorWords.save));
  await edits(manager, 'ajout=question', { labelFr: 'Pays visés', test1: '15 = c16' }); // 18
  await edits(manager, 'ajout=question', { labelFr: 'Adresse', prefill: 'siret address' }); // 19
  const table = await manager.get(`${editor}?ajout=rows`);
  const column = await manager.send(table.form(editorWords.saveAndAddColumns), { labelFr: 'Équipe' }); // 20
  await manager.send(column.form(editorWords.save), { labelFr: 'Nom' }); // 21
  const budget = { labelFr: 'Budget', costs: 'Salaires', resources: 'Aide', checks: ['balanced', 'cost'] };
  await edits(manager, 'ajout=budget', { ...budget, grantLabel: '' }); // 22, with the lines l23 and l24
  await edits(manager, 'ajout=question', { labelFr: 'Devis', type: 'file' }); // 25
  await edits(manager, 'regle=', { test1: '14 >=', value1: '50', messageFr: 'Moins de 50 salariés.' }); // 26
  const presses = (act: string, key: string): Promise<SeenPage> => manager.post(editor, { act, key });
  assert.deepEqual((await presses('remove', '15')).refusals(editorRefusals), { _form: 'REFERS_TO_REMOVED' });
  assert.deepEqual((await presses('up', '18')).refusals(editorRefusals), { _form: 'REFERS_TO_LATER' });
  for (const [act, key] of [
    ['duplicate', '19'],
    ['down', '27'],
    ['up', '27'],
    ['remove', '27'],
    ['restore', '27'],
    ['remove', '27'],
  ] as const)
    assert.equal((await presses(act, key)).status, 200);
  const tried = await manager.send((await manager.get(`${editor}?vue=apercu`)).form(editorWords.check), {
    reply14: '60',
  });
  tried.shows('Moins de 50 salariés.');
}

async function knowsDrac(world: World): Promise<void> {
  const edition = '00000000-0000-4000-8000-000000000001';
  for (const statement of [
    `insert into sirene.edition (id, kind, title, published_on, filename, sha256, state, rows_read, started_at, ended_at)
      values ('${edition}', 'legal_units', 'essai', '2026-03-01', 'essai.csv', repeat('a', 64), 'read', 1, now(), now())`,
    `insert into sirene.legal_unit (siren, legal_name, legal_form, state, diffusion, edition_id, usual_names, words)
      values ('000000018', 'ATELIERS DU DRAC', '5710', 'active', 'full', '${edition}', '{}', '')`,
    `insert into sirene.establishment (siret, role, signs, address, postcode, commune, diffusion, edition_id, words)
      values ('${drac}', 'head', '{}', '1 RUE D ESSAI', '38500', 'VOIRON', 'full', '${edition}', '')`,
  ])
    await sqlOn(world, statement);
}

/** Saves a draft under the second version, follows the third, and files. Answers the application's address. */
async function applies(world: World, lea: Visitor, manager: Visitor): Promise<string> {
  const redraws = (page: SeenPage, redraw: string, typed: Record<string, string> = {}): Promise<SeenPage> => {
    const { act: _, ...held } = page.form(draftWords.save).fields;
    return lea.post(form, { ...held, ...typed, redraw });
  };
  let page = await lea.get(form);
  assert.equal(isShown(page, '18'), false);
  page = await redraws(page, 'add 20', { siret: drac, reply14: '60', reply15: 'c16', 'reply20.1.21': 'Léa' });
  assert.deepEqual([page.status, isShown(page, '18')], [200, true]);
  page.shows('Moins de 50 salariés.', fillingWords.prefilled);
  assert.partialDeepStrictEqual(page.form(draftWords.save).fields, {
    beneficiary: 'Ondine',
    territory: 'VOIRON',
    reply19: '1 RUE D ESSAI, 38500 VOIRON',
  });
  page = await redraws(await redraws(page, 'add 20', { 'reply20.2.21': 'Erreur' }), 'remove 20 2');
  page = await lea.send((await redraws(page, 'add 22 costs')).form(draftWords.save), {
    ...request,
    attests: false,
    track: '0',
    reply15: 'c17',
    reply18: 'Texte masqué',
    'reply20.3.21': 'Sam',
    'reply22.costs.l23': '399 000',
    'reply22.costs.cost1.label': 'Stand',
    'reply22.costs.cost1': '1 000',
    'reply22.resources.l24': '399 999,99',
  });
  page.shows(
    draftWords.saved,
    'Moins de 50 salariés.',
    filled(answerRefusals.COSTS_OVER_RESOURCES, { amount: 1n }),
  );
  for (const path of [call, editor, '/financements/dossiers', '/journal'])
    assert.doesNotMatch((await manager.get(path)).body, /Texte masqué|Capteurs/);

  await edits(manager, 'question=19', { type: 'day', prefill: '', required: false });
  await manager.post(editor, { act: 'remove', key: '1' });
  await publishes(manager);
  page = await lea.get(form);
  page.shows(
    fillingWords.hasChanged,
    fillingWords.changed,
    '1 RUE D ESSAI',
    fillingWords.removedQuestions,
    'Les ports.',
  );
  page = await lea.send(page.form(callWords.apply), { attests: true });
  assert.deepEqual(
    Object.keys(page.refusals({ ...answerRefusals, RULE: { fr: 'Moins de 50 salariés.', en: '' } })),
    ['eligibility.26', 'reply22', 'reply25'],
  );
  await lea.send(page.form(attachmentWords.attach), {
    reply14: '12',
    'reply22.resources.l24': '400 000',
    'attachment.25': pdf('devis.pdf'),
  });
  assert.partialDeepStrictEqual(await storedRow(world, 'funding.draft'), {
    fields: { reply18: 'Texte masqué', 'former.1': 'Qui sont vos clients ?\nLes ports.' },
  });
  return (await lea.send((await lea.get(form)).form(callWords.apply), { attests: true })).path;
}

onEmpty(
  'a questionnaire is prepared, answered across versions, read, copied and corrected',
  async (world) => {
    const { manager, person } = await openCall(world, { 'track-2-name': 'Petits', 'track-2-max': '50 000' });
    await knowsDrac(world);
    await prepares(manager, await person('Basile', ['fund_manager', 'fund']));
    const lea = await signUp(world, 'lea@ondine.invalid');
    for (const path of [call, form]) (await lea.get(path)).lacks('Effectif');
    assert.equal((await lea.get(editor)).status, 403);
    await publishes(manager);
    const path = await applies(world, lea, manager);
    assert.deepEqual((await storedRow(world, 'funding.application'))['replies'], {
      14: '12',
      15: 'c17',
      20: {
        rows: [
          { key: '1', cells: { 21: 'Léa' } },
          { key: '3', cells: { 21: 'Sam' } },
        ],
      },
      22: {
        costs: [
          { key: 'l23', label: null, cents: '39900000' },
          { key: 'cost1', label: 'Stand', cents: '100000' },
        ],
        resources: [{ key: 'l24', label: null, cents: '40000000' }],
      },
    });

    // Correcting the call keeps its questions.
    await fills(manager, `${call}/modification`, { reason: 'Prolongé', closesOn: '2026-12-15' });
    (await world.visitor().get(call)).shows('Qui sont vos clients', 'Effectif');
    const reworded = await edits(manager, 'question=14', { labelFr: 'Salariés' });
    const [follows = ''] = Object.keys(reworded.refusals(followRefusals));
    const asNew = await manager.send(reworded.form(editorWords.save));
    assert.equal(asNew.status, 422, 'an eligibility rule tests the former question');
    await manager.send(asNew.form(editorWords.save), { [follows]: 'yes' });
    await manager.send((await manager.get(`${editor}?vue=publication`)).form(editorWords.discardNow));
    const read = await manager.get(path);
    read.shows('Effectif', 'Stand', 'devis.pdf');
    read.lacks('Texte masqué');
    assert.match(
      await (await manager.raw('/financements/dossiers.csv')).text(),
      /Effectif,Exportez-vous.*,12,Non,/s,
    );

    const terms = (amount: string): Promise<SeenPage> =>
      fills(manager, `${path}/proposition`, {
        met0: 'yes',
        'tranche-1-amount': amount,
        'tranche-1-day': '2027-01-15',
        'tranche-1-condition': 'Lancement',
        finalReportOn: '2027-06-30',
      });
    await terms('200 000');
    await manager.post(`${path}/echanges`, { reason: 'incorrect', said: 'Le volet' });
    let correction = await lea.get(`${path}/correction`);
    correction = await lea.send(correction.form(documentWords.attach), {
      slot: 'document-q25',
      files: pdf('signe.pdf'),
    });
    correction = await lea.send(correction.form(exchangeWords.sendCorrection), { track: '1' });
    assert.deepEqual(correction.refusals(exchangeRefusals), { asked: 'OVER_CAP' });
    const changes = { asked: '40 000', siret: '00000002600013', reply14: '13' };
    (await lea.send(correction.form(exchangeWords.sendCorrection), changes)).shows(
      exchangeWords.termsLapsed,
      'Petits',
      '13',
    );
    const units = async (siren: string): Promise<number> =>
      (await applicationsOfUnits(world.ctx, [siren])).length;
    assert.deepEqual([await units('000000018'), await units('000000026')], [0, 1]);
    const awardOnFirstTerms = `insert into funding.decision (application_id, outcome, envelope_id, proposal_id, act, reasons, on_day, at)
    select application_id, 'awarded', (select id from funding.envelope), id, 'Acte', '', on_day, at from funding.proposal`;
    await assert.rejects(runSealed(world.ctx, awardOnFirstTerms), /TERMS_LAPSED/);
    assert.equal((await terms('40 000,01')).status, 422);
    await terms('40 000');
    await fills(manager, `${path}/attribution`, { act: 'Décision 1', reasons: 'Bon projet.' });
    assert.partialDeepStrictEqual(await storedRow(world, 'funding.proposal', { version: 2 }), {
      asked_cents: 4_000_000n,
    });
    assert.equal((await storedRows(world, 'funding.decision')).length, 1);
    (await world.visitor().get(path)).lacks('Effectif', 'Stand', 'devis.pdf');
    const answersFor = async (client: ApiClient): Promise<unknown> =>
      (await client.done('GET', `/applications/${path.split('/').at(-1)}`)).answers;
    assert.equal(await answersFor(new ApiClient(world)), null);
    assert.partialDeepStrictEqual(await answersFor(await apiAs(world, 'bruno@cap.invalid')), [
      { key: '14', value: 13 },
    ]);
    if (canReadPdf()) {
      const receipt = await pdfText(
        new Uint8Array(await (await lea.raw(`${path}/recepisse.pdf`)).arrayBuffer()),
      );
      assert.match(receipt, /200\s?000.*devis\.pdf.*Effectif\s+12\s.*Stand/s);
      assert.doesNotMatch(receipt, /signe\.pdf/);
    }

    const next = {
      titleFr: 'Amorçage 2027',
      purpose: 'project',
      grant: 'yes',
      'check-1-textFr': 'Jeune',
      'track-1-name': 'Tous',
    };
    const nextEditor = `${(await fills(manager, '/financements/enveloppes/fonds/appel', next)).path}/questionnaire`;
    (await manager.send((await manager.get(nextEditor)).form(editorWords.copyNow))).shows(
      'Pays visés',
      'Moins de 50 salariés.',
    );
    assert.equal((await manager.get('/journal/verification?format=json')).status, 200);
  },
);
