// The only file that reads the environment and opens sockets.
import { heapLimit, watchMemory } from '#cli/memory-watch.ts';
import { runInProcess } from '#cli/run-in-process.ts';

watchMemory(
  heapLimit([process.env['NODE_OPTIONS'], ...process.execArgv].join(' ')),
  !process.env['DATABASE_URL'],
);

// Whoever reads may have enough (`| head`): that is no failure of the command.
process.stdout.on('error', () => process.exit(0));

const code = await runInProcess(
  process.argv.slice(2),
  process.env,
  () =>
    new Promise((resolve) => {
      for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => resolve());
    }),
);
// A pipe takes what it can: leaving before the rest is written would cut a long answer short.
for (const stream of [process.stdout, process.stderr])
  await new Promise<void>((resolve) => stream.write('', () => resolve()));
process.exit(code);
