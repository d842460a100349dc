import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { verifyJournal } from '#journal/public.ts';
import { exampleId } from '#kit/base/ids.ts';
import { askLink } from '../../../test/harness/claim-steps.ts';
import { bringToAdvice, refuseIt } from '../../../test/harness/decision-steps.ts';
import { inviteLetter, letters, signLetter } from '../../../test/harness/letter-steps.ts';
import { convenedWithTwoItems } from '../../../test/harness/seven-members.ts';
import { tablesWith } from '../../../test/harness/tables-with.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, story } from '../../../test/harness/world.ts';
import type { PersonalData } from './export.queries.ts';
import { countMentions } from './mentions.queries.ts';
import { groundsForName } from './subject.queries.ts';

const pageOf = (person: string): string => `/donnees-personnelles/${exampleId(`person/${person}`)}`;

async function erase(administrator: Visitor, path: string): Promise<SeenPage> {
  return administrator.submit(
    await administrator.get(`${path}/effacement`),
    'Effacer les données de cette personne',
    {
      'J’ai vérifié la demande et je confirme l’effacement': 'yes',
    },
  );
}

async function exported(administrator: Visitor, path: string): Promise<PersonalData> {
  return JSON.parse(
    (await administrator.submit(await administrator.get(path), 'Télécharger les données (JSON)')).body,
  );
}

const holding = ({ records }: PersonalData, table: string) => records.find((one) => one.table === table);

