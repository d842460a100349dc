import { counted, de } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { OriginId, Verdict } from './decision.rules.ts';

export const originNames: Readonly<Record<OriginId, Said>> = {
  corrections: { fr: 'Correction', en: 'Correction' },
  chiffres: { fr: 'Chiffre proposé', en: 'Proposed figure' },
  personnes: { fr: 'Personne à confirmer', en: 'Person to confirm' },
  acces: { fr: 'Accès d’une entreprise', en: 'Company access' },
  ajouts: { fr: 'Demande d’ajout', en: 'Request to be listed' },
  'mises-en-relation': { fr: 'Mise en relation', en: 'Introduction' },
  enquetes: { fr: 'Réponse à l’enquête', en: 'Survey answer' },
  logos: { fr: 'Logo', en: 'Logo' },
  liens: { fr: 'Lien', en: 'Link' },
  doublons: { fr: 'Doublon', en: 'Duplicate' },
  sirene: { fr: 'Mise à jour Sirene', en: 'Sirene update' },
  'donnees-ouvertes': { fr: 'Données ouvertes', en: 'Open data' },
};

export const membershipTaskWords = {
  one: {
    fr: (name: string) => `Examiner l’adhésion ${de(name)}`,
    en: (name: string) => `Review the membership request of ${name}`,
  },
  others: {
    fr: (count: number) => `Examiner les autres demandes d’adhésion (${count})`,
    en: (count: number) => `Review the other membership requests (${count})`,
  },
} as const;

export const originTasks: Readonly<Record<OriginId, Said>> = {
  corrections: { fr: 'Répondre aux corrections demandées', en: 'Reply to correction requests' },
  chiffres: { fr: 'Examiner les levées et les chiffres proposés', en: 'Review proposed rounds and figures' },
  personnes: { fr: 'Personnes à confirmer', en: 'People to confirm' },
  acces: { fr: 'Examiner les demandes d’accès des entreprises', en: 'Review companies’ requests for access' },
  ajouts: { fr: 'Examiner les demandes d’ajout à l’annuaire', en: 'Review requests to be listed' },
  'mises-en-relation': {
    fr: 'Répondre aux demandes de mise en relation',
    en: 'Reply to introduction requests',
  },
  enquetes: { fr: 'Examiner les réponses à l’enquête', en: 'Review survey answers' },
  logos: { fr: 'Examiner les logos proposés', en: 'Review proposed logos' },
  liens: { fr: 'Examiner les liens proposés', en: 'Review proposed links' },
  doublons: { fr: 'Vérifier les doublons possibles', en: 'Check possible duplicates' },
  sirene: {
    fr: 'Examiner les changements du répertoire Sirene',
    en: 'Review changes in the Sirene register',
  },
  'donnees-ouvertes': {
    fr: 'Examiner les propositions des données ouvertes',
    en: 'Review proposals from open data',
  },
};

export const verdictNames: Readonly<Record<Verdict | 'undone', Said>> = {
  accepted: { fr: 'Accepté', en: 'Accepted' },
  amended: { fr: 'Modifié et accepté', en: 'Amended and accepted' },
  refused: { fr: 'Refusé', en: 'Refused' },
  undone: { fr: 'Décision annulée', en: 'Decision undone' },
};

