import type { MailTopic } from '#kit/context/mail-topic.ts';
import { sessionReviews } from './reviews.queries.ts';

/** The expert still owes a review. The id is the session's, then the expert's. */
export const reviewsAwaitedTopic: MailTopic = {
  name: 'label.reviews_awaited',
  holds: async (ctx, { id }) => {
    const [sessionId = '', expertId] = id.split('/');
    return (await sessionReviews(ctx, sessionId)).some(
      (one) => one.expertId === expertId && one.state !== 'given' && one.state !== 'withdrawn',
    );
  },
};
