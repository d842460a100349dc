import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Candidature } from '../../../candidature/candidatures/queries.ts';
import { labelledSince } from '../../../candidature/plan/labelled.queries.ts';
import { readNews } from '../../../candidature/plan/news.queries.ts';
import type { ActionProgress, News } from '../../../model/progress.rules.ts';
import { readPlanProgress } from '../queries.ts';
import { reviewedYear } from '../sums.rules.ts';

export interface LeadRequest extends News {
  /** Null once it is erased. */
  readonly email: string | null;
  readonly expiresAt: Date;
}

export interface AskedAction {
  readonly candidature: Candidature;
  readonly progress: ActionProgress;
  /** Whose spending is asked. */
  readonly year: number;
  /** Until the team withdraws it, or accepts or refuses its answer. */
  readonly request: LeadRequest | null;
}

/** Null without a label, and for an action that is not in the plan or is dropped. */
export async function readAskedAction(
  ctx: Ctx,
  candidature: Candidature,
  id: string,
): Promise<AskedAction | null> {
  if ((await labelledSince(ctx, candidature)) === null) return null;
  const plan = await readPlanProgress(ctx, candidature.id, civilDay(ctx.now()));
  const progress = plan.actions.find(({ action, state }) => action.id === id && state !== 'dropped');
  if (!progress) return null;
  const { rows } = await sql<Pick<LeadRequest, 'id' | 'email' | 'expiresAt'>>`
    select id, recipient_email as email, expires_at as "expiresAt" from label.plan_news
    where candidature_id = ${candidature.id} and subject_id = ${id} and status in ('asked', 'waiting')
      and expires_at is not null`.execute(ctx.db);
  const [link] = rows;
  const news = link && (await readNews(ctx, candidature.id)).find((one) => one.id === link.id);
  const request = link && news ? { ...news, ...link } : null;
  return { candidature, progress, request, year: request?.year ?? reviewedYear(plan) };
}

/** The contacts of the directory's organisation that has the lead's name, and those who were asked about an action with this lead. */
export async function knownAddresses({ db }: Pick<Ctx, 'db'>, asked: AskedAction): Promise<string[]> {
  const { id, lead } = asked.progress.action;
  const { rows } = await sql<{ email: string }>`
    select email from register.contact join register.actor on actor.id = register.survivor(actor_id)
    where territory_id = ${asked.candidature.organisationId} and lower(actor.name) = lower(${lead})
      and contact.deleted_at is null and email is not null
    union select recipient_email from label.plan_news as news
    join label.plan_action as action on (action.candidature_id, action.id) = (news.candidature_id, subject_id)
    where news.candidature_id = ${asked.candidature.id} and (action.id = ${id} or lead = ${lead}) and recipient_email is not null
    order by 1 limit 50`.execute(db);
  return rows.map(({ email }) => email);
}
