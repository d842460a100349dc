import { counted } from '#kit/base/grammar.ts';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { type TranslatedMail, translatedMail } from '#kit/base/mail-text.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';

/** What the programme office reads of its sessions and of who sits there. */
export const juryWords = {
  sessions: { fr: 'Séances du comité', en: 'Committee meetings' },
  callFirst: {
    fr: 'Publiez un appel avant de créer une séance',
    en: 'Publish a call before creating a meeting',
  },
  sessionsLead: {
    fr: 'Le comité d’experts donne un avis sur les candidatures que la direction du programme lui présente.',
    en: 'The expert committee advises on the applications referred to it by the programme office.',
  },
  none: { fr: 'Aucune séance pour l’instant', en: 'No meetings yet' },
  noneHint: {
    fr: 'Créez une première séance. Vous pourrez fixer sa date plus tard.',
    en: 'Create the first meeting. You can set its date later.',
  },
  session: { fr: 'Séance', en: 'Meeting' },
  call: { fr: 'Appel', en: 'Call' },
  day: { fr: 'Jour de la séance', en: 'Meeting date' },
  dayHint: {
    fr: 'Laissez vide si la date n’est pas encore fixée.',
    en: 'Leave blank if the date is not set yet.',
  },
  noDay: { fr: 'date à fixer', en: 'not set' },
  dossiers: { fr: 'Dossiers', en: 'Applications' },
  experts: { fr: 'Experts', en: 'Experts' },
  open: { fr: 'Créer une séance', en: 'Create a meeting' },
  titleFr: { fr: 'Titre en français', en: 'Title in French' },
  titleEn: { fr: 'Titre en anglais', en: 'Title in English' },
  titleEnHint: {
    fr: 'Par défaut, le titre français est utilisé.',
    en: 'If left blank, the French title is used.',
  },
  standing: { fr: 'Nature', en: 'Type' },
  rehearsal: { fr: 'Séance d’essai', en: 'Test' },
  real: { fr: 'Séance réelle', en: 'Real meeting' },
  accepted: { fr: 'Experts ayant accepté', en: 'Experts who accepted' },
  conflicts: {
    fr: (count: number) => `conflits d’intérêts : ${count}`,
    en: (count: number) => `conflicts of interest: ${count}`,
  },
  assignments: { fr: 'Avis demandés', en: 'Reviews assigned' },
  given: { fr: 'Avis rendus', en: 'Reviews submitted' },
  outOf: {
    fr: (n: number, all: number) => `${n} sur ${all}`,
    en: (n: number, all: number) => `${n} of ${all}`,
  },
  toAssignment: { fr: 'Répartir les dossiers', en: 'Assign the applications' },
  toConflicts: { fr: 'Voir les conflits', en: 'View conflicts' },
  editSession: { fr: 'Modifier la séance', en: 'Edit the meeting' },
  toSitting: { fr: 'Préparer la séance', en: 'Prepare the meeting' },
  toExperts: { fr: 'Tous les experts', en: 'All experts' },
  dossier: { fr: 'Dossier', en: 'Application' },
  state: { fr: 'État', en: 'Status' },
  needs: { fr: 'Compétences demandées', en: 'Required skills' },
  noNeeds: { fr: 'aucune', en: 'none' },
  expertsOn: { fr: 'Experts affectés', en: 'Assigned experts' },
  apartFrom: { fr: 'Experts en conflit', en: 'Experts with a conflict of interest' },
  act: { fr: 'Action', en: 'Action' },
  correct: { fr: 'Modifier', en: 'Edit' },
  advised: { fr: 'Dossiers dont l’avis est rendu', en: 'Applications with a final opinion' },
  noDossier: { fr: 'Aucun dossier dans cette séance', en: 'No applications for this meeting' },
  noDossierHint: {
    fr: 'Vous pouvez ajouter les candidatures proposées par la direction du programme. Elles sont listées ci-dessous.',
    en: 'You can add applications proposed by the programme office. They are listed below.',
  },
  awaiting: { fr: 'Candidatures en attente d’une séance', en: 'Applications awaiting a meeting' },
  noneAwaiting: {
    fr: 'Aucune candidature n’est en attente d’une séance.',
    en: 'No applications are awaiting a meeting.',
  },
  place: { fr: 'Ajouter à la séance', en: 'Add to the meeting' },
  expert: { fr: 'Expert', en: 'Expert' },
  expertises: { fr: 'Compétences', en: 'Skills' },
  apart: { fr: 'En conflit avec', en: 'Conflict of interest with' },
  noConflict: { fr: 'aucun dossier', en: 'no applications' },
  entrusted: { fr: 'Dossiers confiés', en: 'Assigned applications' },
  noProfile: { fr: 'profil à remplir', en: 'profile not completed' },
  free: { fr: 'Pas invité', en: 'Not invited' },
  invited: { fr: 'Invité, sans réponse', en: 'Invited, no answer' },
  undelivered: { fr: 'Invitation non distribuée', en: 'Invitation not delivered' },
  saidYes: { fr: 'A accepté', en: 'Accepted' },
  declined: { fr: 'A décliné', en: 'Declined' },
  removed: { fr: 'Retiré', en: 'Removed' },
  invite: { fr: 'Inviter', en: 'Invite' },
  remove: { fr: 'Retirer', en: 'Remove' },
  removeNow: { fr: 'Retirer de la séance', en: 'Remove from the meeting' },
  removeExpertMeans: {
    fr: 'Cet expert n’aura plus de dossiers dans cette séance. Les avis déjà rédigés sont conservés, mais ne sont plus pris en compte.',
    en: 'This expert’s assignments for this meeting are removed. Reviews already written are kept, but no longer count.',
  },
  removeDossierMeans: {
    fr: 'Ce dossier ne sera plus confié à ses experts. Vous pourrez l’ajouter à une autre séance.',
    en: 'The application will no longer be assigned to its experts. You can add it to another meeting.',
  },
  reason: { fr: 'Motif', en: 'Reason' },
  forOne: { fr: (name: string) => `, ${name}`, en: (name: string) => `, ${name}` },
  placeTitle: {
    fr: (title: string) => `${title} : préparer l’expertise`,
    en: (title: string) => `${title}: prepare for review`,
  },
  placeLead: {
    fr: 'Ces informations servent à repérer les conflits d’intérêts et à choisir les experts. Elles ne sont pas publiées.',
    en: 'These details are used to find conflicts of interest and suitable experts. They are not published.',
  },
  sirens: { fr: 'SIREN des porteurs de la candidature', en: 'SIREN numbers of the applicant organisations' },
  sirensHint: {
    fr: 'Neuf chiffres chacun, séparés par des virgules.',
    en: 'Nine digits each, separated by commas.',
  },
  territories: { fr: 'Territoire, en codes INSEE', en: 'Territory, as INSEE codes' },
  territoriesHint: {
    fr: 'Département (38), commune (38185) ou intercommunalité (200040715), séparés par des virgules.',
    en: 'French département (38), municipality (38185) or group of municipalities (200040715), separated by commas.',
  },
  needsHint: {
    fr: 'Pour chaque compétence cochée, le dossier sera confié à au moins un expert qui la possède.',
    en: 'For each skill you tick, the application will be assigned to at least one expert who has that skill.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  people: {
    fr: (n: number) => counted(n, 'fr', 'expert'),
    en: (n: number) => counted(n, 'en', 'expert'),
  },
  addExpert: { fr: 'Inviter un expert', en: 'Invite an expert' },
  expertsLead: {
    fr: 'Les personnes qui ont le rôle d’expert. Leur profil sert à rechercher les conflits d’intérêts avant de les inviter.',
    en: 'People who have the expert role. Their profiles are used to check for conflicts of interest before they are invited.',
  },
  noExpert: { fr: 'Aucun expert', en: 'No experts' },
  noExpertHint: {
    fr: 'Invitez un expert pour commencer.',
    en: 'Invite an expert to get started.',
  },
  organisation: { fr: 'Organisation', en: 'Organisation' },
} as const;

