import assert from 'node:assert/strict';
import { unzipSync } from 'fflate';
import { record } from '#journal/record.ts';
import { juryWords } from '#jury/panels/messages.ts';
import { languages } from '#kit/base/i18n.ts';
import { exampleId } from '#kit/base/ids.ts';
import { createColumn } from '#register/actors/fields/create.actions.ts';
import { needWords } from '#register/for-companies/needs/messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { publishEvent } from '../../../../test/harness/community-steps.ts';
import { addFact } from '../../../../test/harness/fact-steps.ts';
import { fileRehearsal } from '../../../../test/harness/filed-candidature.ts';
import { anotherFile, fills } from '../../../../test/harness/funding-steps.ts';
import { criteria, promised } from '../../../../test/harness/grant-jury-steps.ts';
import { rowsIn } from '../../../../test/harness/list-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import {
  announceMission,
  applyFor,
  callDetails,
  decide,
  missionPlan,
  openPlaceCall,
} from '../../../../test/harness/place-steps.ts';
import { tablesWith } from '../../../../test/harness/tables-with.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { story, worldOn } from '../../../../test/harness/world.ts';
import { declaredFiles } from './declared.page.ts';

async function archive(lead: Visitor) {
  const response = await lead.raw('/territoire/donnees', { method: 'POST', body: new URLSearchParams() });
  assert.equal(response.status, 200);
  const files = Object.entries(unzipSync(new Uint8Array(await response.arrayBuffer())));
  const texts: Record<string, string> = {};
  for (const [name, bytes] of files)
    texts[name] = name.endsWith('.xlsx') ? (await rowsIn(bytes)).join('\n') : Buffer.from(bytes).toString();
  return texts;
}

story('a lead downloads all the data of their territory, and no other’s', async (world) => {
  const lead = await fileRehearsal(world);
  await saveForm(lead, '/acteurs/soitec/contacts/nouveau', { name: 'Zoé (fictive)' });
  await saveForm(lead, '/acteurs/soitec/notes/nouvelle', { body: 'Rappeler', dueOn: '2026-12-16' });
  const files = await archive(lead);
  const posts = await sqlOn<{ slug: string }>(world, `select slug from site.post where kind = 'news'`);
  assert.ok(posts.length > 0);
  for (const { slug } of posts) assert.ok(files['actualites.csv']?.includes(`\n${slug},published,`), slug);
  for (const name of ['chiffres-du-territoire.json', 'chronologie.json', 'site/pages.json'])
    assert.ok(JSON.parse(files[name] ?? assert.fail(name)).length > 0);
  assert.deepEqual(
    Object.keys(files).filter((name) => name.endsWith('.MISSING')),
    [],
  );
  assert.match(files['organisations.xlsx'] ?? '', /Soitec/);
  assert.match(files['contacts.xlsx'] ?? '', /Zoé/);
  assert.match(files['notes.csv'] ?? '', /soitec.*Rappeler,2026-12-16,Responsable/);
  assert.ok(String(files['faits.csv']).length > String(files['faits-publics.csv']).length);
  for (const folder of ['logos/', 'candidatures/'])
    assert.ok(
      Object.keys(files).some((name) => name.startsWith(folder)),
      folder,
    );
  assert.ok(
    JSON.parse(files['candidatures/digital-grenoble-repetition/brouillon.json'] ?? '').answers.length > 0,
  );
  assert.deepEqual(await tablesWith(world, 'territory.downloaded'), ['journal.entry']);
  const other = await archive(await territoryLead(world, 'Armor', 'lead@armor.invalid'));
  assert.doesNotMatch(JSON.stringify(other), /soitec|grenobl|fictive|Rappeler/i);
  assert.ok(!Object.keys(other).some((name) => name.startsWith('champions/')));
});

story(
  'the download has archived organisations whole, sites and champions, all named in its README',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await record(
      { ...world.ctx, author: { kind: 'system', id: 'test', mandateId: null } },
      { event: 'column.added', subject: 'register/column' },
      (tx) =>
        createColumn(
          tx,
          world.ctx,
          { label: { fr: 'Suivi', en: '' }, type: 'text' },
          { at: world.ctx.now() },
        ),
    );
    await saveForm(lead, '/acteurs/kalray/modifier', {
      col_1: 'À relancer',
      siren: '901979211',
      commune: 'Meylan',
    });
    for (const slug of ['kalray', 'soitec']) {
      await addFact(lead, slug, 'headcount', { date: '2012', value: '7654', confidential: 'yes' });
      await lead.post(`/acteurs/${slug}/chiffres/nouveau`, {
        indicator: 'emplois-salaries',
        period: '2012',
        value: '7654',
      });
      await lead.post(`/acteurs/${slug}/implantations`, { commune: 'Sète', label: 'Atelier' });
    }
    await lead.post('/acteurs/kalray/liens', { type: 'partner_of', to: 'petale' });
    for (const slug of ['kalray', 'lumivane-fictive'])
      await lead.post(`/acteurs/${slug}/archiver`, { reason: 'Partie' });
    await sqlOn(
      world,
      `insert into champions.assessment (owner_id, actor_id, criterion, answer, basis, assessed_at)
      select territory_id, id, 'innovative', true, 'Brevets', now() from register.actor where slug = 'soitec'`,
    );
    const files = await archive(lead);
    const expected = {
      'archives.xlsx': /Kalray.*Partie,kalray.*Meylan.*À relancer.*901979211/,
      'archives/faits.csv': /kalray,Kalray,901979211,headcount,2012,.*7654/,
      'archives/chiffres.csv': /kalray.*2012,7654/,
      'archives/relations.csv': /kalray.*petale|petale.*kalray/,
      'archives/logos/lumivane-fictive.png': /^.PNG/,
      'chiffres.csv': /soitec.*2012,7654/,
      'implantations.csv': /kalray,Kalray,true,,Atelier,Sète,34301.*soitec,Soitec,false,,Atelier/s,
      'champions/regles.json': /Licorne/,
      'champions/objectifs.json': /Tech Champion/,
      'champions/appreciations.csv': /soitec,Soitec,innovative,true,Brevets/,
      'champions/promotions.csv': /Champions 2026.*fictive/,
    };
    for (const [name, pattern] of Object.entries(expected)) assert.match(files[name] ?? '', pattern, name);
    const cohort = JSON.parse(
      files[Object.keys(files).find((name) => name.includes('/promotion-')) ?? ''] ?? '',
    );
    assert.deepEqual(
      [cohort.members.length, cohort.withdrawn, cohort.rules.tracks.length],
      [cohort.selected, null, 3],
    );
    for (const name of ['faits-publics.csv', 'archives/faits-publics.csv'])
      assert.doesNotMatch(files[name] ?? assert.fail(name), /,7654,/);
    for (const name of ['faits.csv', 'chiffres.csv']) assert.doesNotMatch(files[name] ?? '', /^kalray,/m);
    for (const name of ['organisations.xlsx', 'besoins.csv', 'missions.json'])
      assert.equal(files['README.txt']?.includes(name), name in files, name);
    for (const name of Object.keys(files).filter((one) => !/^(README|enquete-)/.test(one)))
      for (const lang of languages)
        assert.ok(
          declaredFiles(world.ctx.data).some(({ contents }) =>
            contents[lang].includes(name.replace(/\/.*/, '/')),
          ),
          name,
        );
  },
);

