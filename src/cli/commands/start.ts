import { collectWhenIdle } from '#kit/base/idle-collection.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { openBasemap } from '#kit/http/basemap.ts';
import { FirstStart } from '../first-start.ts';
import type { ExitCode, Io } from '../io.ts';
import { briefSteps, openHome } from '../open-home.ts';
import type { Call } from '../read-call.ts';

/** `totem start`. Opening the database and loading the site's code are the two long steps: they run at the same time. */
export async function startCommand(
  { settings, empty, installsExample, administrator, mode }: Call,
  io: Io,
  untilStopped: (source: ConnectionSource) => Promise<void>,
): Promise<ExitCode> {
  const basemap = settings.basemap === null ? null : await openBasemap(settings.basemap);
  const threadStarted = Promise.withResolvers<void>();
  const say = briefSteps(io.lang, (line) => io.err(line));
  const firstStart = new FirstStart(io);
  // On a temporary disk the embedded database is new at each deployment, while the last one still serves.
  const waitingAddress = settings.temporaryDisk && settings.databaseUrl === null ? null : settings;
  const opening = openHome(settings, (step) => {
    say(step);
    if (step.isNewDatabase) firstStart.begin(waitingAddress);
    // A new database's files are written first, and a move needs the memory.
    if (step.step === (step.isNewDatabase ? 'migrating' : 'opening')) threadStarted.resolve();
  });
  // Loading code blocks this thread, so the database's must be started first.
  await Promise.race([threadStarted.promise, opening]);
  const [home, { serve }] = await Promise.all([opening, import('../serve.ts')]);
  collectWhenIdle();
  return serve(settings, io, {
    home,
    firstStart,
    basemap,
    empty,
    installsExample,
    administrator,
    mode,
    untilStopped: () => untilStopped(home.source),
  });
}
