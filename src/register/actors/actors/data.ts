import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const actorsData: DataDeclaration = {
  purpose: 'publishing',
  download: 'organisations.xlsx',
  tables: {
    'register.actor': {
      page: "'/acteurs/' || slug",
      plain: `translated_hash slug kind siren commune_code layer domains active_from active_until mark state subdomains
        visibility country`,
      text: `name other_names commune website summary_fr summary_en sort_name search_names search_text
        archive_reason city`,
      merge: { merged_into: 'stays', survivor_id: 'stays' },
      organisationName: 'name',
    },
    'register.field_value': {
      plain: 'field mark',
      text: 'content',
      authors: { publishing: 'mandate_id' },
      merge: { actor_id: 'survivor' },
    },
    'register.value_choice': {
      plain: 'field',
      authors: { publishing: 'mandate_id' },
      merge: { actor_id: 'stays' },
    },
    'register.value_withdrawal': { authors: { publishing: 'mandate_id' } },
  },
};
