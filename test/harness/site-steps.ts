import assert from 'node:assert/strict';
import { createApp } from '#app/app.ts';
import { record } from '#journal/record.ts';
import { ok, present } from '#kit/base/result.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { Area } from '#kit/context/areas.ts';
import { enterOrganisation, enterPerson, entrustMandate, openSession } from '#people/writes.ts';
import { areaField } from '#site/settings/form.rules.ts';
import { settingsWords } from '#site/settings/messages.ts';
import { issueSetUpLink } from '#site/settings/set-up.actions.ts';
import { windowOf } from '../journey/in-process.ts';
import { type Answer, User } from '../journey/user.ts';
import { Visitor } from './visitor.ts';
import type { World } from './world.ts';

export function newUser(world: World, visitor: Visitor = world.visitor()): User {
  return new User('The user', windowOf(visitor), []);
}

/** Somebody who has just opened a new set-up link. */
export async function openSetUp(world: World): Promise<User> {
  const user = newUser(world);
  await user.open(present(await issueSetUpLink(world.ctx), 'the instance is empty'));
  return user;
}

/** Sets up « Armor » with the required fields and these answers. */
export async function setUpWith(world: World, answers: Record<string, Answer>): Promise<User> {
  const user = await openSetUp(world);
  await user.submit('Créer le site', {
    'Votre nom': 'Anna',
    'Votre adresse': 'anna@armor.example',
    'Nom du site': 'Armor',
    ...answers,
  });
  return user;
}

/** Adds a territory and answers its lead, signed in. */
export async function leadOfNewTerritory(world: World, name: string): Promise<Visitor> {
  const at = world.ctx.now();
  let token = '';
  await record(world.ctx, { event: 'organisation.added', subject: 'people/organisations' }, async (tx) => {
    const organisationId = await enterOrganisation(tx, { slug: slugOf(name), name, kind: 'territory' }, at);
    const personId = await enterPerson(tx, { name: 'Lead', email: null, standing: 'user' }, at);
    const mandateId = await entrustMandate(
      tx,
      { personId, organisationId, role: 'territory_lead', startsOn: '2026-01-01', grantedBy: 'test' },
      at,
    );
    token = await openSession(tx, { personId, mandateId }, at);
    return ok(null);
  });
  const app = createApp(world.parts);
  return new Visitor((request) => {
    request.headers.set('cookie', `totem_session=${token}`);
    return app(request);
  });
}

export function menuOf(user: User): string[] {
  return user.root.querySelectorAll('.site-nav a').map((link) => link.text);
}

export function typedIn(user: User, field: string): string | undefined {
  const control = user.root.querySelector(`form [name="${field}"]`);
  return control?.getAttribute('value') ?? control?.text;
}

export async function switchArea(world: World, area: Area, isOn: boolean): Promise<void> {
  const administrator = await world.enter('mandate/administrator');
  const form = (await administrator.get('/site/reglages')).form(settingsWords.save);
  assert.equal((await administrator.send(form, { [areaField(area)]: isOn })).status, 200);
}
