// The money rules of two real calls. The companies are fictitious.
// Bourse French Tech: asteryos.com/base-de-connaissances/bourse-french-tech/
// i-Lab: les-aides.fr/aide/Uk_f/bpifrance/concours-d-innovation-i-lab.html

import assert from 'node:assert/strict';
import { editorWords } from '#kit/questionnaire/editor/messages.ts';
import { answerRefusals } from '#kit/questionnaire/messages.ts';
import { issuedBytes } from '#people/documents/actions.ts';
import { call, form, openCall, request } from '../../../test/harness/applying-steps.ts';
import { acceptsCopy, fills, says } from '../../../test/harness/funding-steps.ts';
import { applicant } from '../../../test/harness/grant-jury-steps.ts';
import { exported } from '../../../test/harness/list-steps.ts';
import { pdfText } from '../../../test/harness/pdf-text.ts';
import type { Answers } from '../../../test/harness/seen-form.ts';
import { storedRow, storedRows } from '../../../test/harness/stored.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onEmpty, type World } from '../../../test/harness/world.ts';
import { documentWords } from '../agreements/documents.messages.ts';
import { awardDocument, documentsOf } from '../agreements/queries.ts';
import { stepWords } from '../applications/messages.ts';
import { applicationsById } from '../applications/queries.ts';
import { callWords } from '../calls/messages.ts';
import { scheduleWords } from '../calls/schedule.messages.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { rehearsalIbans } from '../example/example.ts';
import { findCall } from '../ledger/envelopes.queries.ts';
import { awardTotals, tranchesNow } from '../model/application-state.rules.ts';

const editor = `${call}/questionnaire`;
const ineligible = { fr: 'Vous n’êtes pas éligible.', en: 'Vous n’êtes pas éligible.' };
const refusals = { ...fundingRefusals, ...answerRefusals, INELIGIBLE: ineligible };

/** Saves each form of the editor, then publishes. */
async function prepares(manager: Visitor, edits: readonly (readonly [string, Answers])[]): Promise<void> {
  for (const [query, answers] of edits)
    says(await manager.send((await manager.get(`${editor}?${query}`)).form(editorWords.save), answers), 200);
  says(await manager.send((await manager.get(`${editor}?vue=publication`)).form(editorWords.publish)), 200);
}

const rule = (test1: string, value1: string) =>
  ['regle=', { test1, value1, messageFr: ineligible.fr }] as const;

async function filedAs(world: World) {
  const id = String((await storedRow(world, 'funding.application'))['id']);
  return {
    id,
    file: `/financements/dossiers/${id}`,
    read: async () => (await applicationsById(world.ctx, [id]))[0],
  };
}

/** Own costs, external costs, the grant and the company's own funds. */
function bourse(own: number, external: number, grant: number, asked = grant): Record<string, string> {
  return {
    ...request,
    reply13: '12',
    reply14: '2025-11-24',
    cost: `${own + external}`,
    asked: `${asked}`,
    'reply15.costs.l16': `${own}`,
    'reply15.costs.l17': `${external}`,
    'reply15.resources.l19': `${grant}`,
    'reply15.resources.l18': `${own + external - grant}`,
  };
}

