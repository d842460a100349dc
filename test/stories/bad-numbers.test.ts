// Generated from the site map: no number or date in an address, however wrong, makes a page fail, and no form guesses at one.
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import type { HTMLElement } from 'node-html-parser';
import { routes } from '#app/routes.ts';
import { addressIn, type Lang } from '#kit/base/i18n.ts';
import type { Role } from '#kit/context/viewer.ts';
import { findScope } from '#people/public.ts';
import type { GridAnswer } from '#register/team-table/table/grid.rules.ts';
import { headcountYear } from '#register/team-table/table/headcount.rules.ts';
import { readTableFields } from '#register/team-table/table/rows.queries.ts';
import { saveForm } from '../harness/actor-steps.ts';
import { usualAddress } from '../harness/addresses.ts';
import { exampleMandate, readersOf } from '../harness/readers.ts';
import { SeenForm } from '../harness/seen-form.ts';
import { storedRow } from '../harness/stored.ts';
import { cellsNow, rowsOf } from '../harness/table-steps.ts';
import type { SeenPage, Visitor } from '../harness/visitor.ts';
import { onPeople, story } from '../harness/world.ts';

/** Beyond a bigint, beyond an integer once multiplied by a page size, beyond an integer, then the other kinds. */
const numbers = ['9'.repeat(23), '999999999', '2147483648', '-1', '1.01', 'abc'];
const days = ['0000-01-01', '2026-02-30', '9999-12-31', '99999-01-01'];
const numericSegment = /^:(number|rank|siren)/;

/** The query parameters that answering this address reads, each with the line of code that reads it, and those of its forms. */
async function parametersOf(reader: Visitor, address: string): Promise<Map<string, string>> {
  const read = new Map<string, string>();
  const { get } = URLSearchParams.prototype;
  const spy = mock.method(URLSearchParams.prototype, 'get', function (this: URLSearchParams, name: string) {
    const [, , caller] = (new Error().stack ?? '').split('\n').filter((line) => !line.includes('node:'));
    read.set(name, caller ?? assert.fail('the stack names no caller'));
    return get.call(this, name);
  });
  const body = await reader
    .raw(address)
    .then((answer) => answer.text())
    .finally(() => spy.mock.restore());
  for (const [form] of body.matchAll(/<form[^>]*method="get".*?<\/form>/gs))
    for (const [input] of form.matchAll(/<input[^>]*(type="(date|number)"|inputmode=)[^>]*>/g))
      read.set(/name="([^"]*)"/.exec(input)?.[1] ?? '', address);
  return read;
}

function withParameter(address: string, name: string, value: string): string {
  const url = new URL(address, 'http://localhost');
  url.searchParams.set(name, value);
  return url.pathname + url.search;
}

function badPaths(pattern: string, address: string): string[] {
  return pattern
    .split('/')
    .flatMap((segment, rank) =>
      numericSegment.test(segment)
        ? numbers.map((value) => address.split('/').with(rank, value).join('/'))
        : [],
    );
}

story('huge, negative, fractional and non-numeric values in an address never give a 500', async (world) => {
  const readers = new Map<Role, Visitor>();
  const tried = new Set<string>();
  const sent = new Map<string, number>();
  for (const route of routes.filter((one) => one.method === 'GET' && one.path !== '/en-direct')) {
    const [address, [role = 'administrator']] = [usualAddress(route.path), readersOf(route)];
    if (address === null) continue;
    const reader = readers.get(role) ?? (await world.enter(exampleMandate(role)));
    readers.set(role, reader);
    const addresses = badPaths(route.path, address);
    // A PDF reads the parameters of its page.
    const parameters = route.path.endsWith('.pdf') ? new Map() : await parametersOf(reader, address);
    for (const [name, line] of parameters) {
      // Most pages share their filters' code, which is tried once.
      if (tried.has(`${name} ${line}`)) continue;
      tried.add(`${name} ${line}`);
      const values = name === 'au' ? [...numbers, ...days] : numbers;
      const base = parameters.has('q') ? withParameter(address, 'q', 'abc') : address;
      addresses.push(...values.map((value) => withParameter(base, name, value)));
    }
    for (const one of addresses) {
      const answer = await reader.raw(one);
      await answer.arrayBuffer();
      sent.set(one, answer.status);
      // A failed statement ends the story's transaction: what follows would say nothing.
      assert.ok(answer.status < 500, `${one} answered ${answer.status}`);
    }
  }
  assert.equal(sent.get(`/repertoire?q=abc&page=${numbers[0]}`), 200);
  assert.equal(sent.get('/conseil/membres/2147483648'), 404);
  assert.equal(sent.get('/financements?au=2026-02-30'), 400);
});

