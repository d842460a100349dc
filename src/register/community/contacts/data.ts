import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { eraseExpiredContacts } from './actions.ts';

export const contactsData: DataDeclaration = {
  purpose: 'contacts',
  download: 'contacts.xlsx',
  tables: {
    'register.contact': {
      page: "(select '/acteurs/' || slug from register.actor where id = register.survivor(actor_id)) || '/contacts/' || id",
      plain: 'deletion_id',
      personal: 'name job_title phone founder_name first_name corrected_hashes',
      people: { email: { kind: 'contact', erase: 'delete', exported: 'rows' } },
      merge: { actor_id: 'survivor' },
      addressFrom: {
        kind: 'contact',
        territory: '(select territory_id from register.actor where id = actor_id)',
        where: 'deleted_at is null',
      },
      address: { email: 'email', name: 'name' },
    },
    'register.contact_undo': {
      personal: 'earlier',
      people: {
        contact_id: {
          kind: 'contact',
          erase: 'delete',
          exported: 'rows',
          through: ['register.contact', 'id', 'email'],
        },
      },
      download: { none: 'History: the download has the current values' },
    },
    'register.note': {
      page: "(select '/acteurs/' || slug from register.actor where id = register.survivor(actor_id)) || '/notes/' || id",
      plain: 'deletion_id',
      text: 'body',
      people: {
        contact_id: {
          kind: 'contact',
          erase: 'delete',
          exported: 'rows',
          through: ['register.contact', 'id', 'email'],
          omit: 'mandate_id owner_id',
        },
      },
      authors: { publishing: 'owner_id mandate_id' },
      merge: { actor_id: 'survivor' },
      download: 'notes.csv',
    },
    'register.sent_mail': {
      plain: 'list',
      authors: { publishing: 'mandate_id' },
      merge: { actor_id: 'survivor' },
      download: { none: 'History: the download has the current values' },
    },
  },
  retention: [{ name: 'contacts', run: (ctx) => eraseExpiredContacts(ctx) }],
};
