import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { eraseExpiredSubmissions } from './actions.ts';

export const submissionsData: DataDeclaration = {
  purpose: 'contacts',
  download: 'demandes-ajout.xlsx',
  tables: {
    'register.submission': {
      page: "'/territoire/a-traiter?origine=ajouts&fiche=ajouts.' || id",
      plain: 'lang state',
      text: 'profile undo membership',
      personal: 'name',
      people: { email: { kind: 'contact', erase: 'delete', exported: 'rows', omit: 'undo' } },
      merge: { actor_id: 'stays' },
      addressFrom: 'owner',
      address: { email: 'email', name: 'name' },
    },
  },
  retention: [{ name: 'submissions', run: (ctx) => eraseExpiredSubmissions(ctx) }],
};
