import type { ChoiceColour } from '#kit/base/colours.ts';
import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { choicesMax } from '#register/actors/fields/names.rules.ts';
import type { FieldType } from '#register/actors/model/shipped-fields.rules.ts';

export const typeNames: Readonly<Record<FieldType, Said>> = {
  text: { fr: 'Texte', en: 'Text' },
  number: { fr: 'Nombre', en: 'Number' },
  date: { fr: 'Date', en: 'Date' },
  boolean: { fr: 'Oui ou non', en: 'Yes or no' },
  choice: { fr: 'Un choix dans une liste', en: 'One choice from a list' },
  choices: { fr: 'Plusieurs choix dans une liste', en: 'Several choices from a list' },
  link: { fr: 'Lien', en: 'Link' },
  email: { fr: 'Adresse e-mail', en: 'E-mail address' },
  phone: { fr: 'Téléphone', en: 'Phone number' },
};

export const colourNames: Readonly<Record<ChoiceColour, Said>> = {
  blue: { fr: 'Bleu', en: 'Blue' },
  green: { fr: 'Vert', en: 'Green' },
  orange: { fr: 'Orange', en: 'Orange' },
  purple: { fr: 'Violet', en: 'Purple' },
  teal: { fr: 'Turquoise', en: 'Teal' },
  pink: { fr: 'Rose', en: 'Pink' },
  yellow: { fr: 'Jaune', en: 'Yellow' },
  red: { fr: 'Rouge', en: 'Red' },
  sky: { fr: 'Bleu ciel', en: 'Light blue' },
  brown: { fr: 'Brun', en: 'Brown' },
  grey: { fr: 'Gris', en: 'Grey' },
};

