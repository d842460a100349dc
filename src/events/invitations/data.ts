import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { eventInvitationLinkKind } from './link-kind.rules.ts';
import { cancellationTopic, invitationTopic } from './waiting-mail.queries.ts';

export const invitationsData: DataDeclaration = {
  purpose: 'events',
  download: 'invitations/',
  tables: {
    'events.invitation': {
      plain: 'token_hash lang',
      personal: 'name organisation',
      people: { email: { kind: 'contact', erase: 'delete', exported: 'rows' } },
      addressFrom: 'copy',
      address: { email: 'email', name: 'name' },
    },
  },
  mail: [invitationTopic, cancellationTopic],
  links: [eventInvitationLinkKind],
};
