import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { AudienceGroup } from '#kit/lists/list.ts';
import type { DoubtfulLink } from './checks.rules.ts';
import type { Hold, ShownState } from './rules.ts';

export const historyWords = {
  title: { fr: 'Envois', en: 'Mailings' },
  all: { fr: 'Tous les envois', en: 'All mailings' },
  lead: {
    fr: 'Les courriels écrits à une sélection, depuis toutes vos listes. Totem ne suit ni les ouvertures ni les clics, mais votre service d’envoi peut le faire.',
    en: 'The emails written to a selection, from all your lists. Totem tracks neither opens nor clicks, though your mail provider may.',
  },
  count: {
    fr: (count: number) => counted(count, 'fr', 'envoi'),
    en: (count: number) => counted(count, 'en', 'mailing'),
  },
  empty: { fr: 'Aucun envoi pour l’instant', en: 'No mailings yet' },
  emptyHint: {
    fr: 'Cochez des lignes dans une liste, puis choisissez « Écrire à la sélection ».',
    en: 'Tick rows in a list, then choose “Email selection”.',
  },
  write: { fr: 'Écrire un courriel', en: 'Write an email' },
  subject: { fr: 'Objet', en: 'Subject' },
  erased: { fr: 'Objet effacé', en: 'Subject erased' },
  state: { fr: 'État', en: 'Status' },
  date: { fr: 'Date', en: 'Date' },
  list: { fr: 'Liste', en: 'List' },
  author: { fr: 'Auteur', en: 'Author' },
  saved: { fr: 'Enregistré le', en: 'Saved on' },
  sendAt: { fr: 'Départ', en: 'Sending time' },
  skippedGroups: { fr: 'Groupes écartés', en: 'Groups left out' },
  sent: { fr: 'Envoyés', en: 'Sent' },
  waiting: { fr: 'En attente', en: 'Waiting' },
  failed: { fr: 'En échec', en: 'Failed' },
  dropped: { fr: 'Annulés', en: 'Cancelled' },
  unsubscribed: { fr: 'Désabonnés', en: 'Unsubscribed' },
  unknown: { fr: 'non connu', en: 'not known' },
  results: { fr: 'Résultats', en: 'Results' },
  resultsNote: {
    fr: 'Un courriel est envoyé quand le serveur de courriel l’a accepté. Il est annulé si l’envoi est abandonné, si la personne refuse ou quitte la liste entre-temps, ou s’il n’a plus lieu d’être.',
    en: 'An email is sent once the mail server has accepted it. It is cancelled if the mailing is abandoned, if the person refuses or leaves the list in the meantime, or if it no longer applies.',
  },
  progress: { fr: 'Avancement', en: 'Progress' },
  otherVersion: { fr: 'Version dans l’autre langue', en: 'Version in the other language' },
  details: { fr: 'Détails', en: 'Details' },
  message: { fr: 'Message', en: 'Message' },
  noText: { fr: 'Le texte de cet envoi n’est pas conservé.', en: 'The text of this mailing is not kept.' },
  readWhenSent: {
    fr: 'Les destinataires sont lus au départ : un refus reçu d’ici là est respecté.',
    en: 'The recipients are read when it leaves, so a refusal received by then is respected.',
  },
  failures: { fr: 'Adresses en échec', en: 'Failed addresses' },
  recipients: { fr: 'Destinataires', en: 'Recipients' },
  outcome: { fr: 'Résultat', en: 'Result' },
  wasSent: { fr: 'Envoyé.', en: 'Sent.' },
  cutShort: {
    fr: 'Des courriels de cet envoi ne sont pas partis',
    en: 'Some emails of this mailing did not leave',
  },
  sendRest: { fr: 'Envoyer aux destinataires restants', en: 'Send to the remaining recipients' },
  reuse: { fr: 'Réutiliser le texte', en: 'Reuse the text' },
  lostLines: { fr: 'Ce texte est incomplet', en: 'This text is incomplete' },
  correct: { fr: 'Corriger une adresse', en: 'Correct an address' },
  edit: { fr: 'Reprendre le brouillon', en: 'Continue the draft' },
  change: { fr: 'Modifier l’envoi', en: 'Edit the mailing' },
  review: { fr: 'Relire et envoyer', en: 'Review and send' },
  pause: { fr: 'Suspendre l’envoi', en: 'Pause sending' },
  resume: { fr: 'Reprendre l’envoi', en: 'Resume sending' },
  stop: { fr: 'Abandonner l’envoi', en: 'Abandon the mailing' },
  stopLead: {
    fr: 'Les courriels en attente ne partiront jamais. Ceux qui sont partis ne peuvent pas être rappelés.',
    en: 'The waiting emails will never be sent. Those that have left cannot be recalled.',
  },
  unschedule: { fr: 'Annuler la programmation', en: 'Cancel the schedule' },
  delete: { fr: 'Supprimer le brouillon', en: 'Delete the draft' },
  deleteLead: {
    fr: 'Il sera supprimé pour toute l’équipe, et ne partira pas.',
    en: 'It will be deleted for the whole team, and will not be sent.',
  },
  heldTitle: {
    fr: 'Cet envoi programmé attend votre confirmation',
    en: 'This scheduled mailing needs your confirmation',
  },
  heldTask: {
    fr: (subject: string) => `Envoi à confirmer\u00a0: ${subject}`,
    en: (subject: string) => `Mailing to confirm: ${subject}`,
  },
} as const;

