import type { Said } from '#kit/base/i18n.ts';
import type { CommitmentStanding } from '../../model/commitment-standing.rules.ts';

/** Where a commitment stands, as people read it (J12.3). */
export const standingNames: Readonly<Record<CommitmentStanding, Said>> = {
  announced: { fr: 'promis', en: 'pledged' },
  valued: { fr: 'chiffré', en: 'amount set' },
  kept: { fr: 'tenu', en: 'kept' },
  partly_kept: { fr: 'tenu en partie', en: 'partly kept' },
  late: { fr: 'en retard', en: 'late' },
  not_kept: { fr: 'non tenu', en: 'not kept' },
  void: { fr: 'caduc', en: 'no longer applies' },
};

/** The tone of a badge; the word always comes first. */
export const standingTones = {
  announced: 'todo',
  valued: 'info',
  kept: 'success',
  partly_kept: 'info',
  late: 'warning',
  not_kept: 'error',
  void: 'blank',
} as const satisfies Record<CommitmentStanding, string>;

const months = {
  fr: (count: number) => `${count} mois`,
  en: (count: number) => (count === 1 ? '1 month' : `${count} months`),
};

/** What the follow-up of a label says (F1.14, F1.16, F1.17). */
export const followUpWords = {
  title: { fr: 'L’équipe locale et son totem', en: 'The local team and its building' },
  summary: {
    fr: 'Qui dirige l’équipe locale, ce qui lui a été promis, ce qui est réalisé et qui occupe son totem.',
    en: 'Who leads the local team, what was pledged to it, what has been delivered and who occupies its building.',
  },
  unpublished: { fr: 'Non publié', en: 'Not published' },
  lead: {
    fr: 'L’état de chaque engagement, avec ses justificatifs. Le retard est calculé à partir de l’échéance initiale, même si elle a été reportée.',
    en: 'The status of each commitment, with supporting evidence. Delays are counted from the original due date, even if that date was later changed.',
  },
  commitments: { fr: 'Engagements', en: 'Commitments' },
  none: { fr: 'Aucun engagement public à suivre', en: 'No public commitments yet' },
  noneHint: {
    fr: 'Le suivi commence quand le territoire labellisé publie son document d’engagement.',
    en: 'Tracking begins when the territory that holds the label publishes its commitment document.',
  },
  noneExternal: {
    fr: 'Ajoutez les engagements pris pour ce label, avec leur échéance, pour les suivre ici.',
    en: 'Add the commitments made for this label, with their due dates, to track them here.',
  },
  addCommitment: { fr: 'Ajouter un engagement', en: 'Add a commitment' },
  document: { fr: 'Lire le document d’engagement', en: 'Read the commitment document' },
  by: { fr: 'Qui s’engage', en: 'Committed by' },
  dueUnknown: { fr: 'non connue', en: 'not known' },
  firstDue: { fr: 'Échéance initiale', en: 'Original due date' },
  nowDue: { fr: 'Échéance actuelle', en: 'Current due date' },
  slipKept: {
    fr: (count: number) =>
      count === 0
        ? 'tenu dans le mois prévu'
        : count > 0
          ? `environ ${months.fr(count)} après l’échéance initiale`
          : `environ ${months.fr(-count)} avant la date promise`,
    en: (count: number) =>
      count === 0
        ? 'kept in the month it was due'
        : count > 0
          ? `about ${months.en(count)} after the original due date`
          : `about ${months.en(-count)} before the due date`,
  },
  slipPlanned: {
    fr: (count: number) => `environ ${months.fr(count)} après l’échéance initiale`,
    en: (count: number) => `about ${months.en(count)} after the original due date`,
  },
  slipToday: {
    fr: (count: number) =>
      count === 0 ? 'moins d’un mois de retard à ce jour' : `environ ${months.fr(count)} de retard à ce jour`,
    en: (count: number) =>
      count === 0 ? 'less than a month late so far' : `about ${months.en(count)} late so far`,
  },
  nothing: { fr: 'Aucune mise à jour.', en: 'No updates.' },
  amount_set: { fr: 'Montant précisé', en: 'Amount set' },
  due_changed: { fr: 'Échéance modifiée', en: 'Due date changed' },
  fulfilled: { fr: 'Tenu', en: 'Kept' },
  kept: { fr: 'Tenu', en: 'Kept' },
  partly_kept: { fr: 'Tenu en partie', en: 'Partly kept' },
  not_kept: { fr: 'Non tenu', en: 'Not kept' },
  void: { fr: 'Caduc', en: 'No longer applies' },
  seenOn: { fr: (day: string) => `vu le ${day}`, en: (day: string) => `seen on ${day}` },
  note: { fr: 'Mettre à jour le suivi', en: 'Update progress' },
  noteOf: { fr: (wording: string) => ` de « ${wording} »`, en: (wording: string) => ` for “${wording}”` },
  meetings: { fr: 'Réunions', en: 'Meetings' },
  meetingsHint: {
    fr: 'Le territoire et la direction du programme se réunissent chaque mois pendant la durée du label.',
    en: 'The territory and the programme office meet every month while the label is held.',
  },
  meetingOverdue: {
    fr: (day: string) => `La réunion mensuelle est en retard : elle était attendue au plus tard le ${day}.`,
    en: (day: string) => `The monthly meeting is overdue: it was due by ${day}.`,
  },
  meetingsNone: { fr: 'Aucune réunion enregistrée.', en: 'No meetings recorded.' },
  meetingsPast: {
    fr: 'Aucun compte rendu de réunion n’est disponible pour ce label.',
    en: 'No meeting minutes are available for this label.',
  },
  presentAt: { fr: 'Présents :', en: 'Present:' },
  addMeeting: { fr: 'Nouvelle réunion', en: 'New meeting' },
  heldOn: { fr: 'Date de la réunion', en: 'Meeting date' },
  present: { fr: 'Participants', en: 'Participants' },
  presentHint: {
    fr: 'Indiquez des fonctions, sans nom : « la direction du programme, l’équipe, la collectivité ».',
    en: 'Enter roles, not names: “the programme office, the team, the local authority”.',
  },
  saidThen: { fr: 'Compte rendu', en: 'Meeting notes' },
  saveMeeting: { fr: 'Ajouter la réunion', en: 'Add the meeting' },
  closed: {
    fr: 'Le suivi ne peut pas être mis à jour dans l’état actuel du label.',
    en: 'Progress cannot be updated while the label has this status.',
  },
  // One commitment.
  what: { fr: 'Type de mise à jour', en: 'Type of update' },
  isKept: { fr: 'l’engagement est tenu', en: 'the commitment is kept' },
  isPartlyKept: { fr: 'il est tenu en partie', en: 'it is partly kept' },
  isNotKept: { fr: 'il ne sera pas tenu', en: 'it will not be kept' },
  isVoid: { fr: 'il n’a plus d’objet', en: 'it no longer applies' },
  isPutOff: { fr: 'la date change', en: 'the date changes' },
  why: { fr: 'Explication', en: 'Explanation' },
  since: { fr: 'Date d’effet', en: 'Effective date' },
  evidence: { fr: 'Justificatif', en: 'Evidence' },
  evidenceHint: {
    fr: 'Pour un engagement tenu, même en partie, indiquez une page web publique et sa date de consultation, ou joignez un fichier.',
    en: 'If the commitment is kept, even in part, give a public web page and the date you viewed it, or attach a file.',
  },
  url: { fr: 'Adresse', en: 'Web address' },
  seen: { fr: 'Consultée le', en: 'Viewed on' },
  file: { fr: 'Ou un fichier', en: 'Or a file' },
  newDue: { fr: 'Nouvelle date', en: 'New date' },
  add: { fr: 'Ajouter au suivi', en: 'Add the update' },
} as const;

