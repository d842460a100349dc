// Generated from the site map.
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { routes } from '#app/routes.ts';
import { JobProcess } from '#kit/base/job-process.ts';
import { usualAddress } from '../harness/addresses.ts';
import { waitAMinute } from '../harness/publishing-steps.ts';
import { story } from '../harness/world.ts';

story('a parameter that a public PDF does not read compiles nothing again', async (world) => {
  const visitor = world.visitor();
  const compiledAgain = new Map<string, boolean>();
  const spy = mock.method(JobProcess.prototype, 'run');
  const compilations = (): number => spy.mock.calls.filter((call) => 'layout' in call.arguments[0]).length;
  try {
    for (const { path } of routes.filter((one) => one.gate.kind === 'public' && one.path.endsWith('.pdf'))) {
      const address = usualAddress(path);
      if (address === null || !(await visitor.raw(address)).ok) continue;
      const before = compilations();
      waitAMinute(world);
      assert.ok((await visitor.raw(`${address}${address.includes('?') ? '&' : '?'}utm_content=1`)).ok);
      compiledAgain.set(path, compilations() > before);
    }
  } finally {
    spy.mock.restore();
  }
  assert.ok(compiledAgain.has('/international/missions/:slug/livret.pdf'));
  assert.deepEqual(
    [...compiledAgain].filter(([, isAgain]) => isAgain),
    [],
  );
});
