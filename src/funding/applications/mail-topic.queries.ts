import type { MailTopic } from '#kit/context/mail-topic.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type Due, duesOf } from './deadlines.rules.ts';
import { readAwards } from './queries.ts';

export function aboutOf({ what, rank, day }: Due): string {
  return `${what}/${rank}/${day}`;
}

/** The beneficiary still owes this, for that day. */
export const awardDueTopic: MailTopic = {
  name: 'award.due',
  holds: async (ctx, { id, version }) => {
    const award = (await readAwards(ctx)).find((one) => one.id === id);
    return award !== undefined && duesOf(award, civilDay(ctx.now())).some((due) => aboutOf(due) === version);
  },
};
