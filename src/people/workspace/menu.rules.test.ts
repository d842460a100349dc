import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type MandateWorkspace, setting, type Task, type Tool, tab } from '#kit/http/workspace.ts';
import { callsAndApplications, sections } from '#kit/http/workspace-sections.ts';
import { menuAt, menuPagesOf, waitingCounts } from './menu.rules.ts';

const said = (text: string) => ({ fr: text, en: text });
const task = (path: string, count = 1): Task => ({ path, count, label: said(path), due: null });

function held(slug: string, tools: Tool[], tasks: Task[] = []): MandateWorkspace {
  const organisation = { organisationId: slug, organisationSlug: slug, organisationName: slug };
  return { mandate: { id: slug, role: 'territory_lead', ...organisation }, tools, tasks };
}

function territory(slug: string, corrections: number): MandateWorkspace {
  const list = `/territoires/${slug}/acteurs`;
  const tools = [
    tab('directory', list, said('All'), ['/acteurs']),
    tab('directory', `${list}/corrections`, said('Corrections')),
  ];
  return held(slug, tools, [task(`${list}/corrections`, corrections)]);
}

test('two territories get one entry each, with their own counts', () => {
  const workspaces = [territory('armor', 3), territory('leon', 5)];
  const [pages, waiting] = [menuPagesOf(workspaces), waitingCounts(workspaces)];
  const total = (paths: readonly string[]) => paths.reduce((sum, path) => sum + (waiting[path] ?? 0), 0);
  const scope = { slug: 'leon', main: false };
  const menu = menuAt(pages, { path: '/acteurs/corrections/12', scope, isPublic: false });
  assert.deepEqual(
    menu?.entries.map(({ label, owner, counts, current }) => [label.en, owner, total(counts), current]),
    [
      ['Home', null, 2, false],
      ['Organisations', 'armor', 3, false],
      ['Organisations', 'leon', 5, true],
      ['Settings', null, 0, false],
    ],
  );
  assert.deepEqual(
    menu?.tabs.map(({ label, counts, current }) => [label.en, total(counts), current]),
    [
      ['All', 0, false],
      ['Corrections', 5, true],
    ],
  );
});

test('housekeeping has no badge', () => {
  const tools = [tab('directory', '/acteurs', said('All'))];
  const tasks = [task('/acteurs/a', 2), { ...task('/acteurs/b', 14), isHousekeeping: true }];
  assert.deepEqual(waitingCounts([held('armor', tools, tasks)]), { '/mon-espace': 1, '/acteurs': 2 });
});

test('a page without a prefix shares the entry of its section', () => {
  const tools = [
    tab('mail', '/territoires/armor/territoire/personnes', said('A')),
    tab('mail', '/b', said('B')),
  ];
  const menu = menuAt(menuPagesOf([held('armor', tools)]), { path: '/b', scope: undefined, isPublic: false });
  assert.deepEqual([menu?.entries.length, menu?.tabs.length], [3, 2]);
});

test('a tab whose address has a query is listed on its page', () => {
  const pages = menuPagesOf([held('a', [tab('mail', '/write?all=yes', said('Write'))])]);
  assert.equal(menuAt(pages, { path: '/write', scope: undefined, isPublic: false })?.isListed, true);
});

test('a public page has the menu only when it is part of the reader’s own work', () => {
  const pages = menuPagesOf([territory('armor', 1), held('site', [tab('site', '/journal', said('Log'))])]);
  const hasMenu = (path: string, slug?: string) =>
    menuAt(pages, { path, scope: slug ? { slug, main: false } : undefined, isPublic: true }) !== null;
  assert.equal(hasMenu('/acteurs/algolab', 'armor'), true);
  assert.equal(hasMenu('/acteurs/algolab', 'leon'), false);
  assert.equal(hasMenu('/journal'), true);
  assert.equal(hasMenu('/journal/verification'), false);
});

test('a page that is a tab for one mandate and a setting for another is listed once, as a tab', () => {
  const asTab = held('a', [tab('users', '/mandats', said('Users'))]);
  const asSetting = held('b', [setting('/mandats', said('Users'), said('Who has access.'))]);
  for (const order of [
    [asTab, asSetting],
    [asSetting, asTab],
  ])
    assert.deepEqual(
      menuPagesOf(order).map((one) => one.kind),
      ['tab'],
    );
});

test('a hosted section adds its tabs to its host, and has its own entry without it', () => {
  const [calls, own] = [tab('calls', '/appels', said('Calls')), tab('ownApplications', '/own', said('Own'))];
  const shown = (tools: Tool[]) => {
    const menu = menuAt(menuPagesOf([held('a', tools)]), { path: '/own', scope: undefined, isPublic: false });
    return [menu?.entries.find((one) => one.current)?.label, menu?.tabs.map((one) => one.path)];
  };
  assert.deepEqual(shown([own, calls]), [callsAndApplications, ['/appels', '/own']]);
  assert.deepEqual(shown([own]), [sections.ownApplications.label, ['/own']]);
});
