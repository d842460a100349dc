// Totem, as the peer benchmark sets it up, fills and asks it.
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { sql } from 'kysely';
import { type HTMLElement, parse } from 'node-html-parser';
import { type Database, openDatabase } from '#kit/db/database.ts';
import { openServer } from '#kit/db/server-source.ts';
import { visitorAt } from '../test/harness/http-visitor.ts';
import { SeenPage } from '../test/harness/visitor.ts';
import { windowOf } from '../test/journey/in-process.ts';
import { type Answer, User } from '../test/journey/user.ts';
import type { Received } from './http-line.ts';
import { addActors } from './many-actors.ts';
import {
  type Company,
  type Edit,
  type Listing,
  launch,
  type Program,
  type Side,
  timed,
} from './peer-side.ts';

const root = fileURLToPath(new URL('../', import.meta.url));
export const leadEmail = 'bench@example.org';

/** Made-up words, each in one name in a hundred, so that both searches must find the same rows. */
export const searchedWords = ['zelmora', 'quivrax', 'okthalim', 'brunzego', 'yaspodel'];

export interface PreparedTotem {
  readonly companies: Company[];
  start(): Promise<Side>;
}

/** Sets up a territory's site on an empty database, through its form, and fills it. `cwd` may name another checkout. */
export async function prepareTotem(
  { node, folder, databaseUrl }: { node: string; folder: string; databaseUrl: string },
  count: number,
  cwd = root,
): Promise<PreparedTotem> {
  const env = { DATABASE_URL: databaseUrl, LOG_LEVEL: 'warn' };
  const args = ['bin/totem.mjs', 'start', '--empty', '--data', folder];
  const start = (): Promise<Program> => launch({ node, args, cwd, env, ready: '/readyz' });
  const first = await start();
  const cookie = await setUp(first);
  await first.stop();
  const create = ['bin/totem.mjs', 'token', 'create', leadEmail, '--scope', 'write', '--data', folder];
  const token = execFileSync(node, create, { cwd, env, encoding: 'utf8' }).trim();
  const database = openDatabase(openServer(databaseUrl));
  const companies = await fill(database, count);
  await database.destroy();
  return { companies, start: async () => sideOf(await start(), cookie, token) };
}

/** Answers the cookie of the lead's session. `answers` adds to the set-up form, by label. */
export async function setUp(
  program: Program,
  answers: Readonly<Record<string, Answer>> = {},
): Promise<string> {
  const link = (): string | undefined => /http:\/\/localhost:\d+(\/\S+)\s/.exec(program.output())?.[1];
  for (let tries = 0; link() === undefined && tries < 1000; tries += 1) await program.line.get('/readyz');
  const visitor = visitorAt(program.url);
  const lead = new User('The lead', windowOf(visitor), []);
  await lead.open(link() ?? '/');
  await lead.submit('Créer le site', {
    'Votre nom': 'Anna (fictive)',
    'Votre adresse': leadEmail,
    'Un territoire': true,
    'Nom du site': 'Bench',
    ...answers,
  });
  let cookie = '';
  visitor.beforeSending = async (form) => {
    cookie = form.cookie;
  };
  await visitor.raw('/readyz', { method: 'POST', body: new URLSearchParams() });
  return cookie;
}

async function fill(database: Database, count: number): Promise<Company[]> {
  await addActors(database, 0, count);
  await sql`update register.actor set name = concat_ws(' ', name, (${searchedWords}::text[])[1 + rank % 100]),
    kind = (array['startup', 'sme', 'large_company'])[1 + rank % 3], other_names = '{}', domains = domains[1:1],
    commune = case when commune_code is not null then commune end, website = 'https://' || slug || '.example'`.execute(
    database,
  );
  await sql`insert into register.field_value (id, actor_id, field, content, source_id, mark, read_on, entered_at)
    select gen_random_uuid(), a.id, field, content, source_id, mark, '2026-01-01', now() from register.actor as a,
      lateral (values ('name', to_jsonb(name)), ('kind', to_jsonb(kind)), ('layer', to_jsonb(layer)), ('domains', to_jsonb(domains[1])),
        ('commune', case when commune_code is not null then jsonb_build_object('name', commune, 'code', commune_code) end),
        ('active_from', to_jsonb(active_from)), ('website', to_jsonb(website)), ('summary_fr', to_jsonb(summary_fr)),
        ('summary_en', to_jsonb(summary_en))) as one (field, content)
    where content is not null`.execute(database);
  await sql`vacuum analyze`.execute(database);
  const { rows } =
    await sql<Company>`select slug, name, kind, layer, domains[1] as sector, commune, commune_code, active_from,
    website, summary_fr, summary_en from register.actor order by rank`.execute(database);
  return rows;
}

const numberIn = (element: HTMLElement | null | undefined): number =>
  Number(/\d[\d\s]*/.exec(element?.text ?? '')?.[0].replace(/\s/g, ''));

function listing(page: HTMLElement): Listing {
  const names = page.querySelectorAll('#resultats h3').map((one) => one.text.trim());
  return { total: numberIn(page.querySelector('.results-count')), names };
}

function facetCounts(page: HTMLElement): Record<string, number> {
  const boxes = page.querySelectorAll('input[type=checkbox][name=kind]');
  return Object.fromEntries(boxes.map((box) => [box.getAttribute('value'), numberIn(box.parentNode)]));
}

function dashboardCounts(page: HTMLElement): Record<string, number> {
  const links = page.querySelectorAll('[aria-labelledby=by-kind] td a');
  return Object.fromEntries(
    links.map((link) => [link.getAttribute('href')?.split(/[=&]/)[1], numberIn(link)]),
  );
}

export function sideOf(program: Program, cookie: string, token: string): Side {
  const { line } = program;
  const bearer = { authorization: `Bearer ${token}` };
  const get = (path: string): Promise<Received> => line.get(path, { cookie });
  const html = (body: Buffer): HTMLElement => parse(body.toString());
  return {
    program,
    search: (word) =>
      timed(
        () => [get(`/acteurs?q=${word}`)],
        (body) => listing(html(body)),
      ),
    list: (layer) =>
      timed(
        () => [get(`/acteurs?layer=${layer}`)],
        (body) => ({ ...listing(html(body)), kinds: facetCounts(html(body)) }),
      ),
    firstPage: () =>
      timed(
        () => [line.get('/api/v1/actors?limit=40', bearer)],
        (body) => {
          const { items, total } = JSON.parse(body.toString()) as { items: Company[]; total: number };
          return { total, names: items.map((one) => one.name) };
        },
      ),
    record: (slug) =>
      timed(
        () => [line.get(`/api/v1/actors/${slug}`, bearer)],
        (body) => JSON.parse(body.toString()) as Edit,
      ),
    patch: (slug, edit) =>
      timed(
        () => [line.sendJson('PATCH', `/api/v1/actors/${slug}`, edit, bearer)],
        () => null,
      ),
    submitForm: async (slug, edit) => {
      const path = `/acteurs/${slug}/modifier`;
      const { status, body } = await get(path);
      const { fields } = new SeenPage(status, path, body.toString(), new Headers()).form('Enregistrer');
      return timed(
        () => [line.post(path, { ...fields, ...edit }, { cookie })],
        () => null,
        303,
      );
    },
    dashboard: () =>
      timed(
        () => [get('/acteurs/tableau')],
        (body) => dashboardCounts(html(body)),
      ),
    csv: () =>
      timed(
        () => [get('/acteurs.csv')],
        (body) => body,
      ),
  };
}
