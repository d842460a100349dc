import { inLang, type Said } from '#kit/base/i18n.ts';

const plural = (n: number, one: string, many: string) => `${n} ${n > 1 ? many : one}`;

/** What the programme office reads of its sessions and of who sits there. */
export const juryWords = {
  sessions: { fr: 'Séances du comité', en: 'Sessions of the committee' },
  callFirst: {
    fr: 'Publiez un appel avant d’ouvrir une séance',
    en: 'Publish a call before opening a session',
  },
  sessionsLead: {
    fr: 'Le comité d’experts donne un avis sur les candidatures que la Mission juge mûres.',
    en: 'The committee of experts advises on the candidatures that the programme office deems mature.',
  },
  none: { fr: 'Aucune séance pour l’instant', en: 'No session yet' },
  noneHint: {
    fr: 'Ouvrez la première : son jour peut être choisi plus tard.',
    en: 'Open the first one: its day can be chosen later.',
  },
  session: { fr: 'Séance', en: 'Session' },
  call: { fr: 'Appel', en: 'Call' },
  day: { fr: 'Jour de la séance', en: 'Day of the session' },
  sitsOn: {
    fr: (day: string) => `Jour de la séance : ${day}.`,
    en: (day: string) => `Day of the session: ${day}.`,
  },
  dayHint: {
    fr: 'Laissez vide tant qu’il n’est pas choisi.',
    en: 'Leave it empty while it is not chosen.',
  },
  noDay: { fr: 'jour non choisi', en: 'day not chosen' },
  dossiers: { fr: 'Dossiers', en: 'Dossiers' },
  experts: { fr: 'Experts', en: 'Experts' },
  open: { fr: 'Ouvrir une séance', en: 'Open a session' },
  titleFr: { fr: 'Titre en français', en: 'Title in French' },
  titleEn: { fr: 'Titre en anglais', en: 'Title in English' },
  titleEnHint: {
    fr: 'Le titre français est repris si vous n’écrivez rien.',
    en: 'The French title is used if you write nothing.',
  },
  standing: { fr: 'Nature', en: 'Nature' },
  rehearsal: { fr: 'Répétition', en: 'Rehearsal' },
  real: { fr: 'Séance réelle', en: 'Real session' },
  progress: { fr: 'Où en est la préparation', en: 'Where the preparation stands' },
  accepted: { fr: 'Experts qui ont dit oui', en: 'Experts who said yes' },
  conflicts: { fr: 'Conflits en vigueur', en: 'Conflicts in force' },
  assignments: { fr: 'Avis confiés', en: 'Opinions entrusted' },
  given: { fr: 'Avis rendus', en: 'Opinions given' },
  outOf: {
    fr: (n: number, all: number) => `${n} sur ${all}`,
    en: (n: number, all: number) => `${n} of ${all}`,
  },
  toAssignment: { fr: 'Répartir les dossiers', en: 'Assign the dossiers' },
  toConflicts: { fr: 'Voir les conflits', en: 'See the conflicts' },
  toSitting: { fr: 'Préparer la séance', en: 'Prepare the sitting' },
  toExperts: { fr: 'Tous les experts', en: 'All the experts' },
  dossier: { fr: 'Dossier', en: 'Dossier' },
  state: { fr: 'État', en: 'State' },
  needs: { fr: 'Compétences demandées', en: 'Expertises asked for' },
  noNeeds: { fr: 'aucune', en: 'none' },
  expertsOn: { fr: 'Experts chargés', en: 'Experts in charge' },
  apartFrom: { fr: 'Experts en conflit', en: 'Experts in conflict' },
  act: { fr: 'Action', en: 'Action' },
  correct: { fr: 'Corriger', en: 'Correct' },
  noDossier: { fr: 'Aucun dossier dans cette séance', en: 'No dossier in this session' },
  noDossierHint: {
    fr: 'Seule une candidature proposée par la Mission peut y passer. Celles qui attendent sont listées dessous.',
    en: 'Only a candidature proposed by the programme office can go there. Those that wait are listed below.',
  },
  awaiting: { fr: 'Candidatures qui attendent une séance', en: 'Candidatures that wait for a session' },
  noneAwaiting: {
    fr: 'Aucune candidature proposée n’attend de séance.',
    en: 'No proposed candidature waits for a session.',
  },
  place: { fr: 'Mettre en séance', en: 'Put on the session' },
  expert: { fr: 'Expert', en: 'Expert' },
  expertises: { fr: 'Compétences', en: 'Expertises' },
  apart: { fr: 'En conflit avec', en: 'In conflict with' },
  noConflict: { fr: 'aucun dossier', en: 'no dossier' },
  entrusted: { fr: 'Dossiers confiés', en: 'Dossiers entrusted' },
  noProfile: { fr: 'profil à remplir', en: 'profile to fill in' },
  free: { fr: 'Pas invité', en: 'Not invited' },
  invited: { fr: 'Invité, sans réponse', en: 'Invited, no answer' },
  saidYes: { fr: 'A dit oui', en: 'Said yes' },
  declined: { fr: 'A dit non', en: 'Said no' },
  removed: { fr: 'Retiré', en: 'Taken off' },
  invite: { fr: 'Inviter', en: 'Invite' },
  remove: { fr: 'Retirer', en: 'Take off' },
  removeNow: { fr: 'Retirer de la séance', en: 'Take off the session' },
  removeExpertMeans: {
    fr: 'Ce qui lui est confié ici lui est retiré. Les avis déjà écrits sont gardés et ne comptent plus.',
    en: 'What is entrusted to them here is withdrawn. Opinions already written are kept and no longer count.',
  },
  removeDossierMeans: {
    fr: 'Les experts qui l’examinent en sont déchargés. Une autre séance pourra le recevoir.',
    en: 'The experts who examine it are relieved of it. Another session may take it.',
  },
  reason: { fr: 'Motif', en: 'Reason' },
  forOne: { fr: (name: string) => `, ${name}`, en: (name: string) => `, ${name}` },
  placeTitle: {
    fr: (title: string) => `${title} en séance`,
    en: (title: string) => `${title} on the session`,
  },
  placeLead: {
    fr: 'Ces réponses servent à trouver les conflits d’intérêts et les bons experts. Elles ne sont pas publiées.',
    en: 'These answers serve to find conflicts of interest and the right experts. They are not published.',
  },
  sirens: { fr: 'SIREN de ceux qui portent la candidature', en: 'SIREN of those who carry the candidature' },
  sirensHint: {
    fr: 'Neuf chiffres chacun, séparés par des virgules.',
    en: 'Nine digits each, separated by commas.',
  },
  territories: { fr: 'Territoire, en codes INSEE', en: 'Territory, as INSEE codes' },
  territoriesHint: {
    fr: 'Département (38), commune (38185) ou intercommunalité (200040715), séparés par des virgules.',
    en: 'Department (38), commune (38185) or group of communes (200040715), separated by commas.',
  },
  needsHint: {
    fr: 'Chacune sera connue d’un des experts du dossier au moins.',
    en: 'Each will be known to one at least of the dossier’s experts.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  people: {
    fr: (n: number) => plural(n, 'expert', 'experts'),
    en: (n: number) => plural(n, 'expert', 'experts'),
  },
  expertsLead: {
    fr: 'Ceux qui tiennent un mandat d’expert aujourd’hui. Leur profil sert à trouver les conflits avant toute invitation.',
    en: 'Those who hold a mandate of expert today. Their profile serves to find conflicts before any invitation.',
  },
  noExpert: { fr: 'Aucun expert', en: 'No expert' },
  noExpertHint: {
    fr: 'Un expert est une personne à qui l’administrateur confie un mandat d’expert.',
    en: 'An expert is a person to whom the administrator entrusts a mandate of expert.',
  },
  organisation: { fr: 'Organisation', en: 'Organisation' },
} as const;

