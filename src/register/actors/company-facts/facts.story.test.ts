import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { questionName } from '#kit/imports/questions.ts';
import { originTasks } from '#register/directory/inbox/messages.ts';
import { openLink } from '../../../../test/harness/claim-steps.ts';
import { addFact, importFacts, sendFacts } from '../../../../test/harness/fact-steps.ts';
import { confirmImport, judgeList, someSource } from '../../../../test/harness/import-steps.ts';
import { mergeProfiles, separateProfile } from '../../../../test/harness/merge-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { tableFaults } from '../../../../test/harness/table-schema.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, story, type World } from '../../../../test/harness/world.ts';
import { isDeclaration } from '../core/actor.rules.ts';
import { factTypes } from '../figures/data/fact.rules.ts';
import { readFigures } from '../figures/data/figures.queries.ts';
import { eraseClaimContacts } from '../updates/claims.actions.ts';
import { companiesWithConfidentialFacts } from './facts.queries.ts';
import { overviewWords } from './messages.ts';

const overview = '/acteurs/faits-entreprises';

async function leadWithCompanies(world: World): Promise<Visitor> {
  const lead = await world.enter('mandate/territory-lead');
  const list = 'Nom;Type\nAlpha;Start-up\nGouttelette;Start-up\nFonds Un;Investisseur\n';
  await confirmImport(lead, await judgeList(lead, list));
  return lead;
}

async function publicText(world: World, slug = 'alpha'): Promise<string> {
  return (await world.visitor().get(`/acteurs/${slug}/faits`)).text;
}

function href(page: SeenPage, part: string): string {
  const link = page.root.querySelector(`main a[href*="${part}"]`)?.getAttribute('href');
  assert.ok(link, `a link to ${part} on ${page.path}`);
  return link;
}

onPeople('the team enters a round, corrects it, makes it confidential and withdraws it', async (world) => {
  const lead = await leadWithCompanies(world);
  const choice = await lead.follow(await lead.get(overview), overviewWords.addRound);
  const matches = await lead.send(choice.form(overviewWords.find), { ajouter: 'GOUTTÉ' });
  assert.equal(matches.rows(overviewWords.chooseCompany).length, 1);
  assert.equal((await lead.follow(matches, 'Gouttelette')).form('Enregistrer').fields['type'], 'round');
  const refused = await addFact(lead, 'alpha', 'round', { date: '2030', value: '2,5', parties: 'Fonds Un' });
  assert.equal(refused.status, 422);
  assert.match(refused.text, /dans le futur.*inférieur à 1 000/);
  assert.equal(refused.form('Enregistrer').fields['parties'], 'Fonds Un');
  const types = (await lead.get(href(refused, 'type=office'))).root.querySelector('main details');
  assert.deepEqual(
    [
      types?.hasAttribute('open'),
      types?.querySelector('summary strong')?.text,
      types?.querySelectorAll('a').length,
    ],
    [false, factTypes.office.fr, Object.keys(factTypes).length],
    'the types are folded under the current one',
  );

  const round = { date: '14/03/2024', value: '2,5 M€', kind: 'seed', parties: 'fonds un ; <b>Ailleurs</b>' };
  const added = await addFact(lead, 'alpha', 'round', round);
  const shown = await world.visitor().get('/acteurs/alpha/faits');
  assert.match(
    shown.text,
    /Levée de fonds \(Amorçage\) 14 mars 2024 2 500 000 € Fonds Un, <b>Ailleurs<\/b> Annuaire/,
  );
  assert.equal(href(shown, 'fonds-un'), '/acteurs/fonds-un');
  assert.match(await publicText(world, 'fonds-un'), /Entreprises financées ou rachetées Entreprise Alpha/);

  const [form, rival] = [await lead.get(href(added, 'remplace=')), await lead.get(href(added, 'remplace='))];
  const corrected = await lead.submit(form, 'Enregistrer', { Montant: '3 M€', Confidentiel: 'yes' });
  assert.match(corrected.text, /3 000 000 € Confidentiel/);
  assert.match((await lead.submit(rival, 'Enregistrer')).text, /corrigée ou retirée entre-temps/);
  for (const slug of ['alpha', 'fonds-un'])
    assert.doesNotMatch(await publicText(world, slug), /000 €|rachetées/);
  const [alpha] = await companiesWithConfidentialFacts(world.ctx);
  assert.deepEqual(
    alpha?.facts.round.map((one) => one.euroCents),
    [300_000_000n],
  );

  const action = corrected.root.querySelector('form[action$="/retrait"]')?.getAttribute('action') ?? '';
  const other = await territoryLead(world, 'Armor', 'armor@exemple.invalid');
  assert.equal((await other.get('/acteurs/alpha/faits/gestion')).status, 404);
  assert.doesNotMatch((await other.get(overview)).text, /Alpha/);
  assert.equal((await lead.post(action.replace('alpha', 'gouttelette'), {})).status, 404);
  assert.match((await lead.post(action, {})).text, /Aucune donnée n’est enregistrée/);
});

