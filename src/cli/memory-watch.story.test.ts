import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { dropUnusedValues, setRoomMaker } from '#kit/base/memory-room.ts';
import { stopTitles } from '#kit/http/messages.ts';
import { countWork } from '../../test/harness/count-work.ts';
import { save } from '../../test/harness/table-steps.ts';
import { onPeople } from '../../test/harness/world.ts';

onPeople('short of memory, a large page is refused, and the workspace still opens', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await save(lead, [null, { name: 'Arvelune', kind: 'sme' }]);
  await sql`insert into register.actor (id, slug, name, kind, source_id, mark)
    select gen_random_uuid(), 'fictive-' || n, 'Fictive' || n, 'sme', source_id, 'S'
    from generate_series(1, 500) as n, register.actor`.execute(world.ctx.writer);
  await save(lead, [null, { name: 'Belcadre', kind: 'sme' }]);
  setRoomMaker(() => false);
  try {
    for (const reader of [lead, world.visitor()]) {
      const page = (await reader.get('/acteurs/tableau')).withStatus(503);
      page.shows(stopTitles.MEMORY_SHORT);
      assert.ok(page.root.querySelector('header'), 'it is in the site’s frame');
      assert.equal(page.headers.get('retry-after'), '60');
    }
    assert.equal(
      JSON.parse((await lead.get('/acteurs/chiffres.json?faits=oui')).withStatus(503).body).error,
      'MEMORY_SHORT',
    );
    // It reads no row for each company.
    (await lead.get('/mon-espace')).withStatus(200).shows('502');
    // There is room once the request has let go of its lists, and everything was dropped.
    let isEmptied = false;
    setRoomMaker((bytes) => {
      isEmptied ||= bytes === Infinity;
      return isEmptied;
    });
    (await lead.get('/acteurs/tableau')).withStatus(200);
  } finally {
    setRoomMaker(null);
  }
  (await world.visitor().get('/acteurs/tableau')).withStatus(200);
});

onPeople('the sign-in page reads no more after the caches were dropped', async (world) => {
  await save(await world.enter('mandate/territory-lead'), [null, { name: 'Arvelune', kind: 'sme' }]);
  const connection = await world.source.acquire();
  world.source.release(connection);
  const open = async (): Promise<number> =>
    (await countWork(connection, () => world.visitor().get('/connexion'))).statements;
  await open();
  const usual = await open();
  dropUnusedValues(0);
  assert.equal(await open(), usual);
});