/** Why the office was refused: each sentence says what to do. */
export const juryRefusals = {
  TITLE_REQUIRED: { fr: 'Écrivez le titre de la séance.', en: 'Write the title of the session.' },
  TITLE_TAKEN: {
    fr: 'Une séance porte déjà ce titre : ajoutez l’année ou un numéro.',
    en: 'A session already has this title: add the year or a number.',
  },
  CALL_UNKNOWN: { fr: 'Choisissez un appel de la liste.', en: 'Choose a call of the list.' },
  DAY_INVALID: { fr: 'Ce jour n’existe pas.', en: 'This day does not exist.' },
  TOO_LONG: { fr: 'C’est trop long pour ce champ.', en: 'This is too long for this field.' },
  REASON_REQUIRED: { fr: 'Écrivez le motif.', en: 'Write the reason.' },
  SIREN_INVALID: {
    fr: 'Un SIREN a neuf chiffres, et celui-ci n’a pas la bonne clé : vérifiez-le.',
    en: 'A SIREN has nine digits, and this one has not the right key: check it.',
  },
  TERRITORY_UNKNOWN: {
    fr: 'Un de ces codes ne désigne aucun territoire d’aujourd’hui.',
    en: 'One of these codes names no territory of today.',
  },
  NOT_PROPOSED: {
    fr: 'La Mission n’a pas proposé cette candidature : elle ne peut pas passer devant le comité.',
    en: 'The programme office has not proposed this candidature: it cannot go before the committee.',
  },
  ON_ANOTHER_SESSION: {
    fr: 'Une autre séance examine déjà cette candidature : retirez-la d’abord de celle-là.',
    en: 'Another session already looks at this candidature: take it off that one first.',
  },
  OTHER_STANDING: {
    fr: 'Une répétition ne juge pas de vraie candidature, ni l’inverse.',
    en: 'A rehearsal does not judge a real candidature, nor the reverse.',
  },
  OTHER_GRID: {
    fr: 'Cette candidature répond à un autre appel, dont les critères ne sont pas ceux de cette séance.',
    en: 'This candidature answers another call, whose criteria are not those of this session.',
  },
  JUST_CHANGED: {
    fr: 'Quelqu’un vient de corriger ce dossier : relisez la page.',
    en: 'Somebody has just corrected this dossier: read the page again.',
  },
  BEFORE_COMMITTEE: {
    fr: 'Le dossier est devant le comité : il ne peut plus être retiré de la séance.',
    en: 'The dossier is before the committee: it can no longer be taken off the session.',
  },
  NO_PROFILE: {
    fr: 'Son profil est vide, ses conflits ne peuvent pas être cherchés : remplissez-le d’abord.',
    en: 'Their profile is empty, so conflicts cannot be looked for: fill it in first.',
  },
  NO_ADDRESS: {
    fr: 'Son adresse électronique n’est pas connue : l’invitation ne peut pas partir.',
    en: 'Their e-mail address is not known: the invitation cannot leave.',
  },
  CONFLICTS_CHANGED: {
    fr: 'Ses conflits ont changé depuis que vous avez lu la page : relisez-les, puis invitez.',
    en: 'Their conflicts changed since you read the page: read them again, then invite.',
  },
  ALL_IN_CONFLICT: {
    fr: 'Cet expert est en conflit avec tous les dossiers de la séance : rien ne pourrait lui être confié.',
    en: 'This expert is in conflict with every dossier of the session: nothing could be entrusted to them.',
  },
  ALREADY_INVITED: { fr: 'Cet expert est déjà invité.', en: 'This expert is already invited.' },
} as const;

