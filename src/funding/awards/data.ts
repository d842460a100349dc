import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { grantDraftTopic } from '../applicants/closing-drafts.queries.ts';
import { awardDueTopic } from './mail-topic.queries.ts';
import { findAwardPayments } from './paid.queries.ts';

export const awardsData: DataDeclaration = {
  download: 'financements/',
  mail: [awardDueTopic, grantDraftTopic],
  findAwardPayments,
  tables: {
    'funding.cost_review': { plain: 'entry_key', text: 'rejections reasons' },
    'funding.reminder': { plain: 'about stage', download: { none: 'The fund’s records' } },
    'funding.report': {
      page: "'/financements/dossiers/' || application_id",
      plain: 'kind',
      text: 'said results replies costs startups',
    },
    'funding.report_review': { plain: 'outcome', text: 'reasons' },
    'funding.report_waiver': { text: 'reasons reopening_reasons' },
    'funding.tranche': { plain: 'basis', text: 'condition' },
  },
};
