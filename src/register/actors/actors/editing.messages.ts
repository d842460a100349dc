import { siteWords } from '../links/messages.ts';
import { importFaultWords } from '../sources/messages.ts';
import { claimWords } from '../updates/claims.messages.ts';

/** Texts of the forms that add, edit, archive and restore an actor. */
export const editWords = {
  addMine: { fr: 'Ajouter mon entreprise', en: 'Add my company' },
  importSpreadsheet: { fr: 'Importer un tableur', en: 'Import a spreadsheet' },
  add: { fr: 'Ajouter une organisation', en: 'Add an organisation' },
  addLead: {
    fr: 'Un nom et un type suffisent. Une organisation publique paraît dans l’annuaire dès son enregistrement.',
    en: 'Only a name and a type are required. A public organisation appears in the directory as soon as it is saved.',
  },
  edit: { fr: 'Modifier l’organisation', en: 'Edit the organisation' },
  editLead: {
    fr: 'Les modifications d’une organisation publique sont visibles par tous dès leur enregistrement.',
    en: 'Everybody sees the changes to a public organisation as soon as they are saved.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  place: { fr: 'Localisation précise', en: 'Exact location' },
  abroad: { fr: 'Hors de France', en: 'Outside France' },
  cityHint: {
    fr: 'Laissez la commune vide : sinon, c’est elle qui paraît sur la carte.',
    en: 'Leave the town blank, or the map will show it instead.',
  },
  privateHint: { fr: 'Visible seulement par l’équipe.', en: 'Only the team can see this.' },
  more: { fr: 'Autres informations', en: 'More details' },
  onePerLine: { fr: 'Un par ligne.', en: 'One per line.' },
  visibilityHint: {
    fr: '« Équipe seulement », pour un prospect : l’organisation n’apparaît dans aucune page, aucun fichier et aucun total publics.',
    en: '“Team only”, for a prospect: the organisation appears in no public page, file or total.',
  },
  positionHint: {
    fr: 'En degrés décimaux : 45.1885, 5.7245. Cette position est publique : n’indiquez pas le domicile d’une personne.',
    en: 'In decimal degrees: 45.1885, 5.7245. This location is public, so do not use anyone’s home address.',
  },
  postcodeHint: siteWords.postcodeHint,
  dateHint: {
    fr: 'Année, mois ou jour : 2024, 06/2024 ou 24/06/2024.',
    en: 'Year, month or day: 2024, 06/2024 or 24/06/2024.',
  },
  inclusionHint: {
    fr: 'Un motif par ligne : « Membre de… », « Lauréat de… », « Installé à… » ou « Examiné par l’équipe ».',
    en: 'One reason per line: “Member of…”, “Laureate of…”, “Located at…” or “Reviewed by the team”.',
  },
  distinct: {
    fr: 'C’est une autre organisation, même si ce nom ou ce SIREN est déjà dans l’annuaire',
    en: 'This is a different organisation, even though this name or SIREN is already in the directory',
  },
  archive: { fr: 'Archiver l’organisation', en: 'Archive the organisation' },
  archiveLead: {
    fr: 'L’organisation est retirée des listes, des totaux et des exports. Vous pourrez la restaurer. Les versions déjà publiées de l’annuaire ne changent pas.',
    en: 'The organisation is removed from lists, totals and exports. You can restore it later. Versions of the directory already published do not change.',
  },
  reason: { fr: 'Motif', en: 'Reason' },
  reasonHint: { fr: 'Visible seulement par l’équipe.', en: 'Only the team can see this.' },
  archived: { fr: 'Organisations archivées', en: 'Archived organisations' },
  archivedLead: {
    fr: 'Ces organisations ne sont plus publiques. Une organisation restaurée retrouve son adresse web, ses chiffres et ses liens.',
    en: 'These organisations are no longer public. A restored organisation gets back its web address, figures and links.',
  },
  archivedCaption: {
    fr: 'Organisations archivées, la plus récente d’abord',
    en: 'Archived organisations, latest first',
  },
  restoreSelection: { fr: 'Restaurer la sélection', en: 'Restore selection' },
  archivedOn: { fr: 'Archivée le', en: 'Archived on' },
  noneArchived: { fr: 'Aucune organisation n’est archivée.', en: 'There are no archived organisations.' },
  notListed: {
    fr: 'Cette organisation a déjà été retirée de l’annuaire.',
    en: 'This organisation has already been removed from the directory.',
  },
  action: { fr: 'Action', en: 'Action' },
  restore: { fr: 'Restaurer', en: 'Restore' },
  noValue: {
    fr: (text: string) =>
      `« ${text} » n’est pas accepté. Saisissez une valeur, ou laissez vide pour effacer.`,
    en: (text: string) => `“${text}” is not accepted. Enter a value, or leave it empty to clear it.`,
  },
  archivedNotice: {
    fr: (day: string) => `L’équipe du territoire a archivé cette organisation le ${day}.`,
    en: (day: string) => `The territory’s team archived this organisation on ${day}.`,
  },
} as const;

export const editRefusals = {
  ...importFaultWords,
  ...claimWords,
  FIELD_INVALID: { fr: '{text}', en: '{text}' },
  NO_VALUE: { fr: editWords.noValue.fr('{text}'), en: editWords.noValue.en('{text}') },
  REQUIRED: { fr: 'Ce champ est obligatoire.', en: 'This field is required.' },
  TEXT_TOO_LONG: {
    fr: 'Ce texte est trop long. La limite est de 2 000 caractères pour un résumé, 200 pour un éditeur et 300 pour les autres champs.',
    en: 'This text is too long. The limit is 2,000 characters for a summary, 200 for a publisher and 300 for other fields.',
  },
  NAME_INVALID: {
    fr: 'Saisissez le nom de l’organisation, et non une adresse web ou un mot comme « test ».',
    en: 'Enter the organisation’s name, not a web address or a placeholder such as “test”.',
  },
  TITLE_REQUIRED: { fr: 'Saisissez le titre de la source.', en: 'Enter the title of the source.' },
  PUBLISHER_REQUIRED: { fr: 'Saisissez l’éditeur de la source.', en: 'Enter the publisher of the source.' },
  NOTHING_CHANGED: {
    fr: 'Vous n’avez rien changé.',
    en: 'You have not changed anything.',
  },
  INCLUSION_INVALID: {
    fr: 'Commencez chaque ligne par « Membre de », « Lauréat de », « Installé à » ou « Examiné par l’équipe ».',
    en: 'Start each line with “Member of”, “Laureate of”, “Located at” or “Reviewed by the team”.',
  },
  DATES_REVERSED: {
    fr: 'La date de fin d’activité précède la date de début.',
    en: 'The closing date is before the start date.',
  },
  SIREN_IS_PERSON: {
    fr: 'Ce SIREN est celui d’un entrepreneur individuel. L’annuaire ne liste pas les personnes physiques.',
    en: 'This SIREN belongs to a sole trader. The directory does not list individuals.',
  },
  CHANGED_MEANWHILE: {
    fr: 'L’organisation a été modifiée depuis l’ouverture de ce formulaire. Consultez-la d’abord : si vous enregistrez de nouveau, votre saisie remplacera ces modifications.',
    en: 'The organisation has changed since you opened this form. Check it first: saving again will overwrite those changes.',
  },
  ALREADY_LISTED: {
    fr: '« {text} » est déjà dans l’annuaire. Modifiez cette organisation, ou cochez cette case.',
    en: '“{text}” is already listed. Edit that organisation, or tick this box.',
  },
  ALREADY_ARCHIVED: {
    fr: '« {text} » est dans les organisations archivées. Restaurez-la, ou cochez cette case.',
    en: '“{text}” is archived. Restore it, or tick this box.',
  },
  ASKED_TO_LEAVE: {
    fr: '« {text} » a demandé à quitter l’annuaire et ne peut pas y être ajouté de nouveau.',
    en: '“{text}” asked to leave the directory and cannot be added again.',
  },
} as const;
