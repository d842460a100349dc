import assert from 'node:assert/strict';
import type { KyselyPlugin } from 'kysely';
import { fictitiousSiret } from '../../../test/harness/fictitious-numbers.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { codesOf, crowdVerbs, fileCrowd, readyTo } from '../../../test/ledger/crowd.ts';
import { rehearseCalls, Stage } from '../example/example.ts';

onPeople('awards that wait together take as many statements for forty as for four', async (world) => {
  await rehearseCalls(new Stage(world.ctx));
  let statements = 0;
  const counter: KyselyPlugin = {
    transformQuery: ({ node }) => node,
    transformResult: async ({ result }) => {
      statements += 1;
      return result;
    },
  };
  const { award } = await crowdVerbs({ ...world.ctx, writer: world.ctx.writer.withPlugin(counter) });
  const statementsFor = async (count: number, declared: number | null) => {
    // Sirene is read only if the crowd has a valid SIREN.
    const registered = await fileCrowd(world.ctx, 1, { declared, siret: fictitiousSiret(5000 + count) });
    const others = await fileCrowd(world.ctx, count - 1, { declared });
    const seen = await readyTo(world.ctx, 'award', [...registered, ...others]);
    statements = 0;
    assert.deepEqual([...new Set(await codesOf(seen.map((one) => award(one))))], ['done']);
    return statements;
  };
  for (const declared of [null, 100]) {
    const few = await statementsFor(4, declared);
    assert.ok(few > 0);
    assert.equal(await statementsFor(40, declared), few);
  }
});
