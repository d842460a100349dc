import type { Said } from '#kit/base/i18n.ts';
import type { LabelAct } from './label-act.rules.ts';

/** What each act says of itself in the history; the reasons follow. */
export const actBases: Readonly<Record<LabelAct, Said>> = {
  put_back_in_play: {
    fr: 'La période arrive à son terme : le renouvellement du label est ouvert, comme pour tous les territoires.',
    en: 'The label period is ending, so the label is up for renewal. This applies to all territories.',
  },
  renewed: { fr: 'L’autorité renouvelle le label.', en: 'The authority renews the label.' },
  not_renewed: {
    fr: 'L’autorité ne renouvelle pas le label.',
    en: 'The authority does not renew the label.',
  },
};

/** The button of each act. */
export const actNames: Readonly<Record<LabelAct, Said>> = {
  put_back_in_play: { fr: 'Ouvrir le renouvellement du label', en: 'Open the label renewal' },
  renewed: { fr: 'Renouveler le label', en: 'Renew the label' },
  not_renewed: { fr: 'Ne pas renouveler le label', en: 'Do not renew the label' },
};

/** The page on which a label is put back in play, renewed or not. */
export const labelActWords = {
  title: { fr: 'Décider du renouvellement du label', en: 'Decide on the label’s renewal' },
  lead: {
    fr: 'Voici les décisions que vous pouvez prendre aujourd’hui. Chacune est inscrite au registre des labels avec sa date et ses motifs.',
    en: 'These are the decisions you can currently make with your role. Each is recorded in the label register with its date and reasons.',
  },
  none: { fr: 'Aucune décision possible pour l’instant', en: 'No decision available yet' },
  noneHint: {
    fr: 'Consultez les échéances et l’historique du label pour connaître la prochaine étape.',
    en: 'See the label’s deadlines and history for the next step.',
  },
  reasons: { fr: 'Motifs', en: 'Reasons' },
  reasonsHint: {
    fr: 'Ces motifs seront publiés dans l’historique du label.',
    en: 'These reasons will be published in the label’s history.',
  },
  until: { fr: 'Jusqu’au', en: 'Until' },
  untilPeriod: {
    fr: 'Laissez vide pour appliquer la durée prévue par l’appel.',
    en: 'Leave empty to use the duration set by the call.',
  },
  untilPlay: {
    fr: 'Date limite pour renouveler le label. Sans décision, il expire automatiquement le lendemain.',
    en: 'Deadline to renew the label. Without a decision, it expires automatically the next day.',
  },
  elsewhere: {
    fr: 'Pour confirmer, retirer ou suspendre le label, ou lever sa suspension, ouvrez',
    en: 'To confirm, withdraw or suspend the label, or lift its suspension, open',
  },
  decisionPage: { fr: 'la page de décision', en: 'the decision page' },
  ends: {
    fr: (day: string) => `Dernier jour du label : ${day}.`,
    en: (day: string) => `Last day of the label: ${day}.`,
  },
  opensFrom: {
    fr: (day: string) =>
      `La direction du programme peut ouvrir son renouvellement à partir du ${day}. Sinon, il expire.`,
    en: (day: string) => `The programme office can open its renewal from ${day}. Otherwise it expires.`,
  },
  noCall: {
    fr: 'Aucun appel n’est ouvert : l’équipe ne peut pas encore préparer sa demande. Publiez un appel, ou ouvrez le renouvellement : elle répondra alors à l’appel d’origine du label.',
    en: 'No call is open, so the team cannot prepare its request yet. Publish a call, or open the renewal: the team then applies under the label’s original call.',
  },
  prepareCall: { fr: 'Préparer un appel', en: 'Prepare a call' },
  renewals: { fr: 'Demandes de renouvellement', en: 'Renewal requests' },
  filed: { fr: 'dossier déposé', en: 'application submitted' },
  notFiled: { fr: 'pas encore déposé', en: 'not submitted yet' },
  noRenewal: {
    fr: 'Le territoire n’a déposé aucune demande pour cette période.',
    en: 'The territory’s team has not requested a renewal for this period.',
  },
  told: { fr: 'Documents envoyés au territoire', en: 'Documents sent to the territory' },
  announce: {
    fr: 'Prévenir le territoire d’un possible non-renouvellement',
    en: 'Give notice of possible non-renewal',
  },
  announceHint: {
    fr: 'Le territoire reçoit vos motifs et peut répondre avant votre décision.',
    en: 'The territory’s team receives your reasons and can reply before you decide.',
  },
  announceReasons: { fr: 'Décision envisagée et motifs', en: 'Intended decision and reasons' },
  sendNotice: { fr: 'Envoyer au territoire', en: 'Send to the territory' },
} as const;