onEmpty(
  'Bourse French Tech refuses what its rules exclude, and pays a reduced award at its own rate',
  async (world) => {
    // A minute before midnight in Paris.
    world.at('2026-11-23T22:59:00Z');
    const { manager } = await openCall(world, {
      costShareMax: '70',
      paymentRate: 'own',
      'track-1-max': '30 000',
      'schedule-1-basis': 'signature',
      'schedule-1-share': '70',
      'schedule-2-basis': 'final',
      'schedule-2-months': '12',
    });
    const lines = { costs: 'Frais propres\nFrais externes', resources: 'Fonds propres' };
    await prepares(manager, [
      ['ajout=question', { labelFr: 'Effectif', type: 'integer' }], // 13
      ['ajout=question', { labelFr: 'Date de création', type: 'day', prefill: 'siret createdOn' }], // 14
      ['ajout=budget', { labelFr: 'Budget', ...lines, checks: ['balanced', 'cost'] }], // 15, l16 to l18; l19 is the grant
      ['question=15', { 'cap1.line': 'l16', 'cap1.amount': '8 000', 'cap1.share': '50', 'cap1.of': ['l17'] }],
      rule('13 >=', '50'), // 20
      rule('14 age>=', '12'), // 21
      ['ajout=question', { labelFr: 'Description du projet', required: false }],
    ]);
    (await world.visitor().get(call)).shows(
      callWords.budgetRules,
      '8 000 €',
      '12 mois',
      scheduleWords.ownRate,
    );

    const lea = await applicant(world, 1);
    const sound = bourse(8000, 35_000, 30_000);
    for (const [fields, expected] of [
      [bourse(8000, 35_000, 25_000, 30_000), { 'reply15.resources.l19': 'LINE_NOT_ASKED' }],
      [bourse(8001, 35_000, 30_000), { 'reply15.costs.l16': 'LINE_OVER_CAP' }],
      [bourse(5001, 10_000, 10_000), { 'reply15.costs.l16': 'LINE_OVER_CAP' }],
      [bourse(8000, 40_000, 30_001), { asked: 'OVER_CAP' }],
      [bourse(5000, 10_000, 10_501), { cost: 'OVER_COST_SHARE' }],
      [{ ...sound, reply13: '50' }, { 'eligibility.20': 'INELIGIBLE' }],
      [{ ...sound, reply14: '2025-11-23' }, { 'eligibility.21': 'INELIGIBLE' }],
    ] as const)
      assert.deepEqual((await fills(lea, form, fields)).refusals(refusals), expected);
    assert.deepEqual(await storedRows(world, 'funding.application'), []);
    says(await fills(lea, form, sound), 200);
    const { id, file, read } = await filedAs(world);

    // The company is one year old now. A correction keeps the day of filing, and is held to the same rules.
    world.at('2026-11-23T23:01:00Z');
    const lowered = await fills(lea, `${file}/correction`, { asked: '29 000' });
    assert.deepEqual(lowered.refusals(refusals), { 'reply15.resources.l19': 'LINE_NOT_ASKED' });
    says(await fills(lea, `${file}/correction`, { reply13: '13' }), 200);

    says(await fills(manager, `${file}/proposition`, { met0: 'yes', total: '24 000' }), 200);
    says(await fills(manager, `${file}/attribution`, { act: 'Décision 1', reasons: 'Bon projet.' }), 200);
    const tranches = tranchesNow(await read()).map((one) => one.cents);
    assert.deepEqual(tranches, [1_680_000n, 720_000n]);
    const party = {
      beneficiaryAddress: '1 rue d’Essai, Brest',
      beneficiaryRepresentative: 'Léa Fictive',
      beneficiaryCapacity: 'Présidente',
    };
    says(await fills(lea, `${file}/parties`, party), 200);
    const agreements = (await documentsOf(world.ctx, id)).filter((one) => one.kind === 'agreement');
    assert.equal(agreements.length, 2);
    const squeezed = (text: string): string => text.replace(/\s/g, '');
    const text = squeezed(
      pdfText(
        await issuedBytes(world.ctx, awardDocument, { record: agreements[1]?.id ?? '', format: 'pdf' }),
      ),
    );
    assert.match(text, /LéaFictive.*24000€÷43000€.*Annexe.*Fraisexternes.*35000€.*Fondspropres.*13000€/);
    assert.equal(text.split(squeezed(documentWords.forBeneficiary.fr)).length, 2);

    for (const list of ['/financements/dossiers', '/financements/aides']) {
      const [row = {}] = await exported(manager, await manager.get(list), 'csv');
      assert.deepEqual(Object.values(row).slice(-7, -2), [
        '24000',
        '43000',
        request.description,
        'Porteur 1',
        'societe-1@candidat.invalid',
      ]);
      // The call's own question keeps its heading.
      assert.equal(row['Description du projet'], list.endsWith('aides') ? request.description : '');
    }
    for (const path of [file, '/api/v1/awards', '/financements/exports/scdl-subventions.csv?seuil=aucun'])
      assert.doesNotMatch(
        (await world.visitor().get(path)).withStatus(200).body,
        /Porteur 1|societe-1@/,
        path,
      );

    says(
      await fills(lea, `${file}/convention`, { iban: rehearsalIbans[1], attests: 'yes' }, 'signee.pdf'),
      200,
    );
    await acceptsCopy(manager, file);
    const spent = { kind: 'final', said: 'Fait.', 'spent.15.l16': '9 000', 'spent.15.l17': '27 000' };
    says(await fills(lea, `${file}/rapport`, spent, 'factures.pdf'), 200);
    const review = { outcome: 'accepted', reasons: 'Vu.' };
    const over = await fills(manager, `${file}/examen`, review);
    assert.deepEqual(over.refusals(refusals), { 'rejected-1': 'COST_OVER_CAP' });
    over.shows(filled(fundingRefusals.COST_OVER_CAP, { amount: 100_000n, limit: 800_000n }));
    const shown = await fills(manager, `${file}/examen`, {
      ...review,
      'rejected-1': '1 000',
      'why-1': 'Plafond',
    });
    says(await manager.send(shown.form(stepWords.conclude)), 200);
    assert.partialDeepStrictEqual(awardTotals(await read()), { committed: 1_953_488n, payable: 1_953_488n });

    await fills(manager, `${call}/modification`, { reason: 'Prolongé.', closesOn: '2026-12-15' });
    assert.partialDeepStrictEqual(await findCall(world.ctx, 'amorcage'), {
      closesOn: '2026-12-15',
      rules: { ownRate: true },
    });
  },
);