story(
  'a person exports their data; the administrator’s copy withholds what is confidential; neither has a secret',
  async (world) => {
    await world.visitor().post('/connexion', { email: 'expert@exemple.invalid' });
    const expert = await world.enter('mandate/expert');
    assert.match((await expert.get('/mon-compte')).body, /href="\/mon-compte\/donnees"/);
    assert.match(
      (await expert.get('/mon-compte/donnees')).text,
      /L2121-15 et L2121-21 CGCT.*L123-22 du code de commerce/,
    );
    const file = await expert.get('/mon-compte/donnees/export');
    const own: PersonalData = JSON.parse(file.body);
    assert.equal(own.person.email, 'expert@exemple.invalid');
    assert.equal(holding(own, 'people.mandate')?.rows?.[0]?.['role'], 'expert');
    assert.equal(holding(own, 'people.outbox_message')?.rows?.[0]?.['recipient'], 'expert@exemple.invalid');
    assert.ok(holding(own, 'label.expert_profile')?.rows?.[0]?.['organisation']);
    assert.ok(own.journal.length > 0);
    assert.doesNotMatch(file.body, /[0-9a-f]{64}|connexion\//);
    assert.deepEqual([...new Set(file.body.match(/[\w-]+@[\w.]+/g))], ['expert@exemple.invalid']);
    assert.equal((await expert.post(`${pageOf('expert-2')}/export`, {})).status, 403);
    assert.equal((await world.visitor().raw('/mon-compte/donnees/export')).status, 303);

    const copy = await exported(await world.enter('mandate/administrator'), pageOf('expert'));
    assert.deepEqual(holding(copy, 'people.mandate'), holding(own, 'people.mandate'));
    assert.deepEqual(holding(copy, 'label.expert_profile'), {
      ...holding(own, 'label.expert_profile'),
      rows: null,
    });
    assert.deepEqual(await tablesWith(world, 'person.exported'), ['journal.entry']);
  },
);

story(
  'an erased person’s name and addresses stand nowhere, their work stays, and the journal verifies',
  async (world) => {
    const { team } = await inviteLetter(world);
    await team.submit(await team.get('/mon-compte'), 'Enregistrer', {
      'Prénom et nom': 'Zoé Quenardel',
      'Adresse électronique': 'quenardel@exemple.invalid',
    });
    await world.visitor().post('/connexion', { email: 'territory-editor@exemple.invalid' });
    const id = exampleId('person/territory-editor');
    await sql`insert into people.passkey (id, person_id, credential_id, public_key, counter, name, demo, created_at)
      values (${id}, ${id}, 'credential', 'key', 0, 'Téléphone de Z. quenardel', false, now())`.execute(
      world.parts.database,
    );
    await sql`insert into people.oidc_identity values (${id}, ${id}, 'https://id.example', 'quenardel', now())`.execute(
      world.parts.database,
    );
    const { body } = await team.get('/mon-compte/donnees/export');
    assert.match(body, /Téléphone de Z\. quenardel.*"issuer": "https:\/\/id\.example"/s);
    assert.doesNotMatch(body, /credential|public_key/);
    const administrator = await world.enter('mandate/administrator');
    const found = await administrator.get('/donnees-personnelles?q=QUENARD');
    assert.equal(found.root.querySelector('tbody a')?.getAttribute('href'), pageOf('territory-editor'));
    const unconfirmed = await administrator.post(`${pageOf('territory-editor')}/effacement`, {
      once: 'unconfirmed-1',
    });
    assert.equal(unconfirmed.status, 422);
    assert.deepEqual(await tablesWith(world, 'Quenardel'), ['people.person']);

    assert.match((await erase(administrator, pageOf('territory-editor'))).text, /L’effacement est effectué/);
    for (const text of ['uenardel', 'territory-editor@']) assert.deepEqual(await tablesWith(world, text), []);
    assert.match((await team.get('/mon-espace')).path, /^\/connexion/);
    const left = await exported(administrator, pageOf('territory-editor'));
    assert.deepEqual([left.person.name, holding(left, 'label.letter_invitation')?.count], [null, 1]);
    assert.equal(holding(left, 'people.mandate')?.rows?.[0]?.['ends_on'], '2026-11-23');
    assert.equal((await (await world.enter('mandate/territory-lead')).get(letters)).status, 200);
    assert.equal((await verifyJournal(world.ctx)).intact, true);
  },
);

story('a councillor is erased only after leaving, and the name stays for the minutes', async (world) => {
  const { secretary } = await convenedWithTwoItems(world);
  const path = pageOf('council-seat-2');
  const early = await world.enter('mandate/administrator');
  assert.match((await early.get(path)).text, /doit d’abord enregistrer son départ/);
  assert.equal((await early.post(`${path}/effacement`, { once: 'in-office-1', confirm: 'yes' })).status, 422);
  const left = await secretary.submit(
    await secretary.get('/conseil/membres/2/depart'),
    'Enregistrer un départ',
    {
      Motif: 'term_ended',
      'Ne siège plus à partir du': '2026-11-30',
    },
  );
  assert.equal(left.status, 200, left.text.slice(500));
  world.at('2026-12-01T09:00:00Z');
  const administrator = await world.enter('mandate/administrator');
  assert.match(
    (await administrator.get(path)).text,
    /La loi impose de conserver le nom Membre d’une assemblée.*L2121-21/,
  );
  const mail = await sql<{
    body: string;
  }>`select body from people.outbox_message join council.convocation_sending as sending
    on message_id = outbox_message.id where sending.person_id = ${exampleId('person/council-seat-2')}`.execute(
    world.parts.database,
  );
  const link =
    /\/convocations\/[\w-]{43}/.exec(mail.rows.map((row) => row.body).join())?.[0] ?? assert.fail('no link');
  assert.equal((await world.visitor().get(link)).status, 200);
  await erase(administrator, path);
  assert.equal((await world.visitor().get(link)).status, 404);
  const { person } = await exported(administrator, path);
  assert.deepEqual([person.name, person.email], ['Siège 2 (fictif)', null]);
  assert.deepEqual(await tablesWith(world, 'council-seat-2@'), []);
  assert.equal((await verifyJournal(world.ctx)).intact, true);
});

story('the author of an accounting entry keeps their name for ten full years', async (world) => {
  const { rows } = await sql<{ id: string; year: number }>`
    select person.id, extract(year from max(entry.at))::int as year
    from funding.entry as entry join people.person as person on person.id = entry.person_id
    group by person.id order by person.id limit 1`.execute(world.parts.database);
  const [author] = rows;
  assert.ok(author);
  const names = [];
  for (const day of [`${author.year + 10}-12-31`, `${author.year + 11}-01-01`]) {
    world.at(`${day}T12:00:00Z`);
    const administrator = await world.enter('mandate/administrator');
    await erase(administrator, `/donnees-personnelles/${author.id}`);
    names.push((await exported(administrator, `/donnees-personnelles/${author.id}`)).person.name !== null);
  }
  assert.deepEqual(names, [true, false]);
});

story(
  'somebody without an account is found by their address, exported and erased; their letter stays',
  async (world) => {
    const email = 'signataire-1@exemple.invalid';
    const { team, link } = await inviteLetter(world);
    await signLetter(world.visitor(), link);
    await askLink(world.visitor(), 'cea-grenoble', email);
    const administrator = await world.enter('mandate/administrator');
    assert.match(
      (await administrator.get('/donnees-personnelles?q=signataire-1@')).text,
      /Personne ne correspond/,
    );
    const found = await administrator.get(`/donnees-personnelles?q=${email}`);
    const path = found.root.querySelector('tbody a')?.getAttribute('href') ?? '';
    const data = await exported(administrator, path);
    assert.equal(holding(data, 'label.letter_signatory')?.rows?.[0]?.['name'], 'Signataire 1 (fictive)');
    assert.equal(holding(data, 'register.claim_contact')?.count, 1);
    await erase(administrator, path);
    for (const text of [email, 'Signataire 1']) assert.deepEqual(await tablesWith(world, text), []);
    assert.deepEqual(await tablesWith(world, 'Nos équipes y prendront part'), ['label.letter']);
    const quoted = { id: '', personId: null, name: 'NOS équipes y prendront', email: null, erasedAt: null };
    assert.deepEqual(await countMentions(world.ctx, quoted), [
      { module: 'label', count: 1, paths: [/^\/candidatures\/[^/]+/.exec(letters)?.[0]] },
    ]);
    assert.match((await team.get(letters)).text, /Structure 1 \(fictive\)/);
  },
);

story('the signatory of a decision keeps their name', async (world) => {
  const signatory = exampleId('person/deciding-authority');
  assert.deepEqual(await groundsForName(world.ctx, signatory), []);
  await bringToAdvice(world);
  await refuseIt(world);
  assert.deepEqual(await groundsForName(world.ctx, signatory), ['decision']);
});

onPeople('nobody erases themself, and a demo visitor reaches no real person', async (world) => {
  const administrator = await world.enter('mandate/administrator');
  const own = await administrator.post(`${pageOf('administrator')}/effacement`, {
    once: 'own-account-1',
    confirm: 'yes',
  });
  assert.match(own.text, /Vous ne pouvez pas effacer votre propre compte/);
  const id = exampleId('person/real');
  await sql`insert into people.person (id, name, email, standing, created_at)
    values (${id}, 'Vraie Personne', 'vraie@totem.fr', 'user', now())`.execute(world.parts.database);
  assert.match(
    (await administrator.get('/donnees-personnelles?q=vraie@totem.fr')).text,
    /Personne ne correspond/,
  );
  for (const path of [pageOf('real'), '/donnees-personnelles/inconnu'])
    for (const action of ['export', 'effacement'])
      assert.equal(
        (await administrator.post(`${path}/${action}`, { once: 'hidden-real-1', confirm: 'yes' })).status,
        404,
      );
});
