import type { DataDeclaration } from './data-declaration.ts';

export const installationData: DataDeclaration = {
  download: { none: 'Describes the installation' },
  tables: {
    'totem.file_store': { plain: 'marker place' },
    'totem.form_edit': { plain: 'form once' },
    'totem.import_choice': { plain: 'import_id target owner', text: 'choices' },
    'totem.instance': { plain: 'content' },
    'totem.migration': { plain: 'name sha256' },
    'totem.plain_text': { plain: 'record part syntax' },
    'totem.site_state': { plain: 'mode address recorded_numbers typed_numbers' },
  },
};