const ambiguousTexts: readonly { lang: Lang; number: string; date?: string }[] = [
  { lang: 'fr', number: '12,000' },
  { lang: 'en', number: '12.000', date: '03/04/2026' },
  { lang: 'fr', number: '1 2' },
];

/** A threshold, a figure's value and a date that may be a month or a year are text boxes, known by their name or their hint. */
function kindOf(input: HTMLElement): 'number' | 'date' | null {
  const field = input.closest('.field');
  const hint = field?.querySelector('.field-hint')?.text ?? '';
  if (input.getAttribute('type') === 'date' || /\b\d\d\/20\d\d\b/.test(hint)) return 'date';
  if (input.getAttribute('inputmode') === 'decimal') return 'number';
  const name = input.getAttribute('name') ?? '';
  if (input.getAttribute('type') !== 'text') return null;
  if (/^(criterion-\d+-)?value$/.test(name)) return 'number';
  return /^(date|from|until|since|published\w*|asOf)$/.test(name) ? 'date' : null;
}

/** Types these texts in every such field of each form, and answers whether each field was refused. */
async function tryForms(
  reader: Visitor,
  page: SeenPage,
  texts: (typeof ambiguousTexts)[number],
): Promise<Map<string, boolean>> {
  const outcomes = new Map<string, boolean>();
  for (const element of page.root.querySelectorAll('main form[method=post]')) {
    const button = element.querySelector('button:not([type=button]):not([disabled]):not([aria-disabled])');
    let typed = element
      .querySelectorAll('input[name]:not([type=hidden]):not([disabled])')
      .flatMap((input) => {
        const kind = kindOf(input);
        const text = kind && texts[kind];
        return text ? [[input.getAttribute('name') ?? '', text] as const] : [];
      });
    // A form may stop at some faults: those fields are put back, until it names no more.
    while (button && typed.length > 0) {
      const answer = await reader.send(new SeenForm(element, button, page), Object.fromEntries(typed));
      assert.ok(answer.status < 500, `${page.path} answered ${answer.status}`);
      const invalid = answer.root
        .querySelectorAll('[aria-invalid=true]')
        .map((one) => one.getAttribute('name'));
      for (const [name] of typed) outcomes.set(name, invalid.includes(name));
      const left = typed.filter(([name]) => !invalid.includes(name));
      typed = left.length < typed.length ? left : [];
    }
  }
  return outcomes;
}

/** Fields that get no fault of their own while the rest of their form is sent as proposed. This test says nothing about them. */
const unmarked: readonly RegExp[] = [
  / (postcode|(investors|customers|hiring|partners)Until|tranche-\d+-day|laureates-\d+)$/,
  /\/(hubs\/statut until|import readOn|examen due|complement date|suppleant\/fin ends|retour cost)$/,
  /\/(huis-clos (for|against|abstain)|demande (cost|asked|deMinimis))$/,
  // A mailing is proposed for now, and its day is read only for later.
  /\/courriel sendDay$/,
  // A report is proposed for a year, and these days are read only for another period.
  /\/rapports\/(nouveau|:year\/modifier) (from|to)$/,
  // A blank criterion is refused for its missing measure before its threshold is read. The first three are filled in.
  /\/(eligibilite criterion-([4-9]|1\d)|voies\/\S+ criterion-\d+)-value$/,
  // So is a goal.
  /\/objectifs\/nouveau value$/,
];