export const labelActRefusals: Readonly<Record<string, Said>> = {
  NOT_NOW: {
    fr: 'Cette décision n’est pas possible dans l’état actuel du label, ou avec votre rôle.',
    en: 'This decision is not available for the label’s current status, or for your role.',
  },
  REASONS_REQUIRED: { fr: 'Saisissez les motifs.', en: 'Enter the reasons.' },
  UNTIL_REQUIRED: {
    fr: 'Saisissez la date limite de renouvellement.',
    en: 'Enter the renewal deadline.',
  },
  UNTIL_INVALID: {
    fr: 'Saisissez une date, par exemple 30/06/2031.',
    en: 'Enter a date, for example 30/06/2031.',
  },
  CALL_TERM_PAST: {
    fr: 'La date de fin fixée par l’appel est passée. Saisissez la date de fin de ce label.',
    en: 'The end date set by the call has passed. Enter this label’s end date.',
  },
  CALL_TERM_UNKNOWN: {
    fr: 'L’appel ne fixe pas la durée du label. Saisissez sa date de fin.',
    en: 'The call does not set the label’s duration. Enter its end date.',
  },
  TOO_EARLY: {
    fr: 'Le renouvellement du label peut être ouvert à partir du {day}.',
    en: 'The label can be put up for renewal from {day}.',
  },
  UNTIL_IN_PERIOD: {
    fr: 'Le label est déjà valable jusqu’au {day}. Saisissez cette date ou une date ultérieure.',
    en: 'The label is already valid until {day}. Enter that date or a later one.',
  },
  UNTIL_PAST: { fr: 'Saisissez une date à venir.', en: 'Enter a future date.' },
  RENEWAL_NOT_FILED: {
    fr: 'Le renouvellement n’est pas automatique : le territoire n’a déposé aucun dossier pour le demander.',
    en: 'Renewal is not automatic, and the territory’s team has not applied for it.',
  },
  NOT_TOLD: {
    fr: 'Le territoire doit pouvoir répondre avant la décision. Envoyez-lui d’abord le rapport ou vos motifs.',
    en: 'The territory’s team has not had a chance to reply. Send them the report or your reasons first.',
  },
  NOT_IN_PLAY: {
    fr: 'Le renouvellement de ce label n’est pas ouvert.',
    en: 'This label is not up for renewal.',
  },
  PERIOD_RUNNING: {
    fr: 'La période se termine le {day}. Aucune décision n’est possible avant cette date.',
    en: 'The period runs until {day}. No decision can be taken before then.',
  },
  REPLY_RUNNING: {
    fr: 'Le territoire peut encore répondre jusqu’au {day} compris.',
    en: 'The territory’s team can still reply until the end of {day}.',
  },
};

/** What the page says by which a territory asks for its label again. */
export const renewalWords = {
  title: { fr: 'Demander le renouvellement', en: 'Apply for renewal' },
  lead: {
    fr: 'Une nouvelle candidature sera créée avec les réponses, les chiffres et les pièces de la précédente. Relisez-la, puis déposez-la.',
    en: 'A new application will be created with the answers, figures and documents of the previous one. Check it, then submit it.',
  },
  edition: { fr: 'À quel appel répondez-vous ?', en: 'Which call are you applying to?' },
  editionHint: {
    fr: 'Les appels ouverts sont proposés ou, à défaut, celui de votre label. Les éléments que l’appel choisi ne demande pas ne sont pas repris.',
    en: 'Open calls are listed or, if there are none, your label’s own call. Items that the chosen call does not ask for are not copied.',
  },
  open: { fr: 'Créer la candidature', en: 'Create the application' },
  closed: {
    fr: 'Vous pourrez demander le renouvellement une fois le label confirmé.',
    en: 'You can apply for renewal once the label is confirmed.',
  },
  noCall: {
    fr: 'Aucun appel n’est ouvert. Vous pourrez faire votre demande dès que la direction du programme aura publié un appel ou ouvert le renouvellement de votre label. Totem le lui rappelle à partir de six mois avant la fin du label.',
    en: 'No call is open. You can apply as soon as the programme office publishes a call or opens your label’s renewal. Totem reminds the office from six months before the label ends.',
  },
  expired: {
    fr: 'Ce label a expiré. Pour l’obtenir à nouveau, ouvrez une nouvelle candidature.',
    en: 'This label has expired. To get it again, start a new application.',
  },
  leadOnly: {
    fr: 'Seul le responsable de l’équipe peut demander le renouvellement.',
    en: 'Only the team lead can apply for renewal.',
  },
} as const;

export const renewalRefusals: Readonly<Record<string, Said>> = {
  NOT_RENEWABLE: {
    fr: 'Vous pourrez demander le renouvellement une fois le label confirmé.',
    en: 'You can apply for renewal once the label is confirmed.',
  },
  EDITION_REQUIRED: { fr: 'Choisissez un appel ouvert.', en: 'Choose an open call.' },
  ALREADY_ASKED: {
    fr: 'Un renouvellement a déjà été demandé pour cet appel.',
    en: 'A renewal has already been requested under this call.',
  },
};
