// What the forms that change a mission ask and say about those whom the change concerns.
import type { Said } from '#kit/base/i18n.ts';
import { type ActionContext, actionContextOf } from '#kit/context/action-context.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { type Mailed, mailConditions } from '#kit/forms/mailed.ts';
import type { Visit } from '#kit/http/visit.ts';
import { countMeetingVisitors } from '#register/public.ts';
import { delegatesOf, type Mission, type MissionPlan, mayStillRun } from '../core/model.rules.ts';
import { newsWords } from './news.messages.ts';
import { readAudience, readRecipients } from './recipients.queries.ts';

/** The box `tell`, which a page ticks with `values`. */
export function tellField({ site }: Visit, label: Said, isAsked: boolean, hint?: string): FormField<boolean> {
  const canMail = site.mail !== 'none';
  return ask
    .tick(label, { hint })
    .map<boolean>(
      (isTicked) => isTicked && canMail,
      (isTicked) => isTicked,
    )
    .askedIf(isAsked && canMail);
}

export function tellerOf(visit: Visit, tells: boolean): ActionContext | null {
  return tells ? actionContextOf(visit) : null;
}

export function isComing({ ctx }: Visit, mission: Pick<MissionPlan, 'endsOn'>): boolean {
  return mayStillRun(mission, civilDay(ctx.now()));
}

export interface Reach {
  /** How many people a change of the whole mission mails. */
  readonly count: number;
  /** The names of the members that have no address. */
  readonly unreached: readonly string[];
  readonly hasFunder: boolean;
}

export const nobody: Reach = { count: 0, unreached: [], hasFunder: false };

export async function reachOf({ ctx, viewer }: Visit, mission: Mission): Promise<Reach> {
  const reached = new Set((await readRecipients(ctx, mission)).map((one) => one.key));
  const audience = await readAudience(ctx, mission, viewer);
  return {
    hasFunder: audience.some((one) => one.isFunder),
    count: audience.length + (await countMeetingVisitors(ctx, mission.slug)),
    unreached: delegatesOf(mission).flatMap((one) => (reached.has(one.key) ? [] : one.name)),
  };
}

export function tellAllField(visit: Visit, { count, unreached, hasFunder }: Reach): FormField<boolean> {
  const hint = unreached.length > 0 ? newsWords.noAddress[visit.lang](unreached.join(', ')) : undefined;
  const label = hasFunder ? newsWords.tellAllAndFunder : newsWords.tellAll;
  return tellField(visit, label, count + unreached.length > 0, hint);
}

export function mailedToAll({ count }: Reach, when: Said = mailConditions.notified): Mailed | null {
  return count > 0 ? { to: count, when } : null;
}

export function tellCompaniesField(visit: Visit, isAsked: boolean): FormField<boolean> {
  return tellField(visit, newsWords.tellCompanies, isAsked);
}

/** Their number depends on what is chosen in the form. */
export function mailedToConcerned(isAsked: boolean, when: Said = mailConditions.notified): Mailed | null {
  return isAsked ? { to: newsWords.thoseConcerned, when } : null;
}
