import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const passkeysData: DataDeclaration = {
  purpose: 'accounts',
  download: { none: 'Accounts and their mail: each person exports their own' },
  tables: {
    'people.passkey': {
      personal: 'credential_id public_key name',
      people: { person_id: { kind: 'sign_in', erase: 'delete', exported: 'rows', omit: 'credential_id' } },
    },
    'people.passkey_challenge': { plain: 'challenge_hash binding' },
    'people.passkey_requirement': {},
  },
};
