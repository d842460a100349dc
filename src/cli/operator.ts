import { dataDeclarations } from '#app/data.ts';
import type { Settings } from '#app/settings.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { wallClock } from '#kit/dates/clock.ts';
import { readOnly } from '#kit/db/database.ts';
import { createLive } from '#kit/live/live.ts';
import { fileStoreOf } from './adapters.ts';
import type { Io } from './io.ts';
import { openExistingHome } from './open-home.ts';

/** Runs an action on the existing database, with the command line as its author. */
export async function asOperator<T>(settings: Settings, io: Io, work: (ctx: Ctx) => Promise<T>): Promise<T> {
  const home = await openExistingHome(settings, io);
  try {
    return await work({
      db: readOnly(home.database),
      writer: home.database,
      now: wallClock,
      files: fileStoreOf(settings),
      live: createLive(),
      data: dataDeclarations,
      author: { kind: 'system', id: 'command-line', mandateId: null },
    });
  } finally {
    await home.close();
  }
}