export const stepRefusals = {
  STATE_CHANGED: {
    fr: 'Cet envoi a changé depuis l’ouverture de la page. Vérifiez son état.',
    en: 'This mailing has changed since you opened the page. Check its status.',
  },
} as const;

export const stateNames: Readonly<Record<ShownState, Said>> = {
  draft: { fr: 'Brouillon', en: 'Draft' },
  scheduled: { fr: 'Programmé', en: 'Scheduled' },
  held: { fr: 'À confirmer', en: 'To confirm' },
  sending: { fr: 'En cours', en: 'Sending' },
  paused: { fr: 'Suspendu', en: 'Paused' },
  stopped: { fr: 'Abandonné', en: 'Abandoned' },
  interrupted: { fr: 'Interrompu', en: 'Cut short' },
  sent: { fr: 'Envoyé', en: 'Sent' },
  failed: { fr: 'En échec', en: 'Failed' },
};

export const holdWords: Readonly<Record<Hold, Said>> = {
  late: {
    fr: 'Le site était arrêté à l’heure prévue, qui est passée de plus de deux heures.',
    en: 'The site was down at the scheduled time, which is more than two hours past.',
  },
  restored: {
    fr: 'Ce site a été restauré, copié ou déplacé. Vérifiez que le site d’origine ne l’a pas déjà envoyé.',
    en: 'This site was restored, copied or moved. Check that the original site has not sent it already.',
  },
  author: {
    fr: 'Son auteur n’a plus le rôle qui permet de l’envoyer.',
    en: 'Its author no longer has the role needed to send it.',
  },
  links: {
    fr: 'Une page qu’il cite n’est pas publiée, ou a changé.',
    en: 'A page that it links to is not published, or has changed.',
  },
  recipients: {
    fr: 'Sa liste a changé : il n’a plus de destinataire, une ligne cochée a été fusionnée ou supprimée, une valeur manque, ou un courriel de même objet est parti.',
    en: 'Its list has changed: it has no recipient left, a ticked row was merged or deleted, a value is missing, or an email with the same subject has gone out.',
  },
  erasure: {
    fr: 'Il citait une personne dont les données ont été effacées. Ces passages ont été retirés.',
    en: 'It named a person whose data was erased. Those passages were removed.',
  },
};

export const groupNames: Readonly<Record<AudienceGroup, Said>> = {
  subscribers: { fr: 'Abonnés', en: 'Subscribers' },
  members: { fr: 'Adhérents', en: 'Members' },
  contacts: { fr: 'Contacts des organisations publiées', en: 'Contacts of published organisations' },
  prospects: {
    fr: 'Contacts des prospects et organisations non publiées',
    en: 'Contacts of prospects and unpublished organisations',
  },
};

