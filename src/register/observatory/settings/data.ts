import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const settingsData: DataDeclaration = {
  purpose: 'publishing',
  download: { none: 'Settings of pages' },
  tables: {
    'register.contour': { plain: 'commune_code shape' },
    'register.contour_set': { plain: 'published sha256', text: 'source licence' },
    'register.description': {
      plain: 'beside',
      text: 'lead_fr lead_en notes_fr notes_en heading_fr heading_en',
    },
    'register.geocoding': { text: 'asked matched', merge: { actor_id: 'stays' } },
    'register.layer_tag': { plain: 'layer', text: 'tag' },
    'register.map_setting': { plain: 'country', text: 'city' },
    'register.perimeter': { plain: 'codes peers' },
    'register.subdomain_name': { plain: 'same_in_english', text: 'name_fr name_en' },
    'register.subdomain_withdrawal': { plain: 'moved_to value_ids', authors: { publishing: 'mandate_id' } },
  },
};
