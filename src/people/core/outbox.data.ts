import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const outboxData: DataDeclaration = {
  purpose: 'mail',
  download: { none: 'Accounts and their mail: each person exports their own' },
  tables: {
    'people.former_address': {
      personal: 'former_mailbox_hash',
      people: {
        email: { kind: 'mail', erase: 'delete', exported: 'rows' },
        former_email: { kind: 'mail', erase: 'delete', exported: 'rows' },
      },
      addressFrom: 'copy',
      address: [{ email: 'former_email' }, { email: 'email', id: 'md5(id::text)::uuid' }],
      expires: {
        from: 'at',
        days: 365,
        erase: 'delete',
        about: {
          fr: 'Ancienne adresse d’une personne, pour retrouver ses courriels et son refus',
          en: 'A person’s former address, to find their mail and their refusal',
        },
      },
    },
    'people.mail_refusal': {
      plain: 'status source import_id',
      personal: 'address_hash',
      people: { mailbox_hash: { kind: 'unsubscription', erase: 'keep', exported: 'rows' } },
    },
    'people.mailbox_request': {
      plain: 'form',
      people: { mailbox_hash: { kind: 'mail', erase: 'delete', exported: 'rows' } },
    },
    'people.mailing': {
      plain: 'state hold path lang',
      text: 'list_title',
      erasedText: 'subject content query shared_texts',
      authors: { mandates: 'mandate_id' },
    },
    'people.outbox_message': {
      plain: 'state failure office_role company_id about format mailing_id listed_as quota',
      text: 'attachment',
      erasedText: 'subject body kept_text',
      personal: 'last_error',
      people: {
        id: {
          kind: 'mail',
          erase: 'action',
          exported: 'own_rows',
          through: ['people.email_change', 'message_id', 'person_id'],
          omit: 'body about',
        },
        // The text of a message may hold a link that still opens.
        recipient: { kind: 'mail', erase: 'action', exported: 'own_rows', omit: 'body about' },
        reply_to: { kind: 'mail', erase: 'action', exported: 'count' },
      },
      authors: { mandates: 'mandate_id' },
      addressFrom: 'copy',
      address: [{ email: 'recipient' }, { email: 'reply_to', id: 'md5(id::text)::uuid' }],
    },
    'people.unsubscribe_link': {
      plain: 'token_hash',
      people: { mailbox_hash: { kind: 'mail', erase: 'delete', exported: 'count' } },
    },
    'people.unsubscription': {
      people: { mailbox_hash: { kind: 'unsubscription', erase: 'keep', exported: 'rows' } },
    },
  },
};
