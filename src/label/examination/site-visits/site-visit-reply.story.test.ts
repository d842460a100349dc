import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { rehearsalDesk, rehearsalFile } from '../../../../test/harness/filed-candidature.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { siteVisits, withDraft, withVisit } from '../../../../test/harness/site-visit-steps.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { story, type World } from '../../../../test/harness/world.ts';
import { workspaceWords } from '../../overview/workspace.page.ts';

const candidature = exampleId('candidature/digital-grenoble-repetition');

story(
  'the report does not close before the reply or the end of the period, to the minute (JRY-21)',
  async (world) => {
    const { page, team, ...people } = await withDraft(world);
    let { office, lead } = people;
    const close = (once: string) => office.post(`${page.path}/cloture`, { once });
    const rewritten = await office.post(`${page.path}/compte-rendu`, {
      version: '1',
      'observed-C1': 'Autre chose',
    });
    assert.match(rewritten.text, /ne peut plus être modifié.*pas été enregistré.*Autre chose/);
    assert.match(
      (await office.get(`${rehearsalDesk}/presentation`)).text,
      /Une visite sur place n’est pas terminée/,
    );
    const form = await lead.get(team);
    world.at('2026-12-18T22:59:00Z');
    office = await world.enter('mandate/programme-office');
    lead = await world.enter('mandate/territory-lead');
    assert.match((await close('a-minute-early')).text, /le délai de réponse n’est pas écoulé/);
    (await lead.get('/mon-espace')).shows(workspaceWords.visit);
    world.at('2026-12-18T23:00:00Z');
    (await lead.get('/mon-espace')).lacks(workspaceWords.visit);
    const late = await lead.submit(form, 'Envoyer la réponse', { 'Réponse générale': 'Trop tard' });
    assert.match(late.text, /Le délai de réponse est passé.*pas été enregistré.*Trop tard/);
    assert.match((await office.get(page.path)).text, /Le délai a pris fin le 18 décembre 2026, sans réponse/);
    assert.match((await close('on-the-hour')).text, /Compte rendu définitif/);
    assert.match((await close('closed-twice')).text, /Cette visite est terminée/);
    const rows = await sqlOn(
      world,
      `select 1 from label.candidature_transition where candidature_id = $1 and event = 'visit_reported'`,
      [candidature],
    );
    assert.equal(rows.length, 1);
  },
);

for (const [sentAt, lastDay] of [
  ['2026-12-20T22:59:00Z', '2027-01-04'],
  ['2026-12-20T23:00:00Z', '2027-01-05'],
])
  story(
    `the fifteen days to reply begin the day after the sending, in the site’s time zone: ${sentAt}`,
    async (world) => {
      const { page } = await withVisit(world);
      world.at(sentAt);
      const office = await world.enter('mandate/programme-office');
      const saved = await office.submit(await office.get(page.path), 'Enregistrer le compte rendu', {
        'C1.': 'Douze entreprises visitées.',
      });
      await office.submit(saved, 'Envoyer à l’équipe');
      const report = await storedRow(world, 'label.site_visit_report', {
        visit_id: page.path.split('/').at(-1),
      });
      assert.equal(report.reply_until, lastDay);
    },
  );

story('the team replies once, by its lead, with words', async (world) => {
  const { lead, team } = await withDraft(world);
  const editor = await world.enter('mandate/territory-editor');
  assert.match((await editor.get(team)).text, /Seul le responsable de l’équipe peut envoyer la réponse/);
  assert.equal((await editor.post(team, { said: 'Oui', once: 'editor-reply' })).status, 403);
  const form = await lead.get(team);
  assert.match((await lead.submit(form, 'Envoyer la réponse')).text, /Saisissez votre réponse/);
  await lead.submit(form, 'Envoyer la réponse', { 'Réponse générale': 'Rien à ajouter.' });
  const twice = await lead.post(team, { said: 'Encore', once: 'a-second-reply' });
  assert.match(twice.text, /L’équipe a déjà répondu/);
});