onEmpty(
  'i-Lab refuses what its rules exclude, and pays a reduced award at the call’s rate',
  async (world) => {
    const { manager } = await openCall(world, {
      costShareMax: '60',
      'track-1-max': '600 000',
      de_minimis: '',
      'schedule-1-basis': 'final',
      'schedule-1-months': '36',
    });
    // A budget posted as before has no grant line.
    const budget = { act: 'item', kind: 'budget', labelFr: 'Budget', costs: 'Recherche', resources: 'Aide' };
    says(await manager.post(editor, budget), 200); // 13, l14 and l15
    await prepares(manager, [
      ['ajout=question', { labelFr: 'Durée en mois', type: 'integer' }], // 16
      rule('16 >', '36'), // 17
      rule('cost >', '1 000 000'), // 18
    ]);
    const [lea, sam] = [await applicant(world, 1), await applicant(world, 2)];
    const sound = {
      ...request,
      cost: '1 000 000',
      asked: '600 000',
      reply16: '36',
      'reply13.costs.l14': '1 000 000',
      'reply13.resources.l15': '500 000',
    };
    for (const [fields, expected] of [
      [{ reply16: '37' }, { 'eligibility.17': 'INELIGIBLE' }],
      [{ cost: '1 000 000,01' }, { 'eligibility.18': 'INELIGIBLE' }],
      [{ cost: '999 999' }, { cost: 'OVER_COST_SHARE' }],
    ] as const)
      assert.deepEqual((await fills(lea, form, { ...sound, ...fields })).refusals(refusals), expected);
    const over = await fills(lea, form, { ...sound, asked: '600 000,01' });
    assert.partialDeepStrictEqual(over.refusals(refusals), { asked: 'OVER_CAP' });
    says(await fills(lea, form, sound), 200);
    const { file, read } = await filedAs(world);

    // The next version checks the grant line. The application that was filed keeps its own.
    await prepares(manager, [['question=13', { grantLine: 'l15' }]]);
    assert.deepEqual((await fills(sam, form, sound)).refusals(refusals), {
      'reply13.resources.l15': 'LINE_NOT_ASKED',
    });
    says(await fills(lea, `${file}/correction`, { reply16: '30' }), 200);

    says(await fills(manager, `${file}/proposition`, { met0: 'yes', total: '500 000' }), 200);
    says(await fills(manager, `${file}/attribution`, { act: 'Décision 1', reasons: 'Bon projet.' }), 200);
    says(
      await fills(lea, `${file}/convention`, { iban: rehearsalIbans[1], attests: 'yes' }, 'signee.pdf'),
      200,
    );
    await acceptsCopy(manager, file);
    says(
      await fills(
        lea,
        `${file}/rapport`,
        { kind: 'final', said: 'Fait.', 'spent.13.l14': '800 000' },
        'factures.pdf',
      ),
      200,
    );
    says(await fills(manager, `${file}/examen`, { outcome: 'accepted', reasons: 'Vu.' }), 200);
    assert.equal(awardTotals(await read()).payable, 48_000_000n);
  },
);
