// One company's figure of one measure and year, a colleague and a namesake, and what each reader finds of them.

import assert from 'node:assert/strict';
import { allReports } from '#register/actors/figures/data/fact.rules.ts';
import { readFigures } from '#register/actors/figures/data/figures.queries.ts';
import { factImportWords } from '#register/imports/facts.messages.ts';
import { signInAs } from '../../harness/company-steps.ts';
import { importFacts } from '../../harness/fact-steps.ts';
import { confirmImport } from '../../harness/import-steps.ts';
import { leadInGrenoble, previewed } from '../../harness/list-versions.ts';
import { type SurveyedCompany, twoCompanies } from '../../harness/publishing-steps.ts';
import { storedRow } from '../../harness/stored.ts';
import type { SeenPage, Visitor } from '../../harness/visitor.ts';
import type { World } from '../../harness/world.ts';

export const year = '2025';
export const measures = ['headcount', 'turnover', 'round'] as const;
export type Measure = (typeof measures)[number];

export interface Life {
  readonly world: World;
  team: Visitor;
  company: SurveyedCompany;
  readonly measure: Measure;
  pick<Choice>(...choices: Choice[]): Choice;
  /** A number that appears nowhere else. The company's start with 731, the bystanders' with 742. */
  next(): string;
  files: number;
  isListed: boolean;
}

export interface Move<Result = unknown> {
  readonly routes: readonly string[];
  isOffered?(life: Life): boolean;
  play(life: Life): Promise<Result>;
}

const bystanders = [
  ['Talvenor', 'talvenor.example', '742001'],
  ['Orvalys Conseil', 'orvalys-conseil.example', '742002'],
];
const headings = { headcount: `Effectif ${year}`, turnover: `CA ${year}` };

/** The whole list with this value for the company, or its row alone. Both are imported as proposed. */
export async function importList(life: Life, value: string, isShort = false): Promise<SeenPage | null> {
  const { team, measure } = life;
  life.files += 1;
  const rows = [['Orvalys', 'orvalys.example', value], ...(isShort ? [] : bystanders)];
  const lines =
    measure === 'round'
      ? [
          'Entreprise;Ville;Date;Montant;Tour',
          ...rows.map(
            ([name, , amount]) =>
              `${name};Meylan;${year}-03-${name === 'Orvalys' ? 10 + life.files : 10};${amount} €;Série A`,
          ),
        ]
      : [
          `Nom;Site;Ville;Type;${headings[measure]}`,
          ...rows.map(([name, site, number]) => `${name};${site};Meylan;PME;${number}`),
        ];
  const preview = await previewed(team, lines.join('\n'), `liste-${life.files}.csv`, { accounts: 'public' });
  if (measure !== 'round') return (await confirmImport(team, preview)).withStatus(200);
  // The correction of a round that the team withdrew is skipped, which may leave nothing to import.
  if (!preview.has('button', factImportWords.apply)) return null;
  return (await team.send(preview.form(factImportWords.apply))).withStatus(200);
}

export function importAsFact(life: Life, name = 'Orvalys'): Promise<SeenPage> {
  const { team, measure } = life;
  const date = measure === 'round' ? `${year}-09-01` : year;
  return importFacts(team, `Company;Type;Date;Value\n${name};${measure};${date};${life.next()}\n`, {
    confidential: '',
  });
}

export async function startLife(world: World, measure: Measure, pick: Life['pick']): Promise<Life> {
  await leadInGrenoble(world);
  const { a: company } = await twoCompanies(world);
  let last = 731_000;
  const next = (): string => {
    last += 1;
    return String(last);
  };
  const life = { world, team: company.team, company, measure, pick, next, files: 0, isListed: true };
  await confirmImport(
    life.team,
    await previewed(
      life.team,
      'Nom;Site;Ville;Type\nOrvalys Conseil;orvalys-conseil.example;Meylan;PME',
      'autre.csv',
    ),
  );
  await storedRow(world, 'register.actor', { slug: 'orvalys-conseil' });
  await importList(life, next());
  return life;
}

/** Sessions have ended by then, so everybody signs in again. */
export async function waitTwoDays(life: Life): Promise<void> {
  const { world, company } = life;
  world.at(new Date(world.ctx.now().getTime() + 2 * 86_400_000).toISOString());
  life.team = await world.enter('mandate/territory-lead');
  const manager = life.isListed ? (await signInAs(world, company.email)).visitor : company.manager;
  life.company = { ...company, team: life.team, manager };
}

const publicPaths = [
  '/acteurs/faits-entreprises.csv',
  '/acteurs/chiffres.csv',
  '/acteurs/chiffres.json?faits=oui',
  '/acteurs.atom',
  '/api/v1/facts',
  '/acteurs/orvalys',
];

/** Each marker that a visitor finds, with the address. */
export async function publicMarkers({ world }: Life): Promise<string[]> {
  const found: string[] = [];
  for (const path of publicPaths) {
    const text = (await (await world.visitor().raw(path)).text())
      .replace(/(?<=\b7(?:31|42))\s(?=\d{3}\b)/g, '')
      .replace(/(cents":\s?"?7\d{5})00\b/gi, '$1');
    for (const marker of new Set(text.match(/(?<![\w.#/+-])7(?:31|42)0\d\d(?![\w/+-])/g)))
      found.push(`${marker} at ${path}`);
  }
  return found.sort();
}

/** The company's values that stand, as the team reads them. */
export async function teamValues({
  world,
  company,
}: Life): Promise<{ id: string; value: string; isFigure: boolean }[]> {
  const { facts, years = [] } = (await readFigures(world.ctx, 'team', [company.id])).get(company.id) ?? {};
  const reports = allReports(facts).map(({ id, number, cents, fromFigures }) => ({
    id,
    value: String(number ?? (cents ?? assert.fail('no amount')) / 100n),
    isFigure: fromFigures,
  }));
  const others = years
    .filter(({ type }) => type === null)
    .flatMap(({ shown, competing }) => [...shown, ...competing])
    .map(({ id, content }) => ({ id, value: content.is === 'number' ? content.number : '', isFigure: true }));
  return [...reports, ...others];
}
