import { counted } from '#kit/base/grammar.ts';

/** What the page of the taxonomy says. */
export const taxonomyWords = {
  title: {
    fr: 'Domaines, types d’organisation et de produit',
    en: 'Sectors, organisation and product types',
  },
  lead: {
    fr: (heading: string) =>
      `${heading} : les catégories utilisées et le nombre d’organisations dans chacune.`,
    en: (heading: string) => `${heading}: the categories used and the number of organisations in each.`,
  },
  layers: { fr: 'Les types de produit', en: 'Product types' },
  layersWhy: {
    fr: 'Une organisation a un seul type de produit. Certaines n’ont pas de type de produit connu.',
    en: 'An organisation has one product type only. For some, the product type is not known.',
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

export const sectorListWords = {
  title: { fr: 'Domaines du territoire', en: 'Local sectors' },
  lead: {
    fr: 'Cochez des domaines pour les fusionner, les reclasser ou les supprimer. Les organisations, les filtres et les prochains imports suivent.',
    en: 'Tick sectors to merge, refile or delete them. Organisations, filters and later imports follow.',
  },
  search: { fr: 'Chercher un domaine', en: 'Find a sector' },
  show: { fr: 'Afficher', en: 'Show' },
  all: { fr: 'Tous', en: 'All' },
  withSuggestion: { fr: 'Avec une suggestion', en: 'With a suggestion' },
  filter: { fr: 'Filtrer', en: 'Filter' },
  noMatch: { fr: 'Aucun domaine ne correspond.', en: 'No sector matches.' },
  select: { fr: 'Sélection', en: 'Selection' },
  selectAll: {
    fr: (count: number) => `Tout sélectionner (${count})`,
    en: (count: number) => `Select all (${count})`,
  },
  parent: { fr: 'Domaine parent', en: 'Parent sector' },
  noParent: { fr: 'Sans parent', en: 'No parent' },
  suggestion: { fr: 'Suggestion', en: 'Suggestion' },
  action: { fr: 'Action sur la sélection', en: 'Action on the selection' },
  suggested: { fr: 'Suivre les suggestions', en: 'Follow the suggestions' },
  merge: { fr: 'Fusionner avec', en: 'Merge into' },
  refile: { fr: 'Classer sous', en: 'File under' },
  back: { fr: 'Annuler le dernier reclassement', en: 'Undo the last refiling' },
  rare: { fr: 'Une organisation publique au plus', en: 'One public organisation at most' },
  detach: { fr: 'Classer sans parent', en: 'File without a parent' },
  delete: { fr: 'Supprimer', en: 'Delete' },
  apply: { fr: 'Appliquer', en: 'Apply' },
  refileButton: { fr: 'Reclasser', en: 'Refile' },
  mergeLead: {
    fr: (count: number) =>
      `Ce domaine est utilisé pour ${counted(count, 'fr', 'organisation')}. Les filtres et les prochains imports suivront, et vous pourrez le rétablir.`,
    en: (count: number) =>
      `This sector is used for ${counted(count, 'en', 'organisation')}. Filters and later imports will follow, and you can restore it.`,
  },
  former: { fr: 'Domaines fusionnés ou supprimés', en: 'Merged or deleted sectors' },
  toRestore: {
    fr: 'Domaines à rétablir, avec leurs organisations',
    en: 'Sectors to restore, with their organisations',
  },
  mergedInto: { fr: 'fusionné avec', en: 'merged into' },
  deleted: { fr: 'supprimé', en: 'deleted' },
  restore: { fr: 'Rétablir', en: 'Restore' },
  subsectors: {
    fr: (count: number) => counted(count, 'fr', 'sous-domaine'),
    en: (count: number) => counted(count, 'en', 'sub-sector'),
  },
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
  NONE_SELECTED: { fr: 'Cochez au moins un domaine.', en: 'Tick at least one sector.' },
  NOTHING_TO_CHANGE: {
    fr: 'Cette action ne change rien aux domaines choisis.',
    en: 'This action changes nothing for the chosen sectors.',
  },
  SECTOR_GONE: {
    fr: 'Un de ces domaines vient d’être modifié. Vérifiez la liste et recommencez.',
    en: 'One of these sectors has just been changed. Check the list and try again.',
  },
  PARENT_UNKNOWN: { fr: 'Choisissez dans la liste.', en: 'Choose from the list.' },
} as const;
