import assert from 'node:assert/strict';
import { routes } from '#app/routes.ts';
import type { Route } from '#kit/http/route.ts';
import { addressOf, isOfLabel, usualAddress } from '../harness/addresses.ts';
import {
  examiners,
  type Guess,
  guessesOf,
  lead,
  strangers,
  targets,
  withoutAddress,
} from '../harness/guessed-addresses.ts';
import {
  addForeignFiles,
  addHiddenFacts,
  hiddenTables,
  labelTables,
  marker,
  publicTables,
} from '../harness/hidden-facts.ts';
import { type Answer, type Reading, reading } from '../harness/leak-reading.ts';
import { sqlOn } from '../harness/other-file.ts';
import { story, type World } from '../harness/world.ts';

/*
 * Every line of the site map × every role × what belongs to others (J8.4, J8.5). What people could time is not measured here: instead,
 * where an address can be guessed, a hidden thing and none take the same number of statements.
 */

/** Lines that are not read, and why. */
const unread: Readonly<Record<string, string>> = {
  '/en-direct': 'a stream that does not end; it carries version numbers, and pages as a visitor gets them',
};

const readRoutes = routes.filter((one) => one.method === 'GET' && !(one.path in unread));
const labelRoutes = routes.filter((one) => isOfLabel(one.path));
const everyone = [...strangers.slice(1), ...examiners];

story(
  'every line of the site map has an address to read, and every table of the label says what it hides',
  async (world) => {
    const without = [...readRoutes, ...labelRoutes].filter((one) => pathsOf(one).length === 0);
    assert.deepEqual(
      without.map((one) => one.path),
      [],
      'test/harness/addresses.ts does not know these parameters',
    );
    const unsaid = (await labelTables(world)).filter(
      (one) => !hiddenTables().has(one) && !publicTables.has(one),
    );
    assert.deepEqual(unsaid, [], 'test/harness/hidden-facts.ts writes nothing there');
  },
);

story(
  'two worlds that differ by hidden facts alone read the same, byte for byte, for all who may not know',
  async (world) => {
    await addForeignFiles(world);
    const read = await reading(world, everyone);
    const { cells, near } = await readFirst(read);
    assert.ok(near.length > 500, `${near.length} answers come near secrets`);
    await addHiddenFacts(world);
    read.forget();
    const leaks: string[] = [];
    for (const { who, path, said } of near) {
      const now = (await read.ask(who, path)).said;
      if (now !== said || now.includes(marker)) leaks.push(`${who} ${path}: ${firstDifference(said, now)}`);
    }
    assert.deepEqual(leaks, []);
    tell(
      `${cells} cells (line × role × object) read in the first world, the ${near.length} that come near secrets in both`,
    );
  },
);

story(
  'what belongs to others answers as what does not exist, and nothing is written there',
  async (world) => {
    await addForeignFiles(world);
    await addHiddenFacts(world);
    const read = await reading(world, everyone);
    const leaks: string[] = [];
    let cells = 0;
    for (const route of labelRoutes) {
      const before = route.method === 'POST' ? await rowsOf(world) : '';
      for (const who of [...strangers, ...examiners]) {
        const guesses = guessesOf(route, who);
        cells += guesses.length;
        leaks.push(...(await compare(read, route, guesses)));
      }
      if (route.method === 'POST' && (await rowsOf(world)) !== before)
        leaks.push(`${route.path} wrote something`);
    }
    assert.deepEqual(leaks, []);
    assert.ok(cells > 3000, `${cells} cells`);
    tell(`${cells} cells (line × role × object) answered as if there were nothing`);
  },
);

interface Cell {
  readonly who: string;
  readonly path: string;
  readonly said: string;
}

/** The addresses to read of this line: its usual one, and where anybody may come, that of each candidature. */
function pathsOf({ path: pattern, gate }: Route): readonly string[] {
  const usual = usualAddress(pattern);
  const known = isOfLabel(pattern) ? (gate.kind === 'public' ? targets : targets.slice(-1)) : [];
  const paths = [usual, ...known.map((one) => addressOf(pattern, one))];
  return [...new Set(paths.filter((one) => one !== null))];
}

