import { eraseExpiredRegistrations } from '#events/registrations/actions.ts';
import { deleteWithdrawnFiles } from '#evidence/pieces/retention.actions.ts';
import { deleteExpiredSignUps } from '#intake/sign-up/actions.ts';
import type { RetentionStep } from '#kit/context/data-declaration.ts';
import { eraseExpiredMail } from '#people/privacy/retention.actions.ts';
import { findRetention } from '#people/privacy/retention.queries.ts';
import { expiredBefore } from '#people/privacy/retention.rules.ts';
import { deleteExpiredAnswers } from '#people/tokens/requests.actions.ts';
import { deleteExpiredWebhooks } from '#people/webhooks/delivery.actions.ts';
import { eraseExpiredContacts } from '#register/contacts/actions.ts';
import { expireHistory } from '#register/fields/history.actions.ts';
import { deleteExpiredSearches } from '#register/following/actions.ts';
import { expireDecisions } from '#register/inbox/actions.ts';
import { eraseExpiredIntroductions } from '#register/introductions/erase.actions.ts';
import { eraseExpiredMembers } from '#register/memberships/actions.ts';
import { eraseExpiredSubmissions } from '#register/submissions/actions.ts';
import { eraseExpiredAnswers } from '#register/survey/campaign.actions.ts';
import { eraseClaimContacts } from '#register/updates/claims.actions.ts';

const withdrawnFiles: RetentionStep = {
  name: 'files',
  run: async (ctx, { pause, signal }) => {
    const before = expiredBefore(await findRetention(ctx), 'withdrawnFileDays', ctx.now());
    let files = 0;
    while (before !== null && !signal?.aborted) {
      const deleted = await deleteWithdrawnFiles(ctx, before, pause);
      if (deleted === 0) break;
      files += deleted;
    }
    return files;
  },
};

export const retentionSteps: readonly RetentionStep[] = [
  { name: 'messages', run: (ctx) => eraseExpiredMail(ctx) },
  { name: 'api-answers', run: (ctx) => deleteExpiredAnswers(ctx) },
  { name: 'contacts', run: (ctx) => eraseExpiredContacts(ctx) },
  { name: 'members', run: (ctx) => eraseExpiredMembers(ctx) },
  { name: 'registrations', run: (ctx) => eraseExpiredRegistrations(ctx) },
  { name: 'claim-contacts', run: (ctx) => eraseClaimContacts(ctx) },
  { name: 'survey-answers', run: (ctx) => eraseExpiredAnswers(ctx) },
  { name: 'submissions', run: (ctx) => eraseExpiredSubmissions(ctx) },
  { name: 'introductions', run: (ctx) => eraseExpiredIntroductions(ctx) },
  { name: 'followed-searches', run: (ctx) => deleteExpiredSearches(ctx) },
  { name: 'sign-ups', run: (ctx) => deleteExpiredSignUps(ctx) },
  { name: 'history', run: (ctx) => expireHistory(ctx) },
  { name: 'inbox-decisions', run: (ctx) => expireDecisions(ctx) },
  { name: 'webhooks', run: (ctx) => deleteExpiredWebhooks(ctx) },
  withdrawnFiles,
];
