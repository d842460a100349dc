import assert from 'node:assert/strict';
import { appointAdministrator, issuePersonalLinks } from '#people/sign-in/operator.actions.ts';
import { eventsLike } from '../../../test/harness/passkey-steps.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onEmpty, onPeople } from '../../../test/harness/world.ts';

const path = '/mon-compte/connexions';
const isIn = async (who: Visitor): Promise<boolean> => (await who.get(path)).path === path;

onPeople('a person ends one sign-in, then all the others, and nobody else’s', async (world) => {
  const lost = await world.enter('mandate/expert');
  const here = await world.enter('mandate/expert');
  const stranger = await world.enter('mandate/auditor');
  const page = await here.get(path);
  const end = page.root.querySelector('td button')?.text.replace(/\s/g, ' ') ?? '';
  await stranger.post(page.form(end).action, {});
  assert.equal(await isIn(lost), true);
  await here.submit(page, end);
  assert.equal(await isIn(lost), false);

  const others = [await world.enter('mandate/expert'), await world.enter('mandate/expert')];
  const after = await here.submit(await here.get(path), 'Fermer toutes les autres connexions');
  assert.equal(after.root.querySelectorAll('tbody tr').length, 1);
  assert.deepEqual(await Promise.all([...others, here, stranger].map(isIn)), [false, false, true, true]);
  assert.equal((await eventsLike(world, 'session.revoked')).length, 2);
  assert.equal((await here.post(`${path}/abc/fin`, {})).status, 404);
});

onEmpty('a sign-in shows its browser and method until it expires', async (world) => {
  await appointAdministrator(world.ctx, { email: 'anna@armor.example', name: 'Anna' });
  const open = async (agent: string): Promise<Visitor> => {
    const { link } = await issuePersonalLinks(world.ctx, 'anna@armor.example', '');
    const who = world.visitor();
    await who.raw(link ?? '', { method: 'POST', headers: { 'user-agent': agent } });
    return who;
  };
  await open('Mozilla/5.0 (Linux; Android 14) AppleWebKit/537.36 Chrome/130.0 Mobile Safari/537.36');
  world.at('2026-11-23T15:00:00Z');
  const here = await open('Mozilla/5.0 (Windows NT 10.0; rv:130.0) Gecko/20100101 Firefox/130.0');
  assert.match(
    (await here.get(path)).text,
    /Firefox, Windows Lien de connexion .* Cette connexion .* Chrome, Android/,
  );
  world.at('2026-11-23T21:00:00Z');
  assert.doesNotMatch((await here.get(path)).text, /Android/);
});
