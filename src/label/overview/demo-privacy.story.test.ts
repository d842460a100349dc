import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import {
  constitute,
  openSession,
  plan,
  seated,
  session,
  sittingPath,
} from '../../../test/harness/committee-steps.ts';
import { letters, rehearsal } from '../../../test/harness/letter-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { signIn } from '../../../test/harness/territories.ts';
import type { SeenPage } from '../../../test/harness/visitor.ts';
import { story, type World } from '../../../test/harness/world.ts';

const email = 'camille@armor.example';

async function makeReal(world: World, person: string): Promise<void> {
  await sqlOn(world, `update people.person set standing = 'user', email = $1 where id = $2`, [
    email,
    exampleId(person),
  ]);
}

function assertPrivate(page: SeenPage): void {
  assert.equal(page.status, 200, page.path);
  assert.equal(
    /camille@|\/(convocations|lettres|connexion)\/[\w-]{43}/.exec(page.body)?.[0],
    undefined,
    page.path,
  );
}

story('a demo visitor sees neither the address nor the convocation link of a real expert', async (world) => {
  await makeReal(world, 'person/expert-2');
  await openSession(world);
  const office = await world.enter('mandate/programme-office');
  await constitute(office, 4);
  assertPrivate(await office.submit(await office.get(sittingPath), 'Inscrire à la séance', plan));
  for (const path of ['/jury/experts', `/jury/${session}`]) assertPrivate(await office.get(path));
  const clerk = await seated(world, 'mandate/programme-office', 'council_secretariat');
  const form = await clerk.get('/conseil/seances/seance-1/convocation');
  assertPrivate(form);
  assertPrivate(await clerk.submit(form, 'Convoquer le comité'));
  assert.match(
    JSON.stringify(
      await sqlOn(world, 'select body from people.outbox_message where recipient = $1', [email]),
    ),
    /\/convocations\//,
  );
});

story('a demo visitor sees neither the address nor the letter link of a real team member', async (world) => {
  await makeReal(world, 'person/territory-editor');
  const real = await signIn(world, email);
  const invited = await real.submit(await real.get(letters), 'Envoyer l’invitation', {
    'Organisation du signataire': 'Algolab',
    'Adresse électronique du signataire': email,
  });
  assert.ok(invited.root.querySelector('tbody')?.text.includes(email));
  const demo = await world.enter('mandate/territory-lead');
  for (const path of [`${rehearsal}/dossier`, `${rehearsal}/dossier/equipe`, letters])
    assertPrivate(await demo.get(path));
  const reminder = invited.root.querySelector('form[action$=rappel]')?.getAttribute('action') ?? '';
  assertPrivate(await demo.post(reminder, {}));
  assert.match((await real.post(reminder, {})).body, /\/lettres\/[\w-]{43}/);
});
