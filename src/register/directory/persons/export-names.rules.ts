// Programs read these headings and values: add to them, and never reword one.
import { type ExportNames, yesNoExportLabels } from '#kit/fields/export-names.ts';

export const personExportNames: ExportNames = {
  nom: { fr: 'Nom', en: 'Name' },
  prenom: { fr: 'Prénom', en: 'First name' },
  courriel: { fr: 'Adresse électronique', en: 'E-mail address' },
  organisation: { fr: 'Organisation', en: 'Organisation' },
  relation: {
    fr: 'Relation',
    en: 'Relationship',
    values: {
      contact: { fr: 'Contact', en: 'Contact' },
      subscriber: { fr: 'Abonné', en: 'Subscriber' },
      member: { fr: 'Adhérent', en: 'Member' },
      registrant: { fr: 'Inscrit à un événement', en: 'Event registrant' },
      other: { fr: 'Autre', en: 'Other' },
    },
  },
  etiquettes: { fr: 'Étiquettes', en: 'Tags' },
  presences: { fr: 'Présences', en: 'Events attended' },
  accord: {
    fr: 'Origine de l’accord',
    en: 'Consent source',
    values: {
      form: { fr: 'Formulaire', en: 'Form' },
      event: { fr: 'Événement', en: 'Event' },
      support: { fr: 'Soutien', en: 'Support' },
      import: { fr: 'Import', en: 'Import' },
      team: { fr: 'Équipe', en: 'Team' },
    },
  },
  date_accord: { fr: 'Date de l’accord', en: 'Consent date' },
  texte_accord: { fr: 'Texte de l’accord', en: 'Consent wording' },
  destinataire: { fr: 'Destinataire', en: 'Recipient', values: yesNoExportLabels },
  langue: {
    fr: 'Langue',
    en: 'Language',
    values: { fr: { fr: 'Français', en: 'French' }, en: { fr: 'Anglais', en: 'English' } },
  },
};
