import type { DataWithFiles } from '#kit/http/territory-files.ts';
import { championFiles } from './download.page.ts';

export const overviewData: DataWithFiles = {
  tables: {},
  territoryFiles: {
    contents: {
      fr: 'champions/ : vos règles de sélection, appréciations, décisions, objectifs et promotions (promotions.csv omet les promotions retirées)',
      en: 'champions/: your selection rules, assessments, decisions, goals and cohorts (promotions.csv leaves out withdrawn cohorts)',
    },
    write: championFiles,
  },
};
