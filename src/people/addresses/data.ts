import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const addressesData: DataDeclaration = {
  purpose: 'mail',
  download: { none: 'History: the download has the current values' },
  tables: {
    'people.address_change': {
      plain: 'record_id state',
      personal: 'former_name name former_mailbox_hash mailbox_hash',
      // The two addresses may be two people's, so neither gets the row. An open question outlives the former one's erasure.
      people: {
        email: { kind: 'contact', erase: 'delete', exported: 'count' },
        former_email: {
          kind: 'contact',
          erase: { clear: 'former_name former_email name' },
          exported: 'count',
        },
      },
      address: [{ email: 'former_email' }, { email: 'email', id: 'md5(id::text)::uuid' }],
      addressFrom: 'copy',
      expires: {
        from: 'at',
        days: 365,
        erase: 'delete',
        about: {
          fr: 'Nom et adresse remplacés dans une liste, pour distinguer une correction d’un successeur',
          en: 'A name and an address replaced in a list, to tell a correction from a successor',
        },
      },
    },
  },
};
