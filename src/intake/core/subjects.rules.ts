import type { Said } from '#kit/base/i18n.ts';

const purposes = {
  signUp: { fr: 'Confirmez votre inscription', en: 'Confirm your sign-up' },
  joinTeam: { fr: 'Invitation à rejoindre une équipe', en: 'Invitation to join a team' },
  invited: { fr: 'Votre compte est créé', en: 'Your account has been created' },
  newMember: { fr: 'Nouveau membre dans votre équipe', en: 'New member of your team' },
  callChanged: { fr: 'Appel modifié', en: 'Call updated' },
  application: { fr: 'Votre candidature', en: 'Your application' },
  winnerLeft: { fr: 'Désistement d’un lauréat', en: 'A winner has withdrawn' },
  draftReminder: { fr: 'Votre brouillon n’est pas déposé', en: 'Your draft has not been submitted' },
  message: { fr: 'Message d’un candidat', en: 'Message from an applicant' },
  lateFiling: { fr: 'Votre délai de dépôt', en: 'Your deadline for applying' },
} as const;

/** What a mail is for, then the title of its call. */
export function callMailSubject(purpose: keyof typeof purposes, title: Said): Said {
  return { fr: `${purposes[purpose].fr} – ${title.fr}`, en: `${purposes[purpose].en} – ${title.en}` };
}
