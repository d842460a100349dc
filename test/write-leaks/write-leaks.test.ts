import assert from 'node:assert/strict';
import { test } from 'node:test';
import { routes } from '#app/routes.ts';
import { openRoutes, readOnlyRoutes } from './exceptions.ts';
import { leaksOf } from './leaks-of.ts';
import { recordedProbes } from './recorded.ts';

const probes = recordedProbes();
const paths = routes.filter((route) => route.method === 'POST').map((route) => route.path);

for (const path of paths.filter((one) => !(one in readOnlyRoutes || one in openRoutes)))
  test(`POST ${path} writes for its owner, and for nobody else`, () => {
    const own = probes.filter((probe) => probe.route === path);
    assert.ok(own.length > 0, 'no story sends this form successfully: write one');
    assert.deepEqual(own.flatMap(leaksOf), []);
  });

test('the exceptions name existing routes, and no read-only one was seen writing', () => {
  assert.deepEqual(
    Object.keys({ ...readOnlyRoutes, ...openRoutes }).filter((one) => !paths.includes(one)),
    [],
  );
  assert.deepEqual(
    probes.map((probe) => probe.route).filter((one) => one in readOnlyRoutes),
    [],
  );
});

test('a stranger’s write is noticed: every attempt on a route open to all is reported', () => {
  const open = probes.find((probe) => probe.route === '/entrer-comme');
  assert.ok(open && open.attempts.length > 10);
  assert.equal(leaksOf(open).length, open.attempts.length);
});
