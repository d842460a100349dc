import { collectWhenIdle } from '#kit/base/idle-collection.ts';
import { openBasemap } from '#kit/http/basemap.ts';
import type { ExitCode, Io } from '../io.ts';
import { briefSteps, openHome } from '../open-home.ts';
import type { Call } from '../read-call.ts';

/** `totem start`. Opening the database and loading the site's code are the two long steps: they run at the same time. */
export async function startCommand(
  { settings, empty, administrator, restore }: Call,
  io: Io,
  untilStopped: () => Promise<void>,
): Promise<ExitCode> {
  const basemap = settings.basemap === null ? null : await openBasemap(settings.basemap);
  const threadStarted = Promise.withResolvers<void>();
  const say = briefSteps(io.lang, (line) => io.err(line));
  const opening = openHome(settings, (step) => {
    say(step);
    threadStarted.resolve();
  });
  // Loading code blocks this thread, so the database's must be started first.
  await Promise.race([threadStarted.promise, opening]);
  const [home, { serve }] = await Promise.all([opening, import('../serve.ts')]);
  collectWhenIdle();
  return serve(settings, io, {
    home,
    basemap,
    empty,
    administrator,
    mode: restore.mode ?? null,
    untilStopped,
  });
}
