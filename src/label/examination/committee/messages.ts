import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Hearing } from '../../model/advice.rules.ts';

/** What the office reads when it prepares the committee's sitting. */
export const committeeWords = {
  title: { fr: 'Séance du comité', en: 'Committee meeting' },
  lead: {
    fr: 'Préparez l’ordre de passage des dossiers, et vérifiez les déports et le quorum.',
    en: 'Set the order of the applications, and check recusals and the quorum.',
  },
  rehearsal: {
    fr: 'Séance d’essai : les membres sont fictifs.',
    en: 'Test: the members are fictitious.',
  },
  noJury: { fr: 'Aucun comité n’a été créé', en: 'No committee has been set up' },
  noJuryHint: {
    fr: 'Un administrateur doit d’abord ajouter l’organisation des experts, de type « jury ».',
    en: 'An administrator must first add the experts’ organisation, with the type “jury”.',
  },
  // The committee.
  otherCommittee: { fr: 'Choisir un autre comité :', en: 'Choose another committee:' },
  chairKeptOut: {
    fr: (title: string) =>
      `La personne qui préside doit se déporter sur « ${title} ». Désignez un autre expert pour présider avant l’examen de ce point.`,
    en: (title: string) =>
      `The chair is recused from “${title}”. Appoint another expert as chair before this item is discussed.`,
  },
  committee: { fr: 'Le comité', en: 'The committee' },
  group: { fr: 'Experts', en: 'Experts' },
  notYet: {
    fr: 'Ce comité n’est pas encore constitué. Ces experts en seront les membres. Ses séances ne sont pas publiques.',
    en: 'This committee is not set up yet. These experts will be its members. Its meetings are not public.',
  },
  accepted: {
    fr: (n: number) => counted(n, 'fr', 'expert a accepté', 'experts ont accepté'),
    en: (n: number) => `${counted(n, 'en', 'expert')} accepted`,
  },
  // Nobody was invited to the session: nobody accepted anything.
  everybody: {
    fr: (n: number) =>
      `aucun expert n’a été invité à cette session : tous ceux du comité sont donc proposés (${n})`,
    en: (n: number) =>
      `no one has been invited to this meeting, so all the committee’s experts are suggested (${n})`,
  },
  president: { fr: 'Présidence', en: 'Chair' },
  presidentHint: {
    fr: 'Choisissez un expert sans conflit d’intérêts dans cette session. Il dirige la séance et annonce les résultats.',
    en: 'Choose an expert with no conflict of interest in this meeting. They run the meeting and announce the results.',
  },
  seats: { fr: 'Nombre de sièges', en: 'Number of seats' },
  quorum: { fr: 'Quorum', en: 'Quorum' },
  castingVote: { fr: 'En cas d’égalité des voix', en: 'If a vote is tied' },
  article: { fr: 'Articles du règlement', en: 'Relevant articles of the rules' },
  articleHint: {
    fr: 'Citez les articles qui fixent le quorum et la majorité, par exemple « articles 4 et 6 ». Ils sont cités avec les résultats.',
    en: 'Enter the articles that set the quorum and the majority, for example “articles 4 and 6”. They are cited with the results.',
  },
  source: { fr: 'Règlement du comité', en: 'Committee rules' },
  sourceUrl: { fr: 'Lien vers ce règlement', en: 'Link to these rules' },
  constitute: { fr: 'Constituer le comité', en: 'Set up the committee' },
  members: { fr: 'Membres', en: 'Members' },
  membersUnit: { fr: 'en exercice', en: 'in office' },
  noPresident: { fr: 'personne', en: 'nobody' },
  change: {
    fr: 'Changer la présidence ou ajouter de nouveaux experts',
    en: 'Change the chair or add new experts',
  },
  newcomers: {
    fr: (n: number) =>
      n === 1 ? '1 expert n’a pas encore de siège.' : `${n} experts n’ont pas encore de siège.`,
    en: (n: number) => (n === 1 ? '1 expert has no seat yet.' : `${n} experts have no seat yet.`),
  },
  keep: { fr: 'Mettre à jour le comité', en: 'Update the committee' },
  // The sitting.
  sitting: { fr: 'La séance', en: 'The meeting' },
  preparing: {
    fr: 'En préparation : il reste à convoquer les membres.',
    en: 'In preparation: the meeting notice has not been sent yet.',
  },
  asSecretariat: {
    fr: 'Le secrétariat du comité gère la convocation, les présences, les votes et le procès-verbal.',
    en: 'The committee’s secretariat manages the meeting notice, attendance, votes and minutes.',
  },
  toConvocation: { fr: 'Préparer et convoquer', en: 'Prepare the meeting notice' },
  toSecretariat: { fr: 'Tenir la séance', en: 'Hold the meeting' },
  toMinutes: { fr: 'Lire le procès-verbal', en: 'Read the minutes' },
  minutesHold: {
    fr: 'Le procès-verbal indique l’ordre du jour et l’heure des arrivées, des départs et des déports.',
    en: 'The minutes list the agenda and the times of arrivals, departures and recusals.',
  },
  otherSecretariat: {
    fr: 'Vous n’avez pas le rôle de secrétariat de ce comité. Un administrateur peut vous l’attribuer.',
    en: 'You do not have the secretariat role for this committee. An administrator can give it to you.',
  },
  unnoted: {
    fr: (n: number) =>
      n === 1
        ? 'Un conflit d’intérêts connu n’est pas encore enregistré pour cette séance'
        : `${n} conflits d’intérêts connus ne sont pas encore enregistrés pour cette séance`,
    en: (n: number) =>
      n === 1
        ? 'A known conflict of interest is not yet recorded for the meeting'
        : `${n} known conflicts of interest are not yet recorded for the meeting`,
  },
  noteThem: { fr: 'Enregistrer ces déports', en: 'Record these recusals' },
  keptOutOf: {
    fr: (name: string, title: string) => `${name}, pour « ${title} »`,
    en: (name: string, title: string) => `${name}, for “${title}”`,
  },
  // The order.
  order: { fr: 'Ordre de passage proposé', en: 'Suggested order' },
  otherOrder: {
    fr: 'Les dossiers sont classés autrement dans le projet d’ordre du jour. Actualisez-le pour appliquer l’ordre ci-dessous.',
    en: 'The draft agenda has a different order. Updating it will apply the order below.',
  },
  orderNone: { fr: 'Aucun dossier à inscrire', en: 'No application to add to the agenda' },
  orderNoneHint: {
    fr: 'Vous pouvez inscrire un dossier une fois que la direction du programme l’a proposé au comité, ou s’il a été reporté lors d’une séance précédente.',
    en: 'You can add an application once the programme office has sent it to the committee, or if it was postponed at an earlier meeting.',
  },
  why: {
    fr: (changes: number, alphabetical: number) =>
      `Du fait des déports, cet ordre de passage entraîne ${counted(changes, 'fr', 'sortie ou retour', 'sorties ou retours')} de membres, contre ${alphabetical} avec l’ordre alphabétique.`,
    en: (changes: number, alphabetical: number) =>
      `With this order, recused members leave or re-enter the meeting ${counted(changes, 'en', 'time')}, compared with ${alphabetical} if applications are taken in alphabetical order.`,
  },
  exact: { fr: 'C’est le minimum possible.', en: 'This is the lowest possible number.' },
  searched: {
    fr: 'Au-delà de dix dossiers, Totem ne peut pas tester tous les ordres de passage. L’ordre proposé est le meilleur parmi ceux qui ont été testés.',
    en: 'With more than ten applications, Totem cannot try every possible order. This is the best one it found.',
  },
  nobodyOut: { fr: 'Aucun déport.', en: 'No recusals.' },
  out: { fr: 'Déports', en: 'Recused' },
  leaving: {
    fr: (names: string) => `Sortie avant ce dossier : ${names}`,
    en: (names: string) => `Leaving before this item: ${names}`,
  },
  returning: {
    fr: (names: string) => `Retour en séance : ${names}`,
    en: (names: string) => `Returning: ${names}`,
  },
  takePart: { fr: 'Membres pouvant siéger', en: 'Members who can take part' },
  ofRequired: {
    fr: (n: number, required: number) => `${n} (quorum : ${required})`,
    en: (n: number, required: number) => `${n} (quorum: ${required})`,
  },
  pins: { fr: 'Choisir l’ordre manuellement', en: 'Set the order manually' },
  pinsHint: {
    fr: 'Saisissez la position d’un dossier (1 pour le premier). Laissez vide pour un placement automatique.',
    en: 'Enter an application’s position (1 for the first). Leave blank to place it automatically.',
  },
  whenWhere: { fr: 'Date et lieu', en: 'Date and place' },
  reorder: { fr: 'Recalculer l’ordre', en: 'Recalculate the order' },
  day: { fr: 'Jour de la séance', en: 'Meeting date' },
  hour: { fr: 'Heure', en: 'Time' },
  hourHint: { fr: 'Par exemple 14h30.', en: 'For example 14:30.' },
  venue: { fr: 'Mode de réunion', en: 'Meeting format' },
  hall: { fr: 'dans une salle', en: 'in person' },
  video: { fr: 'par visioconférence', en: 'by video call' },
  place: { fr: 'Lieu ou lien de connexion', en: 'Place or joining link' },
  put: { fr: 'Inscrire à la séance', en: 'Add to the agenda' },
  putAgain: { fr: 'Mettre à jour l’ordre du jour', en: 'Update the agenda' },
  // The dossiers.
  dossiers: { fr: 'Dossiers de la session', en: 'Applications in this meeting' },
  dossiersNone: { fr: 'La session n’a pas encore de dossier.', en: 'This meeting has no applications yet.' },
  dossier: { fr: 'Dossier', en: 'Application' },
  standing: { fr: 'État', en: 'Status' },
  hearing: { fr: 'Passage en comité', en: 'Committee status' },
  advice: { fr: 'Avis', en: 'Opinion' },
  writeAdvice: { fr: 'Écrire l’avis', en: 'Write the committee’s opinion' },
  noAdvice: { fr: 'pas encore', en: 'not yet' },
  readAdvice: { fr: 'Lire l’avis', en: 'Read the opinion' },
  on: { fr: (title: string) => ` sur ${title}`, en: (title: string) => ` on ${title}` },
} as const;

