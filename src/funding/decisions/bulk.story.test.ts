import assert from 'node:assert/strict';
import { templatesPath } from '#intake/public.ts';
import { anotherFile, events, fileOf, fills, says } from '../../../test/harness/funding-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { story } from '../../../test/harness/world.ts';
import { fileCrowd } from '../../../test/ledger/crowd.ts';
import { bulkTitles } from '../applications/messages.ts';
import { applicationsById } from '../applications/queries.ts';
import { unansweredWords } from '../applications/unanswered.component.tsx';
import { verifyBooks } from '../audit/verification.queries.ts';
import { rehearsalIbans } from '../example/example.ts';
import { stateOf } from '../model/application-state.rules.ts';
import { bulkPaths } from '../model/paths.rules.ts';
import { bulkRefusals, templateWords, bulkWords as w } from './messages.ts';

const decision = { act: 'Délibération 12', reasons: 'Le projet répond à l’appel.' };
const repayment = { interestRate: '0 %', repaidBy: '2033-12-31', repayment: 'En une fois' };
const terms = { dueOn: '30/06/2027', condition: 'Bilan remis', finalReportOn: '2027-12-31', eligible: 'yes' };
const idOf = (path: string) => path.split('/').at(-1) ?? '';
const ticked = (...paths: string[]) => paths.map((one) => `ligne=${idOf(one)}`).join('&');

story(
  '500 filtered applications are awarded in one action, and each failed row gives its cause',
  async (world) => {
    const ids = await fileCrowd(world.ctx, 498, { euros: 100, call: events });
    const sameUnit = await fileCrowd(world.ctx, 2, {
      euros: 100,
      call: events,
      siret: '00000090100000',
      declared: 299_930,
    });
    const manager = await world.enter('mandate/fund-manager');
    const list = await manager.get('/financements/dossiers?q=Foule');
    const { action, fields } = list.form(bulkTitles.award.fr);
    const form = await manager.get(`${action}?${new URLSearchParams({ ...fields, selection: 'tout' })}`);
    says(form, 200, w.selected.fr(500));
    const typed = { ...form.form(w.preview.fr).fields, ...decision, ...terms, ...repayment, rate: '50' };
    const preview = await manager.post(action, {
      ...typed,
      [`amount-${ids[0]}`]: '80',
      [`amount-${ids[1]}`]: '101',
    });
    says(
      preview,
      200,
      w.ready.fr(498),
      '24 930 €',
      w.blocked.fr(2),
      '300 030 €',
      'dépasse le montant demandé',
      'vous est attribuée',
    );
    assert.deepEqual(await sqlOn(world, 'select from funding.decision where act = $1', [decision.act]), []);

    const [late = ''] = await fileCrowd(world.ctx, 1, { call: events });
    says(await fills(manager, `/financements/dossiers/${ids[2]}/refus`, decision), 200, 'Refusé');
    const confirmed = preview.form(w.confirmAward.fr).fields;
    const result = await manager.post(action, confirmed);
    says(
      result,
      200,
      w.award.fr(497),
      w.failed.fr(3),
      'déjà été refusée',
      'dépasse le montant demandé',
      '300 030 €',
    );
    const again = await manager.get(`${action}?${new URLSearchParams({ ...fields, selection: 'tout' })}`);
    says(again, 200, w.leftOut.fr(498), w.firstShown.fr(50));
    const after = await applicationsById(world.ctx, [...ids, ...sameUnit, late]);
    const undecided = after.filter((one) => !one.decision);
    assert.deepEqual(
      undecided.map((one) => [stateOf(one), one.entries.length]),
      [1, 2, 3].map(() => ['filed', 0]),
    );
    assert.equal(after.find((one) => one.id === ids[0])?.proposal?.cents, 8000n);
    assert.equal(after.find((one) => one.id === ids[3])?.proposal?.cents, 5000n);
    const issued = 'select from funding.document join funding.decision using (application_id) where act = $1';
    assert.equal((await sqlOn(world, issued, [decision.act])).length, 497 * 2 + 1);
    assert.equal((await verifyBooks(world.ctx)).intact, true);
    assert.equal((await (await world.enter('mandate/operator')).get(result.path)).status, 403);
  },
);

