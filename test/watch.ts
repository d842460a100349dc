// `npm test -- --watch`: keeps one process of tests, and starts another when that one can no longer follow the sources.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { buildFolder } from '../bin/build-scripts.mjs';
import { watchFolders } from '../bin/dev/watch.mjs';
import { root } from './kinds.ts';
import { buildForTests, type Focus, nodeOptionsFor } from './test-process.ts';

const folders = ['src', 'test', 'migrations', 'templates', 'example', 'docs/guides'];

/** Runs until it is interrupted. */
export async function watchTests(files: readonly string[], focus: Focus): Promise<never> {
  const watcher = watchFolders(root, folders, { withTests: true });
  const folder = buildFolder();
  const nextChanges = (): Promise<string[]> => {
    process.stdout.write('Waiting for a save. Ctrl+C to stop.\n');
    return watcher.nextChanges();
  };
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit());
  for (;;) {
    // esbuild prints its own errors.
    const bundled = await buildForTests(folder).catch(() => null);
    if (!bundled) {
      await nextChanges();
      continue;
    }
    const child = fork('bin/run-source.mjs', ['test/run-watched.ts', folder, ...files], {
      cwd: root,
      execArgv: nodeOptionsFor(folder, focus),
      env: { ...process.env, TOTEM_TEST_WATCH: '1' },
    });
    const ended = once(child, 'exit');
    for (;;) {
      const [answer] = await Promise.race([once(child, 'message'), ended]);
      if (answer === 'restart') break;
      const changed = await nextChanges();
      if (!child.connected || changed.some((path) => !/\.tsx?$/.test(path) || bundled.includes(path))) break;
      child.send('run');
    }
    if (child.connected) child.disconnect();
    await ended;
  }
}
