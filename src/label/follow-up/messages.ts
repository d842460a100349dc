import type { Said } from '#kit/base/i18n.ts';
import type { CommitmentStanding } from '../model/commitment-standing.rules.ts';

/** Where a commitment stands, as people read it (J12.3). */
export const standingNames: Readonly<Record<CommitmentStanding, Said>> = {
  announced: { fr: 'annoncé', en: 'announced' },
  valued: { fr: 'chiffré', en: 'valued' },
  kept: { fr: 'tenu', en: 'kept' },
  partly_kept: { fr: 'tenu en partie', en: 'partly kept' },
  late: { fr: 'en retard', en: 'late' },
  not_kept: { fr: 'non tenu', en: 'not kept' },
  void: { fr: 'caduc', en: 'void' },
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
  title: { fr: 'Suivi des engagements', en: 'Follow-up of the commitments' },
  lead: {
    fr: 'Ce que chaque engagement est devenu, avec ce qui le montre. Le retard se compte depuis la première promesse : déplacer la date ne l’efface pas.',
    en: 'What became of each commitment, with what shows it. Delay is counted from the first promise: moving the date does not erase it.',
  },
  commitments: { fr: 'Les engagements', en: 'The commitments' },
  none: { fr: 'Aucun engagement public à suivre', en: 'No public commitment to follow' },
  noneHint: {
    fr: 'Le suivi commence quand le territoire labellisé publie son document d’engagement.',
    en: 'The follow-up begins when the labelled territory publishes its commitment document.',
  },
  document: { fr: 'Lire le document d’engagement', en: 'Read the commitment document' },
  by: { fr: 'Qui s’engage', en: 'Who commits' },
  firstDue: { fr: 'Promis d’abord pour', en: 'First promised for' },
  nowDue: { fr: 'Attendu maintenant', en: 'Expected now' },
  slipKept: {
    fr: (count: number) =>
      count === 0
        ? 'tenu le mois promis'
        : count > 0
          ? `environ ${months.fr(count)} après la première promesse`
          : `environ ${months.fr(-count)} avant la date promise`,
    en: (count: number) =>
      count === 0
        ? 'kept in the month promised'
        : count > 0
          ? `about ${months.en(count)} after the first promise`
          : `about ${months.en(-count)} before the date promised`,
  },
  slipPlanned: {
    fr: (count: number) => `environ ${months.fr(count)} de plus que la première promesse`,
    en: (count: number) => `about ${months.en(count)} more than first promised`,
  },
  slipToday: {
    fr: (count: number) =>
      count === 0 ? 'moins d’un mois à ce jour' : `environ ${months.fr(count)} à ce jour`,
    en: (count: number) => (count === 0 ? 'less than a month so far' : `about ${months.en(count)} so far`),
  },
  nothing: { fr: 'Rien n’a été ajouté.', en: 'Nothing was added.' },
  amount_set: { fr: 'Le montant est connu', en: 'The amount is known' },
  due_changed: { fr: 'La date change', en: 'The date changes' },
  fulfilled: { fr: 'Tenu', en: 'Kept' },
  kept: { fr: 'Tenu', en: 'Kept' },
  partly_kept: { fr: 'Tenu en partie', en: 'Partly kept' },
  not_kept: { fr: 'Non tenu', en: 'Not kept' },
  void: { fr: 'Caduc', en: 'Void' },
  seenOn: { fr: (day: string) => `vu le ${day}`, en: (day: string) => `seen on ${day}` },
  note: { fr: 'Noter la suite', en: 'Note what followed' },
  noteOf: { fr: (wording: string) => ` de « ${wording} »`, en: (wording: string) => ` for “${wording}”` },
  meetings: { fr: 'Les réunions', en: 'The meetings' },
  meetingsHint: {
    fr: 'Le territoire et la Mission se voient chaque mois pendant le label.',
    en: 'The territory and the Mission meet each month during the label.',
  },
  meetingOverdue: {
    fr: (day: string) =>
      `La réunion mensuelle est en retard : attendue au plus tard le ${day}, elle n’est pas notée.`,
    en: (day: string) => `The monthly meeting is overdue: expected by ${day}, it is not noted.`,
  },
  meetingsNone: { fr: 'Aucune réunion n’est notée.', en: 'No meeting is noted.' },
  meetingsPast: {
    fr: 'Des réunions mensuelles ont eu lieu ; leurs comptes rendus ne sont pas connus.',
    en: 'Monthly meetings took place; what was said there is not known.',
  },
  presentAt: { fr: 'Présents :', en: 'Present:' },
  addMeeting: { fr: 'Noter une réunion', en: 'Note a meeting' },
  heldOn: { fr: 'Jour de la réunion', en: 'Day of the meeting' },
  present: { fr: 'Qui était là', en: 'Who was there' },
  presentHint: {
    fr: 'Des fonctions, pas des noms : « la Mission, l’équipe, la collectivité ».',
    en: 'Roles, not names: “the Mission, the team, the local authority”.',
  },
  saidThen: { fr: 'Ce qui a été dit', en: 'What was said' },
  saveMeeting: { fr: 'Ajouter la réunion', en: 'Add the meeting' },
  closed: {
    fr: 'Le suivi ne peut pas être complété dans l’état actuel du label.',
    en: 'The follow-up cannot be updated while the label has this status.',
  },
  // One commitment.
  what: { fr: 'Quoi', en: 'What' },
  choose: { fr: 'Choisissez', en: 'Choose' },
  isKept: { fr: 'l’engagement est tenu', en: 'the commitment is kept' },
  isPartlyKept: { fr: 'il est tenu en partie', en: 'it is partly kept' },
  isNotKept: { fr: 'il ne sera pas tenu', en: 'it will not be kept' },
  isVoid: { fr: 'il n’a plus d’objet', en: 'it no longer has an object' },
  isPutOff: { fr: 'la date change', en: 'the date changes' },
  why: { fr: 'Ce qui s’est passé, et pourquoi', en: 'What happened, and why' },
  since: { fr: 'Depuis quand (sauf si la date change)', en: 'Since when (unless the date changes)' },
  evidence: { fr: 'Ce qui le montre', en: 'What shows it' },
  evidenceHint: {
    fr: 'Pour un engagement tenu, même en partie : une adresse publique et le jour où vous l’avez lue, ou un fichier.',
    en: 'For a commitment kept, even in part: a public address and the day you read it, or a file.',
  },
  url: { fr: 'Adresse', en: 'Address' },
  seen: { fr: 'Lue le', en: 'Read on' },
  file: { fr: 'Ou un fichier', en: 'Or a file' },
  newDue: { fr: 'Nouvelle date (si elle change)', en: 'New date (if it changes)' },
  add: { fr: 'Ajouter au suivi', en: 'Add to the follow-up' },
} as const;