story(
  'the download has the territory’s funding documents and events, and no other applicant’s',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const manager = await world.enter('mandate/fund-manager');
    const [awarded = '', proposed = ''] = [
      await anotherFile(world, { key: 'a', title: 'Salon attribué', until: 'proposed' }),
      await anotherFile(world, { key: 'b', by: 2, title: 'Salon en attente', until: 'proposed' }),
    ];
    await fills(manager, `${awarded}/attribution`, { act: 'Décision 9', reasons: 'Bon projet.' });
    await publishEvent(lead, {});
    await sqlOn(world, 'set local session_replication_role = replica');
    await sqlOn(
      world,
      'update funding.application set organisation_id = (select organisation_id from people.mandate where id = $1) where id = any($2::uuid[])',
      [exampleId('mandate/territory-lead'), [awarded, proposed].map((one) => one.slice(-36))],
    );
    await sqlOn(world, 'set local session_replication_role = origin');
    const files = await archive(
      await worldOn(world.source, { example: true }).enter('mandate/territory-lead'),
    );
    const named = (pattern: RegExp) =>
      Object.entries(files).flatMap(([name, text]) => (pattern.test(name) ? [text] : []));
    const applications = named(/^financements\/.*demande\.json/).map((text) => JSON.parse(text));
    assert.deepEqual(applications.map((one) => [one.title, one.terms !== null]).sort(), [
      ['Salon attribué', true],
      ['Salon en attente', false],
    ]);
    assert.deepEqual(
      named(/^financements\/.*(recepisse|lettre-attribution|convention)[\d-]*\.pdf$/).map((text) =>
        text.slice(0, 4),
      ),
      Array(4).fill('%PDF'),
    );
    assert.match(files['evenements.xlsx'] ?? '', /Café des start-up/);
  },
);

story('the download has the news, needs, missions and calls as they were entered', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const needs = await lead.get('/territoire/acteurs/selection/besoins?selection=tout&q=soitec');
  await lead.send(needs.form(needWords.save), {
    kinds: ['investors'],
    audience: 'team',
    note: 'Deux millions',
    endsOn: '2027-03-01',
  });
  await lead.post('/actualites/nouvelle', { titleFr: 'Rentrée', bodyFr: 'Un "mot", deux', draft: 'yes' });
  await saveForm(lead, '/territoire/presse/modifier', {
    introFr: 'Notre territoire',
    name: 'Zoé',
    email: 'zoe@armor.invalid',
  });
  await announceMission(lead, '/territoire/missions');
  const call = await openPlaceCall(lead, '/places', { prize: 'list', places: '1' });
  const { id } = await applyFor(world, call, 1);
  await lead.post(`${call}/dossiers/${id}/notes`, { note: 'À revoir en mars' });
  const jurors = 'Noé Roux <noe@jury.invalid>';
  await lead.send((await lead.get(`/jurys${call}`)).form(juryWords.invite), { ...criteria, jurors });
  const juror = await promised(world, 'noe@jury.invalid');
  await juror.score(id, { 'score-C1': '2', 'score-C2': '4', 'reason-whole': 'Trop tôt' });
  await decide(lead, call, { [id]: 'refused' });

  const files = await archive(lead);
  const folder = call.replace('/places', 'appels');
  const expected = {
    'besoins.csv': /soitec,Soitec,investors,false,2027-03-01,Deux millions/,
    'actualites.csv': /rentree,draft,.*Rentrée,.*"Un ""mot"", deux"/,
    'presse.json': /Notre territoire.*zoe@armor.invalid/s,
    'missions.json': new RegExp(missionPlan.nameFr),
    'appels.json': new RegExp(`${callDetails.titleFr}.*Vos objectifs`, 's'),
    [`${folder}.xlsx`]: /Société 01.*Objectif 1/,
    [`${folder}/classement.xlsx`]: /Société 01.*2\.5.*\[Noé Roux\] Trop tôt/,
    [`${folder}/suivi.json`]: /refused.*Trop peu de places.*Responsable.*À revoir en mars/s,
  };
  for (const [name, pattern] of Object.entries(expected)) assert.match(files[name] ?? '', pattern, name);
});
