import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { deleteExpiredSignUps } from './actions.ts';
import { signUpLinkKind } from './link-kind.rules.ts';

export const signUpData: DataDeclaration = {
  purpose: 'calls',
  download: { none: 'Means of access' },
  tables: {
    'intake.sign_up': {
      text: 'site registration',
      plain: 'token_hash siret country call',
      personal: 'name organisation',
      people: { email: { kind: 'outside', erase: 'delete', exported: 'rows' } },
      addressFrom: 'owner',
      address: { email: 'email', name: 'case when confirmed_at is null then name end' },
    },
  },
  retention: [{ name: 'sign-ups', run: (ctx) => deleteExpiredSignUps(ctx) }],
  links: [signUpLinkKind],
};
