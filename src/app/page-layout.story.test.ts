import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parse } from 'node-html-parser';
import { splitScope } from '#kit/context/scope.ts';
import { layoutFaults } from '../../test/harness/page-layout.ts';
import { roleMandates } from '../../test/harness/role-mandates.ts';
import { story } from '../../test/harness/world.ts';
import { routes } from './routes.ts';

const pageRoutes = routes
  .filter(({ method, path }) => method === 'GET' && !/\.|^\/(api|en-direct)/.test(path))
  .sort((a, b) => a.path.split(':').length - b.path.split(':').length)
  .map(({ path }) => ({ path, matcher: new RegExp(`^${path.replace(/:\w+(\{.*?\})?/g, '[^/.]+')}$`) }));

const routeOf = (address) => pageRoutes.find(({ matcher }) => matcher.test(splitScope(address).path))?.path;

story('every working page has the header, one row of tabs and one dark button at most', async (world) => {
  const faults = [];
  const opened = new Set();
  for (const [role, mandate] of Object.entries(roleMandates)) {
    const visitor = await world.enter(`mandate/${mandate}`);
    const queue = ['/mon-espace'];
    const own = new Set(queue);
    for (const path of queue) {
      const page = await visitor.get(path);
      if (page.status !== 200 || !page.root.querySelector('.shell-menu')) continue;
      const { root } = page;
      if (!root.querySelector('main > .page-top')) faults.push(`${role} ${path}: no header`);
      faults.push(...layoutFaults(root).map((fault) => `${role} ${path}: ${fault}`));
      for (const link of root.querySelectorAll('.shell-menu a, main a[href^="/"]')) {
        const next = link.getAttribute('href').replace(/[?#].*/, '');
        const route = routeOf(next);
        // Each role opens its own lists and records. A page below a record is opened once.
        if (!route || own.has(route) || (opened.has(route) && route.split('/').length > 4)) continue;
        own.add(route);
        opened.add(route);
        queue.push(next);
      }
    }
  }
  assert.deepEqual(faults, []);
  assert.ok(opened.size > 300, `${opened.size} pages`);
});

test('a second row of tabs or a second dark button is a fault, unless it is folded', () => {
  const count = (body) => layoutFaults(parse(`<main>${body}</main>`)).length;
  const [tabs, button] = ['<ul class="view-tabs"></ul>', '<a class="button">A</a>'];
  assert.equal(count(tabs + tabs + button + button), 2);
  assert.equal(count(`${tabs}<nav class="list-views">${tabs}</nav>${button}<details>${button}</details>`), 0);
});
