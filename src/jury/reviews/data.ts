import type { DataDeclaration } from '#kit/context/data-declaration.ts';

const jurorAssignments = `(select assignment.id, juror.email from jury.assignment
  join jury.juror on juror.id = assignment.juror_id)`;

export const reviewsData: DataDeclaration = {
  purpose: 'jury',
  download: { none: 'Confidential to a call’s jury' },
  tables: {
    'jury.review': {
      download: 'appels/',
      plain: 'criterion stance',
      text: 'reason',
      people: {
        assignment_id: {
          kind: 'jury',
          erase: 'keep',
          exported: 'own_rows',
          through: [jurorAssignments, 'id', 'email'],
        },
      },
    },
    'jury.review_revision': {
      plain: 'criterion stance',
      text: 'reason',
      people: {
        assignment_id: {
          kind: 'jury',
          erase: 'keep',
          exported: 'own_rows',
          through: [jurorAssignments, 'id', 'email'],
        },
      },
    },
  },
};