story('every number and date field refuses a text that reads two ways', async (world) => {
  const readers = new Map<Role, Visitor>();
  const posted = routes.filter((one) => one.method === 'POST').map((one) => one.path);
  const hasForm = (path: string): boolean =>
    posted.some((one) => one === path || one.replace(/\/[^/]+$/, '') === path);
  const refused = new Set<string>();
  const taken = new Set<string>();
  for (const route of routes.filter((one) => one.method === 'GET' && hasForm(one.path))) {
    const [address, [role = 'administrator']] = [usualAddress(route.path), readersOf(route)];
    if (address === null || address.startsWith('/api/')) continue;
    const reader = readers.get(role) ?? (await world.enter(exampleMandate(role)));
    readers.set(role, reader);
    for (const texts of ambiguousTexts) {
      const page = await reader.get(addressIn(texts.lang, address));
      if (page.status !== 200 || !page.root.querySelectorAll('main form[method=post] input').some(kindOf))
        break;
      for (const [name, isRefused] of await tryForms(reader, page, texts))
        (isRefused ? refused : taken).add(`${route.path} ${name}`);
    }
  }
  assert.deepEqual(
    [...taken].filter((one) => !unmarked.some((pattern) => pattern.test(one))),
    [],
  );
  for (const one of [
    '/chiffres/gestion/nouveau value',
    '/acteurs/:slug/faits/nouveau date',
    '/mon-entreprise/chiffres date',
    '/champions/selections/:id/eligibilite criterion-1-value',
  ])
    assert.ok(refused.has(one), one);
});

onPeople(
  'every number and date column asks too: typed, pasted, for a selection, in a filter',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await saveForm(lead, '/acteurs/nouveau', { name: 'Gamay', kind: 'startup' });
    for (const type of ['number', 'date'])
      await saveForm(lead, '/territoire/colonnes/nouvelle', { nameFr: `Suivi ${type}`, type });
    const [{ id, key: rank }] = await rowsOf(lead);
    const { territory_id } = await storedRow(world, 'register.actor');
    const territory = await findScope(world.ctx, 'territory', String(territory_id));
    const fields = (await readTableFields({ ...world.ctx, territory })).filter((one) => one.editable);
    const cases = ambiguousTexts.slice(0, 2).flatMap((texts) =>
      fields.flatMap(({ key, type, own }) => {
        const text = (type === 'number' || type === 'date') && texts[type];
        return text ? { key, own, text, table: addressIn(texts.lang, '/territoire/acteurs') } : [];
      }),
    );
    assert.equal(cases.filter((one) => one.own).length, 3);
    for (const { key, own, text, table } of cases) {
      const seen = (await cellsNow(lead, id, [key]))[key];
      const send = async (isTyped?: boolean, isPasted = ''): Promise<GridAnswer> => {
        const rows = JSON.stringify([{ id, cells: [{ column: key, text, seen, isTyped }] }]);
        return JSON.parse((await lead.post(`${table}/cellules.json`, { rows, isPasted })).body);
      };
      assert.ok((await send()).rows[0].faults[key], `${key} ${text}`);
      // A pasted headcount is whole, so it has thousands.
      if (headcountYear(key) === null) assert.equal((await send(false, 'yes')).questions?.length, 1, key);
      if (!own) continue;
      const forms = {
        value: `/selection/valeur?selection=lignes&ligne=${rank}&champ=${key}`,
        [`${key}-min`]: `?filtre=${key}`,
      };
      for (const [name, path] of Object.entries(forms)) {
        const page = await lead.get(table + path);
        const form = page.root.querySelector(`[name=${name}]`)?.closest('form') ?? assert.fail(path);
        const answer = await lead.send(new SeenForm(form, form.querySelector('button'), page), {
          [name]: text,
        });
        assert.ok(answer.root.querySelector(`[name=${name}][aria-invalid=true]`), `${name} ${text}`);
      }
      assert.deepEqual((await send(false)).rows[0].faults, {}, 'a copy of another cell is not questioned');
      assert.equal(
        JSON.parse((await lead.get(`${table}/lignes.json?${key}-min=${text}`)).body).unapplied.length,
        1,
      );
    }
  },
);
