import { awardHolderSql } from '#funding/public.ts';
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
        territory: `(select coalesce(${awardHolderSql('plan.award_id')}, m.owner_id)
          from outreach.mission as m, lateral (
            select award_id from outreach.mission_plan as p where p.mission = m.slug order by seq desc limit 1) as plan
          where m.slug = mission)`,
        where: 'answer is not null',
      },
    },
  },
  links: [missionSurveyLinkKind],
};
