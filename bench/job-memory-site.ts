// The built program as the memory benchmark runs it, with its team's browser and somebody who signs in meanwhile.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { signInWords } from '#people/core/messages.ts';
import { sendTo, sendWithSession } from '../test/harness/http-visitor.ts';
import { Visitor } from '../test/harness/visitor.ts';
import { launch, type Program } from './peer-side.ts';
import { leadEmail, setUp } from './peer-totem.ts';

const root = fileURLToPath(new URL('../', import.meta.url));

/** What Node gives itself in a container of 512 MB, and in the 1 GB that the embedded database needs. */
export const heapMegabytes = {
  server: Number(process.env['HEAP'] ?? 256),
  embedded: Number(process.env['HEAP'] ?? 512),
} as const;

export interface Browsers {
  readonly lead: Visitor;
  /** Has no account. */
  readonly stranger: Visitor;
  /** The lead in a new session, for a form that needs a recent sign-in, or the person who has this address. */
  signInAgain(email?: string): Promise<Visitor>;
}

export interface MeasuredJob {
  readonly name: string;
  readonly size: string;
  /** The jobs that must have succeeded before it. */
  readonly needs: readonly string[];
  /** It runs in a process that has just started. */
  readonly isCold?: true;
  /** Not measured. */
  prepare?(browsers: Browsers): Promise<void> | void;
  /** Answers the check of its result, which is not measured either. */
  run(browsers: Browsers): Promise<() => Promise<void> | void>;
}

export interface Measures {
  /** Resident megabytes. The peak includes the child processes. */
  readonly before: number;
  readonly peak: number;
  readonly ms: number;
  /** Totem's own, without a database server's. */
  readonly processorMs: number;
  /** The longest wait for an answer, or for the next bytes of one: what a proxy limits. */
  readonly requestMs: number;
  /** The same for a sign-in. Being told to wait is an answer. */
  readonly signInMs: number;
}

class LongestWait {
  ms = 0;

  async of<Value>(promise: Promise<Value>): Promise<Value> {
    const began = performance.now();
    const value = await promise;
    this.ms = Math.max(this.ms, performance.now() - began);
    return value;
  }
}

function start(folder: string, databaseUrl: string | null, cwd: string): Promise<Program> {
  const heap = heapMegabytes[databaseUrl ? 'server' : 'embedded'];
  // Without the second flag, the young generation is sized for the whole machine.
  const flags = [`--max-old-space-size=${heap}`, `--max-semi-space-size=${heap / 64}`];
  return launch({
    node: process.execPath,
    args: [...flags, 'bin/totem.mjs', 'start', '--empty', '--data', folder],
    cwd,
    env: { LOG_LEVEL: 'warn', ...(databaseUrl && { DATABASE_URL: databaseUrl }) },
    ready: '/readyz',
  });
}

async function signInPath(
  email: string,
  folder: string,
  databaseUrl: string | null,
  cwd: string,
): Promise<string> {
  const args = ['bin/totem.mjs', 'sign-in-link', email, '--data', folder];
  const env = databaseUrl ? { DATABASE_URL: databaseUrl } : {};
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd, env });
  return /\/connexion\/\S+/.exec(stdout)?.[0] ?? assert.fail(stdout);
}

export class MeasuredSite {
  readonly #signInPath: (email: string) => Promise<string>;
  readonly #start: () => Promise<Program>;
  readonly cookie: string;
  #program: Program | null = null;

  /** `cookie` is that of the lead's session. `cwd` may name another checkout. */
  constructor(folder: string, databaseUrl: string | null, cookie: string, cwd = root) {
    this.#start = () => start(folder, databaseUrl, cwd);
    this.#signInPath = (email) => signInPath(email, folder, databaseUrl, cwd);
    this.cookie = cookie;
  }

  /** A territory with a programme and a council. Its first process, which may build the program, is not the one measured. */
  static async setUp(folder: string, databaseUrl: string | null, cwd = root): Promise<MeasuredSite> {
    const first = await start(folder, databaseUrl, cwd);
    const answers = { 'Un programme': true, 'Nom du programme': 'Bench', 'Un conseil': true };
    return new MeasuredSite(folder, databaseUrl, await setUp(first, answers).finally(first.stop), cwd);
  }

  /** Its measures, or what went wrong. After a crash, the next job starts the program again. */
  async measure(job: MeasuredJob): Promise<Measures | string> {
    if (job.isCold) await this.stop();
    this.#program ??= await this.#start();
    const program = this.#program;
    try {
      return await this.#measure(program, job);
    } catch (error) {
      // A process that aborts closes its connections before its end is known here.
      await sleep(1000);
      if (program.isRunning())
        return `Failed: ${oneLine(error instanceof Error ? error.message : `${error}`)}`;
      await this.stop();
      return `Crashed: ${oneLine(/FATAL ERROR: .*/.exec(program.output())?.[0] ?? program.output().slice(-300))}`;
    }
  }

