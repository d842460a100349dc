import assert from 'node:assert/strict';
import { routes } from '#app/routes.ts';
import { rehearsalIbans } from '#funding/example/example.ts';
import { steps } from '#funding/model/application-state.rules.ts';
import { exampleId } from '#kit/base/ids.ts';
import { usualAddress } from '../harness/addresses.ts';
import { anotherFile, fileOf, fills, says } from '../harness/funding-steps.ts';
import { reading } from '../harness/leak-reading.ts';
import { sqlOn } from '../harness/other-file.ts';
import { story } from '../harness/world.ts';

const strangers = ['beneficiary-4', 'territory-lead', 'administrator'];
const money = routes.filter((one) => /^\/(financements|international)/.test(one.path));

story(
  'an application that is not granted changes no page, count or file of those who may not know',
  async (world) => {
    const read = await reading(world, ['beneficiary-4']);
    // These two say how far the journal has come, which is public.
    const paths = money
      .filter((one) => one.method === 'GET' && !/verification|\.pdf$|^\/financements\/rapport/.test(one.path))
      .flatMap((one) => usualAddress(one.path) ?? []);
    const everything = async () => {
      const seen: string[] = [];
      for (const who of ['nobody', 'beneficiary-4'])
        for (const path of paths) seen.push(`${who} ${path} ${(await read.ask(who, path)).said}`);
      return seen;
    };
    const before = await everything();
    await anotherFile(world, { until: 'proposed', title: 'SECRET' });
    const after = await everything();
    assert.ok(after.length > 60);
    assert.deepEqual(
      after.filter((one, rank) => one !== before[rank]).map((one) => one.slice(0, 90)),
      [],
    );
    const secrets = new RegExp(
      ['SECRET', 'Un second site', 'FICTIF-', '275.?000', 'FR76 0000', ...rehearsalIbans].join('|'),
    );
    after.push((await read.ask('nobody', '/financements/rapport')).said);
    assert.deepEqual(
      after.filter((one) => secrets.test(one)).map((one) => one.slice(0, 90)),
      [],
    );
  },
);

story('at every address it answers as one that does not exist, in as many statements', async (world) => {
  const read = await reading(world, strangers);
  // The first public page fills the caches of the site's frame.
  for (const who of ['nobody', ...strangers]) await read.ask(who, '/contact');
  for (const { method, path } of money.filter((one) => one.path.startsWith('/financements/dossiers/:id')))
    for (const who of ['nobody', ...strangers]) {
      const ask = async (id: string) => {
        const { said, statements } = await read.ask(who, path.replace(/:\w+/g, id), { method });
        return [said.replaceAll(id, ''), statements];
      };
      assert.deepEqual(
        await ask(exampleId('application/filed')),
        await ask(exampleId('none')),
        `${who} ${method} ${path}`,
      );
    }
  says(
    await world.visitor().get(`/journal?sujet=funding/application/${exampleId('application/filed')}`),
    200,
    'Auteur non publié',
  );
});

story('on a public award each step is its owner’s alone, and so are the receipts', async (world) => {
  const file = fileOf('equity');
  const owner = await world.enter('mandate/beneficiary-1');
  const page = await fills(owner, `${file}/rapport`, { said: 'SECRET' }, 'SECRET.pdf');
  const piece = page.root.querySelector('a.piece-name')?.getAttribute('href') ?? '';
  await fills(await world.enter('mandate/fund-manager'), `${file}/examen`, {
    outcome: 'accepted',
    reasons: 'SECRET',
  });
  for (const who of [...strangers, 'auditor', 'operator', 'fund-manager', 'beneficiary-1']) {
    const visitor = await world.enter(`mandate/${who}`);
    assert.equal((await visitor.raw(piece)).status === 200, !strangers.includes(who), who);
    assert.equal((await visitor.get(file)).body.includes('SECRET'), !strangers.includes(who), who);
    for (const { by, noun } of Object.values(steps)) {
      const isTheirs = who === (by === 'manager' ? 'fund-manager' : 'beneficiary-1');
      assert.equal(
        (await visitor.post(`${file}/${noun}`, { template: 'none' })).status,
        isTheirs ? 422 : 403,
        `${who} ${noun}`,
      );
    }
  }
});

story('who applied cannot be found by trying known people against the journal’s hashes', async (world) => {
  const rows = await sqlOn(
    world,
    "select distinct data ->> 'veil' from journal.entry where event = 'application.filed'",
  );
  assert.equal(rows.length, (await sqlOn(world, 'select from funding.application')).length);
});
