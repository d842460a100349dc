import { addedLinksMax } from '../core/menu-choices.rules.ts';

export const menuWords = {
  title: { fr: 'Menu et pied de page', en: 'Menu and footer' },
  lead: {
    fr: 'Ouvrez une entrée pour la renommer. Chaque modification est publiée aussitôt.',
    en: 'Open an entry to rename it. Each change is published at once.',
  },
  header: { fr: 'Menu', en: 'Menu' },
  footer: { fr: 'Pied de page', en: 'Footer' },
  shown: { fr: 'Entrées', en: 'Entries' },
  hidden: { fr: 'Entrées masquées', en: 'Hidden entries' },
  empty: { fr: 'Vide, donc masquée', en: 'Empty, so hidden' },
  legalPages: {
    fr: 'L’accessibilité, les mentions légales et les données personnelles restent toujours dans le pied de page.',
    en: 'The accessibility statement, the legal notice and the privacy notice always stay in the footer.',
  },
  up: { fr: 'Monter', en: 'Move up' },
  down: { fr: 'Descendre', en: 'Move down' },
  show: { fr: 'Afficher', en: 'Show' },
  hide: { fr: 'Masquer', en: 'Hide' },
  remove: { fr: 'Supprimer le lien', en: 'Delete the link' },
  label: { fr: 'Libellé', en: 'Label' },
  labelFr: { fr: 'Libellé en français', en: 'Label in French' },
  labelEn: { fr: 'Libellé en anglais', en: 'Label in English' },
  labelHint: {
    fr: 'Laissez vide pour garder le nom d’origine.',
    en: 'Leave blank to keep the original name.',
  },
  address: { fr: 'Adresse', en: 'Address' },
  addressHint: {
    fr: 'Une page du site (/agenda), une adresse web ou une adresse électronique.',
    en: 'A page of this site (/agenda), a web address or an email address.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  addLink: { fr: 'Ajouter un lien', en: 'Add a link' },
  add: { fr: 'Ajouter', en: 'Add' },
} as const;

export const menuRefusals = {
  MENU_ADDRESS: {
    fr: 'Saisissez un chemin du site qui commence par /, une adresse web (https://…) ou une adresse électronique.',
    en: 'Enter a path of this site that starts with /, a web address (https://…) or an email address.',
  },
  MENU_FULL: {
    fr: `Vous pouvez ajouter ${addedLinksMax} liens au plus. Supprimez-en un d’abord.`,
    en: `You can add up to ${addedLinksMax} links. Delete one first.`,
  },
  ENTRY_GONE: { fr: 'Cette entrée n’existe plus.', en: 'This entry no longer exists.' },
} as const;
