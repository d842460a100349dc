// Starts and stops the server of `npm run dev`.
import { fork } from 'node:child_process';
import { createInterface } from 'node:readline';

/** A server that hangs is killed. The database recovers from its log. */
const stopMaxMs = 2000;

/**
 * @typedef {object} Servers
 * @property {(packages: string[]) => void} prepare Starts the next server's process, which loads these packages and waits.
 * @property {() => Promise<boolean>} start True once it serves, false if it ends first.
 * @property {() => boolean} updateAssets False if no server is serving.
 * @property {() => Promise<void>} stop
 */

/** @typedef {import('node:child_process').ChildProcess} Child */

/**
 * `onExit` is called when a server ends without being asked to.
 * @type {(buildFolder: string, options: import('./options.mjs').Options, onExit: (code: number | null) => void) => Servers}
 */
export function createServers(buildFolder, { args, env }, onExit) {
  /** @type {Child | null} */
  let running = null;
  /** @type {Child | null} */
  let next = null;
  let isServing = false;
  /** @type {(isServing: boolean) => void} */
  let settle = () => {};
  /** After `--port 0`, the open pages need the same port again. */
  let samePort = [];
  let stopped = Promise.resolve();

  const untilServing = () => {
    isServing = false;
    return new Promise((resolve) => {
      settle = resolve;
    });
  };
  const stop = () => {
    if (running) stopped = end(running);
    running = null;
    settle(false);
    return stopped;
  };
  /** @param {string[]} packages */
  const prepare = (packages) => {
    if (next && isAlive(next)) return;
    next = fork(new URL('server.mjs', import.meta.url), [buildFolder, ...packages], {
      env,
      // Fewer garbage collections while the code loads.
      execArgv: [...process.execArgv, '--min-semi-space-size=64', '--max-semi-space-size=64'],
      stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
    });
  };
  const start = () => {
    prepare([]);
    const server = next;
    next = null;
    running = server;
    server.send([...args, ...samePort]);
    createInterface(server.stdout).on('line', (line) => {
      process.stdout.write(`${line}\n`);
      const port = /: http:\/\/localhost:(\d+)$/.exec(line)?.[1];
      if (!port || isServing || running !== server) return;
      isServing = true;
      samePort = ['--port', port];
      settle(true);
    });
    server.once('close', (code) => {
      if (running !== server) return;
      onExit(code);
      stop();
    });
    return untilServing();
  };
  const updateAssets = () => isServing && running?.connected === true && running.send('assets');
  return { prepare, start, stop, updateAssets };
}

/** @type {(child: Child) => boolean} */
function isAlive(child) {
  return child.exitCode === null && child.signalCode === null;
}

/** @type {(child: Child) => Promise<void>} */
async function end(child) {
  if (!isAlive(child)) return;
  const timer = setTimeout(() => child.kill('SIGKILL'), stopMaxMs);
  await new Promise((resolve) => child.once('exit', resolve).kill());
  clearTimeout(timer);
}
