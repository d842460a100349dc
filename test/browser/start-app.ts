import { spawn } from 'node:child_process';
import { constants, cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freshDatabase, type PostgresServer, postgresServer } from '../postgres/server.ts';
import { withoutWasmInlining } from '../v8-flags.ts';

/** The started program. Ending it any way leaves a folder the caller gave; a folder made here goes with `stop`. */
export interface RunningApp {
  /** `http://localhost:<port>` */
  readonly url: string;
  readonly dataFolder: string;
  /** Everything said on stderr so far. */
  log(): string;
  /** The same on stdout. */
  output(): string;
  /** Asks it to end (SIGTERM) and waits; an error when it takes over 15 s or ends with another code than 0. */
  stop(): Promise<void>;
  /** Ends it in the middle of whatever it does, as a power cut would; the data folder stays for a second start. */
  kill9(): Promise<void>;
}

const root = fileURLToPath(new URL('../../', import.meta.url));

/**
 * A data folder under the temporary one, where the program with its example was started before: a copy of the one that
 * `npm test` makes once a run (TOTEM_TEST_PREPARED). Empty where a test file runs by itself: that start is then a first one.
 */
export function dataFolderOf(name = 'app', prepared = process.env['TOTEM_TEST_PREPARED']): string {
  const folder = mkdtempSync(join(tmpdir(), `totem-${name}-`));
  if (prepared && existsSync(prepared))
    cpSync(prepared, folder, { recursive: true, mode: constants.COPYFILE_FICLONE });
  return folder;
}

/** Where the program keeps its data, as `startApp` takes it. Commands on the same data take both too. */
export interface Instance {
  readonly dataFolder: string;
  readonly env: Readonly<Record<string, string>>;
  remove(): Promise<void>;
}

/** `dataFolderOf`, with a copy of the database that goes with it if the runner prepared that on a server. */
export async function instanceOf(name?: string): Promise<Instance> {
  const dataFolder = dataFolderOf(name);
  const template = process.env['TOTEM_TEST_PREPARED_DATABASE'];
  const server = template ? await postgresServer() : null;
  return {
    dataFolder,
    env: server ? { DATABASE_URL: await freshDatabase(server, template) } : {},
    remove: async () => {
      rmSync(dataFolder, { recursive: true, force: true });
      await server?.stop();
    },
  };
}

/** The same on this server, in a file whose other tests use the embedded database. */
export async function serverInstance(server: PostgresServer): Promise<Instance> {
  const dataFolder = dataFolderOf('server', process.env['TOTEM_TEST_SERVER_FOLDER'] ?? '');
  return {
    dataFolder,
    env: { DATABASE_URL: await freshDatabase(server, process.env['TOTEM_TEST_SERVER_DATABASE']) },
    remove: async () => {
      rmSync(dataFolder, { recursive: true, force: true });
      await server.stop();
    },
  };
}

/** What a developer's shell may hold and a test must not meet. */
const surroundings =
  /^(DATABASE_URL|PUBLIC_URL|SMTP_.*|MAIL_FROM|PORT|HOST|METRICS_.*|TRUSTED_PROXIES|DATA_.*|TOTEM_.*|S3_.*|NODE_OPTIONS|NODE_TEST_CONTEXT)$/;

/** Tests count on the example's team having no member, event, survey or report. Pass `true` in `env` for what users get. */
export const withoutExampleYear = { TOTEM_EXAMPLE_YEAR: 'false' } as const;

/** A first start on a server, or at a public address, installs the example only on request. `--empty` overrides this. */
const withExample = { TOTEM_EMPTY: 'false' } as const;

/** What a test sees must not depend on how busy the machine is. */
const withoutWaitingPage = { TOTEM_VISITOR_WAIT_MS: '0' } as const;

/** This process's environment without the program's own variables. */
export function cleanEnvironment(): NodeJS.ProcessEnv {
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => !surroundings.test(name)));
}

/**
 * Starts `totem start --port 0` as a child process and waits for the line with its address.
 * `args` follow the command; `env` adds to an environment cleared of the program's own variables; `program` replaces
 * what node runs (to test this harness). An error, with what it said, when it ends or says nothing for `timeoutMs`.
 */
export async function startApp(
  options: {
    dataFolder?: string;
    args?: readonly string[];
    env?: Readonly<Record<string, string>>;
    program?: readonly string[];
    node?: string;
    cwd?: string;
    timeoutMs?: number;
  } = {},
): Promise<RunningApp> {
  const own = options.dataFolder === undefined ? await instanceOf() : null;
  const dataFolder = options.dataFolder ?? own?.dataFolder ?? '';
  const flags = withoutWasmInlining.filter((flag) => process.execArgv.includes(flag));
  const program = options.program ?? [...flags, 'bin/totem.mjs'];
  const child = spawn(
    options.node ?? process.execPath,
    [...program, 'start', '--port', '0', '--data', dataFolder, ...(options.args ?? [])],
    {
      cwd: options.cwd ?? root,
      env: {
        ...cleanEnvironment(),
        ...withExample,
        ...withoutExampleYear,
        ...withoutWaitingPage,
        ...own?.env,
        ...options.env,
      },
      stdio: ['ignore', 'pipe', 'pipe'],
    },
  );
  const ended = new Promise<number | NodeJS.Signals | null>((resolve) =>
    child.once('exit', (code, signal) => resolve(code ?? signal)),
  );
  const lastWord = () => child.kill('SIGKILL');
  process.once('exit', lastWord);
  ended.then(() => process.removeListener('exit', lastWord));
  let said = '';
  let out = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    said += text;
  });

  const url = await new Promise<string>((resolve, reject) => {
    const fail = (why: string) => {
      child.kill('SIGKILL');
      reject(new Error(`the program ${why}; it said: ${(out + said).slice(-2000)}`));
    };
    const timer = setTimeout(fail, options.timeoutMs ?? 300_000, 'gave no address in time');
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      out += text;
      const address = /http:\/\/localhost:\d+(?=\s)/.exec(out);
      if (!address) return;
      clearTimeout(timer);
      resolve(address[0]);
    });
    child.once('error', (error) => fail(`did not start (${error.message})`));
    ended.then((code) => {
      clearTimeout(timer);
      fail(`ended with ${code} before giving an address`);
    });
  });

  return {
    url,
    dataFolder,
    log: () => said,
    output: () => out,
    stop: async () => {
      child.kill('SIGTERM');
      const late = setTimeout(() => child.kill('SIGKILL'), 15_000);
      const code = await ended;
      clearTimeout(late);
      await own?.remove();
      if (code !== 0)
        throw new Error(`the program ended with ${code} when asked to stop; it said: ${said.slice(-2000)}`);
    },
    kill9: async () => {
      child.kill('SIGKILL');
      await ended;
    },
  };
}
