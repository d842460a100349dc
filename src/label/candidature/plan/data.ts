import type { DataDeclaration } from '#kit/context/data-declaration.ts';

const page =
  "(select '/candidatures/' || slug from label.candidature where id = candidature_id) || '/dossier/plan'";

export const planData: DataDeclaration = {
  purpose: 'labels',
  download: 'candidatures/',
  tables: {
    'label.plan': { plain: 'reminded', text: 'ambition priorities details' },
    'label.plan_action': { plain: 'starts ends cost', text: 'title description priority lead finding', page },
  },
};
