// A list and then its edited version give what the edited version gives alone, and undoing gives the first again.
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { tableWords } from '#register/team-table/table/messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { nameOf, perimeterCode, townsInside } from '../../../../test/harness/counting-model.ts';
import { applied, headline, previewed, undo } from '../../../../test/harness/list-versions.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { ownProgramme } from '../../../../test/harness/own-programme.ts';
import { sampleLives } from '../../../../test/harness/random-life.ts';
import { withOtherSite } from '../../../../test/harness/two-sites.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onEmpty, type World } from '../../../../test/harness/world.ts';

const size = 16;
const company = fc.record({
  kind: fc.constantFrom('PME', 'PME', 'Start-up', 'École'),
  town: fc.constantFrom(...townsInside),
  sectors: fc.subarray(['Santé', 'Énergie', 'Logiciel']),
  summary: fc.constantFrom('', 'Des capteurs pour les usines.', 'Des valves pour le cœur.'),
  staff: fc.constantFrom('', '4', '37', '120', '10 à 19', '800'),
  month: fc.integer({ min: 1, max: 9 }),
  millions: fc.integer({ min: 1, max: 30 }),
});
type Company = (typeof company extends fc.Arbitrary<infer One> ? One : never) & {
  rank: number;
  name: string;
};

const editedFields = ['kind', 'town', 'sectors', 'summary', 'staff', 'month', 'millions'] as const;
const row = fc.record({
  before: company,
  after: company,
  edited: fc.subarray([...editedFields], { maxLength: 3 }),
});
const life = fc.record({
  rows: fc.array(row, { minLength: size, maxLength: size }),
  order: fc.shuffledSubarray([...Array(size).keys()], { minLength: size }),
  isSameFileName: fc.boolean(),
});

function filesOf(companies: readonly Company[]): string[] {
  const members = companies.map(({ rank, name, kind, town, sectors, summary, staff }) =>
    [`https://reseau.example/membres/${rank}`, name, kind, town, sectors.join(', '), summary, staff].join(
      ';',
    ),
  );
  const rounds = companies
    .filter(({ millions }) => millions > 5)
    .map(({ name, town, month, millions }) => `${name};${town};15/0${month}/2025;${millions} M€;Seed`);
  return [
    ['Fiche;Nom;Type;Ville;Domaines;Description;Effectif 2025', ...members].join('\n'),
    ['Entreprise;Ville;Date;Montant;Tour', ...rounds].join('\n'),
  ];
}

async function importAll(lead: Visitor, companies: readonly Company[], name: string): Promise<SeenPage[]> {
  const pages: SeenPage[] = [];
  for (const [rank, file] of filesOf(companies).entries())
    pages.push(await applied(lead, await previewed(lead, file, `${name}-${rank}.csv`)));
  return pages;
}

async function stateOf(world: World, lead: Visitor): Promise<unknown> {
  const companies = await sqlOn(
    world,
    `select name, kind, commune, summary_fr, other_names, array(select unnest(domains || subdomains) order by 1) as sectors,
      array(select distinct coalesce(number::text, words) from register.standing_figure where actor_id = a.id) as staff,
      array(select date || ' ' || cents from register.standing_company_fact where actor_id = a.id) as rounds
    from register.actor as a where state = 'listed' order by name`,
  );
  return { companies, totals: await headline(lead) };
}

async function newTerritory(world: World): Promise<Visitor> {
  const lead = await (await ownProgramme(world)).person('Anne', ['territory_lead', 'armor']);
  await saveForm(lead, '/territoire/perimetre/modifier', { perimeter: perimeterCode });
  return lead;
}

for (const [number, { rows, order, isSameFileName }] of (await sampleLives(life, 1)).entries())
  onEmpty(`random list ${number + 1}: its next version corrects it, and is undone`, (world) =>
    withOtherSite(world, async (alone) => {
      // The first two rows are added, the next two renamed, and the last one leaves.
      const first = rows.map(({ before }, rank) => ({ ...before, rank, name: nameOf(rank) })).slice(2);
      const next = rows
        .map(({ before, after, edited }, rank) => ({
          ...before,
          ...Object.fromEntries(edited.map((field) => [field, after[field]])),
          rank,
          name: nameOf(rank === 2 || rank === 3 ? rank + size + 2 : rank),
        }))
        .slice(0, -1)
        .sort((a, b) => order.indexOf(a.rank) - order.indexOf(b.rank));
      const [lead, other] = [await newTerritory(world), await newTerritory(alone)];
      await importAll(other, next, 'fevrier');
      await importAll(lead, first, 'janvier');
      const atFirst = await stateOf(world, lead);
      const imports = await importAll(lead, next, isSameFileName ? 'janvier' : 'fevrier');
      const offer = imports[0]?.root.querySelector('[aria-labelledby=left] a.button')?.getAttribute('href');
      const archived = await lead.submit(await lead.get(offer ?? ''), 'Archiver');
      assert.deepEqual(await stateOf(world, lead), await stateOf(alone, other));
      await lead.send(archived.form(tableWords.undo));
      for (const page of imports.toReversed()) await undo(lead, page);
      assert.deepEqual(await stateOf(world, lead), atFirst);
    }),
  );
