import type { Said } from '#kit/base/i18n.ts';
import type { LabelAct } from './label-act.rules.ts';

/** What each act says of itself in the history; the reasons follow. */
export const actBases: Readonly<Record<LabelAct, Said>> = {
  put_back_in_play: {
    fr: 'La période arrive à son terme : le label est remis en jeu, comme pour tous.',
    en: 'The period comes to its end: the label is put back in play, as for all.',
  },
  renewed: { fr: 'L’autorité renouvelle le label.', en: 'The authority renews the label.' },
  not_renewed: {
    fr: 'L’autorité ne renouvelle pas le label.',
    en: 'The authority does not renew the label.',
  },
};

/** The button of each act. */
export const actNames: Readonly<Record<LabelAct, Said>> = {
  put_back_in_play: { fr: 'Remettre le label en jeu', en: 'Put the label back in play' },
  renewed: { fr: 'Renouveler le label', en: 'Renew the label' },
  not_renewed: { fr: 'Ne pas renouveler le label', en: 'Do not renew the label' },
};

/** The page on which a label is put back in play, renewed or not. */
export const labelActWords = {
  title: { fr: 'Décider de la suite du label', en: 'Decide what the label becomes' },
  lead: {
    fr: 'Seuls les actes possibles aujourd’hui, pour votre fonction, sont ici. Chacun est daté, motivé, et entre au registre des labels.',
    en: 'Only the acts possible today, for your role, are here. Each is dated, reasoned, and enters the registry of labels.',
  },
  none: { fr: 'Aucun acte possible pour l’instant', en: 'No act possible for now' },
  noneHint: {
    fr: 'Ce que le label attend, et de qui, se lit dans les échéances et dans son histoire.',
    en: 'What the label awaits, and from whom, is read in the deadlines and in its history.',
  },
  reasons: { fr: 'Motifs', en: 'Reasons' },
  reasonsHint: {
    fr: 'Publics : ils s’inscrivent dans l’histoire du label.',
    en: 'Public: they are written in the label’s history.',
  },
  until: { fr: 'Jusqu’au', en: 'Until' },
  untilPeriod: {
    fr: 'Vide : la durée que prévoit l’appel auquel répond la demande.',
    en: 'Empty: the duration that the call of the request provides for.',
  },
  untilPlay: {
    fr: 'Dernier jour pour un nouvel acte. Sans lui, le label expire le lendemain, de lui-même.',
    en: 'Last day for a new act. Without one, the label expires the next day, by itself.',
  },
  elsewhere: {
    fr: 'Confirmer ou retirer le label, le suspendre ou lever sa suspension : cela se décide sur',
    en: 'Confirming or withdrawing the label, suspending it or lifting its suspension: this is decided on',
  },
  decisionPage: { fr: 'la page de décision', en: 'the decision page' },
  renewals: { fr: 'Demandes de renouvellement', en: 'Requests for renewal' },
  filed: { fr: 'dossier déposé', en: 'file deposited' },
  notFiled: { fr: 'pas encore déposé', en: 'not deposited yet' },
  noRenewal: {
    fr: 'Le territoire n’a déposé aucune demande pour cette période.',
    en: 'The territory filed no request for this period.',
  },
  told: { fr: 'Ce qui a été dit au territoire', en: 'What the territory was told' },
  announce: { fr: 'Annoncer un refus de renouveler', en: 'Announce a refusal to renew' },
  announceHint: {
    fr: 'Le territoire lit vos raisons et répond. Vous décidez ensuite.',
    en: 'The territory reads your reasons and answers. You decide afterwards.',
  },
  announceReasons: { fr: 'Ce que vous envisagez, et pourquoi', en: 'What you are considering, and why' },
  sendNotice: { fr: 'Envoyer au territoire', en: 'Send to the territory' },
} as const;