/** Why the office was refused: each sentence says what to do. */
export const juryRefusals = {
  TITLE_REQUIRED: { fr: 'Saisissez le titre de la séance.', en: 'Enter the title of the meeting.' },
  TITLE_TAKEN: {
    fr: 'Une séance porte déjà ce titre : ajoutez l’année ou un numéro.',
    en: 'A meeting already has this title: add the year or a number.',
  },
  CALL_UNKNOWN: { fr: 'Choisissez un appel de la liste.', en: 'Choose a call from the list.' },
  TOO_LONG: { fr: 'Ce texte est trop long.', en: 'This text is too long.' },
  REASON_REQUIRED: { fr: 'Saisissez le motif.', en: 'Enter the reason.' },
  SIREN_INVALID: {
    fr: 'Ce SIREN n’est pas valide. Vérifiez ses neuf chiffres.',
    en: 'This SIREN is not valid. Check its nine digits.',
  },
  TERRITORY_UNKNOWN: {
    fr: 'Un de ces codes ne correspond à aucun territoire actuel.',
    en: 'One of these codes does not match any current territory.',
  },
  NOT_PROPOSED: {
    fr: 'La direction du programme n’a pas proposé cette candidature : elle ne peut pas passer devant le comité.',
    en: 'This application cannot go before the committee because the programme office has not proposed it.',
  },
  ON_ANOTHER_SESSION: {
    fr: 'Cette candidature est déjà inscrite à une autre séance. Retirez-la d’abord de cette autre séance.',
    en: 'This application is already scheduled for another meeting. Remove it from that meeting first.',
  },
  OTHER_STANDING: {
    fr: 'Une séance d’essai n’accepte que des candidatures fictives. Une séance réelle n’accepte que des candidatures réelles.',
    en: 'A test meeting accepts only fictitious applications. A real meeting accepts only real applications.',
  },
  OTHER_GRID: {
    fr: 'Cette candidature répond à un autre appel, dont les critères ne sont pas ceux de cette séance.',
    en: 'This application is for another call, which has different criteria from those used in this meeting.',
  },
  JUST_CHANGED: {
    fr: 'Quelqu’un vient de modifier ce dossier. Rechargez la page.',
    en: 'Someone has just edited this application. Reload the page.',
  },
  BEFORE_COMMITTEE: {
    fr: 'Le dossier est devant le comité : il ne peut plus être retiré de la séance.',
    en: 'The application is already before the committee and cannot be removed from the meeting.',
  },
  NO_PROFILE: {
    fr: 'Le profil de cet expert est vide. Remplissez-le d’abord : il sert à repérer d’éventuels conflits d’intérêts.',
    en: 'This expert’s profile is empty. Complete it first so that conflicts of interest can be checked.',
  },
  NO_ADDRESS: {
    fr: 'L’invitation ne peut pas être envoyée : l’adresse électronique de cet expert n’est pas connue.',
    en: 'The invitation cannot be sent because this expert’s email address is not known.',
  },
  CONFLICTS_CHANGED: {
    fr: 'La liste des conflits d’intérêts de cet expert a changé. Vérifiez-la, puis invitez-le de nouveau.',
    en: 'This expert’s conflicts of interest have changed. Check them, then send the invitation again.',
  },
  ALL_IN_CONFLICT: {
    fr: 'Cet expert a un conflit d’intérêts sur chaque dossier de la séance : aucun ne peut lui être confié.',
    en: 'This expert has a conflict of interest with every application for this meeting, so none can be assigned to them.',
  },
  ALREADY_INVITED: { fr: 'Cet expert est déjà invité.', en: 'This expert is already invited.' },
} as const;

