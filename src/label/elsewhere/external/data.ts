import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const externalData: DataDeclaration = {
  download: 'candidatures/',
  tables: {
    'label.external_call': {
      plain:
        'call_id office_slug shared_commitments office_url call_slug filed_on decision decided_on label_from label_until',
      text: 'organiser reference note office_record',
    },
  },
};
