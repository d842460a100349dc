import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { missionSurveyLinkKind } from './rules.ts';

export const missionSurveyData: DataDeclaration = {
  purpose: 'calls',
  tables: {
    'outreach.mission_answer': {
      plain: 'mission delegate token_hash answer',
      people: { email: { kind: 'contact', erase: { clear: 'email' }, exported: 'count' } },
      addressFrom: 'copy',
      address: { email: 'email' },
      expires: {
        from: 'at',
        days: missionSurveyLinkKind.lifetime.days,
        erase: { clear: 'email' },
        about: {
          fr: 'Destinataires du questionnaire d’une mission',
          en: 'Recipients of a mission’s questionnaire',
        },
      },
      download: {
        file: 'missions-reponses.csv',
        about: {
          fr: 'les résultats déclarés par les entreprises de vos missions',
          en: 'the results that the companies of your missions reported',
        },
        columns: 'mission delegate revision answer',
        territory: 'team_id',
        where: 'answer is not null',
      },
    },
  },
  links: [missionSurveyLinkKind],
};
