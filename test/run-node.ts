// Runs one Node process of a test run.
import { spawn } from 'node:child_process';
import { root } from './kinds.ts';

export interface Ended {
  readonly code: number;
  readonly seconds: number;
}

/** Prints the process's output at its end, and at each failure, so that two of them never mix their lines. */
export async function runNode(
  title: string,
  args: readonly string[],
  env: Record<string, string>,
  print: (text: string) => void = (text) => process.stdout.write(text),
  stop?: AbortSignal,
): Promise<Ended> {
  const started = performance.now();
  const child = spawn(process.execPath, args, {
    cwd: root,
    // A debugger's address must show at once.
    stdio: args.includes('--inspect-brk') ? 'inherit' : ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, ...env },
  });
  const output: Buffer[] = [];
  for (const stream of [child.stdout, child.stderr])
    stream?.on('data', (chunk: Buffer) => {
      output.push(chunk);
      if (chunk.includes('✖')) print(`── ${title} (still running) ──\n${Buffer.concat(output.splice(0))}\n`);
    });
  const kill = (): void => {
    output.push(Buffer.from('\n✖ Stopped: still running long after the deadline\n'));
    child.kill('SIGKILL');
    // Its own children may keep these open.
    for (const stream of [child.stdout, child.stderr]) stream?.destroy();
  };
  stop?.addEventListener('abort', kill);
  const code = await new Promise<number>((resolve) => child.on('close', (status) => resolve(status ?? 1)));
  stop?.removeEventListener('abort', kill);
  const seconds = (performance.now() - started) / 1000;
  print(`── ${title} (${seconds.toFixed(1)} s) ──\n${Buffer.concat(output)}`);
  return { code, seconds };
}
