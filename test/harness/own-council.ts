import assert from 'node:assert/strict';
import { runSql } from './association-board.ts';
import { convene, draftSitting } from './convocation-steps.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import type { World } from './world.ts';

/** Posts these fields; the page must accept them. */
export async function accepted(
  who: Visitor,
  path: string,
  fields: Record<string, string | readonly string[]> = {},
): Promise<SeenPage> {
  const page = await who.post(path, fields);
  assert.equal(page.status, 200, `${path}: ${page.root.querySelector('main')?.structuredText.slice(0, 600)}`);
  return page;
}

/** Publishes acts under one author. A first post is refused, and its page gives the chair and the amendments to tick. */
export async function publishActs(
  clerk: Visitor,
  path: string,
  author: string,
  capacity: string,
): Promise<SeenPage> {
  const { root } = await clerk.post(path, {});
  const asked = root
    .querySelectorAll('[name=chair], [type=checkbox][name^=amended-]')
    .map((one) => [one.getAttribute('name'), one.getAttribute('value')]);
  return accepted(clerk, path, { ...Object.fromEntries(asked), author, capacity });
}

/** Gives this secretariat's organisation a real assembly with these members, the first of whom presides. */
export async function seatAssembly(
  clerk: Visitor,
  name: string,
  emails: readonly string[],
  profile = 'common',
): Promise<void> {
  await accepted(clerk, '/conseil/assemblee', {
    name,
    profile,
    seats: String(emails.length),
    sourceTitle: 'Arrêté',
  });
  const rows = emails.map((email, index) => `${index + 1};Membre ${index + 1};Littoral;2026-04-12;${email}`);
  const text = ['Numéro de siège;Nom;Groupe;Début;E-mail', ...rows].join('\n');
  await accepted(clerk, '/conseil/membres/import/confirmation', { text, create: 'Littoral', notify: 'yes' });
  const options = (await clerk.get('/conseil/president')).root.querySelectorAll('[name=member] option');
  await accepted(clerk, '/conseil/president', { member: options[1]?.getAttribute('value') ?? '' });
}

/** A sitting of one item, convened for 31 December 2026 at 18:30 in Paris. Answers its address. */
export async function convenedSitting(clerk: Visitor, item: string): Promise<string> {
  const base = await draftSitting(clerk, { day: '2026-12-31' });
  await accepted(clerk, `${base}/preparation/points/nouveau`, { titleFr: item, object: item, note: 'Note.' });
  assert.equal((await convene(clerk, base)).status, 200);
  return base;
}

/** Moves the clock, and keeps everybody signed in. */
export async function laterOn(world: World, moment: string): Promise<void> {
  world.at(moment);
  await runSql(world, "update people.session set expires_at = '2030-01-01'");
}
