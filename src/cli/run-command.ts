import { debuglog } from 'node:util';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import {
  asDiskFull,
  type DiskFull,
  MigrationFailed,
  NewerDatabase,
  NoDatabase,
  UnfinishedRestore,
} from '#kit/db/database-error.ts';
import { FolderInUse } from '#kit/db/folder-lock.ts';
import { embeddedMajor, OtherPostgresVersion, TooLittleMemory } from '#kit/db/pglite-version.ts';
import { BasemapFault } from '#kit/http/basemap.ts';
import { backupWords } from './backup/messages.ts';
import { type CommandName, isCommand } from './command-options.ts';
import { type ExitCode, fail, type Io } from './io.ts';
import { commandWords } from './messages.ts';
import type { Call } from './read-call.ts';

export interface Surroundings {
  readonly io: Io;
  readonly untilStopped: () => Promise<void>;
}

type Command<Name extends CommandName> = (call: Call<Name>, around: Surroundings) => Promise<ExitCode>;

// Each brings only what it needs: a rule asked of standard input answers before the whole program would be read.
const commands: { readonly [Name in CommandName]: Command<Name> } = {
  start: async (call, { io, untilStopped }) => {
    const { startCommand } = await import('./commands/start.ts');
    const { restartingAfterRestore } = await import('./follow-restore.ts');
    return restartingAfterRestore(io, untilStopped, (until) => startCommand(call, io, until));
  },
  'sign-in-link': async ({ settings, words }, { io }) =>
    (await import('./commands/sign-in-link.ts')).signInLinkCommand(settings, io, words.slice(1)),
  token: async (call, { io }) => (await import('./commands/token.ts')).tokenCommand(call, io),
  network: async (call, { io }) => (await import('./commands/network.ts')).networkCommand(call, io),
  migrate: async ({ settings }, { io }) =>
    (await import('./commands/migrate.ts')).migrateCommand(settings, io),
  backup: async ({ settings, options }, { io }) =>
    (await import('./commands/backup.ts')).backupCommand(settings, io, options.out),
  restore: async ({ settings, words, options, mode }, { io }) =>
    (await import('./commands/restore.ts')).restoreCommand(settings, io, words.slice(1), {
      ...options,
      fromBucket: options['from-bucket'],
      mode,
    }),
  keys: async ({ settings, words, options }, { io }) =>
    (await import('./commands/keys.ts')).keysCommand(settings, io, words.slice(1), options.date),
  'files accept': async ({ settings }, { io }) =>
    (await import('./commands/files-accept.ts')).acceptFilesCommand(settings, io),
  'example load': async ({ settings }, { io }) =>
    (await import('./commands/example-load.ts')).loadExampleCommand(settings, io),
  export: async ({ settings, options: { out } }, { io }) =>
    (await import('./commands/export-open-data.ts')).exportOpenData(settings, io, out ?? './export'),
  'champions select': async (_call, { io }) => (await import('./commands/champions.ts')).selectChampions(io),
  'council check': async (_call, { io }) =>
    (await (await import('#council/public.ts')).checkStream(io.input, io.write)) === 0 ? 0 : 1,
  'funding export': async ({ settings, options }, { io }) =>
    (await import('./commands/funding-export.ts')).fundingExport(io, options, async () =>
      (await import('./commands/export-open-data.ts')).reader(settings, io),
    ),
  'label assign': async (_call, { io }) =>
    (await import('./commands/label.ts')).labelCommand(io, (await import('#label/public.ts')).assignInput),
  'label calibrate': async (_call, { io }) =>
    (await import('./commands/label.ts')).labelCommand(io, (await import('#label/public.ts')).calibrateInput),
  'register contours': async ({ settings, words, options }, { io }) =>
    (await import('./commands/register-contours.ts')).registerContours(settings, io, {
      ...options,
      file: words[2] ?? null,
    }),
  'register diff': async ({ options }, { io }) =>
    (await import('./commands/register-diff.ts')).registerDiff(io, options),
  'register export': async ({ settings, options: { out } }, { io }) => {
    const { registerDataFiles } = await import('#app/open-data/register.ts');
    return (await import('./commands/export-open-data.ts')).exportOpenData(
      settings,
      io,
      out ?? './export',
      registerDataFiles,
    );
  },
  'register import': async ({ settings, options }, { io }) =>
    (await import('./commands/register-import.ts')).registerImport(settings, io, {
      ...options,
      legalUnits: options['legal-units'],
      personsReason: options['natural-persons']?.trim() || null,
      perimeter: [...(options.department ?? []), ...(options.perimeter ?? [])],
    }),
  'register lookup': async ({ settings, options }, { io }) =>
    (await import('./commands/register-lookup.ts')).registerLookup(settings, io, options),
  'register match': async ({ options }, { io }) =>
    (await import('./commands/register-match.ts')).registerMatch(io, options),
  verify: async ({ settings, options: { sitting, checkpoint, bundle, issuer, act, dossier } }, { io }) =>
    [bundle, issuer, act, dossier].some((file) => file !== null)
      ? (await import('./commands/verify-bundle.ts')).verifyBundle(io, { bundle, issuer, act, dossier })
      : checkpoint !== null
        ? (await import('./commands/verify-checkpoint.ts')).verifyCheckpointCommand(settings, io, checkpoint)
        : sitting === null
          ? (await import('./commands/verify.ts')).verifyCommand(settings, io)
          : (await import('./commands/verify-sitting.ts')).verifySitting(io, sitting),
};