export const committeeRefusals = {
  NO_EXPERT: {
    fr: 'Aucun expert n’a encore accepté l’invitation. Le comité ne peut pas être constitué.',
    en: 'No expert has accepted the invitation yet, so the committee cannot be set up.',
  },
  OFFICER_IN_TEAM: {
    fr: 'Conflit d’intérêts : un membre de l’équipe candidate assure le secrétariat ou la présidence du comité. Confiez d’abord ce rôle à quelqu’un d’autre.',
    en: 'Conflict of interest: a member of this applicant’s team is the committee’s secretary or chair. Give that role to someone else first.',
  },
  PRESIDENT_REQUIRED: { fr: 'Choisissez l’expert qui préside.', en: 'Choose the expert who will chair.' },
  SEATS_INVALID: {
    fr: 'Saisissez un nombre de sièges de 1 à 500.',
    en: 'Enter a number of seats from 1 to 500.',
  },
  SEATS_TOO_FEW: {
    fr: 'Il y a plus d’experts que de sièges.',
    en: 'There are more experts than seats.',
  },
  STATUTES_ARTICLE_REQUIRED: {
    fr: 'Citez les articles du règlement qui fixent le quorum et la majorité.',
    en: 'Cite the articles of the rules that set the quorum and the majority.',
  },
  SOURCE_TITLE_REQUIRED: {
    fr: 'Saisissez le titre du règlement du comité.',
    en: 'Enter the title of the committee’s rules.',
  },
  URL_INVALID: {
    fr: 'Saisissez une adresse qui commence par https://.',
    en: 'Enter a link that starts with https://.',
  },
  COMMITTEE_EXISTS: { fr: 'Ce comité est déjà constitué.', en: 'This committee is already set up.' },
  NO_COMMITTEE: { fr: 'Constituez d’abord le comité.', en: 'Set up the committee first.' },
  NOTHING_TO_PLACE: {
    fr: 'Il n’y a aucun dossier à inscrire à une séance.',
    en: 'No applications are waiting to be added to a meeting.',
  },
  PIN_INVALID: {
    fr: 'Cette position n’existe pas ou est déjà attribuée à un autre dossier.',
    en: 'This position does not exist or is already used by another application.',
  },
  QUORUM_OUT_OF_REACH: {
    fr: 'Trop de déports : le quorum ne peut pas être atteint. Ajoutez des experts au comité, ou retirez ce dossier de la session.',
    en: 'Too many recusals: the quorum cannot be reached. Add experts to the committee, or remove this application from the meeting.',
  },
  CHAIR_KEPT_OUT: {
    fr: 'La personne qui préside doit se déporter sur ce dossier : un autre expert doit présider.',
    en: 'The chair is recused from this application. Another expert must chair the meeting.',
  },
  DAY_REQUIRED: { fr: 'Saisissez la date de la séance.', en: 'Enter the meeting date.' },
  DAY_PAST: { fr: 'Cette date est passée.', en: 'This date is in the past.' },
  VENUE_REQUIRED: { fr: 'Choisissez le mode de réunion.', en: 'Choose the meeting format.' },
  PLACE_REQUIRED: { fr: 'Saisissez le lieu de la séance.', en: 'Enter the meeting location.' },
  TOO_LONG: { fr: 'Ce texte est trop long.', en: 'This text is too long.' },
  AGENDA_FROZEN: {
    fr: 'La convocation a déjà été envoyée. L’ordre du jour ne peut plus être modifié.',
    en: 'The meeting notice has already been sent. The agenda can no longer be changed.',
  },
  MOVED_MEANWHILE: {
    fr: 'Ce dossier a changé d’état entre-temps.',
    en: 'The status of this application has just changed.',
  },
} as const;