export const followUpRefusals: Readonly<Record<string, Said>> = {
  TOO_LONG: { fr: 'C’est trop long pour ce champ.', en: 'This is too long for this field.' },
  PRESENT_REQUIRED: { fr: 'Dites qui était là, par fonction.', en: 'Say who was there, by role.' },
  SAID_REQUIRED: { fr: 'Dites ce qui s’est passé, ou pourquoi.', en: 'Say what happened, or why.' },
  HELD_ON_REQUIRED: { fr: 'Donnez le jour de la réunion.', en: 'Give the day of the meeting.' },
  HELD_ON_FUTURE: {
    fr: 'Cette réunion n’a pas encore eu lieu.',
    en: 'This meeting has not taken place yet.',
  },
  WHAT_REQUIRED: { fr: 'Choisissez ce qui s’est passé.', en: 'Choose what happened.' },
  HAPPENED_REQUIRED: {
    fr: 'Dites depuis quand, au moins l’année.',
    en: 'Say since when, at least the year.',
  },
  HAPPENED_FUTURE: { fr: 'Ce jour n’est pas encore venu.', en: 'This day has not come yet.' },
  DUE_REQUIRED: { fr: 'Écrivez la nouvelle date.', en: 'Write the new date.' },
  DUE_PAST: { fr: 'La nouvelle date est déjà passée.', en: 'The new date has passed already.' },
  EVIDENCE_REQUIRED: {
    fr: 'Montrez-le : une adresse publique, ou un fichier.',
    en: 'Show it: a public address, or a file.',
  },
  EVIDENCE_TWICE: { fr: 'Une adresse ou un fichier, pas les deux.', en: 'An address or a file, not both.' },
  URL_INVALID: {
    fr: 'L’adresse doit commencer par http:// ou https://.',
    en: 'The address must begin with http:// or https://.',
  },
  SEEN_REQUIRED: { fr: 'Dites quel jour vous avez lu cette adresse.', en: 'Say on which day you read it.' },
  SEEN_FUTURE: { fr: 'Ce jour n’est pas encore venu.', en: 'This day has not come yet.' },
  NOT_FOLLOWED: followUpWords.closed,
};

