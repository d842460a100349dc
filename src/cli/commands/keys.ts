import type { Settings } from '#app/settings.ts';
import { changeKey, firstKeyFile, type KeyChange } from '#journal/checkpoints/keys.actions.ts';
import { keyWords } from '#journal/checkpoints/keys.messages.ts';
import { parseKeyFile, toKeyVariable } from '#journal/checkpoints/keys.rules.ts';
import { type KeyRing, keyRing } from '#journal/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { ok, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { wallClock } from '#kit/dates/clock.ts';
import { isPartialDate } from '#kit/dates/partial-date.ts';
import { keyFileAt, keyFileInMemory } from '#kit/files/key-file.ts';
import { type ExitCode, fail, type Io } from '../io.ts';
import { openExistingHome } from '../open-home.ts';
import { keysContext, sayKeyRefusal } from '../signing-key.ts';

/**
 * `totem keys [rotate | compromise [KEY] [--date DATE] | replace-lost]`: makes the change, if any, then lists the keys.
 * `generate` and `export` print a value for TOTEM_SIGNING_KEY, and need no database.
 */
export async function keysCommand(
  settings: Settings,
  io: Io,
  args: readonly string[],
  date: string | null,
): Promise<ExitCode> {
  const w = inLang(keyWords, io.lang);
  const onlyWord = args.length === 1 && date === null ? args[0] : null;
  if (onlyWord === 'generate') return printVariable(io, firstKeyFile(wallClock()), w.generated);
  if (onlyWord === 'export') return exportKeyFile(settings.keyFile, io);
  const change = changeOf(args, date);
  if (change === 'usage' || change === 'badDate') return fail(io, 2, 'BAD_OPTIONS', w[change]);
  const home = await openExistingHome(settings, io);
  try {
    let ctx = keysContext(home, settings);
    if (settings.signingKey && change?.kind === 'replace-lost') ctx = await withoutUnusableKey(ctx);
    const done = change ? await changeKey(ctx, change) : ok(await keyRing(ctx));
    if (!done.ok) {
      const refusal = present(done.refusals[0], 'a refusal has a reason');
      return fail(io, refusal === 'KEY_UNKNOWN' ? 2 : 3, refusal, sayKeyRefusal(refusal, settings, io.lang));
    }
    if (!change || !settings.signingKey) return report(done.value, settings, io, change !== null);
    for (const line of io.json ? [] : keyLines(done.value, io)) io.err(line);
    const changed = present(await ctx.keyFile?.read(), 'a change leaves a key');
    return printVariable(io, changed, w.setVariable, summaryOf(done.value, settings));
  } finally {
    await home.close();
  }
}

/** A wrong key file must be moved away before it is replaced. A wrong variable need not be: nothing overwrites it. */
async function withoutUnusableKey(ctx: Ctx): Promise<Ctx> {
  return (await keyRing(ctx)).problem ? { ...ctx, keyFile: keyFileInMemory(null) } : ctx;
}

async function exportKeyFile(path: string, io: Io): Promise<ExitCode> {
  const w = inLang(keyWords, io.lang);
  const text = await keyFileAt(path)
    .read()
    .catch(() => '');
  if (text === null) return fail(io, 1, 'KEY_MISSING', w.nothingToExport(path));
  if (parseKeyFile(text) === 'KEY_UNREADABLE') return fail(io, 1, 'KEY_UNREADABLE', w.KEY_UNREADABLE(path));
  return printVariable(io, text, w.exported(path));
}

/** Standard output holds the value alone, so that a script can pass it on. */
function printVariable(io: Io, fileText: string, advice: string, summary: object = {}): ExitCode {
  const signingKey = toKeyVariable(fileText);
  io.out(io.json ? JSON.stringify({ ...summary, signingKey }) : signingKey);
  io.err(advice);
  return 0;
}

function changeOf(args: readonly string[], date: string | null): KeyChange | null | 'usage' | 'badDate' {
  const [kind, keyId = null] = args;
  if (kind === 'compromise' && args.length <= 2) {
    const now = wallClock();
    const since = date === null ? now : instantOf(date);
    return since && since <= now ? { kind, keyId, since } : 'badDate';
  }
  if (keyId !== null || date !== null) return 'usage';
  if (kind === undefined) return null;
  return kind === 'rotate' || kind === 'replace-lost' ? { kind } : 'usage';
}

/** A day begins at midnight UTC. */
function instantOf(text: string): Date | null {
  const isDate = /^\d{4}-\d\d-\d\d(T\d\d:\d\d(:\d\d)?Z)?$/.test(text) && isPartialDate(text.slice(0, 10));
  return isDate ? new Date(text) : null;
}

function report(ring: KeyRing, settings: Settings, io: Io, changed: boolean): ExitCode {
  const w = inLang(keyWords, io.lang);
  const { keys, problem } = ring;
  if (io.json) io.out(JSON.stringify(summaryOf(ring, settings)));
  else for (const line of keyLines(ring, io)) io.out(line);
  if (keys.length === 0 && problem === 'KEY_MISSING') io.err(w.noKeyYet);
  else if (problem) io.err(sayKeyRefusal(problem, settings, io.lang));
  if (changed) io.err(w.copyIt(settings.keyFile));
  return problem ? 1 : 0;
}

function summaryOf({ keys, problem }: KeyRing, { keyFile, signingKey }: Settings): object {
  return { file: keyFile, source: signingKey ? 'variable' : 'file', problem, keys };
}

function keyLines({ keys }: KeyRing, io: Io): string[] {
  return keys.map((key) => `${key.id}  ${keyWords[key.state][io.lang](key.since ?? key.createdAt)}`);
}