story(
  'who reads what: an expert once it is final, if the file is theirs and no conflict is open; nobody else anything',
  async (world) => {
    const { office, lead, page, team } = await withDraft(world);
    const expert = await world.enter('mandate/expert');
    const state = await world.enter('mandate/deciding-authority');
    await entrust(world);
    assert.equal((await expert.get(team)).status, 404, 'a draft is between the office and the team');
    assert.equal((await state.get(team)).status, 404);
    assert.ok(!(await state.get(page.path)).text.includes('Douze entreprises'));
    await lead.submit(await lead.get(team), 'Envoyer la réponse', { 'Réponse générale': 'Merci.' });
    await office.submit(await office.get(page.path), 'Rendre le compte rendu définitif');
    for (const reader of [expert, state, lead, office])
      assert.match((await reader.get(team)).text, /Douze entreprises visitées/);
    const conflict = exampleId('conflict/visit');
    await sqlOn(
      world,
      `insert into label.conflict (id, expert_id, candidature_id, origin, ground, reason, at)
     values ($1, $2, $3, 'computed', 'letter', 'A signé une lettre', now())`,
      [conflict, exampleId('person/expert'), candidature],
    );
    assert.equal((await expert.get(team)).status, 404, 'in conflict');
    await sqlOn(
      world,
      `insert into label.conflict_end (conflict_id, reason, at) values ($1, 'Erreur', now())`,
      [conflict],
    );
    assert.equal((await expert.get(team)).status, 200);
    await sqlOn(world, `update label.assignment set ended_at = now(), ended_why = 'removed'`);
    assert.equal((await expert.get(team)).status, 404, 'no longer entrusted');

    const nowhere = `${rehearsalFile}/dossier/visites/${exampleId('visit/none')}`;
    for (const mandate of ['council-member-3', 'administrator', 'expert']) {
      const stranger = await world.enter(`mandate/${mandate}`);
      assert.equal(
        (await stranger.get(team)).withStatus(404).text,
        (await stranger.get(nowhere)).withStatus(404).text,
        mandate,
      );
      assert.equal((await stranger.post(team, { said: 'Non', once: `stranger-${mandate}` })).status, 404);
      for (const path of [siteVisits, page.path]) assert.equal((await stranger.get(path)).status, 404);
      for (const act of [
        '',
        '/envoi',
        '/cloture',
        '/annulation',
        '/compte-rendu',
        '/photos',
        '/photos/retrait',
      ])
        assert.equal((await stranger.post(`${page.path}${act}`, {})).status, 404, act);
    }
    const journal = await world.visitor().get(`/journal?sujet=label/candidature/${candidature}`);
    assert.ok(
      !/visit\.(planned|submitted|answered)/.test(journal.text),
      'the journal does not say whose visit was prepared',
    );
  },
);

/** The file is entrusted to the example’s expert, as an assignment writes it. */
async function entrust(world: World): Promise<void> {
  const [session, office, mandate] = [
    'session/visit',
    'person/programme-office',
    'mandate/programme-office',
  ].map(exampleId);
  await sqlOn(
    world,
    `insert into label.session (id, slug, title_fr, title_en, edition_id, standing, at, person_id, mandate_id)
     select $1, 'essai', 'Essai', 'Trial', edition_id, 'rehearsal', now(), $2, $3 from label.candidature where id = $4`,
    [session, office, mandate, candidature],
  );
  await sqlOn(
    world,
    `insert into label.session_candidature (id, session_id, candidature_id, at, person_id, mandate_id)
     values ($1, $1, $2, now(), $3, $4)`,
    [session, candidature, office, mandate],
  );
  await sqlOn(
    world,
    `insert into label.assignment (id, session_id, candidature_id, expert_id, why_fr, why_en, at, person_id, mandate_id)
     values ($1, $2, $3, $4, 'Essai', 'Trial', now(), $5, $6)`,
    [exampleId('assignment/visit'), session, candidature, exampleId('person/expert'), office, mandate],
  );
}

story('a withdrawal ends the visit under way and erases its names; the report sent stays', async (world) => {
  const { lead, team } = await withDraft(world);
  await lead.post(`${rehearsalFile}/dossier/retrait`, { once: 'we-withdraw' });
  const after = await lead.get(team);
  assert.match(after.text, /Annulée.*Douze entreprises visitées/);
  assert.doesNotMatch(after.text, /Vous pouvez répondre/);
  assert.deepEqual(await sqlOn(world, 'select 1 from label.site_visit_names'), []);
});

story('a report that changed since it was read is shown again before it is sent', async (world) => {
  const { page } = await withVisit(world);
  world.at('2026-12-03T15:00:00Z');
  const office = await world.enter('mandate/programme-office');
  const save = 'Enregistrer le compte rendu';
  const read = await office.submit(await office.get(page.path), save, { 'C1.': 'Relu.' });
  await office.submit(read, save, { 'C1.': 'Pas encore relu.' });
  const stale = await office.submit(read, 'Envoyer à l’équipe');
  assert.equal(stale.status, 422);
  assert.match(stale.text, /a changé entre-temps.*Pas encore relu/);
  assert.match((await office.submit(stale, 'Envoyer à l’équipe')).text, /L’équipe peut répondre jusqu’au/);
});

story('a conclusion that is too long is given back whole, never cut', async (world) => {
  const { lead, office, page, team } = await withDraft(world);
  await lead.submit(await lead.get(team), 'Envoyer la réponse', { 'Réponse générale': 'Rien à ajouter.' });
  const close = (conclusion: string) => office.post(`${page.path}/cloture`, { conclusion });
  const long = await close(`${'a'.repeat(5000)}z`);
  assert.equal(long.status, 422);
  assert.match(long.text, /trop long.*a{5000}z/);
  assert.match((await close('a'.repeat(5000))).text, /Compte rendu définitif/);
});
