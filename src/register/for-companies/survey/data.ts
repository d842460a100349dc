import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { surveyLinkKind } from '#register/actors/core/link-kinds.rules.ts';
import { eraseExpiredAnswers } from './campaign.actions.ts';
import { surveyTopic } from './mail-topic.queries.ts';

export const surveyData: DataDeclaration = {
  purpose: 'surveys',
  download: 'enquete-',
  mail: [surveyTopic],
  tables: {
    'register.campaign': { text: 'title message title_en message_en questions questionnaire' },
    'register.survey_answer': {
      page: "(select '/territoire/enquetes/' || campaign_id from register.survey_invitation where id = invitation_id) || '/reponses/detail/' || id",
      plain: 'logo state last_ranks published_groups',
      text: 'answers confidential original',
      personal: 'name',
      people: {
        // The figures of an answer are the company's, and stay.
        id: {
          kind: 'contact',
          erase: { clear: 'name' },
          exported: 'withheld',
          through: ['register.survey_answer', 'id', 'email'],
        },
        email: { kind: 'contact', erase: { clear: 'email' }, exported: 'rows', omit: 'confidential logo' },
      },
      authors: { publishing: 'corrected_by' },
      addressFrom: 'owner',
      address: { email: 'email', name: 'name' },
      files: {
        hashes: [`logo ->> 'sha256'`],
        name: {
          fr: ['logo reçu par enquête', 'logos reçus par enquête'],
          en: ['survey logo', 'survey logos'],
        },
      },
    },
    'register.survey_decision': { plain: 'verdict', text: 'undo' },
    'register.survey_invitation': {
      people: {
        contact_id: {
          kind: 'contact',
          erase: { clear: 'contact_id' },
          exported: 'rows',
          through: ['register.contact', 'id', 'email'],
        },
      },
      merge: { actor_id: 'survivor' },
    },
    'register.survey_link': {
      plain: 'token_hash',
      people: {
        contact_id: {
          kind: 'contact',
          erase: 'delete',
          exported: 'count',
          through: ['register.contact', 'id', 'email'],
        },
      },
      download: { none: 'Means of access' },
    },
  },
  retention: [{ name: 'survey-answers', run: (ctx) => eraseExpiredAnswers(ctx) }],
  links: [surveyLinkKind],
};