export const inboxWords = {
  title: { fr: 'À traiter', en: 'Inbox' },
  waiting: { fr: 'En attente', en: 'Waiting' },
  aside: { fr: 'Mis de côté', en: 'Set aside' },
  handled: { fr: 'Traités', en: 'Handled' },
  count: {
    fr: (count: number) => counted(count, 'fr', 'élément'),
    en: (count: number) => counted(count, 'en', 'item'),
  },
  organisation: { fr: 'Organisation', en: 'Organisation' },
  origin: { fr: 'Origine', en: 'Origin' },
  subject: { fr: 'Objet', en: 'Subject' },
  from: { fr: 'Proposé par', en: 'Proposed by' },
  day: { fr: 'Date', en: 'Date' },
  kind: { fr: 'Type de proposition', en: 'Type of proposal' },
  number: { fr: 'Nombre', en: 'Number' },
  notMailed: {
    fr: 'Aucun courriel n’est parti.',
    en: 'No email was sent.',
  },
  masked: {
    fr: 'Les noms retirés pour diffusion partielle ne reviennent pas si vous annulez.',
    en: 'The names removed because they are now confidential do not come back if you undo.',
  },
  source: { fr: 'Source', en: 'Source' },
  decision: { fr: 'Décision', en: 'Decision' },
  decidedBy: { fr: 'Par', en: 'By' },
  empty: { fr: 'Rien à traiter', en: 'Nothing to review' },
  emptyHint: {
    fr: 'Les corrections, demandes d’ajout, réponses aux enquêtes, logos, doublons et propositions des données ouvertes arrivent ici.',
    en: 'Corrections, requests to be listed, survey answers, logos, duplicates and proposals from open data arrive here.',
  },
  emptyAside: { fr: 'Rien n’est mis de côté', en: 'Nothing is set aside' },
  emptyAsideHint: {
    fr: 'Les doublons et les propositions des données ouvertes que vous refusez restent ici. Vous pouvez encore les accepter.',
    en: 'The duplicates and the proposals from open data that you refuse stay here. You can still accept them.',
  },
  emptyHandled: { fr: 'Aucune décision récente', en: 'No recent decisions' },
  emptyHandledHint: {
    fr: (days: number) =>
      `Vos décisions restent ici ${days} jours, pendant lesquels vous pouvez les annuler.`,
    en: (days: number) => `Your decisions stay here for ${days} days, during which you can undo them.`,
  },
  comparison: { fr: 'Ce qui changerait', en: 'What would change' },
  field: { fr: 'Information', en: 'Field' },
  held: { fr: 'Actuellement', en: 'Now' },
  proposed: { fr: 'Proposition', en: 'Proposed' },
  blank: { fr: 'vide', en: 'empty' },
  accept: { fr: 'Accepter', en: 'Accept' },
  amend: { fr: 'Modifier', en: 'Amend' },
  acceptAmended: { fr: 'Accepter avec ces modifications', en: 'Accept with these changes' },
  refuse: { fr: 'Refuser', en: 'Refuse' },
  undo: { fr: 'Annuler', en: 'Undo' },
  undoSelection: { fr: 'Annuler les décisions', en: 'Undo the decisions' },
  decide: { fr: 'Accepter ou refuser', en: 'Accept or refuse' },
  addReason: { fr: 'Ajouter un motif', en: 'Add a reason' },
  reason: { fr: 'Motif', en: 'Reason' },
  reasonMailed: { fr: 'Il est envoyé au demandeur.', en: 'It is sent to the requester.' },
  reasonMailedForSome: {
    fr: 'Il est envoyé aux auteurs des corrections refusées, des demandes d’ajout et des mises en relation.',
    en: 'It is sent to the authors of refused corrections, requests to be listed and introductions.',
  },
  reasonPrivate: { fr: 'Seule l’équipe le voit.', en: 'Only the team sees it.' },
  noReason: { fr: 'aucun motif précisé', en: 'no reason given' },
  noMail: {
    fr: 'Notez l’adresse du demandeur et prévenez-le vous-même.',
    en: 'Note the requester’s address and tell them yourself.',
  },
  mailCorrected: {
    fr: 'Si un courriel était parti, un rectificatif le suit, sauf si l’adresse a été effacée.',
    en: 'If an email had left, a correction follows it, unless the address has been erased.',
  },
  done: {
    fr: (verdict: string, what: string) => `${verdict} : ${what}.`,
    en: (verdict: string, what: string) => `${verdict}: ${what}.`,
  },
  nowOpen: {
    fr: (name: string, origin: string) => `Élément ouvert : ${name} (${origin}).`,
    en: (name: string, origin: string) => `Now open: ${name} (${origin}).`,
  },
  kept: {
    fr: (names: string) => `Modifié depuis, donc laissé tel quel : ${names}.`,
    en: (names: string) => `Changed since, so left as it is: ${names}.`,
  },
  notShown: {
    fr: (names: string) =>
      `Une autre source reste affichée pour : ${names}. Pour la remplacer, annulez, puis choisissez « Modifier ».`,
    en: (names: string) =>
      `Another source is still shown for: ${names}. To replace it, undo, then choose “Amend”.`,
  },
  notForwarded: {
    fr: (names: string) => `Non transmis, et toujours à traiter : ${names}.`,
    en: (names: string) => `Not forwarded, and still waiting: ${names}.`,
  },
  left: {
    fr: (count: number, names: string) =>
      `${counted(count, 'fr', 'élément non traité', 'éléments non traités')}, à ouvrir un par un : ${names}.`,
    en: (count: number, names: string) =>
      `${counted(count, 'en', 'item')} not handled, to open one by one: ${names}.`,
  },
  notUndone: {
    fr: (count: number) =>
      `Décisions qui n’ont pas pu être annulées : ${count}. Annulez-les une par une pour savoir pourquoi.`,
    en: (count: number) => `Decisions that could not be undone: ${count}. Undo them one by one to see why.`,
  },
  handledBy: {
    fr: (who: string, verdict: string) =>
      `${who} a déjà traité cet élément (${verdict}). Votre décision n’a pas été enregistrée.`,
    en: (who: string, verdict: string) =>
      `${who} has already handled this item (${verdict}). Your decision was not saved.`,
  },
  keys: { fr: 'Raccourcis clavier', en: 'Keyboard shortcuts' },
  next: { fr: 'Suivant', en: 'Next' },
  previous: { fr: 'Précédent', en: 'Previous' },
  keep: { fr: 'Organisation à garder', en: 'Organisation to keep' },
  mergeEffect: {
    fr: (kept: string, other: string) =>
      `Accepter fusionne « ${other} » avec « ${kept} », dont le nom est gardé. Refuser les garde distinctes.`,
    en: (kept: string, other: string) =>
      `Accepting merges “${other}” into “${kept}”, whose name is kept. Refusing keeps them apart.`,
  },
  mergeQuestion: {
    fr: (kept: string, other: string) => `Fusionner « ${kept} » et « ${other} » ?`,
    en: (kept: string, other: string) => `Merge “${kept}” and “${other}”?`,
  },
  mergeResult: {
    fr: (kept: string) => `Il restera une seule organisation, sous le nom « ${kept} ».`,
    en: (kept: string) => `One organisation will remain, under the name “${kept}”.`,
  },
  merge: { fr: 'Fusionner', en: 'Merge' },
  answerQuestion: {
    fr: (a: string, b: string) => `Enregistrer cette réponse pour « ${a} » et « ${b} » ?`,
    en: (a: string, b: string) => `Save this answer for “${a}” and “${b}”?`,
  },
  saveAnswer: { fr: 'Enregistrer la réponse', en: 'Save the answer' },
  goBack: { fr: 'Revenir', en: 'Go back' },
  compare: { fr: 'Comparer en détail', en: 'Compare in detail' },
  duplicateSearch: { fr: 'Recherche de doublons', en: 'Duplicate search' },
  take: { fr: 'Modifications à accepter', en: 'Changes to accept' },
  notListed: { fr: 'Absente de l’annuaire', en: 'Not in the directory' },
  personalLink: { fr: 'Lien personnel', en: 'Personal link' },
  companyAccount: { fr: 'L’entreprise', en: 'The company' },
  allLinks: { fr: 'Tous les liens personnels', en: 'All personal links' },
  newLogo: { fr: 'Nouveau logo', en: 'New logo' },
  newOrganisation: { fr: 'Nouvelle organisation', en: 'New organisation' },
} as const;

export const inboxRefusals = {
  NO_LONGER_WAITING: {
    fr: 'Cet élément n’est plus à traiter. Votre décision n’a pas été enregistrée.',
    en: 'This item is no longer waiting. Your decision was not saved.',
  },
  ITEM_CHANGED: {
    fr: 'La proposition a changé depuis l’ouverture de la page. Relisez-la, puis décidez de nouveau.',
    en: 'The proposal has changed since you opened the page. Read it again, then decide.',
  },
  SELECTION_CHANGED: {
    fr: 'La sélection a changé depuis l’ouverture de la page. Vérifiez-la, puis décidez de nouveau.',
    en: 'The selection has changed since you opened the page. Check it, then decide again.',
  },
  NOTHING_TO_UNDO: {
    fr: 'Cette décision ne peut plus être annulée.',
    en: 'This decision can no longer be undone.',
  },
  NOTHING_TAKEN: {
    fr: 'Cochez au moins une modification, ou refusez la demande.',
    en: 'Tick at least one change, or refuse the request.',
  },
} as const;