/** The other commands work on existing data, so another folder is no remedy for them. */
const commandsForNewFolder: ReadonlySet<string> = new Set(['start', 'restore', 'example load']);

/** Runs one call and answers its exit code. What went wrong is said in one line, in the caller's language. */
export async function runCommand(call: Call, around: Surroundings): Promise<ExitCode> {
  const { io } = around;
  const w = inLang(commandWords, call.lang);
  const { name, options } = call;
  if (options.help || name === 'help' || name === '') {
    io.out(w.help);
    return options.help || name === 'help' ? 0 : 2;
  }
  // An option nobody knows leaves its value among the words: say the option, not a command that nobody typed.
  if (call.faults.length > 0) return fail(io, 2, 'BAD_OPTIONS', w.badOptions(call.faults.join(', ')));
  if (!isCommand(name)) return fail(io, 2, 'UNKNOWN_COMMAND', w.unknownCommand(name));
  try {
    return await (commands[name] as Command<CommandName>)(call, around);
  } catch (error) {
    if (error instanceof FolderInUse) {
      const say = commandsForNewFolder.has(name) ? w.folderInUse : w.stopServerFirst;
      return fail(io, 3, 'FOLDER_IN_USE', say(error.folder));
    }
    if (error instanceof UnfinishedRestore)
      return fail(io, 3, 'RESTORE_UNFINISHED', sayUnfinished(error, call.lang));
    if (error instanceof NoDatabase) return fail(io, 1, 'NO_DATABASE', w.noDatabase(error.message));
    if (error instanceof NewerDatabase)
      return fail(io, 3, 'NEWER_DATABASE', w.newerDatabase(error.migrations.join(', ')));
    if (error instanceof OtherPostgresVersion)
      return fail(io, 1, 'POSTGRES_VERSION', w.otherPostgres(error.folder, error.found, embeddedMajor));
    if (error instanceof TooLittleMemory)
      return fail(io, 1, 'FAILED', w.memoryShort(error.megabytes, error.needed));
    const full = asDiskFull(error);
    if (full) return fail(io, 1, 'DISK_FULL', sayDiskFull(full, call.lang));
    if (error instanceof MigrationFailed) return fail(io, 1, 'FAILED', w.upgradeFailed(error.message));
    if (error instanceof BasemapFault) return fail(io, 2, 'BASEMAP', w.basemapRefused(error.message));
    const { code, message, port } = error as NodeJS.ErrnoException & { port?: number };
    if (code === 'EADDRINUSE') return fail(io, 3, 'PORT_IN_USE', w.portInUse(port ?? call.settings.port));
    // The stack, with NODE_DEBUG=totem.
    debuglog('totem')('%O', error);
    const isTlsFault =
      call.settings.databaseUrl !== null && /certificate|no encryption|support SSL/.test(message);
    const advice = isTlsFault ? `. ${w.databaseTls}` : '';
    return fail(io, 1, 'FAILED', w.databaseUnreachable(message || String(code)) + advice);
  }
}

function sayUnfinished({ folder }: UnfinishedRestore, lang: Lang): string {
  return folder ? backupWords.unfinishedIn[lang](folder) : backupWords.unfinished[lang];
}

function sayDiskFull({ shortage }: DiskFull, lang: Lang): string {
  const w = inLang(commandWords, lang);
  if (!shortage) return w.diskFull;
  return w.diskShort(shortage.folder, Math.floor(shortage.free / 1e6), Math.ceil(shortage.needed / 1e6));
}
