import assert from 'node:assert/strict';
import { listEntries } from '#journal/entries.queries.ts';
import { onEmpty, type World } from '../../../test/harness/world.ts';
import { journeyIn } from '../../../test/journey/in-process.ts';
import { invitePeople } from '../../../test/journey/people.ts';
import type { Journey, User } from '../../../test/journey/user.ts';
import { listFunctions, listPublicRoles } from '../functions/queries.ts';
import { listMandates } from '../mandates/mandates.queries.ts';
import { appointAdministrator, issuePersonalLinks, type PersonalLinks } from './operator.actions.ts';

function linksOf(world: World, email: string): Promise<PersonalLinks> {
  return issuePersonalLinks(world.ctx, email, world.parts.publicUrl);
}

async function signIn(journey: Journey, window: string, email: string): Promise<User> {
  const user = await journey.user(window);
  await user.open(await journey.signInLink(email));
  await user.submit('Me connecter');
  return user;
}

async function start(world: World): Promise<{ journey: Journey; anna: User }> {
  await appointAdministrator(world.ctx, { email: 'anna@example.org', name: 'Anna' });
  const journey = journeyIn(world, {
    setupLink: () => assert.fail('this instance has an administrator'),
    signInLink: async (email) => (await linksOf(world, email)).link ?? assert.fail(email),
  });
  return { journey, anna: await signIn(journey, 'Anna', 'anna@example.org') };
}

const yann = { 'Prénom et nom': 'Yann', 'Adresse électronique': 'yann@example.org' };

async function addOrganisation(
  anna: User,
  name: string,
  kind: string,
  first: Record<string, string> = {},
): Promise<void> {
  await anna.follow('Mon espace', 'Réglages', 'Créer un compte d’organisation');
  await anna.submit('Ajouter l’organisation', {
    'Nom de l’organisation': name,
    'Type d’organisation': kind,
    ...first,
  });
}

async function askForAddress(world: World, user: User, email: string): Promise<string> {
  await user.follow('Mon espace', 'Mon compte');
  await user.submit('Enregistrer', { 'Adresse électronique': email });
  user.sees(`${email} doit être confirmée`, `totem sign-in-link ${email}`);
  return (await linksOf(world, email)).undelivered[0]?.link ?? assert.fail('no confirmation link');
}

onEmpty('one form gives several mandates, all or none, and printed links are journalled', async (world) => {
  const { journey, anna } = await start(world);
  for (const kind of ['Direction du programme', 'ministère', 'opérateur', 'gestionnaire'])
    await addOrganisation(anna, `Cap ${kind}`, kind);
  await invitePeople(journey);
  await anna.follow('Mon espace', 'Inviter une personne');
  await anna.submit(
    'Envoyer l’invitation',
    { Adresse: 'bruno@example.org', Prénom: 'Bruno', Expert: true, Gestionnaire: true },
    { status: 422 },
  );
  assert.equal(anna.root.querySelectorAll('input[checked]').length, 2);
  const held = (await listMandates(world.ctx, null)).filter((one) => one.email === 'bruno@example.org');
  assert.deepEqual(held.map((one) => one.role).sort(), [
    'deciding_authority',
    'fund_manager',
    'programme_office',
  ]);
  const [, printed] = await listEntries(world.ctx, {
    subject: `people/person/${held[0]?.personId}`,
    limit: 2,
  });
  assert.deepEqual([printed?.event, printed?.authorId], ['sign_in_link.printed', 'command-line']);
});

onEmpty('without a mail server, asking for a link says that none is sent', async (world) => {
  const visitor = await (await start(world)).journey.user('visitor');
  await visitor.open('/connexion');
  await visitor.submit('Recevoir un lien', { 'Votre adresse': 'anna@example.org' });
  visitor.sees(
    'n’envoie pas de courriel',
    'demandez un lien personnel à l’administrateur',
    'totem sign-in-link',
  );
  assert.doesNotMatch(visitor.text, /envoyé|Regardez/);
  assert.deepEqual((await linksOf(world, 'anna@example.org')).undelivered, []);
});

