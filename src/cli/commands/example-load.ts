import type { Settings } from '#app/settings.ts';
import { inLang } from '#kit/base/i18n.ts';
import { wallClock } from '#kit/dates/clock.ts';
import { keyProblems, sayProblem } from '../hosting-checks.ts';
import { declareInstance, isRealSite } from '../instance.ts';
import { type ExitCode, fail, type Io } from '../io.ts';
import { commandWords } from '../messages.ts';
import { oneAtATime, openHome, sayStep } from '../open-home.ts';
import { installExample } from '../serve.ts';
import { keysContext } from '../signing-key.ts';

/** `totem example load`: installs the Grenoble example; loading twice changes nothing. */
export async function loadExampleCommand(settings: Settings, io: Io): Promise<ExitCode> {
  const w = inLang(commandWords, io.lang);
  const home = await openHome(settings, (step) => io.err(sayStep(step, io.lang)));
  try {
    const rows = await oneAtATime(home, async () => {
      if (await isRealSite(home.database)) return null;
      const added = await installExample(home, settings, io, true);
      await declareInstance(home.database, 'example', wallClock());
      return added;
    });
    if (rows === null) return fail(io, 3, 'REAL_SITE', w.exampleRefused);
    for (const problem of await keyProblems(keysContext(home, settings), settings))
      io.err(sayProblem(problem, io.lang));
    io.out(io.json ? JSON.stringify({ rows }) : w.exampleLoaded);
    return 0;
  } finally {
    await home.close();
  }
}
