import type { ExitCode } from './io.ts';
import { readCall } from './read-call.ts';
import { runCommand } from './run-command.ts';

/** Runs a command line on this process's standard streams. */
export function runInProcess(
  args: string[],
  env: NodeJS.ProcessEnv,
  untilStopped: () => Promise<void>,
): Promise<ExitCode> {
  const call = readCall(args, env);
  return runCommand(call, {
    io: {
      lang: call.lang,
      json: call.json,
      out: (line) => process.stdout.write(`${line}\n`),
      err: (line) => process.stderr.write(`${line}\n`),
      write: (text) => process.stdout.write(text),
      input: process.stdin,
    },
    untilStopped,
  });
}
