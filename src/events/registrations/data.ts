import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { eraseExpiredRegistrations } from './actions.ts';
import { moveRegistrations } from './address-change.actions.ts';
import { registrationLinkKind } from './link-kind.rules.ts';
import { registrationTopic } from './waiting-mail.queries.ts';

export const registrationsData: DataDeclaration = {
  purpose: 'events',
  download: 'evenements/',
  tables: {
    'events.link': {
      plain: 'token_hash',
      people: {
        registration_id: {
          kind: 'contact',
          erase: 'delete',
          exported: 'count',
          through: ['events.registration', 'id', 'email'],
        },
      },
      download: { none: 'Means of access' },
    },
    'events.registration': {
      page: "'/territoire/evenements/' || event_id || '/inscrits/' || id",
      plain: 'state lang change_id earlier imported repeats',
      personal: 'name organisation answers',
      people: {
        email: {
          kind: 'contact',
          erase: { clear: 'name email organisation answers answers_version' },
          exported: 'rows',
        },
      },
      addressFrom: {
        kind: 'registrant',
        territory: '(select territory_id from events.event where id = event_id)',
      },
      address: { email: 'email', name: 'name' },
    },
  },
  retention: [{ name: 'registrations', run: (ctx) => eraseExpiredRegistrations(ctx) }],
  followAddresses: moveRegistrations,
  mail: [registrationTopic],
  links: [registrationLinkKind],
};
