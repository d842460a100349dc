// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const deliveryExportNames = {
  evenement: { fr: 'Événement', en: 'Event' },
  date: { fr: 'Date', en: 'Date' },
  webhook: { fr: 'Webhook', en: 'Webhook' },
  etat: {
    fr: 'État',
    en: 'Status',
    values: {
      waiting: { fr: 'En attente', en: 'Waiting' },
      retrying: { fr: 'En échec', en: 'Failed, will retry' },
      sent: { fr: 'Reçu', en: 'Delivered' },
      given_up: { fr: 'Abandonné', en: 'Abandoned' },
    },
  },
  reponse: { fr: 'Réponse', en: 'Response' },
  tentatives: { fr: 'Tentatives', en: 'Attempts' },
  tentative: { fr: 'Dernière tentative', en: 'Last attempt' },
  envoi: { fr: 'Identifiant de l’envoi', en: 'Delivery ID' },
  donnee: { fr: 'Identifiant de la donnée', en: 'Record ID' },
} as const satisfies ExportNames;
