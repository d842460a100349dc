import { sqlOn } from './other-file.ts';
import type { World } from './world.ts';

const said = (text: string): object => ({ fr: text, en: text });

const content = {
  variants: ['Capitale', 'Relais'].map((name) => ({
    key: name.toLowerCase(),
    name: said(name),
    isLabel: true,
    sources: [],
  })),
  rules: [
    {
      key: 'staff',
      variants: ['capitale'],
      measure: 'fullTimeStaff',
      needs: 'at_least',
      values: [{ value: 2, active: true, sources: [] }],
      says: said('Deux salariés'),
    },
  ],
};

/** Gives this candidature's call two labels, of which « Capitale » needs two employees, and makes it ask for one. */
export async function askForLabel(world: World, slug: string, label: 'capitale' | 'relais'): Promise<void> {
  await sqlOn(world, 'alter table label.edition disable trigger user');
  await sqlOn(
    world,
    `with asking as (update label.candidature set variant = $2 where slug = $1 returning edition_id)
     update label.edition set content = content || $3::text::jsonb from asking where id = edition_id`,
    [slug, label, JSON.stringify(content)],
  );
}
