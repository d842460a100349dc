import type { Said } from '#kit/base/i18n.ts';
import type { Placement } from '../core/menu.rules.ts';
import { documentsMax } from '../core/page.rules.ts';
import { siteRefusals } from '../core/refusals.messages.ts';

export const ownPageWords = {
  title: { fr: 'Pages', en: 'Pages' },
  add: { fr: 'Ajouter une page', en: 'Add a page' },
  addLead: {
    fr: 'La page reste un brouillon jusqu’à sa publication. Une seule langue suffit.',
    en: 'The page stays a draft until you publish it. One language is enough.',
  },
  address: { fr: 'Adresse de la page', en: 'Page address' },
  addressHint: {
    fr: 'Ce qui suit /pages/ dans le lien, par exemple notre-equipe. Laissez vide pour qu’elle suive le titre jusqu’à la publication. Si vous la changez après la publication, l’ancien lien mène toujours à la page.',
    en: 'What follows /pages/ in the link, for example our-team. Leave blank for it to follow the title until the page is published. If you change it after publishing, the old link still leads to the page.',
  },
  placement: { fr: 'Lien sur le site', en: 'Link on the site' },
  chooseAddress: { fr: 'Choisir l’adresse', en: 'Choose the address' },
  unpublishLead: {
    fr: 'La page est retirée du site, du menu et de la recherche. Votre équipe la voit encore et peut la publier de nouveau.',
    en: 'The page is removed from the site, the menu and the search. Your team still sees it and can publish it again.',
  },
  delete: { fr: 'Supprimer la page', en: 'Delete the page' },
  deleteLead: {
    fr: 'Vous ne pourrez pas la récupérer, et ses liens ne fonctionneront plus. Pour seulement la masquer, dépubliez-la.',
    en: 'You will not be able to get it back, and links to it will stop working. To only hide it, unpublish it.',
  },
} as const;

export const placementNames: Readonly<Record<Placement, Said>> = {
  menu: { fr: 'Dans le menu et le pied de page', en: 'In the menu and the footer' },
  footer: { fr: 'Dans le pied de page seulement', en: 'In the footer only' },
  none: { fr: 'Ni dans le menu ni dans le pied de page', en: 'In neither the menu nor the footer' },
};

export const pageStateNames = {
  draft: { fr: 'Brouillon', en: 'Draft' },
  published: { fr: 'Publiée', en: 'Published' },
  unpublished: { fr: 'Dépubliée', en: 'Unpublished' },
} as const;

export const ownPageRefusals = {
  PAGE_ADDRESS_INVALID: siteRefusals.PAGE_ADDRESS_INVALID,
  ADDRESS_TAKEN: {
    fr: 'Cette adresse mène déjà à une autre page du site, qui l’utilise ou l’a utilisée. Saisissez-en une autre.',
    en: 'This address already leads to another page of the site, which uses it or used to. Enter a different one.',
  },
} as const;

export const documentWords = {
  add: { fr: 'Ajouter un PDF', en: 'Add a PDF' },
  addLead: {
    fr: 'Ceux qui voient la page peuvent le télécharger aussitôt. Il remplace le PDF qui a le même titre, et en garde le lien.',
    en: 'Anybody who sees the page can download it at once. It replaces a PDF with the same title, and keeps its link.',
  },
  file: { fr: 'Fichier', en: 'File' },
  fileHint: { fr: 'Un PDF de 20 Mo au plus.', en: 'A PDF of up to 20 MB.' },
  remove: { fr: 'Retirer le PDF', en: 'Remove the PDF' },
} as const;

export const documentRefusals = {
  FILE_TOO_LARGE: {
    fr: 'Ce PDF est trop lourd : 20 Mo au plus.',
    en: 'This PDF is too large: 20 MB at most.',
  },
  FILE_TYPE_NOT_ALLOWED: { fr: 'Choisissez un fichier PDF.', en: 'Choose a PDF file.' },
  TOO_MANY_DOCUMENTS: {
    fr: `Une page a ${documentsMax} PDF au plus. Retirez-en un, ou ajoutez une page.`,
    en: `A page has ${documentsMax} PDFs at most. Remove one, or add a page.`,
  },
} as const;
