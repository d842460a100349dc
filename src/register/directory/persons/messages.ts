import { counted } from '#kit/base/grammar.ts';

export const personWords = {
  person: { fr: 'Personne', en: 'Person' },
  title: { fr: 'Personnes', en: 'People' },
  lead: {
    fr: 'Vos contacts, vos abonnés, vos adhérents et les inscrits à vos événements. Seule l’équipe les voit.',
    en: 'Your contacts, your subscribers, your members and those who registered for your events. Only the team sees them.',
  },
  others: {
    fr: 'Adhérents et inscrits qui ne sont pas des contacts',
    en: 'Members and registrants who are not contacts',
  },
  count: {
    fr: (count: number) => counted(count, 'fr', 'personne'),
    en: (count: number) => counted(count, 'en', 'person', 'people'),
  },
  empty: { fr: 'Aucune personne pour l’instant', en: 'Nobody yet' },
  emptyHint: {
    fr: 'Vos contacts, vos abonnés, vos adhérents et les inscrits à vos événements apparaîtront ici.',
    en: 'Your contacts, subscribers, members and event registrants will appear here.',
  },
  import: { fr: 'Importer des personnes', en: 'Import people' },
  imported: { fr: 'La liste est importée.', en: 'The list has been imported.' },
  firstName: { fr: 'Prénom', en: 'First name' },
  other: { fr: 'Autre', en: 'Other' },
  tags: { fr: 'Étiquettes', en: 'Tags' },
  attended: { fr: 'Présences', en: 'Events attended' },
  recipient: { fr: 'Reçoit vos envois', en: 'Gets your mailings' },
  yes: { fr: 'Oui', en: 'Yes' },
  no: { fr: 'Non', en: 'No' },
  consent: { fr: 'Accord', en: 'Consent' },
  consentDay: { fr: 'Date de l’accord', en: 'Consent date' },
  consentText: { fr: 'Texte de l’accord', en: 'Consent wording' },
  lang: { fr: 'Langue', en: 'Language' },
  noConsent: {
    fr: 'Sans son accord, cette personne ne reçoit pas les envois faits depuis « Personnes ».',
    en: 'Without their consent, this person does not get the mailings sent from “People”.',
  },
  none: { fr: 'Aucune personne trouvée.', en: 'Nobody found.' },
  unnamed: { fr: 'Sans nom', en: 'No name' },
  name: { fr: 'Nom', en: 'Name' },
  email: { fr: 'Adresse électronique', en: 'E-mail address' },
  knownAs: { fr: 'Relation', en: 'Relationship' },
  contact: { fr: 'Contact', en: 'Contact' },
  member: { fr: 'Adhérent', en: 'Member' },
  registrant: { fr: 'Inscrit à un événement', en: 'Event registrant' },
  subscriber: { fr: 'Abonné', en: 'Subscriber' },
  organisation: { fr: 'Organisation', en: 'Organisation' },
  organisations: { fr: 'Organisations', en: 'Organisations' },
  jobTitle: { fr: 'Fonction', en: 'Job title' },
  phone: { fr: 'Téléphone', en: 'Phone' },
  events: { fr: 'Événements', en: 'Events' },
  duesOf: { fr: (year: number) => `Cotisation ${year}`, en: (year: number) => `${year} dues` },
  unknownAmount: { fr: 'montant non connu', en: 'amount not known' },
  partPaid: { fr: 'Payée en partie', en: 'Partly paid' },
  paid: { fr: 'Payée', en: 'Paid' },
  unpaid: { fr: 'Impayée', en: 'Unpaid' },
  free: { fr: 'Gratuite', en: 'Free' },
  lastMail: { fr: 'Dernier courriel', en: 'Latest e-mail' },
  noMail: { fr: 'Aucun', en: 'None' },
  write: { fr: 'Écrire un courriel', en: 'Write an e-mail' },
  history: { fr: 'Historique', en: 'History' },
  noHistory: {
    fr: 'Ses cotisations, ses événements et vos courriels apparaîtront ici.',
    en: 'Their dues, their events and your e-mails will appear here.',
  },
  sent: { fr: 'Envoyé', en: 'Sent' },
  waiting: { fr: 'Courriel en attente d’envoi', en: 'E-mail waiting to be sent' },
  failed: { fr: 'Non envoyé', en: 'Not sent' },
  mailings: { fr: 'Envois groupés', en: 'Mailings' },
  allowed: { fr: 'Aucun refus n’est enregistré.', en: 'No refusal is recorded.' },
  onlyRegistrant: {
    fr: 'Une inscription à un événement ne vaut pas accord pour vos autres envois.',
    en: 'Registering for an event is not consent to your other mailings.',
  },
  ownChoice: {
    fr: 'Seule cette personne peut se réabonner, par le lien au bas d’un courriel reçu.',
    en: 'Only this person can subscribe again, with the link at the end of an e-mail they received.',
  },
  all: {
    fr: (count: string) => `Voir les ${count} personnes`,
    en: (count: string) => `See all ${count} people`,
  },
} as const;