/**
 * Reads everything in the first world, and keeps what a second reading could change: the answers that took a statement on a table where
 * hidden facts go. A public page that reads none of them, neither for nobody nor for a territory's lead, is not read by the others.
 */
async function readFirst(read: Reading): Promise<{ readonly cells: number; readonly near: readonly Cell[] }> {
  const near: Cell[] = [];
  let cells = 0;
  for (const route of readRoutes) {
    for (const path of pathsOf(route)) {
      let isNear = route.gate.kind !== 'public';
      for (const who of strangers) {
        if (!isNear && who !== 'nobody' && who !== lead) continue;
        const { said, nearSecrets } = await read.ask(who, path);
        assert.ok(!said.startsWith('500') && !said.includes(marker), `${who} ${path}`);
        cells += 1;
        isNear ||= nearSecrets;
        if (nearSecrets) near.push({ who, path, said });
      }
    }
  }
  return { cells, near };
}

async function compare(read: Reading, route: Route, guesses: readonly Guess[]): Promise<readonly string[]> {
  const { method } = route;
  const init = () =>
    method === 'GET' ? {} : { method, body: route.upload ? upload() : new URLSearchParams(typed) };
  const leaks: string[] = [];
  const nothing = new Map<string, Answer>();
  for (const { who, path, none, isWords } of guesses) {
    const expected = nothing.get(none) ?? (await read.ask(who, none, init()));
    nothing.set(none, expected);
    const got = await read.ask(who, path, init());
    const [a, b] = [withoutAddress(expected.said, none), withoutAddress(got.said, path)];
    if (a !== b || b.startsWith('500')) leaks.push(`${method} ${who} ${path}: ${firstDifference(a, b)}`);
    // The office's own forms are for the office: only what it reads is counted.
    const counts = isWords && !(method === 'POST' && examiners.includes(who));
    if (counts && got.statements !== expected.statements)
      leaks.push(
        `${method} ${who} ${path}: ${got.statements} statements, ${expected.statements} when there is nothing`,
      );
  }
  return leaks;
}

function firstDifference(a: string, b: string): string {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at += 1;
  const around = (text: string) => JSON.stringify(text.slice(Math.max(0, at - 60), at + 90));
  return `${around(a)} became ${around(b)}`;
}

/** How many rows each table holds that an act could write. */
async function rowsOf(world: World): Promise<string> {
  const tables = await sqlOn(
    world,
    `select table_schema || '.' || table_name as name from information_schema.tables
     where table_schema in ('label', 'council', 'evidence', 'journal') or table_name = 'outbox_message' order by 1`,
  );
  const counts = (tables as { name: string }[]).map(
    ({ name }) => `select '${name}' as name, count(*)::int as rows from ${name}`,
  );
  // A server may count the tables in parallel, and then answers in any order.
  return JSON.stringify(await sqlOn(world, `${counts.join(' union all ')} order by name`));
}

/** What the forms of the label ask most: enough to go past the fields of many, whatever the address. */
const typed: Readonly<Record<string, string>> = {
  ...{
    once: 'une-cle-assez-longue',
    said: 'Un texte.',
    text: 'Un texte.',
    reason: 'question',
    about: 'Un texte.',
    version: '1',
  },
  ...{
    answer: 'accepted',
    promise: 'yes',
    named: 'Un nom',
    name: 'Un nom',
    email: 'quelqu-un@exemple.invalid',
    attests: 'yes',
  },
  ...{
    readiness: 'ready',
    figure: 'none',
    slot: 'budget',
    act: 'save',
    outcome: 'kept',
    happened: '2026-11',
    resolution: 'explanation',
  },
};

function upload(): FormData {
  const form = new FormData();
  for (const [name, value] of Object.entries(typed)) form.set(name, value);
  form.set('file', new Blob(['x'], { type: 'text/plain' }), 'x.txt');
  return form;
}

function tell(line: string): void {
  process.stdout.write(`${line}\n`);
}
