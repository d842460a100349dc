// Writes <release>.json.br: what the release offers and accepts on its own fixtures. Runs in its checkout: see ../README.md.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'node-html-parser';
import { routes } from '#app/routes.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import * as databases from '../../harness/test-database.ts';
import { fixture, readSnapshot } from '../snapshot.ts';
import { csvRows, type Instance, onInstance } from './instance.ts';
import { addressFrom, answersToTry, formsOn, type PageForm } from './page-forms.ts';
import { type Address, type Entry, type FixtureRecording, type Post, writeRecording } from './recording.ts';
import { storedDocuments } from './stored-documents.ts';

type Route = (typeof routes)[number];

/** Who opens which pages, by the name of their mandate in the example. The public has no name. */
const people: Readonly<Record<string, RegExp>> = {
  '': /^\//,
  'territory-lead': /^\/(?!conseil|financements|appels|journal)/,
  'fund-manager': /^\/(financements|jurys)/,
  operator: /^\/financements/,
  'programme-office': /^\/(?!conseil|financements|territoire|acteurs|candidatures|journal)/,
  'council-secretariat': /^\/conseil/,
  'beneficiary-1': /^\/financements/,
  'deciding-authority': /^\/(decisions|instruction)/,
  expert: /^\/expertise/,
  administrator: /^\/(reglages|mandats|organisations|mon-compte)/,
};

/** Drafts, and documents that say « today », are not issued. */
const issued =
  /(recepisse|avis|edition|reglement|convocation|examinees|certificat|acte)\.pdf|recouvrements\/.*\.pdf|documents\/.*\/pdf|proces-verbal\.pdf\?version/;
const issuedIfPublic = /(proces-verbal|extrait)\.pdf/;
/** Other files and streams, and what would end the session. */
const notOpened =
  /\.(?!csv\b|pdf\b)\w+(\?|$)|\/(docx|flux|direct|deconnexion|sortir)\b|^\/(en|api|guides?|aide)\b/;
/** Their forms can call another server. */
const notPosted = /webhooks|reseau|logos\/telechargement|\/territoire\/carte|connexion/;

