import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { introductionLinkKind } from '#register/actors/core/link-kinds.rules.ts';
import { eraseExpiredIntroductions } from './erase.actions.ts';
import { tellMeetings } from './show-news.actions.ts';
import { unansweredTopic } from './unanswered.queries.ts';

export const introductionsData: DataDeclaration = {
  purpose: 'introductions',
  download: 'mises-en-relation.xlsx',
  tables: {
    'register.introduction': {
      plain:
        'lang state request_id held answer visitor_outcome company_outcome team_outcome mission first_mission',
      text: 'decision',
      personal: 'name organisation message',
      people: {
        contact_email: { kind: 'contact', erase: { clear: 'contact_email' }, exported: 'count' },
        // The row stays for the totals.
        email: {
          kind: 'contact',
          erase: { clear: 'name email organisation message' },
          exported: 'rows',
          omit: 'contact_email company_outcome team_outcome held',
        },
      },
      merge: { actor_id: 'survivor' },
      addressFrom: 'owner',
      address: [
        { email: 'email', name: 'name' },
        { email: 'contact_email', id: 'md5(id::text)::uuid' },
      ],
    },
    'register.introduction_link': {
      plain: 'token_hash side',
      people: { email: { kind: 'contact', erase: 'delete', exported: 'count' } },
      addressFrom: 'copy',
      address: { email: 'email', id: 'md5(token_hash)::uuid' },
      download: { none: 'Means of access' },
    },
    'register.introduction_refusal': { merge: { actor_id: 'holder' } },
  },
  retention: [{ name: 'introductions', run: (ctx) => eraseExpiredIntroductions(ctx) }],
  tellMeetings,
  mail: [unansweredTopic],
  links: [introductionLinkKind],
};