/** What the office writes on the committee's agenda, and in the history of the candidature, which everybody reads. */
export const agendaWords = {
  question: {
    fr: (title: string) => `Le comité est-il favorable à la labellisation de « ${title} » ?`,
    en: (title: string) => `Is the committee in favour of granting the label to “${title}”?`,
  },
  note: {
    fr: 'Le dossier déposé et les avis des experts sont disponibles dans votre espace d’expertise. Ils ne figurent pas dans cette note, envoyée à tous les membres.',
    en: 'The application and the experts’ reviews are available in your workspace. They are not included in this note, which is sent to all members.',
  },
  basis: {
    fr: (day: string) => `À l’ordre du jour du comité d’experts le ${formatPartialDate(day, 'fr')}.`,
    en: (day: string) => `On the agenda of the expert committee on ${formatPartialDate(day, 'en')}.`,
  },
  heardOn: {
    fr: (day: string) => `Passage devant le comité d’experts le ${day}.`,
    en: (day: string) => `Goes before the expert committee on ${day}.`,
  },
  adviceBasis: {
    fr: 'Le comité a rendu son avis à l’autorité qui décide. Il est notifié avec la décision.',
    en: 'The committee gave its opinion to the deciding authority. The applicant receives it with the decision.',
  } satisfies Said,
} as const;

