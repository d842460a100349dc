import assert from 'node:assert/strict';
import { formWords } from '#kit/forms/messages.ts';
import { uploadWords } from '#kit/imports/messages.ts';
import { privacyWords } from '#people/privacy/messages.ts';
import { saveForm } from './actor-steps.ts';
import { SeenPage, type Visitor } from './visitor.ts';
import type { World } from './world.ts';

/** Uploads a list of people, and answers its preview. */
export async function previewList(
  team: Visitor,
  path: string,
  text: string,
  answers: Record<string, string> = {},
): Promise<SeenPage> {
  const { action, fields } = (await team.get(path)).form(uploadWords.next.fr);
  const body = new FormData();
  for (const [name, value] of Object.entries({ ...fields, ...answers }))
    if (name !== 'files') body.append(name, value);
  body.append('files', new Blob([text]), 'liste.csv');
  const answer = await team.raw(action, { method: 'POST', body });
  return new SeenPage(answer.status, path, await answer.text(), answer.headers);
}

/** Creates and publishes an event, and answers its id. */
export async function publishEvent(
  team: Visitor,
  changes: Record<string, string>,
  prefix = '',
): Promise<string> {
  const fields = {
    title: 'Café des start-up',
    day: '10/12/2026',
    hour: '9h',
    own: 'Le Totem, Grenoble',
    ...changes,
  };
  const saved = await saveForm(
    team,
    `${prefix}/territoire/evenements/nouveau`,
    fields,
    formWords.saveDraft.fr,
  );
  const id = /evenements\/([\w-]{36})/.exec(saved.path)?.[1] ?? assert.fail(saved.text);
  await team.submit(await team.get(`${prefix}/territoire/evenements/${id}/publication`), 'Publier');
  return id;
}

export async function eraseAddress(world: World, email: string): Promise<void> {
  const administrator = await world.enter('mandate/administrator');
  const found = await administrator.get(`/donnees-personnelles?q=${email}`);
  await eraseAt(administrator, found.root.querySelector('tbody a')?.getAttribute('href'));
}

/** `path` is the person's page among the personal data. */
export async function eraseAt(administrator: Visitor, path: string | undefined): Promise<SeenPage> {
  const page = await administrator.get(`${path}/effacement`);
  return administrator.send(page.form(privacyWords.erase), { confirm: true });
}