export const columnWords = {
  title: { fr: 'Colonnes personnalisées', en: 'Custom columns' },
  lead: {
    fr: 'Ajoutez aux organisations les informations que vous suivez. Une colonne est privée tant que vous ne la rendez pas publique.',
    en: 'Add your own columns to organisations to track extra information. A column is private until you make it public.',
  },
  none: {
    fr: 'Aucune colonne pour l’instant. Exemples : adhérent, date de cotisation, chargé de suivi.',
    en: 'No columns yet. Examples: member, date dues paid, account manager.',
  },
  shownTitle: { fr: 'Colonnes affichées dans le tableau', en: 'Columns shown in the table' },
  shownLead: {
    fr: 'Le tableau s’ouvre avec les colonnes cochées, pour toute l’équipe. Les autres restent dans son menu « Colonnes », la recherche et les exports. Une colonne créée par un import n’entre dans les formulaires qu’une fois cochée.',
    en: 'The table opens with the ticked columns, for the whole team. The others stay in its “Columns” menu, the search and the exports. A column that an import created is in the forms only once it is ticked.',
  },
  chooseShown: { fr: 'Afficher ou masquer', en: 'Show or hide' },
  inTable: { fr: 'Dans le tableau', en: 'In the table' },
  shown: { fr: 'Affichée', en: 'Shown' },
  hidden: { fr: 'Masquée', en: 'Hidden' },
  add: { fr: 'Ajouter une colonne', en: 'Add a column' },
  openTable: { fr: 'Voir le tableau', en: 'Open the table' },
  name: { fr: 'Nom', en: 'Name' },
  nameEn: { fr: 'Nom en anglais', en: 'Name in English' },
  type: { fr: 'Type', en: 'Type' },
  visibility: { fr: 'Visibilité', en: 'Visibility' },
  public: { fr: 'Publique', en: 'Public' },
  private: { fr: 'Privée', en: 'Private' },
  filled: { fr: 'Organisations renseignées', en: 'Organisations with a value' },
  order: { fr: 'Ordre', en: 'Order' },
  up: { fr: 'Monter', en: 'Move up' },
  down: { fr: 'Descendre', en: 'Move down' },
  choices: { fr: 'Choix', en: 'Choices' },
  choice: { fr: (rank: number) => `Choix ${rank}`, en: (rank: number) => `Choice ${rank}` },
  colour: {
    fr: (rank: number) => `Couleur du choix ${rank}`,
    en: (rank: number) => `Colour of choice ${rank}`,
  },
  choiceUse: {
    fr: (count: number) => `Utilisé pour ${counted(count, 'fr', 'organisation')}.`,
    en: (count: number) => `Used for ${counted(count, 'en', 'organisation')}.`,
  },
  choiceViews: {
    fr: (names: readonly string[]) => `Vues enregistrées qui l’utilisent : ${names.join(', ')}.`,
    en: (names: readonly string[]) => `Saved views that use it: ${names.join(', ')}.`,
  },
  viewsToCorrect: {
    fr: 'Ces vues enregistrées filtrent sur un choix retiré. Corrigez leur filtre, ou ajoutez de nouveau ce choix.',
    en: 'These saved views filter on a removed choice. Change their filter, or add the choice again.',
  },
  choicesHint: {
    fr: 'Effacez un choix pour le retirer des organisations. Si vous l’ajoutez de nouveau, il réapparaît pour ces organisations.',
    en: 'Clear a choice to remove it from organisations. If you add it again, it reappears for those organisations.',
  },
  newChoices: { fr: 'Nouveaux choix', en: 'New choices' },
  onePerLine: {
    fr: `Un par ligne. Une liste compte ${choicesMax} choix au plus.`,
    en: `One per line. A list can have up to ${choicesMax} choices.`,
  },
  showPublicly: {
    fr: 'Afficher cette colonne sur le site public et dans les données ouvertes',
    en: 'Show this column on the public site and in open data',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  settings: { fr: 'Nom et choix', en: 'Name and choices' },
  saved: {
    fr: (name: string) => `La colonne « ${name} » est enregistrée.`,
    en: (name: string) => `Column “${name}” saved.`,
  },
  removedNotice: {
    fr: (name: string) => `La colonne « ${name} » est supprimée.`,
    en: (name: string) => `Column “${name}” removed.`,
  },
  undo: { fr: 'Annuler', en: 'Undo' },
  values: {
    fr: (count: number) => `Cette colonne contient ${counted(count, 'fr', 'valeur')}.`,
    en: (count: number) => `This column has ${counted(count, 'en', 'value')}.`,
  },
  examples: { fr: 'Exemples de valeurs', en: 'Sample values' },
  profile: { fr: 'Organisation', en: 'Organisation' },
  value: { fr: 'Valeur', en: 'Value' },
  ruleSets: { fr: 'Sélections de champions qui l’utilisent', en: 'Champion selections that use it' },
  views: { fr: 'Vues enregistrées qui l’utilisent', en: 'Saved views that use it' },
  unused: {
    fr: 'Aucune sélection de champions ni vue enregistrée ne l’utilise.',
    en: 'No champion selection or saved view uses it.',
  },
  usesBreak: {
    fr: 'Ces sélections traiteront la valeur comme inconnue. Les vues de l’équipe seront vides jusqu’à ce que leur filtre soit corrigé, et les vues publiques perdront ce filtre. Les palmarès déjà publiés ne changent pas.',
    en: 'These selections will treat the value as unknown. Team views will be empty until their filter is changed, and public views will lose that filter. Published cohorts are not affected.',
  },
  makePublic: { fr: 'Rendre publique', en: 'Make public' },
  makePublicLead: {
    fr: 'Son nom et ses valeurs seront visibles de tous : pages des organisations, filtres de l’annuaire, fichiers, API et règles des palmarès publiés. Vérifiez qu’elle ne contient pas de données personnelles.',
    en: 'Its name and values will be visible to everyone on organisations’ pages and in directory filters, files, the API and the rules of published cohorts. Check that it contains no personal data.',
  },
  makePrivate: { fr: 'Rendre privée', en: 'Make private' },
  makePrivateLead: {
    fr: 'Seule l’équipe verra cette colonne. Les versions de l’annuaire déjà publiées ne changent pas.',
    en: 'Only the team will see this column. Versions of the directory already published do not change.',
  },
  remove: { fr: 'Supprimer la colonne', en: 'Remove the column' },
  removeTab: { fr: 'Suppression', en: 'Removal' },
  removeLead: {
    fr: (days: number) =>
      `La colonne disparaît des pages, des filtres et des exports. Vous pourrez la restaurer pendant ${days} jours ; ses valeurs seront ensuite effacées.`,
    en: (days: number) =>
      `The column will be removed from pages, filters and exports. You can restore it within ${days} days. After that, its values are deleted.`,
  },
  removed: { fr: 'Colonnes supprimées', en: 'Removed columns' },
  restore: { fr: 'Restaurer', en: 'Restore' },
  restoreHint: {
    fr: (days: number) =>
      `Une colonne restaurée est privée. Les valeurs sont effacées ${days} jours après la suppression.`,
    en: (days: number) =>
      `Restored columns are private. Values are deleted ${days} days after a column is removed.`,
  },
  action: { fr: 'Action', en: 'Action' },
  retype: { fr: 'Changer le type', en: 'Change the type' },
  currentType: {
    fr: (type: string) => `Type actuel : ${type}.`,
    en: (type: string) => `Current type: ${type}.`,
  },
  pickType: {
    fr: 'Choisissez le nouveau type pour voir ce qui changera.',
    en: 'Pick the new type to see what will change.',
  },
  newType: { fr: (type: string) => `Nouveau type : ${type}.`, en: (type: string) => `New type: ${type}.` },
  allConvert: { fr: 'Aucune valeur ne sera perdue.', en: 'No value will be lost.' },
  lost: {
    fr: (count: number) =>
      `Impossible de convertir ${counted(count, 'fr', 'valeur')}. Les valeurs non corrigées seront définitivement effacées.`,
    en: (count: number) =>
      `${counted(count, 'en', 'value')} cannot be converted. Any values you do not correct first will be permanently deleted.`,
  },
  lostCaption: { fr: 'Valeurs qui seront effacées', en: 'Values that will be deleted' },
  more: {
    fr: (count: number) => `Et ${counted(count, 'fr', 'autre')}.`,
    en: (count: number) => `And ${count} more.`,
  },
} as const;

export const columnRefusals = {
  NAME_REQUIRED: { fr: 'Saisissez un nom.', en: 'Enter a name.' },
  TEXT_TOO_LONG: {
    fr: 'Saisissez un nom de 100 caractères au plus.',
    en: 'Enter a name of 100 characters or fewer.',
  },
  NAME_TAKEN: { fr: 'Une autre colonne porte déjà ce nom.', en: 'Another column already has this name.' },
  RESTORED_NAME_TAKEN: {
    fr: 'Une autre colonne porte déjà ce nom. Renommez-la, puis restaurez celle-ci.',
    en: 'Another column already has this name. Rename it, then restore this one.',
  },
  TYPE_REQUIRED: { fr: 'Choisissez un type.', en: 'Choose a type.' },
  CHOICES_REQUIRED: { fr: 'Saisissez au moins un choix.', en: 'Enter at least one choice.' },
  CHOICE_INVALID: {
    fr: 'Un choix compte 100 caractères au plus, sans point-virgule ni barre verticale.',
    en: 'Each choice must be 100 characters or fewer, with no semicolons or vertical bars.',
  },
  CHOICE_TWICE: { fr: 'Deux choix portent le même nom.', en: 'Two choices have the same name.' },
  TOO_MANY_CHOICES: { fr: 'Une liste compte 200 choix au plus.', en: 'A list can have up to 200 choices.' },
  CHANGED_MEANWHILE: {
    fr: 'Les valeurs ont changé entre-temps. Relisez ce qui sera effacé, puis confirmez de nouveau.',
    en: 'The values have changed in the meantime. Check what will be deleted, then confirm again.',
  },
} as const;