export const followUpRefusals: Readonly<Record<string, Said>> = {
  TOO_LONG: { fr: 'Ce texte est trop long.', en: 'This text is too long.' },
  PRESENT_REQUIRED: { fr: 'Saisissez les fonctions des participants.', en: 'Enter the participants’ roles.' },
  SAID_REQUIRED: { fr: 'Décrivez ce qui s’est passé.', en: 'Describe what happened.' },
  HELD_ON_REQUIRED: {
    fr: 'Saisissez la date de la réunion, par exemple 31/12/2026.',
    en: 'Enter the meeting date, for example 31/12/2026.',
  },
  HELD_ON_FUTURE: {
    fr: 'Cette réunion n’a pas encore eu lieu.',
    en: 'This meeting has not taken place yet.',
  },
  WHAT_REQUIRED: { fr: 'Choisissez le type de mise à jour.', en: 'Choose the type of update.' },
  HAPPENED_REQUIRED: {
    fr: 'Saisissez une date, ou au moins l’année.',
    en: 'Enter a date, or at least the year.',
  },
  HAPPENED_FUTURE: { fr: 'Cette date est dans le futur.', en: 'This date is in the future.' },
  DUE_REQUIRED: { fr: 'Saisissez la nouvelle date.', en: 'Enter the new date.' },
  DUE_PAST: { fr: 'La nouvelle date est déjà passée.', en: 'The new date is in the past.' },
  EVIDENCE_REQUIRED: {
    fr: 'Ajoutez un justificatif : une page web publique ou un fichier.',
    en: 'Add evidence: a public web page or a file.',
  },
  EVIDENCE_TWICE: {
    fr: 'Indiquez un lien ou joignez un fichier, mais pas les deux.',
    en: 'Enter a link or attach a file, but not both.',
  },
  URL_INVALID: {
    fr: 'L’adresse doit commencer par http:// ou https://.',
    en: 'The link must begin with http:// or https://.',
  },
  SEEN_REQUIRED: {
    fr: 'Saisissez la date de consultation de cette page.',
    en: 'Enter the date you viewed this page.',
  },
  SEEN_FUTURE: { fr: 'Cette date est dans le futur.', en: 'This date is in the future.' },
  NOT_FOLLOWED: followUpWords.closed,
};

