import assert from 'node:assert/strict';
import { linkTo } from '../../test/harness/bank-steps.ts';
import { sqlOn } from '../../test/harness/other-file.ts';
import { addCohort } from '../../test/harness/stored-cohort.ts';
import { story, type World } from '../../test/harness/world.ts';

function addRound(
  world: World,
  slug: string,
  date: string,
  euros: number | null,
  confidential = false,
): Promise<unknown> {
  return sqlOn(
    world,
    `insert into register.company_fact (id, actor_id, type, date, cents, currency, euro_cents, separate, confidential, source_id, mark, read_on, entered_at)
     select gen_random_uuid(), id, 'round', $2, $3::bigint, $4, $3::bigint, false, $5, source_id, 'S', '2026-11-01', now()
     from register.actor where slug = $1`,
    [slug, date, euros && euros * 100, euros && 'EUR', confidential],
  );
}

story('a mission and the press kit pick their companies from a published cohort', async (world) => {
  await addCohort(world, ['asygn', 'docea-power', 'waga-energy']);
  await addRound(world, 'asygn', '2019', 2_000_000);
  await addRound(world, 'asygn', '2022', 7_777_777, true);
  const office = await world.enter('mandate/programme-office');
  const mission = '/international/missions/las-vegas-repetition';
  const form = await office.get(linkTo(await office.get(`${mission}/ajout`), 'Promotion d’essai'));
  assert.match((await office.submit(form, 'Ajouter à la délégation')).text, /Cochez au moins une entreprise/);
  const outsider = await office.post(form.path, { 'actor-minalogic': 'yes' });
  assert.equal(outsider.status, 422);
  const joined = await office.post(form.path, { 'actor-asygn': 'yes', 'actor-waga-energy': 'yes' });
  const lines = joined.root.querySelectorAll('[aria-labelledby=delegation] > p').map((one) => one.text);
  assert.equal(lines.filter((line) => /^Promotion d’essai.* · 2\s/.test(line)).length, 1);
  const left = (await office.get(form.path)).root.querySelectorAll('input[type=checkbox]');
  assert.deepEqual(
    left.map((one) => one.getAttribute('name')),
    ['actor-docea-power'],
  );
  const visitor = world.visitor();
  assert.match(
    (await visitor.get(`/en${mission}/presse`)).text,
    /Cohorts Trial cohort Funds raised €2,000,000 \(2019\)/,
  );

  const whole = await visitor.get(linkTo(await visitor.get('/international/presse'), 'Promotion d’essai'));
  assert.match(whole.text, /3 sur les 3 de ce palmarès/);
  assert.doesNotMatch(whole.text, /777 777|2019–2022/);
  const picked = await visitor.get(`${whole.path}&entreprise=asygn&entreprise=minalogic`);
  assert.deepEqual(picked.text.match(/(?<=acteurs\/)[a-z-]+/g), ['asygn']);
  const pdf = linkTo(picked, 'Download in English');
  assert.match(pdf, /cohorte=essai&entreprise=asygn/);
  assert.match((await visitor.get(pdf)).body, /^%PDF/);
  assert.equal((await visitor.get('/international/presse?cohorte=aucune')).status, 404);
});

story('an accelerator’s page shows its awards beside the public facts of its companies', async (world) => {
  // Signed in, since a visitor's page is kept until the journal moves.
  const reader = await world.enter('mandate/territory-lead');
  const read = async (slug: string): Promise<string> =>
    (await reader.get(`/en/acteurs/${slug}`)).text.match(/Public money and companies.*?Links with/)?.[0] ??
    '';
  assert.equal(await read('minalogic'), '');
  assert.match(await read('petale'), /received: not known.*Companies supported: not known/);
  assert.match(
    await read('grain-incubateur'),
    /no awards for this SIREN.*Funds raised: not known; the amount is known for 0 of 2/,
  );

  await addCohort(world, ['asygn']);
  await addRound(world, 'asygn', '2015', 500_000);
  await addRound(world, 'asygn', '2019', null);
  const before = await read('grain-incubateur');
  assert.match(
    before,
    /at least €500,000 \(2015–2019\); the amount is known for 1 of 2\. Selected for a published cohort: 1\./,
  );
  assert.match(before, /do not prove that the companies’ results.*Joined: 2008 .*Trial cohort/);
  await addRound(world, 'docea-power', '2012', 7_777_777, true);
  assert.equal(await read('grain-incubateur'), before);

  await sqlOn(world, `update register.actor set siren = '000000117' where slug = 'grain-incubateur'`);
  const paid = await read('grain-incubateur');
  assert.match(paid, /no awards for this SIREN.*Test: fictitious awards/);
  assert.match(paid, /Un programme pour le matériel Equity, .* €400,000 €250,000/);
});
