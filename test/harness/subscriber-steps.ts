import assert from 'node:assert/strict';
import { uploadWords } from '#kit/imports/messages.ts';
import { personsPath } from '#register/community/contacts/paths.rules.ts';
import { subscribeWords } from '#register/community/subscribers/messages.ts';
import { subscribePath } from '#register/community/subscribers/rules.ts';
import { mailedTo, sendMail } from './list-steps.ts';
import { outbox } from './stored.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import type { World } from './world.ts';

export async function askToJoin(world: World, answers: Record<string, string>): Promise<SeenPage> {
  const visitor = world.visitor();
  return visitor.send((await visitor.get(subscribePath)).form(subscribeWords.join), answers);
}

/** The paths of the personal links that were mailed to this address. */
export async function subscriberLinks(world: World, to: string): Promise<string[]> {
  const pattern = new RegExp(`${subscribePath}/[\\w-]{43}`);
  return (await outbox(world, { to })).flatMap(({ body }) => pattern.exec(body)?.[0] ?? []);
}

/** Confirms the request that waits for this address, and answers the person's own page. */
export async function confirmAddress(world: World, email: string): Promise<SeenPage> {
  const visitor = world.visitor();
  for (const path of await subscriberLinks(world, email)) {
    const page = await visitor.get(path);
    if (page.status === 200 && page.root.querySelector('[name=act][value=confirm]'))
      return visitor.send(page.form(subscribeWords.confirm));
  }
  return assert.fail(`no request waits for ${email}`);
}

export async function join(
  world: World,
  answers: { email: string } & Record<string, string>,
): Promise<SeenPage> {
  await askToJoin(world, answers);
  return confirmAddress(world, answers.email);
}

/** Uploads a file with the page's own hidden fields, and answers the next page. */
export async function uploadPeople(
  team: Visitor,
  path: string,
  file: string | Uint8Array,
  answers: Record<string, string> = {},
): Promise<SeenPage> {
  const page = await team.get(path);
  const { action, fields } = page.form(uploadWords.next);
  const fileField = page.root.querySelector('main input[name=file][type=file]') ? 'file' : 'files';
  const body = new FormData();
  for (const [name, value] of Object.entries({ ...fields, ...answers }))
    if (name !== fileField) body.append(name, value);
  const isZip = typeof file !== 'string' && file[0] === 0x50 && file[1] === 0x4b;
  body.append(fileField, new File([file], isZip ? 'liste.zip' : 'liste.csv'));
  return team.navigate(action, body);
}

/** Presses the button that imports. Answers null if the preview has none. */
export async function applyPreview(team: Visitor, preview: SeenPage): Promise<SeenPage | null> {
  const button = preview.root.querySelector('main button[value=import]');
  return button && team.send(preview.form(button.text.replace(/\s+/g, ' ').trim()));
}

/** Writes to everybody in « Personnes », and answers the recipients. */
export async function mailEverybody(world: World, team: Visitor, subject: string): Promise<string[]> {
  const form = await team.get(`${personsPath}/selection/courriel?selection=tout`);
  if (form.root.querySelector('[name=subject]')) await sendMail(team, form, subject);
  return mailedTo(world, subject);
}