/** What the public « document d'engagement » says (T17, LBL-11). */
export const engagementWords = {
  title: { fr: 'Document d’engagement', en: 'Commitment document' },
  lead: {
    fr: 'Les engagements du territoire pour la durée de son label, avec leurs responsables et leurs échéances. Ce document public vaut engagement moral.',
    en: 'The territory’s commitments for the duration of its label, with who is responsible for each and when it is due. This public document is a moral commitment.',
  },
  publishedOn: {
    fr: (days: readonly string[]) => `Publié le ${days.join(', complété le ')}.`,
    en: (days: readonly string[]) => `Published on ${days.join(', updated on ')}.`,
  },
  past: {
    fr: 'Le document publié à l’époque n’a pas été retrouvé. Voici les engagements connus, chacun avec sa source.',
    en: 'The original published document could not be found. These are the known commitments, each with its source.',
  },
  none: { fr: 'Pas encore de document d’engagement', en: 'No commitment document yet' },
  noneHint: {
    fr: 'L’équipe du territoire publie ce document une fois le label accordé.',
    en: 'The territory’s team publishes it once the label is granted.',
  },
  list: { fr: 'Engagements', en: 'Commitments' },
  what: { fr: 'Engagement', en: 'Commitment' },
  who: { fr: 'Qui s’engage', en: 'Committed by' },
  noOwner: { fr: 'non renseigné', en: 'not provided' },
  amount: { fr: 'Montant', en: 'Amount' },
  noAmount: { fr: 'sans montant', en: 'no amount' },
  due: { fr: 'Échéance', en: 'Due date' },
  follow: { fr: 'Suivre ces engagements', en: 'Track these commitments' },
  preview: { fr: 'Ce qui sera publié', en: 'What will be published' },
  previewHint: {
    fr: 'Cet aperçu n’est visible que par votre équipe. Après publication, le texte d’un engagement ne peut plus être modifié, mais vous pouvez ajouter des mises à jour.',
    en: 'Only your team can see this preview. Once published, a commitment’s text cannot be edited, but you can add updates.',
  },
  write: { fr: 'Ajouter ou compléter des engagements', en: 'Add or update commitments' },
  publish: { fr: 'Publier le document d’engagement', en: 'Publish the commitment document' },
  leadOnly: {
    fr: 'Seul le responsable de l’équipe peut le publier.',
    en: 'Only the team lead can publish it.',
  },
  basis: {
    fr: (count: number) => (count > 1 ? `${count} engagements sont publiés.` : 'Un engagement est publié.'),
    en: (count: number) =>
      count === 1 ? 'One commitment is published.' : `${count} commitments are published.`,
  },
} as const;

export const engagementRefusals: Readonly<Record<string, Said>> = {
  NOT_FROM_THIS_STATE: {
    fr: 'Le document ne peut être publié que pendant la durée du label.',
    en: 'The document can only be published while the label is held.',
  },
  NO_COMMITMENT: {
    fr: 'Ajoutez au moins un engagement.',
    en: 'Add at least one commitment.',
  },
  NOTHING_NEW: {
    fr: 'Tous les engagements sont déjà publics.',
    en: 'All commitments are already public.',
  },
  NO_OWNER: {
    fr: '« {text} » : indiquez qui s’engage.',
    en: 'Enter who is making the commitment “{text}”.',
  },
};
