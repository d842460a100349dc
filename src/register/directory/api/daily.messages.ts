// The texts of notes, needs, introductions and survey answers in the API.
import { actorRefusals } from './messages.ts';

export const stateWords = { fr: 'État', en: 'Status' } as const;

export const noteWords = {
  title: { fr: 'Notes et relances', en: 'Notes and follow-ups' },
  description: {
    fr: 'Réservé à l’équipe du territoire. Une relance est une note qui a une échéance.',
    en: 'For the territory’s team only. A follow-up is a note with a due date.',
  },
  removal: { fr: 'Supprime la note.', en: 'Deletes the note.' },
  followUp: {
    fr: 'open : les relances à faire ; done : celles qui sont faites ; none : les autres notes',
    en: 'open: follow-ups to do; done: those that are done; none: the other notes',
  },
} as const;

export const noteRefusals = {
  ACTOR_UNKNOWN: actorRefusals.ACTOR_UNKNOWN,
  CONTACT_UNKNOWN: {
    fr: 'Cette organisation n’a aucun contact avec cet id.',
    en: 'This organisation has no contact with this id.',
  },
  OWNER_UNKNOWN: {
    fr: 'Aucun membre de l’équipe n’a cet id ou cette adresse.',
    en: 'Nobody in the team has this id or e-mail address.',
  },
  NOT_A_FOLLOW_UP: {
    fr: 'Indiquez une échéance : ownerId et doneOn ne valent que pour une relance.',
    en: 'Give a due date: ownerId and doneOn only apply to a follow-up.',
  },
} as const;

export const needWords = {
  title: { fr: 'Besoins', en: 'Needs' },
  description: {
    fr: 'Ce que les entreprises cherchent aujourd’hui. L’équipe du territoire voit aussi les besoins qui lui sont réservés.',
    en: 'What companies are looking for today. The territory’s team also sees team-only needs.',
  },
  removal: { fr: 'Retire le besoin.', en: 'Removes the need.' },
  kind: { fr: 'Type de besoin', en: 'Type of need' },
} as const;

export const apiNeedRefusals = {
  NEED_EXISTS: {
    fr: 'Cette organisation a déjà un besoin de ce type. Modifiez-le par PATCH.',
    en: 'This organisation already has a need of this type. Edit it with PATCH.',
  },
  ACTOR_CLOSED: { fr: 'Cette organisation a cessé son activité.', en: 'This organisation has closed.' },
  PARTNERS_ONLY: {
    fr: 'Les pays ne valent que pour une recherche de partenaires.',
    en: 'Countries only apply to a search for partners.',
  },
} as const;

export const introductionWords = {
  title: { fr: 'Mises en relation', en: 'Introductions' },
  description: {
    fr: 'Une par entreprise demandée. Réservé à l’équipe du territoire.',
    en: 'One for each company requested. For the territory’s team only.',
  },
} as const;

export const surveyAnswerWords = {
  title: { fr: 'Réponses aux enquêtes', en: 'Survey answers' },
  description: {
    fr: 'Réservé à l’équipe du territoire, valeurs confidentielles comprises.',
    en: 'For the territory’s team only, confidential values included.',
  },
} as const;