export const linkWords: Readonly<Record<DoubtfulLink['kind'], Said>> = {
  unpublished: {
    fr: 'Non publié : ce lien mène à « Page introuvable »',
    en: 'Not published: this link leads to “Page not found”',
  },
  cancelled: { fr: 'Événement annulé', en: 'Cancelled event' },
  past: { fr: 'Événement déjà commencé ou passé', en: 'Event that has started or is over' },
  membersOnly: { fr: 'Événement réservé aux adhérents', en: 'Event for members only' },
};

export const writingWords = {
  groups: { fr: 'Groupes destinataires', en: 'Groups to write to' },
  groupsHint: {
    fr: 'Les contacts d’une organisation adhérente comptent seulement parmi les adhérents. Une personne qui est dans plusieurs groupes reçoit un seul courriel.',
    en: 'Contacts of a member organisation count only as members. Somebody who is in several groups gets one email.',
  },
  groupSkipped: { fr: 'groupe non choisi', en: 'group not chosen' },
  when: { fr: 'Départ', en: 'When to send' },
  now: { fr: 'Tout de suite', en: 'Now' },
  later: { fr: 'Plus tard', en: 'Later' },
  day: { fr: 'Jour du départ', en: 'Day of sending' },
  hour: { fr: 'Heure du départ', en: 'Time of sending' },
  schedule: { fr: 'Programmer l’envoi', en: 'Schedule the mailing' },
  drafts: {
    fr: 'Reprendre un brouillon avec ces destinataires',
    en: 'Continue a draft with these recipients',
  },
  chooseAgain: { fr: 'Choisir les destinataires dans la liste', en: 'Choose the recipients in the list' },
  putOff: {
    fr: 'Le serveur de courriel n’a pas accepté le dernier message. Totem réessaiera, mais la durée de l’envoi n’est pas connue.',
    en: 'The mail server did not take the last message. Totem will try again, but cannot tell how long sending will take.',
  },
  saveDraft: { fr: 'Enregistrer le brouillon', en: 'Save the draft' },
  isScheduled: {
    fr: (when: string) =>
      `Cet envoi est programmé pour le ${when}. Ce formulaire le remplace\u00a0; l’enregistrer comme brouillon annule sa programmation.`,
    en: (when: string) =>
      `This mailing is scheduled for ${when}. This form replaces it; saving it as a draft cancels its schedule.`,
  },
  theirVersion: {
    fr: (name: string, when: string) => `Version enregistrée par ${name} le ${when}`,
    en: (name: string, when: string) => `Version saved by ${name} on ${when}`,
  },
  links: { fr: 'Liens à vérifier avant l’envoi', en: 'Links to check before sending' },
  total: {
    fr: (reached: number, missed: number) =>
      `${counted(reached, 'fr', 'destinataire')} et ${counted(missed, 'fr', 'écarté')}, sur ${(reached + missed).toLocaleString('fr')}.`,
    en: (reached: number, missed: number) =>
      `${counted(reached, 'en', 'recipient')} and ${missed.toLocaleString('en')} left out, of ${(reached + missed).toLocaleString('en')}.`,
  },
  quick: {
    fr: 'L’envoi devrait prendre moins de cinq minutes.',
    en: 'Sending should take less than five minutes.',
  },
  takes: {
    fr: (time: string) => `L’envoi devrait prendre au moins ${time}.`,
    en: (time: string) => `Sending should take at least ${time}.`,
  },
  perHour: {
    fr: (count: string) => `${count} courriels par heure`,
    en: (count: string) => `${count} emails an hour`,
  },
  perDay: {
    fr: (count: string) => `${count} courriels par jour`,
    en: (count: string) => `${count} emails a day`,
  },
  limits: {
    fr: (limits: string) => `Limite du serveur de courriel\u00a0: ${limits}.`,
    en: (limits: string) => `The mail server’s limit: ${limits}.`,
  },
  noLimit: {
    fr: 'L’hébergeur n’a pas indiqué de limite d’envoi. Si le serveur de courriel en a une, ce sera plus long.',
    en: 'The host has given no sending limit. If the mail server has one, it will take longer.',
  },
} as const;