const hearingNames: Readonly<Record<Hearing['kind'], Said>> = {
  not_on_agenda: { fr: 'non inscrit à une séance', en: 'not on an agenda' },
  to_come: { fr: 'à l’ordre du jour', en: 'on the agenda' },
  withdrawn: { fr: 'retiré de l’ordre du jour', en: 'removed from the agenda' },
  postponed: { fr: 'reporté', en: 'postponed' },
  no_quorum: { fr: 'reporté, quorum non atteint', en: 'postponed, quorum not reached' },
  voted: { fr: 'voté', en: 'put to a vote' },
  consensus: { fr: 'par consensus', en: 'by consensus' },
};

/** What became of a dossier before the committee, in a few words; a missing quorum with its count. */
export function hearingSaid(hearing: Hearing): Said {
  const name = hearingNames[hearing.kind];
  if (hearing.kind !== 'no_quorum') return name;
  const { present, required } = hearing.quorum;
  return {
    fr: `${name.fr} (${counted(present, 'fr', 'membre')}, minimum requis : ${required})`,
    en: `${name.en} (${counted(present, 'en', 'member')} present, ${required} required)`,
  };
}

export const hearingTones: Readonly<Record<Hearing['kind'], 'todo' | 'info' | 'warning' | 'success'>> = {
  not_on_agenda: 'todo',
  to_come: 'info',
  withdrawn: 'warning',
  postponed: 'warning',
  no_quorum: 'warning',
  voted: 'success',
  consensus: 'success',
};
