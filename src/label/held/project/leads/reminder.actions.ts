import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { linkIn } from '#kit/base/mail-text.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { externalCall } from '../../../candidature/candidatures/external.queries.ts';
import {
  type Candidature,
  candidatureById,
  findCandidature,
} from '../../../candidature/candidatures/queries.ts';
import { labelledSince } from '../../../candidature/plan/labelled.queries.ts';
import type { ActionProgress } from '../../../model/progress.rules.ts';
import { actionStateNames } from '../messages.ts';
import { followedPlanId, planSource } from '../outcome/queries.ts';
import { projectPath } from '../paths.rules.ts';
import { readPlanProgress } from '../queries.ts';
import { mailTeam } from './actions.ts';
import { leadWords as w } from './messages.ts';

/** The same for as long as one delay or one silence lasts. */
function reminderKeys({ action, state, silentDays, lastNews }: ActionProgress): string[] {
  const late = state === 'late' ? [`${action.id} late ${action.end}`] : [];
  return silentDays === null ? late : [...late, `${action.id} silent ${lastNews?.day}`];
}

async function remindTeam(
  ctx: Ctx,
  candidature: Candidature,
  reminded: readonly string[],
  publicUrl: string,
): Promise<void> {
  const { id, slug, title } = candidature;
  const { actions } = await readPlanProgress(ctx, id, civilDay(ctx.now()));
  const behind = actions.filter((one) => reminderKeys(one).some((key) => !reminded.includes(key)));
  if (behind.length === 0) return;
  await record(ctx, { event: 'plan_reminder.sent', subject: `label/draft/${id}` }, async (tx) => {
    const { numAffectedRows } = await sql`
      update label.plan set reminded = ${JSON.stringify(actions.flatMap(reminderKeys))}::text::jsonb
      where candidature_id = ${id} and reminded = ${JSON.stringify(reminded)}::text::jsonb`.execute(tx);
    if (!numAffectedRows) return refuse('ALREADY_SENT');
    await mailTeam(ctx, tx, candidature, (lang) => {
      const list = behind.map(({ action, state }) => `- ${action.title} (${actionStateNames[state][lang]})`);
      const link = linkIn(lang, publicUrl + projectPath(slug));
      return {
        subject: w.reminder[lang](title[lang]),
        body: [list.join('\n'), link, w.teamOnly[lang]].join('\n\n'),
      };
    });
    return ok(null);
  });
}

/** Its label lasts, no renewal has replaced it, and its team follows it on this site. */
async function isFollowedHere(ctx: Ctx, candidature: Candidature, today: string): Promise<boolean> {
  const { id, isExternal, renews } = candidature;
  if ((await labelledSince(ctx, candidature)) === null) return false;
  if (isExternal) return lastDay((await externalCall(ctx, id)).label_until ?? today) >= today;
  const label = renews === null ? candidature : await findCandidature(ctx, renews);
  if (!label || (await labelledSince(ctx, label)) === null) return false;
  const source = await planSource(ctx, id);
  return (
    !source?.report && !source?.isFollowedElsewhere && (await followedPlanId(ctx, label.id, today)) === id
  );
}

/** Tells each team, once, which of its actions have become late or silent. It writes to nobody else. */
export async function remindTeams(ctx: Ctx, publicUrl: string): Promise<void> {
  const { rows } = await sql<{ id: string; reminded: string[] }>`
    select candidature_id as id, reminded from label.plan where not exists (
      select from label.external_call where renews = plan.candidature_id and decision = 'awarded')`.execute(
    ctx.db,
  );
  for (const { id, reminded } of rows) {
    const candidature = await candidatureById(ctx, id);
    if (candidature && (await isFollowedHere(ctx, candidature, civilDay(ctx.now()))))
      await remindTeam(ctx, candidature, reminded, publicUrl);
  }
}
