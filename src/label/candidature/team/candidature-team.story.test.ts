import assert from 'node:assert/strict';
import { signIn, territoryLead } from '../../../../test/harness/territories.ts';
import { story } from '../../../../test/harness/world.ts';
import { accessWords } from './messages.ts';

const file = '/candidatures/digital-grenoble-repetition';
const team = `${file}/dossier/equipe`;
const email = 'nouvelle@example.org';

story('a lead invites an editor, sees them come, and ends their mandate', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const page = await lead.get(team);
  const empty = await lead.submit(page, 'Envoyer l’invitation');
  assert.equal(empty.status, 422);
  assert.match(empty.text, /Saisissez un nom/);
  assert.match(empty.text, /Saisissez une adresse complète/);
  const invitation = {
    Nom: 'Nouvelle recrue',
    'Adresse électronique': email,
    [accessWords.territory_editor.name.fr]: 'territory_editor',
  };
  const invited = await lead.submit(page, 'Envoyer l’invitation', invitation);
  assert.match(invited.text, /Nouvelle recrue nouvelle@example\.org .*Pas encore/);
  assert.equal((await lead.submit(page, 'Envoyer l’invitation', invitation)).status, 200, 'sent twice: once');
  const twice = await lead.submit(await lead.get(team), 'Envoyer l’invitation', invitation);
  assert.match(twice.text, /Cette personne fait déjà partie de l’équipe/);

  const editor = await signIn(world, email);
  assert.equal((await editor.get(`${file}/dossier`)).status, 200);
  const theirs = await editor.get(team);
  assert.match(theirs.text, /Seul le responsable de l’équipe peut inviter/);
  assert.doesNotMatch(theirs.text, /@/, 'addresses are for whoever keeps the mandates');
  const forced = { act: 'invite', name: 'X', email: 'x@example.org', once: 'forced-by-hand' };
  assert.equal((await editor.post(team, forced)).status, 403);
  assert.equal(
    (await editor.post(team, { ...forced, act: 'lend', reader: 'x', readerEmail: email, days: '7' })).status,
    403,
  );

  const seen = await lead.get(team);
  assert.match(seen.text, /Nouvelle recrue .* 23 novembre 2026 23 novembre 2026/);
  const row = seen.root.querySelectorAll('tbody tr').find((one) => one.text.includes('Nouvelle recrue'));
  const mandate = row?.querySelector('input[name=mandate]')?.getAttribute('value') ?? '';
  const ended = await lead.post(team, { act: 'end', mandate });
  assert.doesNotMatch(ended.text, /Nouvelle recrue/);
  assert.equal((await editor.get(`${file}/dossier`)).status, 404);
  assert.equal((await lead.post(team, { act: 'end', mandate })).status, 404);
});

story('a guest reads the draft by a personal link, until it expires or is closed', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const lent = await lead.submit(await lead.get(team), 'Envoyer un lien en lecture seule', {
    Destinataire: 'Relecture, CCI',
    'Adresse électronique': 'cci@example.org',
  });
  const link = lent.root.querySelector('.notice a')?.getAttribute('href') ?? '';
  assert.match(link, /^\/lectures\/[\w-]{43}$/);
  assert.match(lent.text, /Relecture, CCI, envoyé/);
  const guest = world.visitor();
  const draft = await guest.get(link);
  assert.match(draft.text, /Brouillon, en lecture seule.*Trois axes/);
  assert.equal(draft.root.querySelectorAll('main form').length, 0);
  assert.equal(
    draft.root.querySelectorAll('main a[href*=dossier]').length,
    0,
    'no address that would refuse them',
  );
  assert.equal(draft.headers.get('referrer-policy'), 'same-origin');
  assert.match((await lead.get(team)).text, /Relecture, CCI, ouvert/);
  const kept = await world.source.acquire();
  const { rows } = await kept.query('select token_hash from label.reading_link', []);
  world.source.release(kept);
  assert.ok(!JSON.stringify(rows).includes(link.slice(10)), 'only the hash of the secret is kept');

  world.at('2026-12-07T08:59:59Z');
  assert.equal((await guest.get(link)).status, 200);
  world.at('2026-12-07T09:00:00Z');
  const gone = await guest.get(link);
  assert.equal(gone.status, 404);
  assert.equal(
    gone.text,
    (await guest.get(`/lectures/${'x'.repeat(43)}`)).withStatus(404).text,
    'expired and unknown say the same',
  );
  world.at('2026-11-23T10:00:00Z');
  await lead.submit(await lead.get(team), 'Désactiver le lien, Relecture, CCI');
  assert.equal((await guest.get(link)).status, 404);
  assert.match((await lead.get(team)).text, /Relecture, CCI, désactivé/);
});

story('another team finds none of these pages, nor anybody without a mandate', async (world) => {
  const other = await territoryLead(world, 'Isère Numérique', 'isere@example.org');
  const expert = await world.enter('mandate/expert');
  const rooms = ['dossier/equipe', 'dossier/gouvernance', 'depots/comparaison', 'synthese'];
  for (const visitor of [other, expert])
    for (const room of rooms) {
      assert.equal((await visitor.get(`${file}/${room}`)).status, 404, room);
      if (room.startsWith('dossier'))
        assert.equal((await visitor.post(`${file}/${room}`, {})).status, 404, room);
    }
  const count = `${file}/dossier/chiffres/entreprises`;
  assert.equal((await other.post(count, { act: 'update', count: '1', once: 'forced-by-hand' })).status, 404);
  assert.match((await world.visitor().get(`${file}/dossier/equipe`)).path, /^\/connexion/);
});
