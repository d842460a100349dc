import type { Said } from '#kit/base/i18n.ts';
import type { MissingFact } from './rules.ts';

export const legalWords = {
  save: { fr: 'Enregistrer', en: 'Save' },
  view: { fr: 'Voir la page publique', en: 'View the public page' },
  edit: { fr: 'Modifier cette page', en: 'Edit this page' },
  editedNotice: {
    fr: 'Cette page a été modifiée : elle ne reprend plus les coordonnées du site. Vérifiez qu’elle donne le téléphone de l’éditeur, la direction de la publication, l’hébergeur et le stockage (loi 2004-575, article 1-1). Seuls les administrateurs voient ce message.',
    en: 'This page was edited, so it no longer follows the site’s details. Check that it gives the publisher’s telephone, the publication director, the host and the storage provider (French law 2004-575, article 1-1). Only administrators see this message.',
  },
  missing: {
    fr: 'Reste à renseigner (visible des administrateurs seulement)',
    en: 'Still to enter (shown to administrators only)',
  },
  notEntered: { fr: 'Pas encore renseigné', en: 'Not yet provided' },
  seeLegalNotice: {
    fr: 'Voir l’éditeur du site dans les mentions légales',
    en: 'See the site’s publisher in the legal notice',
  },
} as const;

export const missingWords: Readonly<Record<MissingFact, Said>> = {
  contacts: {
    fr: 'Le nom et les coordonnées de votre organisme',
    en: 'Your organisation’s name and contact details',
  },
  phone: {
    fr: 'Le téléphone de l’éditeur, obligatoire dans les mentions légales (loi 2004-575, article 1-1)',
    en: 'The publisher’s telephone, which the legal notice must give (French law 2004-575, article 1-1)',
  },
  director: {
    fr: 'La direction de la publication, obligatoire dans les mentions légales (loi 2004-575, article 1-1)',
    en: 'The publication director, whom the legal notice must name (French law 2004-575, article 1-1)',
  },
  dpo: {
    fr: 'L’adresse du délégué à la protection des données, obligatoire pour un organisme public',
    en: 'The data protection officer’s address, which a public body must have',
  },
  host: { fr: 'L’hébergeur', en: 'The hosting provider' },
  transfers: {
    fr: 'Les transferts hors de l’Union européenne, ou leur absence',
    en: 'Transfers outside the European Union, or that there are none',
  },
  bases: { fr: 'Les bases légales, à confirmer', en: 'The legal bases, to be confirmed' },
  plans: {
    fr: 'Le schéma pluriannuel et le plan d’action d’accessibilité',
    en: 'The multi-year and yearly accessibility plans',
  },
};

export const contactWords = {
  title: { fr: 'Coordonnées publiques', en: 'Public contact details' },
  about: {
    fr: 'Votre organisme, son adresse de contact et son DPO, pour les pages légales.',
    en: 'Your organisation, its contact address and its DPO, for the legal pages.',
  },
  lead: {
    fr: 'Tout ce formulaire est publié : page Contact, pages légales et security.txt. Préférez des adresses de service.',
    en: 'Everything on this form is published: on the Contact page, on the legal pages and in security.txt. Prefer shared mailboxes.',
  },
  organisation: { fr: 'Organisme responsable du site', en: 'Organisation responsible for the site' },
  sector: { fr: 'Statut', en: 'Status' },
  sectorHint: {
    fr: 'Il détermine les bases légales proposées.',
    en: 'It decides which legal bases are proposed.',
  },
  public: {
    fr: 'Organisme public, ou chargé d’une mission de service public',
    en: 'A public body, or one that runs a public service',
  },
  private: { fr: 'Autre association ou entreprise', en: 'Another association or company' },
  address: { fr: 'Adresse postale', en: 'Postal address' },
  email: { fr: 'Courriel de contact', en: 'Contact email' },
  phone: { fr: 'Téléphone', en: 'Phone' },
  director: { fr: 'Direction de la publication', en: 'Publication director' },
  dpoEmail: {
    fr: 'Courriel du délégué à la protection des données (DPO)',
    en: 'Data protection officer’s email (DPO)',
  },
  otherEmails: {
    fr: 'Adresses pour l’accessibilité et la sécurité',
    en: 'Addresses for accessibility and security',
  },
  otherEmailsHint: {
    fr: 'À défaut, le courriel de contact est utilisé.',
    en: 'If left blank, the contact email is used.',
  },
  accessibilityEmail: {
    fr: 'Courriel pour un défaut d’accessibilité',
    en: 'Email for an accessibility problem',
  },
  securityEmail: { fr: 'Courriel pour une faille de sécurité', en: 'Email for a security flaw' },
  providers: { fr: 'Prestataires', en: 'Providers' },
  host: { fr: 'Hébergeur', en: 'Hosting provider' },
  hostHint: { fr: 'Son nom, son adresse et son téléphone.', en: 'Its name, address and phone number.' },
  processors: { fr: 'Autres sous-traitants', en: 'Other processors' },
  processorsHint: {
    fr: 'Messagerie, stockage, sauvegardes, outils reliés par l’API ou par webhook.',
    en: 'Mail, storage, backups, and tools connected through the API or a webhook.',
  },
  transfers: { fr: 'Transferts hors de l’Union européenne', en: 'Transfers outside the European Union' },
  transfersHint: {
    fr: 'Les pays et les garanties, ou « Aucun ».',
    en: 'The countries and the safeguards, or “None”.',
  },
} as const;