onPeople(
  'an import is previewed, stored once and undone; a round of two merged profiles counts once',
  async (world) => {
    const lead = await leadWithCompanies(world);
    assert.match(
      (await sendFacts(lead, 'Date;Montant\n2024;5000\n')).text,
      /Dans quelle colonne se trouve « Entreprise »/,
    );
    const file = `Entreprise;Date;Montant (M€);Tour;Effectif;Couleur
Alpha;2023-03-14;60;Série B;40;bleu
Gouttelette;2023-03-14;60;Série B;;
Alpha;2022;;Série A;;
Alpha;2023;1;Subvention;;
Inconnue;2023;1;;;
`;
    const answers = { newCompanies: 'no', [questionName('column', 'couleur')]: 'ignored' };
    const preview = await sendFacts(lead, file, answers);
    assert.match(
      preview.text,
      /Colonnes non importées : F Couleur.*Nouveau 5 Erreurs 1.*6 Inconnue Aucune organisation/,
    );
    assert.match(preview.text, /2 Alpha Levée de fonds \(Série B\) 14 mars 2023 60 000 000 €/);
    assert.match(await publicText(world), /Aucune donnée/);
    const stored = await lead.submit(preview, 'Importer ces données');
    await lead.submit(preview, 'Importer ces données');
    assert.match((await lead.get(stored.path)).text, /non retirées depuis : 5\./);
    assert.match((await sendFacts(lead, file)).text, /aucune donnée nouvelle/);
    assert.match(
      await publicText(world),
      /Fonds levés au moins 60 000 000 € \(1 opération sans montant communiqué\) Subventions 1 000 000 € Effectif 40 Ancien \(2023\)/,
    );
    assert.match((await lead.get(overview)).text, /2023 120 000 000 € 1 000 000 € non connu/);

    await mergeProfiles(lead, ['alpha', 'gouttelette'], 'Alpha');
    assert.match((await lead.get(overview)).text, /Doublons à vérifier.*2023 60 000 000 € 1 000 000 €/);
    assert.match(await publicText(world), /sont en double.*au moins 60 000 000 €.*Doublon, non compté/);
    const rows = parse((await world.visitor().get(`${overview}.csv`)).body, { bom: true }) as string[][];
    const schema = JSON.parse((await world.visitor().get(`${overview}.schema.json`)).body);
    assert.deepEqual([rows.length, tableFaults(schema, rows)], [6, []]);
    await separateProfile(lead, 'gouttelette');
    assert.doesNotMatch((await lead.get(overview)).text, /Doublons à vérifier/);

    await importFacts(lead, 'Nom;Effectif 2023\nAlpha;40\n', { confidential: 'yes' });
    assert.match((await lead.submit(stored, 'Annuler tout l’import')).text, /Import annulé/);
    assert.match(await publicText(world), /Aucune donnée/);
    assert.match((await lead.get('/acteurs/alpha/faits/gestion')).text, /Effectif 40 Ancien Confidentiel/);
  },
);

onPeople(
  'a form that does not say who sees a fact publishes no accounts and nothing hidden',
  async (world) => {
    const lead = await leadWithCompanies(world);
    const path = '/acteurs/alpha/faits/nouveau';
    await lead.post(path, { type: 'turnover', date: '2025', value: '731001' });
    await lead.post(path, { type: 'round', date: '2025', value: '731002', confidential: 'yes' });
    const { id } = await storedRow(world, 'register.company_fact', { cents: 73100200n });
    await lead.post(path, { type: 'round', date: '2025', value: '731003', remplace: String(id) });
    assert.equal((await lead.post(path, { date: '2024', value: '731004' })).status, 400);
    const company = world.visitor();
    const page = await company.get(
      href(await openLink(company, 'alpha', 'direction@alpha.invalid'), '/faits'),
    );
    await company.post(page.path, { type: 'valuation', date: '2025', value: '731005' });
    assert.partialDeepStrictEqual(await storedRow(world, 'register.company_fact_request', {}), {
      proposed: { confidential: true },
    });
    await storedRow(world, 'register.company_fact', { cents: 73100100n, confidential: true });
    await storedRow(world, 'register.company_fact', { cents: 73100300n, confidential: true });
  },
);

