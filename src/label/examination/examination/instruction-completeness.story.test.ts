import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import {
  acceptRehearsal,
  fileAgain,
  fileRehearsal,
  rehearsalDesk,
  rehearsalFile,
} from '../../../../test/harness/filed-candidature.ts';
import { story } from '../../../../test/harness/world.ts';

story(
  'a filed file is on the office’s list with its clock, and late once the month is over',
  async (world) => {
    const office = await world.enter('mandate/programme-office');
    assert.match(
      (await office.get('/instruction')).text,
      /Aucun dossier Un dossier apparaît/,
      'a draft is nobody’s but its team’s',
    );
    assert.equal((await office.get(rehearsalDesk)).status, 404);
    await fileRehearsal(world);
    const list = await office.get('/instruction');
    assert.match(list.text, /1 dossier/);
    assert.match(list.text, /Depuis le.*Déposée.* 23 novembre 2026/);
    const sentence =
      /La direction du programme vérifie que le dossier est complet, d’ici le 23 décembre 2026 \(reste 30 jours\)\./;
    for (const page of [list, await office.get(rehearsalDesk), await world.visitor().get(rehearsalFile)])
      assert.match(page.text, sentence, page.path);
    world.at('2026-12-23T09:00:00Z');
    const later = await world.enter('mandate/programme-office');
    assert.match((await later.get('/instruction?retard=oui')).text, /Aucun résultat/, 'the last day counts');
    world.at('2026-12-23T23:30:00Z');
    const after = await world.enter('mandate/programme-office');
    const late = await after.get('/instruction?retard=oui');
    assert.match(late.text, /en retard de 1 jour \(échéance le 23 décembre 2026\)/);
  },
);

story(
  'completeness is accepted with a contact who holds a mandate of the office, or not at all',
  async (world) => {
    const lead = await fileRehearsal(world);
    const office = await world.enter('mandate/programme-office');
    const page = await office.get(`${rehearsalDesk}/completude`);
    const row = (key: string) => page.root.querySelector(`input[value="${key}"]`)?.closest('.checklist-row');
    assert.match(row('projet')?.textContent ?? '', /Trois axes/);
    assert.deepEqual(
      ['projet', 'reseaux', 'entreprises', 'grandes-entreprises'].filter((key) =>
        row(key)?.querySelector('[id$="-blank"]'),
      ),
      ['reseaux', 'grandes-entreprises'],
    );
    const nobody = await office.submit(page, 'Déclarer le dossier complet');
    assert.equal(nobody.status, 422);
    assert.match(nobody.text, /Choisissez un interlocuteur/);
    const { action, fields } = nobody.form('Déclarer le dossier complet');
    const stranger = await office.post(action, { ...fields, contact: exampleId('person/expert') });
    assert.match(stranger.text, /n’a pas de rôle à la direction du programme/);
    await acceptRehearsal(world);
    assert.match((await office.get('/instruction?interlocuteur=moi')).text, /Chargé de mission 1/);
    assert.match((await office.get('/instruction?interlocuteur=personne')).text, /Aucun résultat/);
    const exchanges = await lead.get(`${rehearsalFile}/dossier/echanges`);
    assert.match(
      exchanges.text,
      /Votre interlocuteur à la direction du programme : Chargé de mission 1 \(fictif\)/,
    );
    assert.match((await world.visitor().get('/boite-locale')).text, /Votre dossier est complet/);
    const again = await office.post(action, { ...fields, once: 'another-time', contact: '' });
    assert.equal(again.status, 422);
    assert.match(again.text, /action n’est pas possible dans l’état actuel/);
  },
);

story('the contact changes by an act; the same one, a stranger or nobody is refused', async (world) => {
  await fileRehearsal(world);
  const office = await acceptRehearsal(world);
  const desk = await office.get(rehearsalDesk);
  const same = exampleId('person/programme-office');
  const refused = [
    ['', /Choisissez un interlocuteur/],
    [same, /suit déjà ce dossier/],
    [exampleId('person/territory-lead'), /n’a pas de rôle/],
  ] as const;
  for (const [contact, sentence] of refused) {
    const page = await office.submit(desk, 'Confier le dossier', { Interlocuteur: contact });
    assert.equal(page.status, 422);
    assert.match(page.text, sentence);
  }
  const second = exampleId('person/expert-2');
  const connection = await world.source.acquire();
  await connection.query(
    `insert into people.mandate (id, person_id, organisation_id, role, starts_on, granted_by)
      values ($1, $2, $3, 'programme_office', '2026-01-01', 'test')`,
    [exampleId('mandate/second-of-office'), second, exampleId('organisation/mission-french-tech')],
  );
  world.source.release(connection);
  const changed = await office.submit(await office.get(rehearsalDesk), 'Confier le dossier', {
    Interlocuteur: second,
  });
  assert.equal(changed.status, 200);
  assert.match(changed.text, /Interlocuteur Expert 2/);
  assert.match((await office.get('/instruction?interlocuteur=moi')).text, /Aucun résultat/);
  assert.match((await office.get(`/instruction?interlocuteur=${second}`)).text, /1 dossier/);
  const bulk = await office.get('/instruction/selection/affectation?selection=tout');
  const assign = (contact: string) => office.submit(bulk, 'Confier les dossiers', { Interlocuteur: contact });
  assert.match((await assign('')).text, /Interlocuteur — Choisissez un interlocuteur/);
  assert.match((await assign(same)).text, /1 ligne modifiée/);
  assert.match((await office.get('/instruction?interlocuteur=moi')).text, /1 dossier/);
});

story(
  'an incomplete file goes back with the list of what is missing, and the next version answers it',
  async (world) => {
    const lead = await fileRehearsal(world);
    const office = await world.enter('mandate/programme-office');
    const page = await office.get(`${rehearsalDesk}/completude`);
    const nothing = await office.submit(page, 'Demander les éléments manquants', {
      'Date limite': '2026-11-22',
    });
    assert.equal(nothing.status, 422);
    assert.match(nothing.text, /Indiquez au moins un élément manquant/);
    assert.match(nothing.text, /Cette date est déjà passée/);
    const { action, fields } = page.form('Demander les éléments manquants');
    const strange = await office.post(action, { ...fields, item: 'jamais-vu', once: 'strange-item' });
    assert.match(strange.text, /Ce point ne figure pas dans l’appel/);
    await office.post(action, {
      ...fields,
      item: 'projet',
      others: 'Un budget\n\nUn calendrier',
      due: '2026-12-04',
    });

    const asked = await lead.get(`${rehearsalFile}/dossier/echanges`);
    assert.match(
      asked.text,
      /L’équipe complète son dossier et le dépose à nouveau, d’ici le 4 décembre 2026/,
    );
    assert.equal(asked.root.querySelectorAll('article').length, 3);
    assert.match(asked.text, /Demande 2 : Un budget/);
    assert.ok(
      !(await world.visitor().get(rehearsalFile)).text.includes('Un budget'),
      'the list is not public',
    );
    assert.match((await world.visitor().get('/boite-locale')).text, /Votre dossier est à compléter/);

    assert.match((await fileAgain(lead)).path, /depots\/2$/);
    const answered = await office.get(`${rehearsalDesk}/demandes`);
    assert.equal(answered.text.match(/En attente de la direction du programme/g)?.length, 3);
    await acceptRehearsal(world);
    const over = await office.get(`${rehearsalDesk}/demandes`);
    assert.equal(
      over.text.match(/Le dossier a été corrigé/g)?.length,
      3,
      'accepting closes what was missing',
    );
  },
);
