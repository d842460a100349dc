// Generated from the site map: no page depends on the year in which Totem was written.

import assert from 'node:assert/strict';
import { loadExample } from '#app/example.ts';
import { routes } from '#app/routes.ts';
import type { Role } from '#kit/context/viewer.ts';
import { usualAddress } from '../harness/addresses.ts';
import { exampleMandate, readersOf } from '../harness/readers.ts';
import type { Visitor } from '../harness/visitor.ts';
import { onEmpty, story, type World } from '../harness/world.ts';

/** The status of each address for somebody who may read it. A PDF is left out: it shows what its page shows. */
async function statuses(world: World): Promise<Map<string, number>> {
  const readers = new Map<Role, Visitor>();
  const found = new Map<string, number>();
  for (const route of routes) {
    const [address, [role = 'administrator']] = [usualAddress(route.path), readersOf(route)];
    if (route.method !== 'GET' || address === null || /^\/en-direct$|\.pdf/.test(route.path)) continue;
    const reader = readers.get(role) ?? (await world.enter(exampleMandate(role)));
    readers.set(role, reader);
    const answer = await reader.raw(address);
    const body = await answer.text();
    if (answer.headers.get('content-type')?.startsWith('text/'))
      assert.doesNotMatch(body, /\bNaN\b|Invalid Date/, address);
    found.set(address, answer.status);
  }
  return found;
}

story('every page answers in 2027 and in later years as it does in 2026', async (world) => {
  const before = await statuses(world);
  assert.ok([...before.values()].filter((status) => status === 200).length > 200);
  // Still 2026 in UTC and already 2027 in Paris; then a leap day.
  for (const moment of ['2026-12-31T23:30:00Z', '2032-02-29T09:00:00Z']) {
    world.at(moment);
    const changed = [...(await statuses(world))].filter(
      ([address, status]) => status !== before.get(address),
    );
    assert.deepEqual(changed, [], moment);
  }
});

onEmpty('the example loads on 1 January 2027, and no page fails', async (world) => {
  world.at('2026-12-31T23:30:00Z');
  await loadExample({ ...world.ctx, author: { kind: 'system', id: 'example', mandateId: null } }, () => {});
  const found = [...(await statuses(world))];
  assert.ok(found.filter(([, status]) => status === 200).length > 200);
  assert.deepEqual(
    found.filter(([, status]) => status >= 500),
    [],
  );
});
