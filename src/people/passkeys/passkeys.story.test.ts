import assert from 'node:assert/strict';
import { createApp } from '#app/app.ts';
import { exampleId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import { nobody } from '#kit/context/viewer.ts';
import { unsentWords } from '#kit/forms/unsent/messages.ts';
import { Authenticator } from '../../../test/harness/authenticator.ts';
import { says } from '../../../test/harness/funding-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import {
  addKey,
  allKeys,
  approve,
  eventsLike,
  ownKeys,
  requireKeys,
} from '../../../test/harness/passkey-steps.ts';
import { signIn } from '../../../test/harness/territories.ts';
import { type SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { onEmpty, onPeople, type World } from '../../../test/harness/world.ts';
import { appointAdministrator } from '../sign-in/operator.actions.ts';
import { approvePasskey, renamePasskey, setPasskeyRequired } from './passkeys.actions.ts';
import { findPasskey } from './queries.ts';

const anna = { email: 'anna@armor.example', name: 'Anna' };

async function signInWith(key: Authenticator, who: Visitor, from = '/connexion'): Promise<SeenPage> {
  return key.submit(who, await who.get(from));
}

async function byAdministratorLink(world: World): Promise<Visitor> {
  const who = world.visitor();
  await who.post(`/connexion/${await appointAdministrator(world.ctx, anna)}`, {});
  return who;
}

onPeople(
  'a passkey is added, renamed, signs in, and is removed with the sign-ins that it opened',
  async (world) => {
    const { key, id } = await addKey(await world.enter('mandate/expert'));
    const [here, elsewhere] = [world.visitor(), world.visitor()];
    assert.equal((await signInWith(key, here, '/en/connexion?vers=%2Fjournal')).path, '/en/journal');
    assert.equal((await signInWith(key, elsewhere)).path, '/mon-espace');
    const stranger = await world.enter('mandate/auditor');
    for (const page of ['nom', 'retrait'])
      assert.equal((await stranger.post(`${ownKeys}/${id}/${page}`, { name: 'Mine' })).status, 404);
    // The actions refuse by themselves, without their routes.
    const ctx = { ...world.ctx, requester: { ...nobody, personId: exampleId('person/auditor') } };
    const passkey = present(await findPasskey(ctx, id), 'the passkey was added');
    await assert.rejects(renamePasskey(ctx, passkey, 'Mine'), { reason: 'NOT_FOUND' });
    await assert.rejects(approvePasskey(ctx, passkey, 'administrator', 'fr'), { reason: 'FORBIDDEN' });
    await assert.rejects(setPasskeyRequired(ctx, true), { reason: 'FORBIDDEN' });

    const rename = await here.get(`${ownKeys}/${id}/nom`);
    says(await here.submit(rename, 'Renommer la clé', { Nom: ' ' }), 422, 'Ce champ est à remplir');
    says(await here.submit(rename, 'Renommer la clé', { Nom: '<b>Bureau</b>' }), 200, '<b>Bureau</b>');
    says(await here.submit(await here.get(`${ownKeys}/${id}/retrait`), 'Retirer la clé'), 200, 'Aucune clé');
    assert.match((await elsewhere.get(ownKeys)).path, /^\/connexion/);
    says(await signInWith(key, world.visitor()), 422, 'n’est pas enregistrée');

    assert.deepEqual(await eventsLike(world, 'passkey.%'), [
      'passkey.added',
      'passkey.renamed',
      'passkey.removed',
    ]);
    assert.doesNotMatch(
      JSON.stringify(await sqlOn(world, 'select data from journal.entry')),
      /Téléphone|Bureau/,
    );
    says(
      await here.get('/boite-locale'),
      200,
      'Une clé d’accès a été ajoutée',
      'Une clé d’accès a été retirée',
    );
  },
);

onPeople(
  'an answer is refused when late, repeated, unverified, for another site or malformed',
  async (world) => {
    const { key } = await addKey(await world.enter('mandate/expert'));
    const who = world.visitor();
    const page = await who.get('/connexion');
    const late = await key.fill(who, page);
    world.at('2026-11-23T09:05:00Z');
    says(await who.post(late.action, late.fields), 422, 'a expiré');

    const good = await key.fill(who, page);
    const answer = JSON.parse(good.fields['passkey'] ?? '');
    const missigned = {
      ...answer,
      response: {
        ...answer.response,
        signature: JSON.parse(late.fields['passkey'] ?? '').response.signature,
      },
    };
    for (const passkey of [
      '{',
      'null',
      '{"id":"\\u0000"}',
      `{"id":"${answer.id}"}`,
      JSON.stringify(missigned),
    ])
      says(await who.post(good.action, { passkey }), 422, 'n’a pas pu être vérifiée');
    assert.equal((await world.visitor().post(good.action, good.fields)).path, '/mon-espace');
    // Many passkeys keep no counter: only the challenge stops a replay then.
    await sqlOn(world, 'update people.passkey set counter = 0');
    says(await who.post(good.action, good.fields), 422, 'a déjà servi');

    key.verifiesUser = false;
    says(await key.submit(who, page), 422, 'n’a pas pu être vérifiée');
    Object.assign(key, { verifiesUser: true, origin: 'https://totem.invalid' });
    says(await key.submit(who, page), 422, 'n’a pas pu être vérifiée');
    assert.match((await who.get(ownKeys)).path, /^\/connexion/);
  },
);

onPeople('adding says what is missing, and refuses a known key or a certificate format', async (world) => {
  const { who, key } = await addKey(await world.enter('mandate/expert'));
  const page = await who.get(ownKeys);
  const noScript = await who.submit(page, 'Ajouter une clé d’accès', { Nom: 'Tablette' });
  assert.match(noScript.root.querySelector('.error-summary')?.text ?? '', /JavaScript/);
  assert.equal(noScript.form('Ajouter une clé d’accès').fields['name'], 'Tablette');
  says(await key.submit(who, page), 422, 'déjà enregistrée');
  const certified = Object.assign(new Authenticator(), { format: 'android-key' });
  says(await certified.submit(who, page), 422, 'n’a pas pu être vérifiée');
  const other = await new Authenticator().fill(await world.enter('mandate/auditor'), page);
  says(await who.post(other.action, other.fields), 422, 'concernait une autre action');

  const plain = new Visitor(createApp({ ...world.parts, publicUrl: 'http://totem.example.org' }));
  await plain.post(`/connexion/${await appointAdministrator(world.ctx, anna)}`, {});
  says(await plain.get(ownKeys), 200, 'que sur un nom de domaine en HTTPS');
});

onPeople(
  'a demo visitor’s passkey opens nothing outside the demo, and real keys stay hidden',
  async (world) => {
    const { who, key } = await addKey(await world.enter('mandate/administrator'));
    says(
      await signInWith(key, new Visitor(createApp({ ...world.parts, demo: false }))),
      422,
      'n’est pas enregistrée',
    );
    const real = await addKey(await byAdministratorLink(world), 'Clé réelle');
    assert.doesNotMatch((await who.get(allKeys)).text, /Anna|Clé réelle/);
    assert.equal((await who.post(`${allKeys}/${real.id}/retrait`, {})).status, 404);
  },
);

onPeople('the mailbox alone neither approves a key nor lifts the requirement', async (world) => {
  const administrator = await requireKeys(await world.enter('mandate/administrator'));
  const intruder = await addKey(await world.enter('mandate/administrator'), 'Intrus');
  const { who, key, id, code } = intruder;
  for (const [path, fields] of [
    [`${allKeys}/exigence`, { required: 'no' }],
    [`${allKeys}/${id}/validation`, { code }],
    [`${ownKeys}/${id}/validation`, {}],
    [`${allKeys}/${administrator.id}/retrait`, {}],
  ] as const)
    says(await key.submit(who, await who.post(path, fields)), 428, 'pas l’une de vos clés validées');
  await who.post(`${ownKeys}/${administrator.id}/retrait`, {});
  says(await who.post(`${ownKeys}/${id}/validation`, {}), 428, 'vous n’en avez pas');
  const second = await addKey(who, 'Seconde');
  says(
    await who.post(`${allKeys}/${second.id}/validation`, { code: second.code }),
    428,
    'vous n’en avez pas',
  );
  assert.deepEqual(await sqlOn(world, 'select from people.passkey where approved_at is not null'), []);
  assert.deepEqual(await eventsLike(world, 'passkey_requirement.%'), ['passkey_requirement.enabled']);
});

onPeople('where none is required, the mailbox alone does not remove the last approved key', async (world) => {
  const administrator = await world.enter('mandate/administrator');
  const holder = await addKey(await world.enter('mandate/operator'), 'Téléphone');
  await administrator.post(`${allKeys}/${holder.id}/validation`, { code: holder.code });
  const asked = await holder.who.post(`${ownKeys}/${holder.id}/retrait`, {});
  assert.equal(asked.status, 428);
  assert.equal((await sqlOn(world, 'select from people.passkey')).length, 1);
  await holder.key.submit(holder.who, asked);
  assert.deepEqual(await sqlOn(world, 'select from people.passkey'), []);
});

onPeople(
  'a lost key is replaced through an administrator, and a spare is approved by its holder',
  async (world) => {
    const administrator = await requireKeys(await world.enter('mandate/administrator'));
    const operator = await world.enter('mandate/operator');
    const lost = await addKey(operator, 'Perdue');
    await approve(administrator, lost);
    const next = await addKey(operator, 'Nouvelle');
    assert.ok(!(await administrator.who.get(allKeys)).body.includes(next.code));
    says(
      await approve(administrator, { ...next, code: lost.code }),
      422,
      'Ce code ne correspond pas à cette clé',
    );
    await approve(administrator, { ...next, code: next.code.toLowerCase().replace('-', ' ') });
    await administrator.key.submit(
      administrator.who,
      await administrator.who.post(`${allKeys}/${lost.id}/retrait`, {}),
    );

    const spare = await addKey(operator, 'Secours');
    const asked = await operator.post(`${ownKeys}/${spare.id}/validation`, {});
    says(await lost.key.submit(operator, asked), 428, 'a été retirée');
    const keys = await next.key.submit(operator, asked);
    assert.deepEqual([keys.status, keys.text.match(/Validée/g)?.length], [200, 2]);
    const approvals =
      "select data->>'by' as by from journal.entry where event = 'passkey.approved' order by seq";
    assert.deepEqual((await sqlOn(world, approvals)).slice(-2), [{ by: 'administrator' }, { by: 'holder' }]);

    const { who, key } = administrator;
    const off = await who.submit(await who.get(`${allKeys}/exigence`), 'Ne plus exiger de clé d’accès');
    (await who.get(`${allKeys}/exigence`)).shows(unsentWords.title);
    says(await key.submit(who, off), 200, 'Aucune clé d’accès n’est exigée');
    assert.equal((await eventsLike(world, 'passkey_requirement.%')).at(-1), 'passkey_requirement.disabled');
  },
);

onEmpty(
  'a sole administrator recovers through the link printed at start, for a quarter of an hour',
  async (world) => {
    await appointAdministrator(world.ctx, anna);
    await requireKeys(await signIn(world, anna.email));
    const who = await byAdministratorLink(world);
    const recovered = await addKey(who, 'Nouvelle');
    world.at('2026-11-23T09:15:00Z');
    const late = await addKey(who, 'Tardive');
    const asked = await who.post(`${allKeys}/exigence`, { required: 'no' });
    says(await late.key.submit(who, asked), 428, 'pas l’une de vos clés validées');
    says(await recovered.key.submit(who, asked), 200, 'Aucune clé d’accès n’est exigée');
    const approvals =
      "select from journal.entry where event = 'passkey.approved' and data->>'by' = 'administrator_link'";
    assert.equal((await sqlOn(world, approvals)).length, 1);
  },
);
