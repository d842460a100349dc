import { confirmImport } from './import-steps.ts';
import { previewed } from './list-versions.ts';
import { sqlOn } from './other-file.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import type { World } from './world.ts';

/** Every link that stands, as "slug type slug", with its start if it has one. */
export async function storedLinks(world: World): Promise<string[]> {
  const rows = await sqlOn<{ link: string }>(
    world,
    `select concat_ws(' ', f.slug, r.type, t.slug, r.from_date) as link from register.standing_relation as r
    join register.actor as f on f.id = r.from_id join register.actor as t on t.id = r.to_id`,
  );
  return rows.map(({ link }) => link).sort();
}

export async function importLines(
  lead: Visitor,
  lines: readonly string[],
  name = 'liste.csv',
): Promise<SeenPage> {
  return (await confirmImport(lead, await previewed(lead, lines.join('\n'), name))).withStatus(200);
}

/** The public dashboard's origins, outcomes and funding, by key. */
export async function observed(world: World, query = ''): Promise<Record<string, number>> {
  const { root } = await world.visitor().get(`/en/acteurs/tableau?${query}`);
  return Object.fromEntries(
    root
      .querySelectorAll('[data-answer]')
      .map((one) => [
        one.attributes['data-answer'],
        Number.parseFloat(one.querySelector('.figure-number')?.text ?? ''),
      ]),
  );
}
