// Runs jobs in a child process, for native code that may crash or never return: only a process can be killed.
import { type ChildProcess, fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';

/** The process ended before it answered. `timedOut` when it was killed at its time limit. */
export class JobFailed extends Error {
  readonly timedOut: boolean;
  constructor(timedOut: boolean) {
    super(timedOut ? 'the job ran past its time limit' : 'the process of the job crashed');
    this.timedOut = timedOut;
  }
}

export interface JobLimits {
  readonly timeMaxMs: number;
  /** An idle process ends after this long, which frees its memory. */
  readonly idleMs: number;
  /** About what the process takes for its largest job. */
  readonly megabytes: number;
  /** Its only variables. */
  readonly env?: Readonly<Record<string, string>>;
}

/** The jobs that wait for one another, and how to end the process that ran the last of them. */
interface Queue {
  last: Promise<unknown>;
  holder: { readonly owner: object; idleMs(): number; kill(): void } | null;
}

/** Frees so many megabytes of the container, as far as it can. */
type MakeRoom = (megabytes: number) => Promise<void>;

let sharedQueue: Queue | null = null;
let makeRoom: MakeRoom | undefined;

/** For a small host: all kinds of job then wait for one another, and only one of their processes is alive. */
export function runOneProcessAtATime(isOn: boolean): void {
  sharedQueue = isOn ? { last: Promise.resolve(), holder: null } : null;
}

/** On a small host, waits for the jobs asked for so far, and ends the process that ran the last one. */
export async function endIdleProcess(): Promise<void> {
  const queue = sharedQueue;
  if (!queue) return;
  queue.last = queue.last.then(() => queue.holder?.kill());
  await queue.last;
}

/** On a small host, ends the process now if it has had no job for so many milliseconds. */
export function endProcessIdleFor(ms: number): void {
  const holder = sharedQueue?.holder;
  if (holder && holder.idleMs() > ms) holder.kill();
}

export function beforeEachProcess(make: MakeRoom): void {
  makeRoom = make;
}

/** For work of the program itself that takes much memory outside the heap. */
export async function makeRoomFor(megabytes: number): Promise<void> {
  await makeRoom?.(megabytes);
}

/** One job at a time, so that a crash has one cause. `entry` answers each message with one message, and is listed in bin/bundle.mjs. */
export class JobProcess<Job extends object, Answer> {
  readonly #entry: URL;
  readonly #limits: JobLimits;
  #child: ChildProcess | null = null;
  readonly #queue: Queue = { last: Promise.resolve(), holder: null };
  #idleTimer: NodeJS.Timeout | undefined;
  #pending = 0;
  #answeredAt = 0;

  constructor(entry: URL, limits: JobLimits) {
    this.#entry = entry;
    this.#limits = limits;
  }

  /** The job under way and those that wait. */
  get pending(): number {
    return this.#pending;
  }

  /**
   * Rejects with `JobFailed`. The next job then gets a new process. So does the one after a job with `moreMegabytes`, which is
   * what it takes beyond the usual: a process does not give that back.
   */
  run(job: Job, moreMegabytes = 0): Promise<Answer> {
    this.#pending += 1;
    const queue = sharedQueue ?? this.#queue;
    const answer = queue.last
      .then(() => {
        if (queue.holder?.owner !== this) queue.holder?.kill();
        queue.holder = { owner: this, idleMs: () => this.#idleMs(), kill: () => this.#kill() };
        return this.#send(job, moreMegabytes);
      })
      .finally(() => {
        this.#pending -= 1;
        this.#answeredAt = performance.now();
      });
    queue.last = answer.catch(() => {});
    return answer;
  }

  async #send(job: Job, moreMegabytes: number): Promise<Answer> {
    clearTimeout(this.#idleTimer);
    if (makeRoom && (moreMegabytes > 0 || !this.#child?.connected))
      await makeRoom(this.#limits.megabytes + moreMegabytes);
    const child = this.#child?.connected ? this.#child : this.#start();
    this.#child = child;
    const { promise, resolve, reject } = Promise.withResolvers<Answer>();
    const answered = (answer: unknown): void => resolve(answer as Answer);
    const crashed = (): void => reject(new JobFailed(false));
    // This timer keeps the program alive during a job. An idle process does not.
    const timer = setTimeout(() => reject(new JobFailed(true)), this.#limits.timeMaxMs);
    child.once('message', answered).once('exit', crashed).once('error', crashed);
    child.send(job, (error) => error && crashed());
    try {
      const answer = await promise;
      if (moreMegabytes > 0) this.#kill();
      else this.#idleTimer = setTimeout(() => this.#kill(), this.#limits.idleMs).unref();
      return answer;
    } catch (error) {
      this.#kill();
      throw error;
    } finally {
      clearTimeout(timer);
      child.off('message', answered).off('exit', crashed).off('error', crashed);
    }
  }

  #start(): ChildProcess {
    const child = fork(fileURLToPath(this.#entry), {
      // Nothing of the program's secrets, test runner or loaders goes with it.
      env: { ...this.#limits.env },
      execArgv: [],
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    });
    child.unref();
    child.channel?.unref();
    return child;
  }

  #idleMs(): number {
    return this.#pending > 0 ? 0 : performance.now() - this.#answeredAt;
  }

  #kill(): void {
    this.#child?.kill('SIGKILL');
    this.#child = null;
  }
}
