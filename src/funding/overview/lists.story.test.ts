import assert from 'node:assert/strict';
import { anotherFile } from '../../../test/harness/funding-steps.ts';
import {
  exported,
  mailedTo,
  openMail,
  rowNames,
  sendMail,
  sortLink,
} from '../../../test/harness/list-steps.ts';
import { story } from '../../../test/harness/world.ts';
import { fileCrowd, readyTo } from '../../../test/ledger/crowd.ts';

const applications = '/financements/dossiers';
const awards = '/financements/aides';
const payments = '/financements/paiements';

story('applications and awards are searched, filtered, sorted and exported', async (world) => {
  await anotherFile(world, { until: 'proposed', title: 'Œuvre à Séoul' });
  const operator = await world.enter('mandate/operator');
  assert.deepEqual(rowNames(await operator.get(`${applications}?q=SEOUL+oeuvre`)), ['Œuvre à Séoul']);
  const proposed = await exported(operator, await operator.get(`${applications}?etat=proposed`));
  assert.deepEqual(
    proposed.map((row) => row['Projet']),
    ['Œuvre à Séoul'],
  );
  assert.equal(proposed[0]?.['Décision le'], '');

  const all = await operator.get(awards);
  assert.ok(!rowNames(all).includes('Œuvre à Séoul'));
  const largest = await operator.get(sortLink(await operator.get(sortLink(all, 'Engagé')), 'Engagé'));
  const rows = await exported(operator, largest);
  assert.deepEqual(
    rows.map((row) => row['Projet']),
    rowNames(largest),
  );
  const amounts = rows.map((row) => Number(row['Engagé']));
  assert.deepEqual(
    amounts,
    amounts.toSorted((a, b) => b - a),
  );
  const between = await exported(
    operator,
    await operator.get(`${awards}?engage-min=180+000&engage-max=400000&tri=engage`),
  );
  assert.deepEqual(
    between.map((row) => Number(row['Engagé'])),
    amounts.filter((one) => one >= 180_000 && one <= 400_000).toReversed(),
  );
  assert.ok(between.length >= 2);

  assert.match((await operator.get(`${awards}?engage-min=beaucoup`)).text, /Saisissez un montant en euros/);
  assert.equal((await operator.get(`${awards}.xlsx?engage-min=beaucoup`)).status, 400);
  assert.match((await operator.get(`${awards}?decision-min=31/12/2099`)).text, /Aucun résultat/);
});

story('an applicant exports their own applications only, and an auditor writes to nobody', async (world) => {
  const applicant = await world.enter('mandate/beneficiary-1');
  const own = await applicant.get(applications);
  const rows = await exported(applicant, own);
  assert.deepEqual(rows.map((row) => row['Projet']).sort(), rowNames(own).sort());
  assert.equal(new Set(rows.map((row) => row['SIRET'])).size, 1);
  assert.equal((await applicant.get(`${payments}.csv`)).status, 403);
  for (const reader of [applicant, await world.enter('mandate/auditor')])
    for (const path of [applications, awards, payments]) {
      assert.doesNotMatch((await reader.get(path)).withStatus(200, 403).text, /Écrire à la sélection/);
      assert.equal((await reader.get(`${path}/selection/courriel?selection=tout`)).status, 403);
    }
});

story('payments are exported whole, with their amounts and states', async (world) => {
  const ctx = { ...world.ctx, author: { kind: 'system', id: 'example', mandateId: null } } as const;
  await readyTo(ctx, 'order', await fileCrowd(ctx, 27));
  const operator = await world.enter('mandate/operator');
  const page = await operator.get(`${payments}?livres=repetition&q=foule&etat=payable`);
  assert.equal(rowNames(page).length, 25);
  const rows = await exported(operator, page);
  assert.equal(rows.length, 27);
  assert.deepEqual([...new Set(rows.map((row) => `${row['Montant']} ${row['État']}`))], ['10 À payer']);
  const paid = await exported(operator, await operator.get(`${payments}?etat=paid&tri=-depuis`));
  const days = paid.map((row) => row['Depuis le'] ?? '');
  assert.match(days[0] ?? '', /^\d{4}-\d\d-\d\d$/);
  assert.deepEqual(days, days.toSorted().toReversed());
});

story('a manager writes to the beneficiaries from each list, once an address', async (world) => {
  const manager = await world.enter('mandate/fund-manager');
  for (const path of [applications, awards, payments]) {
    const form = await openMail(manager, await manager.get(path), 'tout');
    // The preview is signed with the writer's own address.
    assert.doesNotMatch(form.text.replace(/écrivez à \S+/, ''), /@/);
    assert.equal((await sendMail(manager, form, path)).status, 200);
    const addresses = await mailedTo(world, path);
    assert.ok(addresses.length > 0, path);
    assert.equal(new Set(addresses).size, addresses.length);
    assert.match(form.text, new RegExp(`${addresses.length} destinataire`));
  }
});

story('the awards list is the current tab of the menu for everybody who may read it', async (world) => {
  for (const who of ['operator', 'fund-manager', 'programme-office', 'beneficiary-1']) {
    const { root } = await (await world.enter(`mandate/${who}`)).get(awards);
    const current = root
      .querySelectorAll('.shell-tabs a[aria-current]')
      .map((one) => one.getAttribute('href'));
    assert.ok(
      current.some((href) => href?.endsWith(awards)),
      `${who}: ${current}`,
    );
    assert.ok(!current.some((href) => href?.endsWith('/financements')), who);
  }
});
