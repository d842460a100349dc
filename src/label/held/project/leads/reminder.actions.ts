import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { linkIn } from '#kit/base/mail-text.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { exactValue, valueText } from '#kit/blocks/value.ts';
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
import type { ActionProgress, FunderProgress, PlanProgress } from '../../../model/progress.rules.ts';
import { actionStateNames, projectWords } from '../messages.ts';
import { followedPlanId, planSource } from '../outcome/queries.ts';
import { projectPath } from '../paths.rules.ts';
import { arrearsOf, linePurpose } from '../progress.rules.ts';
import { readPlanProgress } from '../queries.ts';
import { mailTeam } from './actions.ts';
import { leadWords as w } from './messages.ts';

interface Reminder {
  /** The same for as long as one delay or one silence lasts. */
  readonly keys: readonly string[];
  text(lang: Lang): string;
}

function actionReminder({ action, state, silentDays, lastNews }: ActionProgress): Reminder {
  const late = state === 'late' ? [`${action.id} late ${action.end}`] : [];
  return {
    keys: silentDays === null ? late : [...late, `${action.id} silent ${lastNews?.day}`],
    text: (lang) => `${action.title} (${actionStateNames[state][lang]})`,
  };
}

function funderReminders(progress: PlanProgress, funder: FunderProgress): Reminder[] {
  const arrears = arrearsOf(funder, progress.day);
  if (!arrears) return [];
  const { line } = funder;
  const name = [line.funder, linePurpose(progress, line)].filter(Boolean).join(', ');
  const state = (lang: Lang): string =>
    arrears.cents === null
      ? actionStateNames.silent[lang]
      : projectWords.overdue[lang](valueText(exactValue(arrears.cents, 'cents'), lang, 'full'));
  return [{ keys: [`${line.id} owes ${arrears.year}`], text: (lang) => `${name} (${state(lang)})` }];
}

async function remindTeam(
  ctx: Ctx,
  candidature: Candidature,
  reminded: readonly string[],
  publicUrl: string,
): Promise<void> {
  const { id, slug, title } = candidature;
  const progress = await readPlanProgress(ctx, id, civilDay(ctx.now()));
  const all = [
    ...progress.actions.map(actionReminder),
    ...progress.funders.flatMap((one) => funderReminders(progress, one)),
  ];
  const behind = all.filter(({ keys }) => keys.some((key) => !reminded.includes(key)));
  if (behind.length === 0) return;
  await record(ctx, { event: 'plan_reminder.sent', subject: `label/draft/${id}` }, async (tx) => {
    const { numAffectedRows } = await sql`
      update label.plan set reminded = ${JSON.stringify(all.flatMap(({ keys }) => keys))}::text::jsonb
      where candidature_id = ${id} and reminded = ${JSON.stringify(reminded)}::text::jsonb`.execute(tx);
    if (!numAffectedRows) return refuse('ALREADY_SENT');
    await mailTeam(ctx, tx, candidature, (lang) => {
      const list = behind.map((one) => `- ${one.text(lang)}`);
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

/** Tells each team, once, which of its actions and funders have become late or silent. It writes to nobody else. */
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