export const consentSourceNames = {
  form: { fr: 'Formulaire du site', en: 'Site’s form' },
  event: { fr: 'Inscription à un événement', en: 'Event registration' },
  support: { fr: 'Soutien à la candidature', en: 'Support for the application' },
  import: { fr: 'Fichier importé', en: 'Imported file' },
  team: { fr: 'Saisi par l’équipe', en: 'Entered by the team' },
} as const;

/** Why a mailing leaves somebody out. */
export const leftOutWords = {
  noConsent: { fr: 'n’a pas donné son accord', en: 'has not agreed' },
  formerMember: { fr: 'ancien adhérent, sans accord', en: 'former member, has not agreed' },
  archived: { fr: 'organisation archivée', en: 'archived organisation' },
} as const;

export const statusWords = {
  lead: {
    fr: 'Ces adresses ne reçoivent plus vos envois groupés, invitations et enquêtes. Les rappels de cotisation continuent. Un désabonnement ne peut être annulé que par la personne.',
    en: 'These addresses no longer get your mailings, invitations and surveys. Dues reminders continue. Only the person can undo an unsubscription.',
  },
  status: { fr: 'Que faut-il enregistrer ?', en: 'What should be recorded?' },
  objected: { fr: 'La personne refuse les envois groupés', en: 'The person refuses mailings' },
  dead: { fr: 'L’adresse n’existe plus', en: 'The address no longer exists' },
  allowed: { fr: 'Retirer un refus enregistré par erreur', en: 'Remove a refusal recorded by mistake' },
  since: { fr: 'Date de la demande', en: 'Date of the request' },
  sinceHint: { fr: 'Sans date, c’est aujourd’hui.', en: 'Without a date, today is used.' },
  importLead: {
    fr: 'Importez l’export de votre outil de newsletter, ou une simple liste d’adresses. Seuls les refus sont gardés : aucun contact n’est créé.',
    en: 'Import your newsletter tool’s export, or a plain list of addresses. Only refusals are kept: no contact is created.',
  },
  wholeFile: {
    fr: 'Aucune colonne ne dit qui refuse les envois. Que contient ce fichier ?',
    en: 'No column says who refuses mailings. What does this file hold?',
  },
  allObjected: {
    fr: 'Uniquement des personnes qui refusent les envois groupés',
    en: 'Only people who refuse mailings',
  },
  allDead: { fr: 'Uniquement des adresses invalides', en: 'Only invalid addresses' },
  known: { fr: 'Déjà enregistré', en: 'Already recorded' },
  noAddress: { fr: 'Aucune adresse lisible', en: 'No readable address' },
  imported: { fr: 'Les refus sont enregistrés.', en: 'The refusals are recorded.' },
  undo: { fr: 'Annuler cet import', en: 'Undo this import' },
} as const;

export const statusRefusals = {
  UNSUBSCRIBED: {
    fr: 'Cette personne s’est désabonnée : elle seule peut revenir sur ce choix.',
    en: 'This person has unsubscribed: only they can change that.',
  },
  ADDRESS_INVALID: {
    fr: 'Saisissez une adresse comme nom@exemple.fr.',
    en: 'Enter an address such as name@example.org.',
  },
  DAY_AHEAD: { fr: 'Cette date est dans le futur.', en: 'This date is in the future.' },
} as const;

export const statusApiWords = {
  title: { fr: 'Refus des envois groupés', en: 'Mail statuses' },
  description: {
    fr: 'Les adresses qui ne reçoivent pas les envois groupés, pour l’équipe du territoire. « email » est nul si l’adresse n’est pas celle d’un contact, d’un abonné, d’un adhérent ou d’un inscrit : seule son empreinte est gardée. Envoyer deux fois un refus ne change rien.',
    en: 'The addresses that get no mailings, for the territory’s team. “email” is null unless the address is that of a contact, a subscriber, a member or a registrant: only its hash is kept. Sending a refusal twice changes nothing.',
  },
  email: { fr: 'Cette adresse seulement.', en: 'Only this address.' },
  status: { fr: 'Cet état seulement.', en: 'Only this status.' },
  removal: {
    fr: 'Retire un refus enregistré par erreur. Un désabonnement ne peut pas être retiré.',
    en: 'Removes a refusal that was recorded by mistake. An unsubscription cannot be removed.',
  },
} as const;