story(
  'a new amount keeps the schedule, needs the committee where the call does, and is previewed first',
  async (world) => {
    const file = await anotherFile(world, { until: 'proposed', tranches: [4000, 8000] });
    const manager = await world.enter('mandate/fund-manager');
    const address = `${bulkPaths.award}?${ticked(file, fileOf('filed'), fileOf('loan'))}`;
    says(await manager.get(bulkPaths.award), 200, 'Aucun dossier de cette sélection');
    says(
      await fills(manager, address, { rate: '120', reasons: 'À garder' }),
      422,
      'Taux appliqué',
      'À garder',
    );
    says(await manager.get(address), 200, w.leftOut.fr(1), 'déjà été attribuée');
    const usual = await fills(manager, address, decision);
    says(usual, 200, 'Total : 12 000 €', 'n’a pas approuvé ces conditions');
    const changed = await manager.submit(usual, w.confirmAward.fr, { [w.rate.fr]: '75' });
    says(changed, 200, w.changed.fr, 'Total : 9 000 €');
    const result = await manager.submit(changed, w.confirmAward.fr);
    says(result, 200, w.award.fr(1), w.failed.fr(1));
    assert.equal((await manager.submit(changed, w.confirmAward.fr)).path, result.path);
    const [award] = await applicationsById(world.ctx, [idOf(file)]);
    assert.deepEqual(
      award?.entries.map((one) => one.cents),
      [300_000n, 600_000n],
    );
    says(await manager.post(`${file}/refus`, decision), 422, 'déjà été attribuée');

    const bare = await anotherFile(world, { key: 'bare', by: 2, until: 'filed', title: 'Un prototype' });
    says(await manager.get(`${bare}/proposition`), 200, 'Pour verser une avance');
    const one = `${bulkPaths.award}?${ticked(bare)}`;
    assert.ok(!(await manager.get(one)).text.includes(unansweredWords.unanswered.fr));
    says(await fills(manager, `${bare}/echanges`, { reason: 'missing', said: 'Votre Kbis.' }), 200);
    says(
      await fills(manager, one, { ...decision, ...terms, advance: '100' }),
      422,
      bulkRefusals.ADVANCE_WHOLE.fr,
    );
    const preview = await fills(manager, one, { ...decision, ...terms, advance: '30' });
    says(preview, 200, w.ready.fr(1), unansweredWords.unanswered.fr);
    says(await manager.submit(preview, w.confirmAward.fr), 200, w.award.fr(1));
    const [advanced] = await applicationsById(world.ctx, [idOf(bare)]);
    assert.deepEqual(
      advanced?.proposal?.tranches.map(({ cents, condition }) => [cents, condition]),
      [
        [360_000n, w.advance.fr],
        [840_000n, terms.condition],
      ],
    );
    const holder = await world.enter('mandate/beneficiary-2');
    says(await holder.get('/mon-espace'), 200, 'Aide attribuée : Un prototype');
    await fills(holder, `${bare}/convention`, { iban: rehearsalIbans[2], attests: 'yes' }, 'convention.pdf');
    says(await manager.get(bare), 200, 'Liquidé 0 €');
    says(await fills(manager, `${bare}/controle`, { outcome: 'accepted' }), 200, 'Liquidé 3 600 €');
  },
);

story('refusals use a saved template, whose later edits leave the letters as they were', async (world) => {
  const [first, second] = [
    await anotherFile(world, { until: 'filed' }),
    await anotherFile(world, { until: 'proposed', key: 'second', title: 'Un autre salon' }),
  ];
  const manager = await world.enter('mandate/fund-manager');
  const template = {
    title: 'Budget épuisé',
    body: 'Bonjour {beneficiaire}, « {projet} » <b>est</b> écarté.',
  };
  const adding = `${templatesPath}/refus`;
  says(await fills(manager, adding, { ...template, body: '{montant}' }), 422, 'Champ inconnu : {montant}');
  const saved = await fills(manager, adding, template);
  says(await fills(manager, adding, template), 422, 'porte déjà ce nom');
  const path = saved.root.querySelector('main tbody a')?.getAttribute('href') ?? '';
  const preview = await fills(manager, `${bulkPaths.refusal}?${ticked(first, second)}`, {
    ...decision,
    template: idOf(path),
    [`reasons-${idOf(second)}`]: 'Hors délai.',
  });
  says(preview, 200, '<b>est</b> écarté', 'R421-1');
  says(await manager.submit(preview, w.confirmRefusal.fr), 200, w.refusal.fr(2));
  says(await fills(manager, path, { body: 'Autre texte.' }), 200, templateWords.saved.fr);
  says(
    await manager.submit(await manager.get(path), templateWords.confirmDelete.fr),
    200,
    templateWords.none.fr,
  );
  says(await fills(manager, `${templatesPath}/attribution`, { title: 'Lauréats' }), 200, 'Lauréats');

  says(await (await world.enter('mandate/beneficiary-1')).get(second), 200, 'Lettre de refus', 'Hors délai.');
  const home = async (who: string) => (await (await world.enter(who)).get('/mon-espace')).text;
  assert.match(await home('mandate/beneficiary-1'), /Demande refusée : Un autre salon/);
  assert.doesNotMatch(await home('mandate/beneficiary-2'), /Un autre salon/);
  const stored = await sqlOn(world, 'select content from funding.document where application_id = $1', [
    idOf(second),
  ]);
  assert.match(JSON.stringify(stored), /« Un autre salon » <b>est<\/b> écarté.*Hors délai/);
  const mails = await sqlOn(world, 'select from people.outbox_message where body like $1', [
    `%Hors délai%${second}%`,
  ]);
  assert.ok(mails.length > 0);
});
