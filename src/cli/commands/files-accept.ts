import type { Settings } from '#app/settings.ts';
import { acceptFileStore } from '../file-store.actions.ts';
import { placeOfFiles } from '../file-store-checks.ts';
import { hostingWords } from '../hosting.messages.ts';
import type { ExitCode, Io } from '../io.ts';
import { openExistingHome } from '../open-home.ts';
import { keysContext } from '../signing-key.ts';

/** `totem files accept`: ends the warning about files that are lost. */
export async function acceptFilesCommand(settings: Settings, io: Io): Promise<ExitCode> {
  const home = await openExistingHome(settings, io);
  try {
    const place = placeOfFiles(settings);
    const missing = await acceptFileStore(keysContext(home, settings), place, settings.databaseUrl !== null);
    io.out(io.json ? JSON.stringify({ place, missing }) : hostingWords.accepted[io.lang](place, missing));
    return 0;
  } finally {
    await home.close();
  }
}
