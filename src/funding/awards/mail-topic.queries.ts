import type { MailTopic } from '#kit/context/mail-topic.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { aboutOf, duesOf, dueTopicName } from '../applications/deadlines.rules.ts';
import { readAwards } from '../applications/queries.ts';

/** The beneficiary still owes this, for that day. */
export const awardDueTopic: MailTopic = {
  name: dueTopicName,
  holds: async (ctx, { id, version }) => {
    const award = (await readAwards(ctx)).find((one) => one.id === id);
    return award !== undefined && duesOf(award, civilDay(ctx.now())).some((due) => aboutOf(due) === version);
  },
};
