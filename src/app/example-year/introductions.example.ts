import { sql } from 'kysely';
import { reportOutcome } from '#register/for-companies/introductions/answer.actions.ts';
import { introductionsWhere } from '#register/for-companies/introductions/queries.ts';
import { requestFromTeam } from '#register/for-companies/introductions/request.actions.ts';
import { introduce } from '#register/for-companies/introductions/team.actions.ts';
import { editors } from '#register/team-table/table/change.actions.ts';
import type { Introduction } from './content.ts';
import { actingOn, companyId, saved, siteWithoutMail, type Year } from './year.ts';

export async function addIntroductions(year: Year): Promise<number> {
  const { introductions } = year.content;
  for (const one of introductions) await addIntroduction(year, one);
  return introductions.flatMap((one) => one.companies).length;
}

/** Both sides say what came of an accepted one, so that no job mails them the question. */
async function addIntroduction(year: Year, { when, request, companies, state }: Introduction): Promise<void> {
  const { ctx } = actingOn(year, when);
  const actorIds = companies.map(companyId);
  const once = `example/year/introduction/${when}`;
  if (state === 'team') {
    await saved(requestFromTeam(ctx, request, actorIds, once));
    return;
  }
  const isAgreed = state !== 'company';
  await saved(introduce(ctx, siteWithoutMail, { request, actorIds, isAgreed, mission: null }, once));
  if (state === 'company') return;
  const ids = (await introductionsWhere(ctx, sql`i.email = ${request.email}`)).map((one) => one.id);
  for (const side of ['visitor', 'company'] as const)
    await saved(reportOutcome({ ctx, allowed: editors }, side, ids, state));
}