// Neither message names a dossier or counts them: a mail stays where a right may end (J5.7).
const words = {
  inviteSubject: {
    fr: (session: string) => `Comité d’experts : ${session}`,
    en: (session: string) => `Expert committee: ${session}`,
  },
  invite: {
    fr: (session: string, day: string | null, href: string) =>
      `Bonjour,\n\nLa direction du programme vous invite à la séance « ${session} »${day === null ? ', dont la date n’est pas encore fixée' : `, le ${day}`}.\n\nAcceptez ou déclinez l’invitation ici :\n\n${href}\n`,
    en: (session: string, day: string | null, href: string) =>
      `Hello,\n\nThe programme office invites you to the meeting "${session}"${day === null ? ' (date to be confirmed)' : `, on ${day}`}.\n\nAccept or decline here:\n\n${href}\n`,
  },
  entrustSubject: {
    fr: (session: string) => `Vos dossiers à évaluer : ${session}`,
    en: (session: string) => `Applications for you to review: ${session}`,
  },
  entrust: {
    fr: (session: string, _day: string | null, href: string) =>
      `Bonjour,\n\nLes dossiers de la séance « ${session} » ont été répartis. Retrouvez les vôtres ici :\n\n${href}\n\nSi vous avez un lien avec un candidat, déclarez-le sur la même page.\n`,
    en: (session: string, _day: string | null, href: string) =>
      `Hello,\n\nApplications have been assigned for the meeting “${session}”. You can find yours here:\n\n${href}\n\nIf you have any connection to an applicant, declare it on the same page.\n`,
  },
} as const;

/** A message to an expert, in each language: juries are partly international (F1.12). `day` in each language. */
export function juryMessage(
  kind: 'invite' | 'entrust',
  session: { readonly title: Said; readonly day: Said | null },
  publicUrl: string,
): TranslatedMail {
  const subject = kind === 'invite' ? words.inviteSubject : words.entrustSubject;
  return translatedMail((lang) => {
    const href = `${publicUrl}${lang === 'fr' ? '' : '/en'}/expertise`;
    return {
      subject: subject[lang](session.title[lang]),
      body: inLang(words, lang)[kind](session.title[lang], session.day?.[lang] ?? null, href),
    };
  });
}

export const invitationWithdrawn: Said = {
  fr: 'Votre invitation à cette séance est retirée.',
  en: 'Your invitation to this meeting has been withdrawn.',
};

export function newSessionDay(day: string | null): Said {
  if (day === null)
    return { fr: 'La date de la séance n’est plus fixée.', en: 'The meeting no longer has a date.' };
  return {
    fr: `La séance est fixée au ${formatPartialDate(day, 'fr')}.`,
    en: `The meeting is set for ${formatPartialDate(day, 'en')}.`,
  };
}
