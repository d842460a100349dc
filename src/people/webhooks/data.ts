import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { deleteExpiredWebhooks } from './delivery.actions.ts';

export const webhooksData: DataDeclaration = {
  purpose: 'accounts',
  download: { none: 'Accounts and their mail: each person exports their own' },
  tables: {
    'people.outbox_webhook': { plain: 'resource type record_id identifiers state failure' },
    'people.webhook_endpoint': {
      plain: 'state salt secret_hash former_salt',
      personal: 'url',
      people: {
        // The address may hold a token of the receiving program.
        person_id: { kind: 'account', erase: 'delete', exported: 'count' },
        mandate_id: { kind: 'account', erase: 'delete', exported: 'count' },
      },
    },
    'people.webhook_record': { plain: 'resource record_id version' },
    'people.webhook_subscription': { plain: 'resource revision' },
  },
  retention: [{ name: 'webhooks', run: (ctx) => deleteExpiredWebhooks(ctx) }],
};
