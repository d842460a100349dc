import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { record } from '#journal/record.ts';
import { addressIn } from '#kit/base/i18n.ts';
import { type TranslatedMail, translatedMail } from '#kit/base/mail-text.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { siteMay } from '#kit/context/site-mode.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { addressesOf, addressesOfRole } from '#people/public.ts';
import { addMessage } from '#people/writes.ts';
import { findBackupSettings } from '../backups/queries.ts';
import { healthPath } from '../backups/rules.ts';
import { sitePermissions } from '../core/permissions.ts';
import { healthWords as w } from './messages.ts';
import { serverProblems } from './problems.messages.ts';
import { failingTasks } from './queries.ts';
import { type Alerted, type Problem, stillAlerted } from './rules.ts';

/** To whoever asks for it. */
export async function sendTestMail(ctx: Ctx, once: string): Promise<Result<null, Repeated>> {
  const recipient = found((await addressesOf(ctx, [ctx.author.id])).get(ctx.author.id));
  const mail = translatedMail((lang) => ({ subject: w.testSubject[lang], body: w.testBody[lang] }));
  return runAction<null>(ctx, {
    allowed: those(sitePermissions, 'settings.edit'),
    once,
    events: { event: 'test_mail.requested', subject: 'site/health' },
    work: async (tx) => {
      await addMessage(tx, { ...mail, recipient, from: 'site' }, ctx.now());
      return ok(null);
    },
  });
}

/** One mail to each administrator, with the problems that they have not been told of lately. It is not journalled. */
export async function mailProblems(
  ctx: Ctx,
  publicUrl: string,
  hostingProblems: () => Promise<readonly Problem[]>,
): Promise<void> {
  if (!ctx.hosting?.signIn.byMail || !(await findBackupSettings(ctx))?.sendsAlerts) return;
  const recipients = await addressesOfRole(ctx, 'administrator');
  if (recipients.length === 0 || !(await siteMay(ctx, 'send'))) return;
  const problems = [
    ...(await hostingProblems()),
    ...serverProblems(await failingTasks(ctx), ctx.hosting.freeBytes()),
  ];
  const codes = problems.map(({ code }) => code);
  const now = ctx.now();
  await record<null, never>(ctx, [], async (tx) => {
    const { rows } = await sql<{
      alerted: Alerted;
    }>`select alerted from totem.backup_settings for update`.execute(tx);
    const told = stillAlerted(rows[0]?.alerted ?? {}, codes, now);
    const untold = problems.filter(({ code }) => !(code in told));
    const alerted = JSON.stringify({ ...told, ...Object.fromEntries(untold.map(({ code }) => [code, now])) });
    await sql`update totem.backup_settings set alerted = ${alerted}::jsonb where alerted <> ${alerted}::jsonb`.execute(
      tx,
    );
    if (untold.length > 0)
      for (const recipient of recipients)
        await addMessage(tx, { ...alertMail(untold, publicUrl), recipient, from: 'site' }, now);
    return ok(null);
  });
}

function alertMail(problems: readonly Problem[], publicUrl: string): TranslatedMail {
  return translatedMail((lang) => ({
    subject: w.alertSubject[lang](problems[0]?.title[lang] ?? ''),
    body: [
      ...problems.map(({ title, text }) => `${title[lang]}. ${text[lang]}`),
      w.alertLink[lang](publicUrl + addressIn(lang, healthPath)),
    ].join('\n\n'),
  }));
}
