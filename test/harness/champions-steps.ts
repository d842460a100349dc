import assert from 'node:assert/strict';
import { saveForm } from './actor-steps.ts';
import type { SeenPage, Visitor } from './visitor.ts';

type Fields = Readonly<Record<string, string>>;

/** Follows the link of the main content whose text starts so. */
export function follow(visitor: Visitor, page: SeenPage, text: string): Promise<SeenPage> {
  const link = page.root
    .querySelectorAll('main a')
    .find((one) => one.text.replace(/\s+/g, ' ').trim().startsWith(text));
  assert.ok(link, `a link « ${text} » on ${page.path}: ${page.text.slice(0, 600)}`);
  return visitor.get((link.getAttribute('href') ?? '').replace(/#.*/, ''));
}

function menuLink(page: SeenPage, text: string): string {
  const link = page.root.querySelectorAll('.shell-menu a').find((one) => one.text.startsWith(text));
  return link?.getAttribute('href') ?? assert.fail(`no menu entry « ${text} » on ${page.path}`);
}

/** The fields of a form's conditions, from lines such as `growth:3 >= 25 %`. */
export function criteriaFields(...lines: string[]): Fields {
  const rows = lines.flatMap((line, index) => {
    const [, fact, period = '', op, value] = /^(\w+)(?::(\d+))? (\S+) (.+)$/.exec(line) ?? [];
    return Object.entries({ fact, period, op, value }).map(([name, text]) => [
      `criterion-${index + 1}-${name}`,
      text,
    ]);
  });
  return Object.fromEntries(rows);
}

/** Writes a rule set of one track for a year, from « Mon espace ». Answers its page. */
export async function writeRules(
  visitor: Visitor,
  title: string,
  track: Fields,
  year = 2025,
): Promise<SeenPage> {
  const tool = await visitor.get(menuLink(await visitor.get('/mon-espace'), 'Champions'));
  const form = await follow(visitor, tool, 'Créer des règles');
  const empty = await saveForm(visitor, form.path, {
    titleFr: title,
    asOf: `${year}-12-31`,
    year: String(year),
  });
  const page = await saveForm(visitor, (await follow(visitor, empty, 'Ajouter une catégorie')).path, {
    titleFr: 'Principale',
    ...track,
  });
  assert.equal(page.path, empty.path, page.text.slice(0, 600));
  return page;
}

/** The tab of a rule set's page that lists every company with its result. */
export function companiesTab(visitor: Visitor, rules: SeenPage): Promise<SeenPage> {
  return visitor.get(`${rules.path}?voir=entreprises`);
}

/** Publishes a rule set's result. Answers the cohort's page. */
export async function publishCohort(visitor: Visitor, rules: SeenPage): Promise<SeenPage> {
  const page = await visitor.submit(
    await follow(visitor, rules, 'Publier le palmarès'),
    'Publier le palmarès',
  );
  assert.match(page.path, /\/champions\/cohortes\/[\w-]+$/, page.text.slice(0, 600));
  return page;
}