/** What the public « document d'engagement » says (T17, LBL-11). */
export const engagementWords = {
  title: { fr: 'Document d’engagement', en: 'Commitment document' },
  lead: {
    fr: 'Ce que le territoire promet pour la durée de son label, qui promet, et pour quand. Il vaut engagement moral ; chacun peut le lire, l’imprimer et suivre ce qu’il devient.',
    en: 'What the territory promises for the duration of its label, who promises, and by when. It is a moral commitment; anybody may read it, print it and follow what becomes of it.',
  },
  publishedOn: {
    fr: (days: readonly string[]) => `Publié le ${days.join(', complété le ')}.`,
    en: (days: readonly string[]) => `Published on ${days.join(', completed on ')}.`,
  },
  past: {
    fr: 'Le document publié à l’époque n’a pas été retrouvé. Voici les engagements que les sources rapportent, chacun avec la sienne.',
    en: 'The document published at the time was not found. Here are the commitments that sources report, each with its own.',
  },
  none: { fr: 'Pas encore de document d’engagement', en: 'No commitment document yet' },
  noneHint: {
    fr: 'Il est publié par l’équipe du territoire, une fois le label accordé.',
    en: 'The territory’s team publishes it, once the label is granted.',
  },
  list: { fr: 'Les engagements', en: 'The commitments' },
  what: { fr: 'Engagement', en: 'Commitment' },
  who: { fr: 'Qui s’engage', en: 'Who commits' },
  noOwner: { fr: 'personne n’est nommé', en: 'nobody is named' },
  amount: { fr: 'Combien', en: 'How much' },
  noAmount: { fr: 'sans montant', en: 'without an amount' },
  due: { fr: 'Pour quand', en: 'By when' },
  follow: { fr: 'Suivre ces engagements', en: 'Follow these commitments' },
  preview: { fr: 'Ce qui sera publié', en: 'What will be published' },
  previewHint: {
    fr: 'Vous seuls voyez ce qui suit. Une fois publiés, les premiers mots d’un engagement ne changent plus ; ce qui arrive ensuite s’ajoute.',
    en: 'Only you see what follows. Once published, the first words of a commitment no longer change; what happens next is added.',
  },
  write: { fr: 'Écrire ou compléter les engagements', en: 'Write or complete the commitments' },
  publish: { fr: 'Publier le document d’engagement', en: 'Publish the commitment document' },
  leadOnly: {
    fr: 'La personne qui dirige l’équipe le publie.',
    en: 'Whoever leads the team publishes it.',
  },
  basis: {
    fr: (count: number) => (count > 1 ? `${count} engagements sont publiés.` : 'Un engagement est publié.'),
    en: (count: number) =>
      count === 1 ? 'One commitment is published.' : `${count} commitments are published.`,
  },
} as const;

export const engagementRefusals: Readonly<Record<string, Said>> = {
  NOT_FROM_THIS_STATE: {
    fr: 'Le document se publie pendant la première période du label, pas dans l’état actuel.',
    en: 'The document is published during the label’s first period, not in the present state.',
  },
  NO_COMMITMENT: {
    fr: 'Aucun engagement n’est écrit : écrivez-en au moins un.',
    en: 'No commitment is written: write at least one.',
  },
  NOTHING_NEW: {
    fr: 'Tous les engagements sont déjà publics.',
    en: 'Every commitment is public already.',
  },
  NO_OWNER: {
    fr: '« {text} » : dites qui s’engage.',
    en: '“{text}”: say who commits.',
  },
};
