import { counted } from '#kit/base/grammar.ts';

/** What the page of the taxonomy says. */
export const taxonomyWords = {
  title: { fr: 'Domaines, types et couches', en: 'Sectors, types and layers' },
  lead: {
    fr: (heading: string) =>
      `${heading} : les catégories utilisées et le nombre d’organisations dans chacune.`,
    en: (heading: string) => `${heading}: the categories used and the number of organisations in each.`,
  },
  layers: { fr: 'Les couches', en: 'Layers' },
  layersWhy: {
    fr: 'Une organisation appartient à une seule couche. Certaines n’ont pas de couche connue.',
    en: 'An organisation belongs to one layer only. For some, the layer is not known.',
  },
  domains: { fr: 'Les domaines', en: 'Sectors' },
  domainsWhy: {
    fr: 'Une organisation peut avoir plusieurs domaines : la somme des lignes peut donc dépasser le nombre total d’organisations.',
    en: 'An organisation may have several sectors, so the rows may add up to more than the total number of organisations.',
  },
  name: { fr: 'Nom', en: 'Name' },
  definition: { fr: 'Définition', en: 'Definition' },
  own: { fr: 'Sous-domaines du territoire', en: 'Local sub-sectors' },
  actors: { fr: 'Organisations', en: 'Organisations' },
  unknown: { fr: 'non connu', en: 'not known' },
  filed: {
    fr: (count: number, text: string) => (count < 2 ? `${text} organisation` : `${text} organisations`),
    en: (count: number, text: string) => (count === 1 ? `${text} organisation` : `${text} organisations`),
  },
  noOwn: { fr: 'aucun', en: 'none' },
  read: {
    fr: 'À l’import, une organisation associée à un sous-domaine est aussi classée dans le domaine correspondant.',
    en: 'When an imported organisation has a sub-sector, it is also added to the parent sector.',
  },
  add: { fr: 'Ajouter un sous-domaine', en: 'Add a sub-sector' },
  domain: { fr: 'Domaine', en: 'Sector' },
  nameFr: { fr: 'Nom en français', en: 'Name in French' },
  nameEn: { fr: 'Nom en anglais', en: 'Name in English' },
  definitionFr: { fr: 'Définition en français', en: 'Definition in French' },
  definitionEn: { fr: 'Définition en anglais', en: 'Definition in English' },
  save: { fr: 'Ajouter ce sous-domaine', en: 'Add this sub-sector' },
  kinds: { fr: 'Types d’organisation du territoire', en: 'Local types of organisation' },
  noKind: {
    fr: 'Ajoutez vos propres types, par exemple « Deeptech » parmi les start-up.',
    en: 'Add your own types, for example “Deeptech” as a type of startup.',
  },
  addKind: { fr: 'Ajouter un type d’organisation', en: 'Add a type of organisation' },
  parentKind: { fr: 'Fait partie de', en: 'Belongs to' },
  saveName: { fr: 'Enregistrer', en: 'Save' },
  merge: { fr: 'Fusionner ou supprimer', en: 'Merge or remove' },
  mergeLead: {
    fr: (count: number) =>
      `Ce nom est utilisé pour ${counted(count, 'fr', 'organisation')}. Il sera retiré de la liste : modifiez ensuite les vues enregistrées et les sélections de champions qui le citent.`,
    en: (count: number) =>
      `This name is used for ${counted(count, 'en', 'organisation')} and will be removed from the list. Afterwards, update any saved views and champion selections that use it.`,
  },
  mergeInto: { fr: 'Déplacer les organisations vers', en: 'Move the organisations to' },
  mergeButton: { fr: 'Déplacer les organisations et supprimer', en: 'Move the organisations and remove' },
  withdraw: { fr: 'Retirer', en: 'Remove' },
} as const;

export const taxonomyRefusals = {
  DOMAIN_UNKNOWN: { fr: 'Choisissez un domaine.', en: 'Choose a sector.' },
  NAME_REQUIRED: { fr: 'Saisissez un nom.', en: 'Enter a name.' },
  TEXT_TOO_LONG: { fr: 'Texte trop long.', en: 'Text too long.' },
  NAME_OF_DOMAIN: { fr: 'Un domaine porte déjà ce nom.', en: 'A sector already has this name.' },
  NAME_TAKEN: { fr: 'Un sous-domaine porte déjà ce nom.', en: 'A sub-sector already has this name.' },
} as const;

export const termRefusals = {
  NAME_REQUIRED: taxonomyRefusals.NAME_REQUIRED,
  TEXT_TOO_LONG: taxonomyRefusals.TEXT_TOO_LONG,
  NAME_TAKEN: { fr: 'Ce nom est déjà dans la liste.', en: 'This name is already in the list.' },
  PARENT_UNKNOWN: { fr: 'Choisissez dans la liste.', en: 'Choose from the list.' },
} as const;