onPeople('a company proposes and disputes facts; the dispute shows until the team answers', async (world) => {
  const lead = await leadWithCompanies(world);
  await addFact(lead, 'alpha', 'headcount', { date: '2025', value: '1500' });
  await addFact(lead, 'alpha', 'valuation', { date: '2025', value: '77 M€', confidential: 'yes' });
  const company = world.visitor();
  const page = await company.get(href(await openLink(company, 'alpha', 'direction@alpha.invalid'), '/faits'));
  assert.doesNotMatch(page.text, /77 000/);
  const dispute = await company.get(href(page, 'conteste='));
  const reason = { 'Message à l’équipe': 'Nous sommes quinze.' };
  assert.match((await company.submit(dispute, 'Envoyer la demande', reason)).text, /Modifiez une valeur/);
  await company.submit(dispute, 'Envoyer la demande', { ...reason, 'Nombre de personnes': '15' });
  const sent = await company.submit(page, 'Envoyer la demande', { Date: '2025-06', Montant: '4 M€' });
  assert.match(sent.text, /Effectif, 2025, 15 En attente Levée de fonds, juin 2025, 4 000 000 € En attente/);
  const waiting = await publicText(world);
  assert.match(waiting, /1 500 Contesté par l’entreprise/);
  assert.doesNotMatch(waiting, /quinze|4 000 000/);
  (await lead.get('/mon-espace')).shows(`${originTasks.chiffres.fr} (2)`);

  world.at('2026-12-01T09:00:00Z');
  await eraseClaimContacts(world.ctx);
  assert.equal((await company.get(page.path)).status, 410);
  const later = await world.enter('mandate/territory-lead');
  const first = await later.get(href(await later.get(overview), '/demandes/'));
  assert.match(
    first.text,
    /ne prouve donc pas.*Effectif, 2025, 1 500.*Effectif, 2025, 15.*direction@alpha.invalid/,
  );
  const rest = await later.submit(first, 'Répondre à la demande', { Réponse: 'accepted' });
  assert.match(
    (await later.submit(first, 'Répondre à la demande', { Réponse: 'accepted' })).text,
    /déjà reçu une réponse/,
  );
  const second = await later.get(href(rest, '/demandes/'));
  assert.equal((await later.submit(second, 'Répondre à la demande', { Réponse: 'refused' })).status, 422);
  await later.submit(second, 'Répondre à la demande', { Réponse: 'refused', Motif: 'Pas encore signée.' });
  const answered = await publicText(world);
  assert.match(answered, /Effectif 2025 15 Déclaration de l’acteur, Alpha/);
  assert.doesNotMatch(answered, /Contesté|1 500|4 000 000/);
  const read = [...(await readFigures(world.ctx, 'team', 'all')).values()].flatMap(({ years }) => years);
  assert.equal(read.find(({ type }) => type === 'headcount').shown[0].source[isDeclaration], true);
  assert.match((await company.get('/boite-locale')).text, /Pas encore signée/);
  assert.deepEqual(await sqlOn(world, 'select 1 from register.claim_contact'), []);
});

onPeople('figures of an indicator named « Effectif » are read as headcount', async (world) => {
  const lead = await leadWithCompanies(world);
  const indicator = (await lead.get('/acteurs/indicateurs/nouveau')).root.querySelector('main form');
  const said = { nameFr: 'Effectif', definitionFr: 'Salariés', countedFr: 'Tous', unitFr: 'personnes' };
  await lead.post(indicator?.getAttribute('action') ?? '', {
    ...someSource,
    ...said,
    measure: 'number',
    kind: 'end_of_year',
  });
  await lead.post('/acteurs/alpha/chiffres/nouveau', {
    ...someSource,
    indicator: 'effectif',
    period: '2025',
    value: '12',
  });
  assert.match(
    (await lead.get('/acteurs/alpha/faits/gestion')).text,
    /Effectif 12 \(2025\).*Corriger \(2025\)/,
  );
});

story('in the example, invented facts belong to fictitious companies founded after 2014', async ({ ctx }) => {
  const companies = await companiesWithConfidentialFacts(ctx);
  const invented = companies.filter((one) =>
    Object.values(one.facts)
      .flat()
      .some((fact) => fact.source.url === null),
  );
  assert.equal(invented.length, 8);
  for (const { name, activeFrom, facts } of invented)
    assert.ok(name.endsWith('(fictive)') && Number(activeFrom) > 2014 && facts.turnover.length === 4, name);
});
