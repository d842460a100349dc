import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { payableLoans, press } from '../../test/harness/bank-steps.ts';
import { bringToAdvice, decided, handOn } from '../../test/harness/decision-steps.ts';
import { says } from '../../test/harness/funding-steps.ts';
import { sqlOn } from '../../test/harness/other-file.ts';
import { addKey, approve, eventsLike, requireKeys } from '../../test/harness/passkey-steps.ts';
import { onPeople, story } from '../../test/harness/world.ts';
import { passkeyProtected } from './passkey-routes.ts';

const confirm = 'Confirmer avec ma clé d’accès';

onPeople('every protected route stops a person who has no passkey, in both languages', async (world) => {
  await requireKeys(await world.enter('mandate/administrator'));
  const [manager, authority] = [
    await world.enter('mandate/fund-manager'),
    await world.enter('mandate/deciding-authority'),
  ];
  for (const pattern of Object.keys(passkeyProtected))
    for (const prefix of ['', '/en']) {
      const who = /^\/(financements|jurys)/.test(pattern) ? manager : authority;
      const named = pattern.replace(':kind', 'financements').replace(':step', 'signature');
      const path = prefix + named.replace(/:\w+/g, exampleId('none'));
      const fields = { act: 'hand-on', answer: 'approved', confirm: 'seen', lineConfirm: 'seen' };
      assert.equal((await who.post(path, fields)).status, 428, path);
    }
  for (const [act, status] of Object.entries({ approbation: 428, cloture: 428, ordre: 422 }))
    assert.equal((await manager.post('/financements/paiements/selection', { act })).status, status, act);
  // Saving a draft and sending one back sign nothing: their screens answer.
  assert.equal((await authority.post('/decisions/none/projet', { act: 'save' })).status, 404);
  assert.equal(
    (await authority.post('/decisions/none/reponse', { answer: 'requires_modification' })).status,
    404,
  );
});

onPeople('whoever has an approved passkey must use it, even where none is required', async (world) => {
  const { manager, operator } = await payableLoans(world, [1]);
  await press(manager, 'Préparer l’ordre');
  const holder = await addKey(operator);
  await approve(await addKey(await world.enter('mandate/administrator')), holder);
  const before = (await eventsLike(world, 'order.approved')).length;
  const asked = (await press(operator, 'Approuver l’ordre')).withStatus(428);
  assert.equal((await eventsLike(world, 'order.approved')).length, before);
  await holder.key.submit(operator, asked);
  assert.equal((await eventsLike(world, 'order.approved')).length, before + 1);
});

onPeople(
  'a selection is awarded or refused only with the passkey that one application needs',
  async (world) => {
    await requireKeys(await world.enter('mandate/administrator'));
    const manager = await world.enter('mandate/fund-manager');
    for (const decision of ['attribution', 'refus']) {
      const status = async (what: string, fields: Record<string, string>) =>
        (await manager.post(`/financements/dossiers/${what}/${decision}`, fields)).status;
      assert.equal(await status(exampleId('none'), {}), 428, decision);
      assert.equal(await status('selection', { selection: 'tout', confirm: 'seen' }), 428, decision);
      assert.notEqual(await status('selection', { selection: 'tout' }), 428, 'a preview decides nothing');
    }
  },
);

onPeople(
  'a payment is approved only by its sender’s approved key, for that request and session',
  async (world) => {
    const { manager, operator } = await payableLoans(world, [1]);
    const administrator = await requireKeys(await world.enter('mandate/administrator'));
    await press(manager, 'Préparer l’ordre');
    const before = (await eventsLike(world, 'order.approved')).length;
    const stopped = await press(operator, 'Approuver l’ordre');
    says(stopped, 428, 'vous n’en avez pas');
    const holder = await addKey(operator);
    says(await operator.submit(stopped, 'Réessayer'), 428, 'vous n’en avez pas');
    await approve(administrator, holder);
    const asked = await operator.submit(stopped, 'Réessayer');

    assert.match(
      (await operator.submit(asked, confirm)).root.querySelector('.error-summary')?.text ?? '',
      /JavaScript/,
    );
    says(await administrator.key.submit(operator, asked), 428, 'pas l’une de vos clés validées');
    const { action, fields } = await holder.key.fill(operator, asked);
    says(await operator.post(action, { ...fields, checked: 'yes' }), 428, 'concernait une autre action');
    says(
      await operator.post(action.replace(/[0-9a-f-]{36}/, exampleId('none')), fields),
      428,
      'autre action',
    );
    says(
      await (await world.enter('mandate/operator')).post(action, fields),
      428,
      'concernait une autre action',
    );
    assert.equal((await eventsLike(world, 'order.approved')).length, before);

    assert.equal((await operator.post(action, fields)).status, 200);
    assert.deepEqual((await eventsLike(world, '%')).slice(-2), ['passkey.confirmed', 'order.approved']);
    const last =
      "select author_id, data->>'passkey' as passkey, data->>'path' as path from journal.entry where event = 'passkey.confirmed' order by seq desc limit 1";
    assert.deepEqual(await sqlOn(world, last), [
      { author_id: exampleId('person/operator'), passkey: holder.id, path: action },
    ]);
    assert.equal((await operator.post(action, fields)).status, 428);
  },
);

story('a decision is handed on and signed with passkeys, and its text is kept as typed', async (world) => {
  await bringToAdvice(world);
  const administrator = await requireKeys(await world.enter('mandate/administrator'));
  const writer = await addKey(await world.enter('mandate/programme-office'));
  const signer = await addKey(await world.enter('mandate/deciding-authority'));
  for (const one of [writer, signer]) await approve(administrator, one);
  const reason = 'Emplois > 10 000 : « oui » & "plus" <b>\nVoir L2121-17 !';
  const { office, page } = await handOn(world, 'labelled', { 'reason-C3': reason });
  says(page, 428, 'Signer une décision');
  assert.equal(page.form(confirm).fields['reason-C3'], reason);
  assert.equal((await writer.key.submit(office, page)).path, decided);

  const asked = await signer.who.submit(await signer.who.get(decided), 'Signer la décision');
  assert.deepEqual(await eventsLike(world, 'decision.taken'), []);
  says(await signer.key.submit(signer.who, asked), 200, 'Emplois > 10 000');
  assert.deepEqual(await eventsLike(world, 'decision.taken'), ['decision.taken']);
});
