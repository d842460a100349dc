import type { Settings } from '#app/settings.ts';
import { inLang } from '#kit/base/i18n.ts';
import { FolderInUse } from '#kit/db/folder-lock.ts';
import { longLinkHours } from '#people/core/session.rules.ts';
import { issuePersonalLinks, type PersonalLinks } from '#people/sign-in/operator.actions.ts';
import { askServer } from '../control.ts';
import { type ExitCode, fail, type Io } from '../io.ts';
import { commandWords } from '../messages.ts';
import { asOperator } from '../operator.ts';

/** `totem sign-in-link EMAIL`: prints a new sign-in link, then the personal links that could not be mailed. */
export async function signInLinkCommand(
  settings: Settings,
  io: Io,
  args: readonly string[],
): Promise<ExitCode> {
  const w = inLang(commandWords, io.lang);
  const email = args.join(' ').trim().toLowerCase();
  if (!/^[^@\s]+@[^@\s]+$/.test(email)) return fail(io, 2, 'BAD_OPTIONS', w.addressNeeded);
  const publicUrl = settings.publicUrl ?? `http://localhost:${settings.port}`;
  const links = await asOperator(settings, io, (ctx) =>
    issuePersonalLinks(ctx, email, publicUrl, io.lang),
  ).catch(async (error: unknown) => {
    const answer =
      error instanceof FolderInUse
        ? await askServer<PersonalLinks>(settings.dataFolder, io.lang === 'en' ? '/en' : '/', email)
        : null;
    if (answer === null) throw error;
    return answer;
  });
  if (links.link === null && links.undelivered.length === 0)
    return fail(io, 1, 'UNKNOWN_ADDRESS', w.unknownAddress(email));
  if (io.json) {
    io.out(JSON.stringify({ email, ...links }));
    return 0;
  }
  if (links.link !== null) {
    io.err(w.signInLink(email, longLinkHours));
    io.out(links.link);
  }
  if (links.undelivered.length > 0) io.err(w.undeliveredLinks(email));
  // A subject holds users' text, which must not drive the terminal.
  for (const { link, subject } of links.undelivered) io.out(`${link}  ${subject}`.replace(/\p{Cc}/gu, ' '));
  return 0;
}