onEmpty('the first person of a territory and of a council manages both, and no other', async (world) => {
  const { journey, anna } = await start(world);
  await addOrganisation(anna, 'Léon', 'équipe d’un territoire');
  await addOrganisation(anna, 'Trégor', 'équipe d’un territoire', yann);
  await addOrganisation(anna, 'Conseil du Goëlo', 'assemblée', yann);
  const user = await signIn(journey, 'Yann', 'yann@example.org');
  for (const [Organisation, Rôle, under] of [
    ['Trégor', 'membre de l’équipe', 'territory_lead'],
    ['Conseil', 'membre de l’assemblée', 'council_secretariat'],
  ] as const) {
    await user.follow('Mon espace', 'Inviter une personne');
    await user.submit('Envoyer l’invitation', {
      Adresse: 'maud@example.org',
      Prénom: 'Maud',
      Organisation,
      Rôle,
    });
    const [entry] = await listEntries(world.ctx, { limit: 1 });
    assert.equal(
      (await listMandates(world.ctx, null)).find((one) => one.id === entry?.mandateId)?.role,
      under,
    );
  }
  await user.follow('Mon espace', 'Réglages', 'Renommer une organisation');
  assert.doesNotMatch(user.root.querySelector('select')?.text ?? 'Léon', /Léon/);
  await user.submit('Enregistrer', { Organisation: 'Trégor', 'Nouveau nom': 'LEON' }, { status: 422 });
  await user.submit('Enregistrer', { 'Nouveau nom': 'Grand Trégor' });
  user.sees('4 rôles', 'l’équipe Grand Trégor', 'assemblée Conseil du Goëlo');
  assert.deepEqual(
    user.root.querySelectorAll('tbody a').map((link) => link.text),
    ['Maud', 'Maud'],
  );
});

onEmpty(
  'a name changes at once; an address once confirmed, which closes other sessions and links',
  async (world) => {
    const { journey, anna } = await start(world);
    const elsewhere = await signIn(journey, 'phone', 'anna@example.org');
    await anna.follow('Mon compte');
    await anna.submit('Enregistrer', { Prénom: 'Anna <b>K</b>', Adresse: 'anna' }, { status: 422 });
    await anna.submit('Enregistrer', { Adresse: 'anna@example.org' });
    anna.sees('Bonjour Anna <b>K</b>');
    const replaced = await askForAddress(world, anna, 'typo@example.org');
    const link = await askForAddress(world, anna, 'kerbrat@example.org');
    const oldLink = await journey.signInLink('anna@example.org');
    assert.equal((await linksOf(world, 'kerbrat@example.org')).link, null);
    await anna.open(replaced);
    anna.sees('a été remplacé');
    await anna.open(link);
    await anna.submit('Confirmer ma nouvelle adresse');
    assert.deepEqual(await linksOf(world, 'anna@example.org'), { link: null, undelivered: [] });
    assert.equal((await elsewhere.window.fetch('/mon-compte')).status, 303);
    assert.equal((await elsewhere.window.fetch(oldLink)).status, 410);
    (await signIn(journey, 'phone', 'kerbrat@example.org')).sees('Bonjour Anna');
  },
);

onEmpty('asking for somebody else’s address captures none of their invitations', async (world) => {
  const { journey, anna } = await start(world);
  const link = await askForAddress(world, anna, 'yann@example.org');
  await addOrganisation(anna, 'Trégor', 'équipe d’un territoire', yann);
  const user = await signIn(journey, 'Yann', 'yann@example.org');
  user.sees('Bonjour Yann');
  assert.equal((await user.window.fetch(link)).status, 404);
  await anna.open(link);
  await anna.submit('Confirmer ma nouvelle adresse', {}, { status: 422 });
  anna.sees('Un autre compte utilise déjà cette adresse');
});

onEmpty('functions and public roles are added, corrected and removed in forms', async (world) => {
  const { anna } = await start(world);
  await addOrganisation(anna, 'Cap Innovation', 'Direction du programme');
  await anna.follow('Mon espace', 'Réglages', 'Fonctions et rôles publics', 'Ajouter une fonction');
  await anna.submit(
    'Enregistrer',
    {
      Fonction: 'accueille',
      Début: '2026-06',
      Fin: '2025',
      Source: 'Convention',
      'Adresse web': 'javascript:void(0)',
    },
    { status: 422 },
  );
  anna.sees('une seconde organisation', 'La date de fin précède', 'commence par https://');
  await anna.submit('Enregistrer', { Fonction: 'pilote', Fin: '2026', 'Adresse web': '' });
  assert.deepEqual(
    (await listFunctions(world.ctx)).map((one) => [one.function, one.starts, one.ends]),
    [['steers', '2026-06', '2026']],
  );
  await anna.follow('Ajouter un rôle public');
  await anna.submit('Enregistrer', { Prénom: 'Maud Riou', Titre: 'directrice', Source: 'Arrêté' });
  await anna.follow('Maud Riou');
  await anna.submit('Enregistrer', { Titre: 'présidente' });
  assert.deepEqual(
    (await listPublicRoles(world.ctx)).map((one) => one.title),
    [{ fr: 'présidente', en: 'présidente' }],
  );
  await anna.follow('Cap Innovation pilote');
  await anna.submit('Enregistrer', { Retirer: true });
  assert.deepEqual(await listFunctions(world.ctx), []);
});