export const labelActRefusals: Readonly<Record<string, Said>> = {
  NOT_NOW: {
    fr: 'Cet acte n’est pas possible dans l’état actuel du label, ou pas pour votre fonction.',
    en: 'This act is not possible in the present state of the label, or not for your role.',
  },
  REASONS_REQUIRED: { fr: 'Écrivez les motifs.', en: 'Write the reasons.' },
  UNTIL_REQUIRED: {
    fr: 'Donnez le dernier jour pour un nouvel acte.',
    en: 'Give the last day for a new act.',
  },
  UNTIL_INVALID: {
    fr: 'Écrivez un jour qui existe, comme 2031-06-30.',
    en: 'Write a day that exists, such as 2031-06-30.',
  },
  CALL_TERM_PAST: {
    fr: 'Le terme que l’appel fixe à ses labels est passé. Donnez le dernier jour de celui-ci.',
    en: 'The term that the call sets for its labels has passed. Give the last day of this one.',
  },
  CALL_TERM_UNKNOWN: {
    fr: 'L’appel ne fixe pas la durée du label. Donnez son dernier jour.',
    en: 'The call does not say how long the label holds. Give its last day.',
  },
  TOO_EARLY: {
    fr: 'Le label peut être remis en jeu à partir du {day}.',
    en: 'The label may be put back in play from {day}.',
  },
  UNTIL_IN_PERIOD: {
    fr: 'Le label vaut déjà jusqu’au {day}. Donnez ce jour ou un jour plus tardif.',
    en: 'The label already holds until {day}. Give that day or a later one.',
  },
  UNTIL_PAST: { fr: 'Ce dernier jour doit être à venir.', en: 'This last day must be to come.' },
  RENEWAL_NOT_FILED: {
    fr: 'Le renouvellement n’est pas automatique : le territoire n’a déposé aucun dossier pour le demander.',
    en: 'Renewal is not automatic: the territory deposited no file that asks for it.',
  },
  NOT_TOLD: {
    fr: 'Le territoire n’a pas été entendu : donnez-lui d’abord le rapport, ou vos raisons.',
    en: 'The territory was not heard: first give it the report, or your reasons.',
  },
  NOT_IN_PLAY: { fr: 'Ce label n’est pas remis en jeu.', en: 'This label is not back in play.' },
  PERIOD_RUNNING: {
    fr: 'La période court jusqu’au {day} : rien avant ce jour.',
    en: 'The period runs until {day}: nothing before that day.',
  },
  REPLY_RUNNING: {
    fr: 'Le territoire peut encore répondre jusqu’au {day} compris.',
    en: 'The territory may still answer up to and including {day}.',
  },
};

/** What the page says by which a territory asks for its label again. */
export const renewalWords = {
  title: { fr: 'Demander le renouvellement', en: 'Ask for the renewal' },
  lead: {
    fr: 'Une nouvelle candidature s’ouvre, remplie de ce que disait la dernière : réponses, chiffres, pièces. Relisez tout, puis déposez-la.',
    en: 'A new candidature opens, filled with what the last one said: answers, figures, pieces. Read it all again, then file it.',
  },
  edition: { fr: 'À quel appel répondez-vous ?', en: 'Which call are you answering?' },
  editionHint: {
    fr: 'Les appels ouverts aujourd’hui. Ce qu’un autre appel ne demande plus n’est pas repris.',
    en: 'The calls open today. What another call no longer asks for is not carried over.',
  },
  open: { fr: 'Ouvrir la candidature', en: 'Open the candidature' },
  closed: {
    fr: 'Le renouvellement se demande une fois le label confirmé.',
    en: 'Renewal is asked for once the label is confirmed.',
  },
  leadOnly: { fr: 'La personne qui dirige l’équipe le demande.', en: 'Whoever leads the team asks for it.' },
} as const;

export const renewalRefusals: Readonly<Record<string, Said>> = {
  NOT_RENEWABLE: {
    fr: 'Le renouvellement se demande une fois le label confirmé.',
    en: 'Renewal is asked for once the label is confirmed.',
  },
  EDITION_REQUIRED: { fr: 'Choisissez un appel ouvert.', en: 'Choose an open call.' },
  ALREADY_ASKED: {
    fr: 'Ce renouvellement est déjà demandé sur cet appel.',
    en: 'This renewal is already asked for on this call.',
  },
};
