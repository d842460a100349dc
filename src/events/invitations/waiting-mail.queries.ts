import type { MailTopic } from '#kit/context/mail-topic.ts';
import { findEventAnywhere } from '../core/queries.ts';
import { takesInvitations } from './rules.ts';

export const invitationTopic: MailTopic = {
  name: 'event.invitation',
  holds: async (ctx, { id }) => {
    const event = await findEventAnywhere(ctx, id);
    return event !== null && takesInvitations(event, ctx.now());
  },
};

/** Also holds for an event that was deleted. */
export const cancellationTopic: MailTopic = {
  name: 'event.cancellation',
  holds: async (ctx, { id }) => (await findEventAnywhere(ctx, id))?.state !== 'published',
};
