// What the peer benchmark asks of Totem and of Directus, and how it runs either.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import { HttpLine, type Received } from './http-line.ts';

/** A row as both hold it. */
export interface Company {
  readonly slug: string;
  name: string;
  kind: string;
  readonly layer: string | null;
  readonly sector: string | null;
  readonly commune: string | null;
  readonly commune_code: string | null;
  readonly active_from: string | null;
  readonly website: string | null;
  readonly summary_fr: string | null;
  readonly summary_en: string | null;
}

export type Edit = Partial<Pick<Company, 'name' | 'kind'>>;

/** Milliseconds until the last byte, and what the answers said. Reading them is not timed. */
export interface Timed<Answer> {
  readonly ms: number;
  readonly answer: Answer;
}

export interface Listing {
  readonly total: number;
  readonly names: readonly string[];
}

export type KindCounts = Readonly<Record<string, number>>;

/** A running program, with somebody signed in. */
export interface Side {
  readonly program: Program;
  search(word: string): Promise<Timed<Listing>>;
  list(layer: string): Promise<Timed<Listing & { readonly kinds: KindCounts }>>;
  firstPage(): Promise<Timed<Listing>>;
  record(slug: string): Promise<Timed<Edit>>;
  patch(slug: string, edit: Edit): Promise<Timed<null>>;
  submitForm(slug: string, edit: Edit): Promise<Timed<null>>;
  dashboard(): Promise<Timed<KindCounts>>;
  /** Totem's file always has all its columns. */
  csv(columns?: 'all'): Promise<Timed<Buffer>>;
}

export interface Program {
  readonly line: HttpLine;
  readonly url: string;
  readonly pid: number | undefined;
  isRunning(): boolean;
  /** Its largest resident size so far. */
  peakMegabytes(): number;
  output(): string;
  stop(): Promise<void>;
}

export interface Launch {
  readonly node: string;
  readonly args: readonly string[];
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  /** A path that answers 200 once it serves. */
  readonly ready: string;
  /** Called before it serves. */
  spawned?(pid: Program['pid']): void;
}

/** Starts a program on a free loopback port, with no other variable than those given. */
export async function launch({ node, args, cwd, env, ready, spawned }: Launch): Promise<Program> {
  const port = await freePort();
  const child = spawn(node, args, {
    cwd,
    env: { ...env, HOST: '127.0.0.1', PORT: String(port) },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  spawned?.(child.pid);
  const kill = (): boolean => child.kill('SIGKILL');
  process.once('exit', kill);
  const ended = once(child, 'exit').then(() => process.removeListener('exit', kill));
  const output = collectOutput(child);
  const url = `http://127.0.0.1:${port}`;
  const line = new HttpLine(url);
  while ((await line.get(ready).catch(() => null))?.status !== 200) {
    if (child.exitCode !== null || child.signalCode !== null)
      throw new Error(`${args.join(' ')} ended: ${output().slice(-2000)}`);
    await wait(20);
  }
  return {
    line,
    url,
    output,
    pid: child.pid,
    isRunning: () => child.exitCode === null && child.signalCode === null,
    peakMegabytes: () => {
      const kibibytes = /VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`, 'utf8'))?.[1];
      return (Number(kibibytes) * 1024) / 1e6;
    },
    stop: async () => {
      line.close();
      child.kill();
      await ended;
    },
  };
}

/** Of all its threads, so far. Linux counts in hundredths of a second. */
export function processorMs({ pid }: Program): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
  return (Number(fields[11]) + Number(fields[12])) * 10;
}

/** Waits for the end of what it does unasked, such as a warm-up. */
export async function untilIdle(program: Program): Promise<void> {
  for (;;) {
    const before = processorMs(program);
    await wait(1500);
    if (processorMs(program) - before <= 50) return;
  }
}

function collectOutput(child: ChildProcess): () => string {
  let text = '';
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding('utf8').on('data', (more: string) => {
      text += more;
    });
  return () => text;
}

async function freePort(): Promise<number> {
  const probe = createServer().listen(0, '127.0.0.1');
  await once(probe, 'listening');
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), 'close');
  return port;
}

/** Times requests that are sent together. Each must answer with this status. */
export async function timed<Answer>(
  send: () => readonly Promise<Received>[],
  read: (...bodies: Buffer[]) => Answer,
  status = 200,
): Promise<Timed<Answer>> {
  const began = performance.now();
  const answers = await Promise.all(send());
  const wrong = answers.find((one) => one.status !== status);
  if (wrong) throw new Error(`answered ${wrong.status}: ${wrong.body.toString().slice(0, 500)}`);
  return {
    ms: Math.max(...answers.map((one) => one.at)) - began,
    answer: read(...answers.map((one) => one.body)),
  };
}
