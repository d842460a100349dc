// Writes earlier-rows/<release>.json.br: rows that this release allows and a later one refuses as new. Runs in its checkout: see README.md.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { migrate } from '#kit/db/migrate.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { loadPeopleExample } from '#people/example/example.ts';
import { worldOn } from '../harness/world.ts';
import { dump, writeSnapshot } from './snapshot.ts';

type Post = readonly [path: string, fields: Record<string, string>];

const member = (fields: Record<string, string>, year = '2026'): Post => [
  '/territoire/adherents/nouvelle',
  { organisation: '', name: '', email: '', category: '', year, dues: '100', ...fields },
];
const column = (nameFr: string): Post => [
  '/territoire/colonnes/nouvelle',
  { nameFr, nameEn: '', type: 'choice', choices: 'Un\nDeux' },
];

const postsOf: Readonly<Record<string, readonly Post[]>> = {
  // Later releases ignore a person's title, and have fields of these names.
  '27228120': [
    member({ name: 'Jean Fictif' }),
    member({ name: 'M. Jean Fictif' }),
    ...['Visibilité de la fiche', 'Stade déclaré', 'Compte dans le territoire'].map(column),
  ],
  // Release 0.8 ignores an organisation's legal form and spaces, and reads ø as o.
  '7153cd828': [
    ...['Norvel GmbH', 'Norvel Ltd', 'Fit Lumo', 'Fitlumo', 'Ostrane SAS', 'Ostrane SARL'].map(
      (organisation) => member({ organisation }),
    ),
    member({ organisation: 'Norvel Ltd' }, '2025'),
    member({ name: 'Søren Fictif' }),
    member({ name: 'Soren Fictif' }),
  ],
};

const [release = ''] = process.argv.slice(2);
const posts = postsOf[release];
assert.ok(posts, 'usage: make-earlier-rows.ts <release>');
const source = await openPglite({ folder: null, template: null });
await migrate(source, new Date('2026-11-23T08:00:00Z'));
const world = worldOn(source, { example: true, sandbox: false });
await loadPeopleExample({ ...world.ctx, author: { kind: 'system', id: 'example', mandateId: null } });
const team = await world.enter('mandate/territory-lead');
for (const [path, fields] of posts) {
  const page = await team.post(path, { ...fields, once: randomUUID() });
  assert.equal(page.status, 200, `${JSON.stringify(fields)}: ${page.text.slice(0, 500)}`);
}
mkdirSync('test/upgrade/earlier-rows', { recursive: true });
writeSnapshot(pathToFileURL(`test/upgrade/earlier-rows/${release}.json.br`), {
  content: 'example',
  takenAt: world.ctx.now().toISOString(),
  files: {},
  answers: [],
  ...(await dump(source)),
});
process.exit(0);
