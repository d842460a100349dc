import assert from 'node:assert/strict';
import { subscribeWords } from '#register/subscribers/messages.ts';
import { subscribePath } from '#register/subscribers/rules.ts';
import { outbox } from './stored.ts';
import type { SeenPage } from './visitor.ts';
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