  async stop(): Promise<void> {
    await this.#program?.stop();
    this.#program = null;
  }

  async #measure(program: Program, job: MeasuredJob): Promise<Measures> {
    const [request, signIn] = [new LongestWait(), new LongestWait()];
    const browsers = {
      lead: timedVisitor(program, request, this.cookie),
      stranger: timedVisitor(program, request),
      signInAgain: async (email = leadEmail): Promise<Visitor> => {
        const visitor = timedVisitor(program, request);
        await visitor.navigate(await this.#signInPath(email), new URLSearchParams());
        return visitor;
      },
    };
    await job.prepare?.(browsers);
    request.ms = 0;
    // Sets the peak back to the present resident size.
    writeFileSync(`/proc/${program.pid}/clear_refs`, '5');
    const [before, used, began] = [program.peakMegabytes(), processorMs(program), performance.now()];
    const isOver = new AbortController();
    const withChildren = watchChildren(program, isOver.signal);
    const work = job.run(browsers).then((check) => {
      const measures = {
        before,
        peak: Math.max(program.peakMegabytes(), withChildren.peak),
        ms: performance.now() - began,
        processorMs: processorMs(program) - used,
        requestMs: request.ms,
      };
      return { check, measures };
    });
    const [{ check, measures }] = await Promise.all([
      work.finally(() => isOver.abort()),
      signInUntil(isOver.signal, timedVisitor(program, signIn)),
    ]);
    await check();
    return { ...measures, signInMs: signIn.ms };
  }
}

function oneLine(text: string): string {
  return text.replace(/[\s|]+/g, ' ').slice(0, 400);
}

function processorMs({ pid }: Program): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
  // User and system time, in hundredths of a second.
  return (Number(fields[11]) + Number(fields[12])) * 10;
}

/** The most that the program and its child processes held together, looked at every 20 ms. Their code is counted once. */
export function watchChildren({ pid }: Pick<Program, 'pid'>, signal: AbortSignal): { peak: number } {
  const seen = { peak: 0 };
  const parents = new Map<string, string | undefined>();
  const isChild = (other: string): boolean => {
    if (!parents.has(other)) parents.set(other, /PPid:\s*(\d+)/.exec(procFile(other, 'status'))?.[1]);
    return parents.get(other) === String(pid);
  };
  // Until a child runs its own command, the pages that it shows are its parent's.
  const hasStarted = (child: string): boolean => procFile(child, 'cmdline') !== procFile(pid, 'cmdline');
  const timer = setInterval(() => {
    const children = readdirSync('/proc').filter(isChild).filter(hasStarted);
    if (children.length === 0) return;
    const held = children.reduce((sum, child) => sum + megabytes(child, 'RssAnon'), megabytes(pid, 'VmRSS'));
    seen.peak = Math.max(seen.peak, held);
  }, 20);
  signal.addEventListener('abort', () => clearInterval(timer));
  return seen;
}

/** Empty once the process has ended. */
function procFile(pid: Program['pid'] | string, name: 'status' | 'cmdline'): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'utf8');
  } catch {
    return '';
  }
}

function megabytes(pid: Program['pid'] | string, field: 'VmRSS' | 'RssAnon'): number {
  const kibibytes = new RegExp(`${field}:\\s*(\\d+)`).exec(procFile(pid, 'status'))?.[1] ?? 0;
  return (Number(kibibytes) * 1024) / 1e6;
}

function timedVisitor({ url }: Program, wait: LongestWait, session?: string): Visitor {
  const send = session ? sendWithSession(url, session) : sendTo(url);
  return new Visitor(async (request) => {
    const response = await wait.of(send(request));
    const reader = response.body?.getReader();
    if (!reader) return response;
    const chunks: Uint8Array<ArrayBuffer>[] = [];
    for (let read = await wait.of(reader.read()); !read.done; read = await wait.of(reader.read()))
      chunks.push(read.value);
    return new Response(new Blob(chunks), response);
  });
}

/** Asks for a sign-in link, then again a second after each is granted. */
async function signInUntil(signal: AbortSignal, visitor: Visitor): Promise<void> {
  while (!signal.aborted) {
    const form = (await visitor.navigate('/connexion')).form(signInWords.send);
    const sent = await visitor.navigate(form.action, form.bodyWith({ email: leadEmail }));
    assert.equal(sent.path, '/connexion/envoi', `a sign-in answered ${sent.status}`);
    await sleep(1000, null, { signal }).catch(() => {});
  }
}
