import { counted } from '#kit/base/grammar.ts';
import { addressIn, type Said } from '#kit/base/i18n.ts';
import { type TranslatedMail, translatedMail } from '#kit/base/mail-text.ts';
import type { Failure } from './delivery.rules.ts';
import { type EndpointState, endpointsPerMandateMax, logDays, type Resource } from './rules.ts';

export const webhookWords = {
  title: { fr: 'Webhooks', en: 'Webhooks' },
  about: {
    fr: 'Prévenez un autre logiciel quand vos données changent.',
    en: 'Notify another program when your data changes.',
  },
  lead: {
    fr: 'Un webhook prévient un autre logiciel quand vos données changent. Il envoie seulement des identifiants : le logiciel lit ensuite les données par l’API.',
    en: 'A webhook notifies another program when your data changes. It sends identifiers only: the program then reads the data through the API.',
  },
  none: {
    fr: 'Vous n’avez aucun webhook. Pour en ajouter un, munissez-vous de l’adresse fournie par le logiciel destinataire.',
    en: 'You have no webhooks. To add one, you need the URL provided by the receiving software.',
  },
  add: { fr: 'Ajouter un webhook', en: 'Add a webhook' },
  addButton: { fr: 'Ajouter', en: 'Add' },
  webhook: { fr: 'Webhook', en: 'Webhook' },
  url: { fr: 'Adresse de destination', en: 'Destination address' },
  urlHint: {
    fr: 'Par exemple https://exemple.org/totem',
    en: 'For example https://example.org/totem',
  },
  resources: { fr: 'Données suivies', en: 'Data to monitor' },
  role: { fr: 'Rôle', en: 'Role' },
  roleHint: {
    fr: 'Le webhook a les droits de ce rôle et s’arrête à la fin de ce rôle.',
    en: 'The webhook has this role’s permissions and stops when the role ends.',
  },
  state: { fr: 'État', en: 'Status' },
  failing: { fr: 'En échec', en: 'Failing' },
  failingSince: {
    fr: (since: string) =>
      `Les envois échouent depuis le ${since}. La cause est indiquée dans la liste des envois.`,
    en: (since: string) =>
      `Deliveries have been failing since ${since}. The list of deliveries shows the cause.`,
  },
  edit: { fr: 'Modifier', en: 'Edit' },
  editTitle: { fr: 'Modifier le webhook', en: 'Edit the webhook' },
  editHint: {
    fr: 'Si vous décochez un type de données, les envois correspondants sont supprimés de la liste.',
    en: 'If you untick a type of data, its deliveries are deleted from the list.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  pause: { fr: 'Mettre en pause', en: 'Pause' },
  resume: { fr: 'Réactiver', en: 'Resume' },
  test: { fr: 'Envoyer un test', en: 'Send a test' },
  delete: { fr: 'Supprimer', en: 'Delete' },
  deleteTitle: { fr: 'Supprimer le webhook', en: 'Delete the webhook' },
  deleteLead: {
    fr: 'Le secret de signature et les envois de ce webhook seront supprimés, y compris les envois en attente. Cette action est définitive.',
    en: 'Its secret and its deliveries will be deleted, including those still waiting. This cannot be undone.',
  },
  replaceSecret: { fr: 'Remplacer le secret', en: 'Replace the secret' },
  replaceLead: {
    fr: 'Pendant 24 heures, les envois seront signés avec l’ancien et le nouveau secret. Mettez à jour le logiciel destinataire dans ce délai.',
    en: 'For 24 hours, deliveries will be signed with both the old and the new secret. Update the receiving program within that time.',
  },
  secret: { fr: 'Secret de signature', en: 'Signing secret' },
  secretNotice: {
    fr: 'Copiez ce secret maintenant : il ne sera plus affiché.',
    en: 'Copy this secret now: it will not be shown again.',
  },
  secretHint: {
    fr: 'Collez-le dans le logiciel destinataire. Il sert à vérifier que les envois viennent de Totem (format Standard Webhooks).',
    en: 'Paste it into the receiving program, which uses it to check that deliveries come from Totem (Standard Webhooks format).',
  },
  proceed: { fr: 'Continuer', en: 'Continue' },
  demo: {
    fr: 'Cette démonstration est publique : elle n’envoie pas de webhooks.',
    en: 'This is a public demo: it does not send webhooks.',
  },
  task: {
    fr: (host: string) => `Vérifier le webhook vers ${host}`,
    en: (host: string) => `Check the webhook to ${host}`,
  },
  deliveries: { fr: 'Envois', en: 'Deliveries' },
  seeDeliveries: { fr: 'Voir les envois', en: 'View deliveries' },
  deliveriesTitle: { fr: 'Envois des webhooks', en: 'Webhook deliveries' },
  deliveriesLead: {
    fr: `Un envoi qui échoue est retenté pendant trois jours. Les envois sont conservés ${logDays} jours.`,
    en: `A failed delivery is retried for three days. Deliveries are kept for ${logDays} days.`,
  },
  deliveryCount: {
    fr: (count: number) => counted(count, 'fr', 'envoi'),
    en: (count: number) => counted(count, 'en', 'delivery', 'deliveries'),
  },
  noDeliveries: { fr: 'Aucun envoi', en: 'No deliveries' },
  noDeliveriesHint: {
    fr: 'Un envoi apparaît ici quelques secondes après un test ou une modification des données suivies.',
    en: 'A delivery appears here a few seconds after a test, or after a change to the monitored data.',
  },
  event: { fr: 'Événement', en: 'Event' },
  date: { fr: 'Date', en: 'Date' },
  deliveryId: { fr: 'Identifiant de l’envoi', en: 'Delivery ID' },
  recordId: { fr: 'Identifiant de la donnée', en: 'Record ID' },
  attempts: { fr: 'Tentatives', en: 'Attempts' },
  lastAttempt: { fr: 'Dernière tentative', en: 'Last attempt' },
  nextAttempt: {
    fr: (at: string) => `Prochaine tentative le ${at}`,
    en: (at: string) => `Next attempt on ${at}`,
  },
  answer: { fr: 'Réponse', en: 'Response' },
  redirect: { fr: 'redirection non suivie', en: 'redirect not followed' },
  actions: { fr: 'Actions', en: 'Actions' },
  replay: { fr: 'Renvoyer', en: 'Resend' },
  replayTitle: { fr: 'Renvoyer la sélection', en: 'Resend the selection' },
  replayLead: {
    fr: 'Chaque envoi garde son identifiant : le destinataire peut ignorer ceux qu’il a déjà traités.',
    en: 'Each delivery keeps its ID, so the receiver can ignore those that it has already handled.',
  },
  replayed: {
    fr: (count: number) => `${counted(count, 'fr', 'envoi remis', 'envois remis')} en attente.`,
    en: (count: number) => `${counted(count, 'en', 'delivery', 'deliveries')} queued again.`,
  },
} as const;

/** What a page says after an action, by the value of `?fait=`. */
export const doneWords: Readonly<Record<string, Said>> = {
  modification: { fr: 'Le webhook est enregistré.', en: 'The webhook has been saved.' },
  reactivation: { fr: 'Le webhook est réactivé.', en: 'The webhook is active again.' },
  suppression: { fr: 'Le webhook est supprimé.', en: 'The webhook has been deleted.' },
  test: {
    fr: 'Le test va être envoyé. Actualisez la page dans quelques secondes pour voir la réponse.',
    en: 'The test is about to be sent. Reload the page in a few seconds to see the response.',
  },
};

export const resourceNames: Readonly<Record<Resource, Said>> = {
  actor: { fr: 'Organisations', en: 'Organisations' },
  fact: { fr: 'Levées de fonds et chiffres', en: 'Funding and figures' },
  contact: { fr: 'Contacts', en: 'Contacts' },
  mail_status: { fr: 'Refus des envois groupés', en: 'Mail statuses' },
  membership: { fr: 'Adhésions', en: 'Memberships' },
  event: { fr: 'Événements', en: 'Events' },
  registration: { fr: 'Inscriptions aux événements', en: 'Event registrations' },
  cohort: { fr: 'Palmarès de champions', en: 'Cohorts of champions' },
  note: { fr: 'Notes et relances', en: 'Notes and follow-ups' },
  need: { fr: 'Besoins', en: 'Needs' },
  introduction: { fr: 'Mises en relation', en: 'Introductions' },
  survey_answer: { fr: 'Réponses aux enquêtes', en: 'Survey answers' },
  post: { fr: 'Actualités', en: 'News' },
  place_call: { fr: 'Appels pour une place ou un prix', en: 'Calls for a place or a prize' },
  place_application: {
    fr: 'Candidatures à une place ou à un prix',
    en: 'Applications for a place or a prize',
  },
  call: { fr: 'Appels', en: 'Calls' },
  application: { fr: 'Candidatures et demandes de financement', en: 'Applications' },
  award: { fr: 'Aides attribuées', en: 'Awards' },
  deliberation: { fr: 'Délibérations', en: 'Resolutions' },
};

export const endpointStates: Readonly<Record<EndpointState, Said>> = {
  active: { fr: 'Actif', en: 'Active' },
  paused: { fr: 'En pause', en: 'Paused' },
  gone: { fr: 'Désactivé', en: 'Disabled' },
  restored: { fr: 'À réactiver', en: 'Paused after a restore' },
};

export const stoppedWords: Readonly<Record<Exclude<EndpointState, 'active'>, Said>> = {
  paused: {
    fr: 'Ce webhook est en pause. Les envois en attente partiront quand vous le réactiverez.',
    en: 'This webhook is paused. Pending deliveries will be sent when you resume it.',
  },
  gone: {
    fr: 'Le destinataire a répondu que cette adresse n’existe plus (code 410). Corrigez l’adresse, puis réactivez le webhook.',
    en: 'The receiving program reported that this address no longer exists (status 410). Correct the address, then resume the webhook.',
  },
  restored: {
    fr: 'Ce site a été restauré depuis une sauvegarde. Réactivez le webhook, sauf si ce site est une copie de test.',
    en: 'This site was restored from a backup. Resume the webhook, unless this site is a test copy.',
  },
};

export const deliveryStates = {
  waiting: { fr: 'En attente', en: 'Waiting' },
  retrying: { fr: 'En échec', en: 'Failed, will retry' },
  sent: { fr: 'Reçu', en: 'Delivered' },
  given_up: { fr: 'Abandonné', en: 'Abandoned' },
} as const;

export const failureWords: Readonly<Record<Failure, Said>> = {
  address: {
    fr: 'Adresse privée, non autorisée par l’administrateur du serveur',
    en: 'Private address, not allowed by the server administrator',
  },
  dns: { fr: 'Nom de domaine introuvable', en: 'Domain name not found' },
  connection: { fr: 'Connexion impossible ou interrompue', en: 'Connection failed or was interrupted' },
  certificate: { fr: 'Certificat HTTPS non valide', en: 'Invalid HTTPS certificate' },
  certificate_untrusted: {
    fr: 'Certificat HTTPS non reconnu : il est autosigné, vient d’une autorité inconnue, ou un certificat intermédiaire manque',
    en: 'HTTPS certificate not trusted: it is self-signed, comes from an unknown authority, or an intermediate certificate is missing',
  },
  certificate_name: {
    fr: 'Certificat HTTPS délivré pour un autre nom de domaine',
    en: 'HTTPS certificate issued for another domain name',
  },
  certificate_dates: {
    fr: 'Certificat HTTPS expiré ou pas encore valide',
    en: 'HTTPS certificate expired or not yet valid',
  },
  tls: {
    fr: 'Connexion sécurisée impossible. Vérifiez que le destinataire accepte HTTPS sur ce port.',
    en: 'Secure connection failed. Check that the receiver accepts HTTPS on this port.',
  },
  timeout: { fr: 'Pas de réponse dans le délai', en: 'Request timed out' },
  secret: {
    fr: 'La clé du serveur est absente ou a changé. Remplacez le secret.',
    en: 'The server’s key is missing or has changed. Replace the secret.',
  },
};

export const webhookRefusals = {
  URL_INVALID: {
    fr: 'Saisissez une adresse complète, qui commence par https:// ou http://.',
    en: 'Enter a full address that starts with https:// or http://.',
  },
  URL_CREDENTIALS: {
    fr: 'Retirez l’identifiant et le mot de passe de l’adresse. Le destinataire reconnaît Totem grâce à la signature.',
    en: 'Remove the user name and password from the address. The receiver recognises Totem by the signature.',
  },
  URL_NOT_ALLOWED: {
    fr: 'Saisissez une adresse avec un nom de domaine public. Une adresse IP ou locale doit être autorisée par l’administrateur du serveur (TOTEM_WEBHOOK_ALLOW).',
    en: 'Enter an address with a public domain name. An IP address or a local address must be allowed by the server administrator (TOTEM_WEBHOOK_ALLOW).',
  },
  URL_TAKEN: {
    fr: 'Vous avez déjà un webhook vers cette adresse.',
    en: 'You already have a webhook to this address.',
  },
  NO_RESOURCE: { fr: 'Cochez au moins une case.', en: 'Tick at least one box.' },
  RESOURCE_NOT_OFFERED: {
    fr: 'Ce rôle n’a pas accès à toutes les données cochées. Décochez certaines cases, ou choisissez un autre rôle.',
    en: 'This role does not have access to all the data you ticked. Untick some boxes, or choose another role.',
  },
  TOO_MANY: {
    fr: `Ce rôle a déjà ${endpointsPerMandateMax} webhooks. Supprimez-en un avant d’en ajouter un autre.`,
    en: `This role already has ${endpointsPerMandateMax} webhooks. Delete one before you add another.`,
  },
  KEY_MISSING: {
    fr: 'La clé de signature du serveur est absente ou illisible. Prévenez l’administrateur du serveur.',
    en: 'The server’s signing key is missing or unreadable. Tell the server administrator.',
  },
  NOT_ACTIVE: {
    fr: 'Réactivez le webhook avant d’envoyer un test.',
    en: 'Resume the webhook before you send a test.',
  },
  SELECTION_CHANGED: {
    fr: 'La sélection a changé. Vérifiez le nombre d’envois, puis confirmez à nouveau.',
    en: 'The selection has changed. Check the number of deliveries, then confirm again.',
  },
  DEMO: webhookWords.demo,
} as const;

/** In both languages: an account has none of its own. */
export function warningMail(isGone: boolean, host: string, publicUrl: string, path: string): TranslatedMail {
  const says = isGone
    ? stoppedWords.gone
    : {
        fr: 'Les envois de ce webhook échouent depuis plus de 30 minutes. Le site réessaie pendant trois jours.',
        en: 'Deliveries for this webhook have been failing for more than 30 minutes. The site will keep retrying for three days.',
      };
  return translatedMail((lang) => ({
    subject: webhookWords.task[lang](host),
    body: `${says[lang]}\n\n${publicUrl}${addressIn(lang, path)}`,
  }));
}
