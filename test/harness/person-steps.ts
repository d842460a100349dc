import assert from 'node:assert/strict';
import { accountWords } from '#people/account/messages.ts';
import { mergeActWords } from '#register/actors/duplicates/merge.messages.ts';
import { saveForm } from './actor-steps.ts';
import { decideAll } from './inbox-steps.ts';
import { mailedTo, openMail, sendMail } from './list-steps.ts';
import type { Answers } from './seen-form.ts';
import { outbox, storedRow } from './stored.ts';
import { askToBeListed } from './survey-steps.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import type { World } from './world.ts';

export async function editContact(
  world: World,
  team: Visitor,
  email: string,
  changes: Record<string, string>,
): Promise<SeenPage> {
  const contact = await storedRow(world, 'register.contact', { email, deleted_at: null });
  const { slug } = await storedRow(world, 'register.actor', { id: String(contact['actor_id']) });
  const saved = await saveForm(team, `/acteurs/${slug}/contacts/${contact['id']}`, changes);
  assert.equal(saved.status, 200);
  return saved;
}

/** The path of the last link below `prefix` that waits in the outbox for this address. */
async function mailedPath(world: World, to: string, prefix: string): Promise<string> {
  const pattern = new RegExp(`${prefix}/[\\w-]{43}`);
  const paths = (await outbox(world, { to })).flatMap(({ body }) => pattern.exec(body)?.[0] ?? []);
  return paths.at(-1) ?? assert.fail(`no link to ${prefix} for ${to}`);
}

export async function changeOwnAddress(world: World, person: Visitor, email: string): Promise<void> {
  await saveForm(person, '/mon-compte', { email });
  const page = await person.get(await mailedPath(world, email, '/mon-compte/adresse'));
  assert.equal((await person.send(page.form(accountWords.confirm))).status, 200);
}

export async function unsubscribeAddress(world: World, email: string): Promise<void> {
  await world.visitor().post(await mailedPath(world, email, '/desabonnement'), { act: 'unsubscribe' });
}

/** Answers the recipients. */
export async function mailAllContacts(world: World, team: Visitor, subject: string): Promise<string[]> {
  const form = await openMail(team, await team.get('/territoire/contacts'), 'tout');
  if (form.root.querySelector('[name=subject]')) await sendMail(team, form, subject);
  return mailedTo(world, subject);
}

export async function erasurePath(administrator: Visitor, email: string): Promise<string> {
  const results = await administrator.get(`/donnees-personnelles?q=${email}`);
  return `${results.root.querySelector('tbody a')?.getAttribute('href')}/effacement`;
}

/** A visitor asks for an organisation to be listed, and the team accepts it in a selection. Answers its slug. */
export async function listOnRequest(
  world: World,
  team: Visitor,
  request: { name: string; email: string },
  answers: Answers = {},
): Promise<string> {
  await askToBeListed(world.visitor(), request);
  await decideAll(team, 'origine=ajouts', 'accept', answers);
  return String((await storedRow(world, 'register.actor', { name: request.name }))['slug']);
}

export async function mergeAsProposed(
  team: Visitor,
  slugs: readonly string[],
  keptName: string,
): Promise<void> {
  const page = await team.get(`/acteurs/doublons/${slugs.join('/')}`);
  assert.equal((await team.send(page.form(mergeActWords.mergeKeeping.fr(keptName)))).status, 200);
}