const matchers = routes
  .map((route) => {
    const source = route.path.replace(
      /:\w+(?:\{(.+)\})?|\./g,
      (part, own) => own ?? (part === '.' ? '\\.' : '[^/]+'),
    );
    const parameters = route.path.split(/:\w+(?![\w{])/).length;
    return { route, pattern: new RegExp(`^${source}$`), parameters };
  })
  .sort((a, b) => a.parameters - b.parameters);

function routeOf(method: string, address: string): Route | undefined {
  const [path = ''] = address.replace(/^\/(territoires|assemblees)\/[^/]+(?=\/)/, '').split('?');
  return matchers.find(({ route, pattern }) => route.method === method && pattern.test(path))?.route;
}

function admits({ gate }: Route, who: string): boolean {
  if (gate.kind !== 'permission') return gate.kind !== 'signed-in' || who !== '';
  const role = who.replace(/-\d+$/, '').replaceAll('-', '_');
  const acting = { id: 'm', role, organisationId: 'o', organisationSlug: 'o', organisationName: 'O' };
  const viewer = { personId: 'p', name: 'P', acting, mandates: [acting] };
  return who !== '' && gate.admits(viewer as Parameters<typeof gate.admits>[0]);
}

const counts = new Map<string, number>();

/** Counts one more, unless there are `max` already. */
function isUnder(key: string, max: number): boolean {
  const count = counts.get(key) ?? 0;
  if (count < max) counts.set(key, count + 1);
  return count < max;
}

const accepted = new Set<string>();

/** Answers what the page refuses, field by field, until the form passes or nothing is left to try. */
async function recordForm(
  instance: Instance,
  from: Address,
  form: PageForm,
  into: FixtureRecording,
): Promise<void> {
  const route = routeOf('POST', form.path);
  const key = `${route?.path} ${form.variant}`.trim();
  if (!route || notPosted.test(key) || accepted.has(key) || !isUnder(`${into.fixture} POST ${key}`, 2))
    return;
  let post: Post = { who: from.who, path: form.path, fields: form.fields, files: form.isUpload ? [] : null };
  const tried = new Map<string, number>();
  for (let round = 0; round < 5; round += 1) {
    const { status, events, body } = await instance.tryPost(post);
    if (status < 400) {
      if (events.length === 0) return;
      accepted.add(key);
      into.forms.push({ ...post, key, page: from.path, hidden: form.hidden, events });
      return;
    }
    const before = post;
    for (const [name, answers] of answersToTry(body, instance.today)) {
      const rank = tried.get(name) ?? 0;
      tried.set(name, rank + 1);
      const answer = answers?.[rank];
      if (answers === null && rank === 0) post = { ...post, files: [...(post.files ?? []), name] };
      if (answer === undefined) continue;
      const entry: Entry = [name, answer];
      post = { ...post, fields: [...post.fields.filter(([other]) => other !== name), entry] };
    }
    if (post === before) return;
  }
}

async function recordFile(instance: Instance, { who, path }: Address, into: FixtureRecording): Promise<void> {
  for (const address of [path, `/en${path}`].map((one) => ({ who, path: one }))) {
    const response = await instance.get(address);
    const type = response.headers.get('content-type') ?? '';
    const bytes = Buffer.from(await response.arrayBuffer());
    if (response.status !== 200) return;
    if (type.includes('csv')) into.exports.push({ ...address, headings: csvRows(bytes.toString())[0] ?? [] });
    if (type.includes('pdf')) into.documents.push({ ...address, sha256: sha256(bytes) });
  }
}

/** Where a page leads: its links, its CSV file, and the pages that its buttons open for all its rows. */
function addressesOn(root: ReturnType<typeof parse>, forms: readonly PageForm[], page: string): string[] {
  const links = root
    .querySelectorAll('main a[href]')
    .map((one) => addressFrom(one.attributes['href'] ?? '', page));
  const selections = forms
    .filter((form) => !form.isPost && form.path.split('?')[0] !== page.split('?')[0])
    .map(({ path, fields }) => {
      const kept = fields.filter(([name, value]) => value !== '' && name !== 'selection');
      return `${path.split('?')[0]}?${new URLSearchParams([...kept, ['selection', 'tout']])}`;
    });
  const csv = `${page.split('?')[0]}.csv`;
  return [...selections, ...links, ...(routeOf('GET', csv)?.path.endsWith('.csv') ? [csv] : [])];
}

/** A few addresses of each route. A page that anybody may open has other forms for other people. */
function isWanted(route: Route, { who, path }: Address, name: string): boolean {
  const isPdf = /pdf(\?|$)/.test(path);
  if (isPdf && !issued.test(path) && !(who === '' && issuedIfPublic.test(path))) return false;
  if (notOpened.test(path) || !people[who]?.test(path) || !admits(route, who)) return false;
  const key = `${name} GET ${route.path} ${/[?&]act=(\w+)/.exec(path)?.[1] ?? ''}`;
  if (isPdf) return isUnder(`${name} ${path}`, 1) && isUnder(`${key} ${who}`, 2);
  if (path.includes('.csv')) return isUnder(key, 1);
  const max = route.path.includes(':') ? 2 : 1;
  return isUnder(`${key} ${who}`, max) && (route.gate.kind !== 'permission' || isUnder(key, max + 2));
}

async function crawl(instance: Instance, who: string, within: RegExp, into: FixtureRecording): Promise<void> {
  const first = routes.filter(({ method, path }) => method === 'GET' && !/[:*]|\/selection\b/.test(path));
  const queue = new Set(first.map((one) => one.path));
  for (const path of queue) {
    const route = routeOf('GET', path);
    const address = { who, path };
    if (!route || !within.test(path) || !isWanted(route, address, into.fixture)) continue;
    if (/\.csv|pdf(\?|$)/.test(path)) {
      await recordFile(instance, address, into);
      continue;
    }
    const response = await instance.get(address);
    if (response.status !== 200 || !response.headers.get('content-type')?.includes('html')) {
      await response.body?.cancel();
      queue.add(addressFrom(response.headers.get('location') ?? path, path));
      continue;
    }
    const root = parse(await response.text());
    const forms = formsOn(root, path);
    for (const next of addressesOn(root, forms, path)) queue.add(next);
    for (const form of forms) if (form.isPost) await recordForm(instance, address, form, into);
  }
}

/** The first two releases have no archive to start from. */
async function emptyDatabase(): Promise<ConnectionSource> {
  const { blankArchive, openInThread }: Partial<typeof databases> = databases;
  if (blankArchive && openInThread) return openInThread(await blankArchive());
  return openPglite({ folder: null, template: null });
}

const [release, ...fixtures] = process.argv.slice(2);
assert.ok(
  release && fixtures.length > 0,
  'usage: record.ts <release> <fixture>[:<pattern of the paths to open>]…',
);
const recorded: FixtureRecording[] = [];
for (const [name = '', within = ''] of fixtures.map((one) => one.split(':'))) {
  const into: FixtureRecording = { fixture: name, forms: [], exports: [], documents: [] };
  recorded.push(into);
  const folder = mkdtempSync(join(tmpdir(), 'totem-requests-'));
  const source = await emptyDatabase();
  const snapshot = readSnapshot(fixture(`${name}.json.br`));
  await onInstance({ source, snapshot, folder }, async (instance) => {
    for (const one of storedDocuments(snapshot))
      if (isUnder(`${name} ${one.path}`, 1)) await recordFile(instance, one, into);
    for (const who of Object.keys(people)) {
      await crawl(instance, who, new RegExp(within), into);
      writeRecording(release, {
        routes: routes.map(({ method, path }) => `${method} ${path}`),
        fixtures: recorded,
      });
      const { forms, exports, documents } = into;
      process.stdout.write(
        `${name} ${who}: ${forms.length} forms, ${exports.length} exports, ${documents.length} documents\n`,
      );
    }
  }).finally(() => rmSync(folder, { recursive: true }));
}
