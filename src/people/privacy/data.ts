import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { eraseAfterCalls } from './call-expiry.actions.ts';
import { peopleObligations } from './obligations.actions.ts';
import { eraseExpiredMail } from './retention.actions.ts';

export const privacyData: DataDeclaration = {
  purpose: 'journal',
  download: { none: 'A setting of the instance' },
  obligations: peopleObligations,
  tables: {
    'people.retention': {},
    'people.erased_address': {
      plain: 'digest',
      expires: {
        from: 'at',
        days: 365,
        erase: 'delete',
        about: {
          fr: 'Empreinte d’une adresse effacée, pour l’effacer aussi d’une sauvegarde restaurée',
          en: 'Hash of an erased address, to erase it from a restored backup too',
        },
      },
    },
  },
  retention: [
    { name: 'messages', run: (ctx) => eraseExpiredMail(ctx) },
    { name: 'calls', run: (ctx) => eraseAfterCalls(ctx) },
  ],
};