// Neither message names a dossier or counts them: a mail stays where a right may end (J5.7).
const words = {
  inviteSubject: {
    fr: (session: string) => `Comité d’experts : ${session}`,
    en: (session: string) => `Committee of experts: ${session}`,
  },
  invite: {
    fr: (session: string, day: string | null, href: string) =>
      `Bonjour,\n\nLa Mission vous invite à la séance « ${session} »${day === null ? ', dont le jour n’est pas encore choisi' : `, le ${day}`}.\n\nRépondez oui ou non ici :\n\n${href}\n`,
    en: (session: string, day: string | null, href: string) =>
      `Hello,\n\nThe programme office invites you to the session "${session}"${day === null ? ', whose day is not chosen yet' : `, on ${day}`}.\n\nAnswer yes or no here:\n\n${href}\n`,
  },
  entrustSubject: {
    fr: (session: string) => `Ce qui vous est confié : ${session}`,
    en: (session: string) => `What is entrusted to you: ${session}`,
  },
  entrust: {
    fr: (session: string, _day: string | null, href: string) =>
      `Bonjour,\n\nLa répartition de la séance « ${session} » est faite. Vous lirez ce qui vous est confié ici :\n\n${href}\n\nSi quelque chose vous lie à un candidat, dites-le sur la même page.\n`,
    en: (session: string, _day: string | null, href: string) =>
      `Hello,\n\nThe assignment for the session "${session}" is made. You can read what is entrusted to you here:\n\n${href}\n\nIf anything ties you to a candidate, say so on the same page.\n`,
  },
} as const;

/** A message to an expert, in French then in English: juries are partly international (F1.12). `day` in each language. */
export function juryMessage(
  kind: 'invite' | 'entrust',
  session: { readonly title: Said; readonly day: Said | null },
  publicUrl: string,
): { readonly subject: string; readonly body: string } {
  const said = (['fr', 'en'] as const).map((lang) => {
    const w = inLang(words, lang);
    const href = `${publicUrl}${lang === 'fr' ? '' : '/en'}/expertise`;
    return w[kind](session.title[lang], session.day?.[lang] ?? null, href);
  });
  const subject = kind === 'invite' ? words.inviteSubject : words.entrustSubject;
  return { subject: subject.fr(session.title.fr), body: said.join('\n').trimEnd() };
}
