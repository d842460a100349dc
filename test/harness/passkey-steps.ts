import assert from 'node:assert/strict';
import { Authenticator } from './authenticator.ts';
import { sqlOn } from './other-file.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import type { World } from './world.ts';

export const ownKeys = '/mon-compte/cles-d-acces';
export const allKeys = '/mandats/cles-d-acces';

export interface Holder {
  readonly who: Visitor;
  readonly key: Authenticator;
  readonly id: string;
  readonly code: string;
}

export async function addKey(who: Visitor, name = 'Téléphone', origin?: string): Promise<Holder> {
  const key = new Authenticator();
  if (origin) key.origin = origin;
  const page = await key.submit(who, await who.get(ownKeys), { name });
  const row = page.root.querySelectorAll('tbody tr').find((one) => one.querySelector('th')?.text === name);
  assert.ok(row, page.text);
  const id = /[0-9a-f-]{36}/.exec(row.innerHTML)?.[0] ?? '';
  return { who, key, id, code: row.querySelector('code')?.text ?? '' };
}

/** The administrator types the holder's code, and confirms with their own key when asked. */
export async function approve({ who, key }: Holder, { id, code }: Holder): Promise<SeenPage> {
  const page = await who.submit(await who.get(`${allKeys}/${id}/validation`), 'Valider la clé', {
    Code: code,
  });
  return page.status === 428 ? key.submit(who, page) : page;
}

/** Turns the requirement on, as an administrator does. Answers that administrator. */
export async function requireKeys(who: Visitor): Promise<Holder> {
  const administrator = await addKey(who, 'Clé de sécurité');
  await approve(administrator, administrator);
  const asked = await who.submit(await who.get(`${allKeys}/exigence`), 'Exiger une clé d’accès');
  assert.match((await administrator.key.submit(who, asked)).text, /Ce site exige une clé/);
  return administrator;
}

/** The journal's events that match this SQL pattern, oldest first. */
export async function eventsLike(world: World, pattern: string): Promise<string[]> {
  const rows = await sqlOn(world, 'select event from journal.entry where event like $1 order by seq', [
    pattern,
  ]);
  return (rows as { event: string }[]).map((row) => row.event);
}
