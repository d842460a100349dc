import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { roleTopic } from './mail-topic.queries.ts';

export const mandatesData: DataDeclaration = {
  purpose: 'accounts',
  download: { none: 'Accounts and their mail: each person exports their own' },
  mail: [roleTopic],
  tables: {
    'people.own_site': { plain: 'url' },
    'people.former_title': { text: 'title' },
    'people.main_organisation': { plain: 'kind' },
    'people.mandate': {
      plain: 'role',
      people: { person_id: { kind: 'mandates', erase: 'keep', exported: 'rows' } },
      authors: { mandates: 'granted_by' },
      standsForPerson: true,
    },
    'people.organisation': {
      plain: 'slug kind figure_choices published_groups',
      text: 'name',
      organisationName: 'name',
    },
    'people.person': {
      plain: 'standing invited_mandates',
      personal: 'name email mail_lang sign_in_lang',
      people: { id: { kind: 'account', erase: 'action', exported: 'rows' } },
      addressFrom: 'appointed',
      address: { email: 'email', name: 'name' },
    },
  },
};
