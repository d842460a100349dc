import { counted } from '#kit/base/grammar.ts';

export const importWords = {
  title: { fr: 'Importer des labels antérieurs', en: 'Import earlier labels' },
  lead: {
    fr: 'Une ligne par label. Seul le titre est obligatoire. Les autres colonnes possibles sont : date, date de fin, type, statut, structure porteuse, départements, ville, pays, territoire, appel, source et lien. Vous verrez un aperçu avant l’import.',
    en: 'One row per label. Only the title is required. The other possible columns are: date, end date, kind, status, lead organisation, departments, city, country, territory, call, source and link. You will see a preview before importing.',
  },
  kind: { fr: 'Type de label', en: 'Kind of label' },
  sourceHint: {
    fr: 'Cette source est publiée avec chaque label qui n’a pas sa propre source dans le fichier.',
    en: 'This source is published with each label that has no source of its own in the file.',
  },
  apply: {
    fr: (count: number) => `Importer ${counted(count, 'fr', 'label')}`,
    en: (count: number) => `Import ${counted(count, 'en', 'label')}`,
  },
  undoHint: {
    fr: 'Annuler l’import retire tous ses labels, même ceux corrigés depuis.',
    en: 'Undoing the import withdraws all its labels, including any corrected since.',
  },
} as const;

export const likeWords = {
  until: { fr: (day: string) => `fin : ${day}`, en: (day: string) => `ends: ${day}` },
  source: { fr: (name: string) => `Source : ${name}.`, en: (name: string) => `Source: ${name}.` },
  unreadPlaces: {
    fr: (places: readonly string[]) =>
      `Ces lieux sont inconnus, ambigus ou sans ville : ${places.join(' ; ')}. Leurs labels seront importés sans lieu. Précisez-les dans le fichier, ou corrigez ces labels ensuite.`,
    en: (places: readonly string[]) =>
      `These places are unknown, ambiguous or lack a city: ${places.join('; ')}. Their labels will be imported without a place. Complete the file, or correct these labels afterwards.`,
  },
  question: {
    fr: (title: string, line: number, facts: string) =>
      `${title}, ligne ${line} : ${facts}. De quoi s’agit-il ?`,
    en: (title: string, line: number, facts: string) => `${title}, row ${line}: ${facts}. What is it?`,
  },
  hint: {
    fr: (line: number, facts: string) =>
      `Elle ressemble à ${line ? `la ligne ${line}` : 'un label enregistré'} : ${facts}.`,
    en: (line: number, facts: string) =>
      `It resembles ${line ? `row ${line}` : 'a recorded label'}: ${facts}.`,
  },
  replace: { fr: 'Le même label : garder cette ligne', en: 'The same label: keep this row' },
  another: { fr: 'Un autre label', en: 'Another label' },
  skip: { fr: 'Le même label : ne pas importer cette ligne', en: 'The same label: do not import this row' },
} as const;

export const rowFaults = {
  REFUSED: {
    fr: 'Le label a été refusé ou retiré. Pour garder son historique, enregistrez-le à la main.',
    en: 'The label was refused or withdrawn. To keep its history, record it by hand.',
  },
  PENDING: {
    fr: 'La candidature n’est pas encore décidée.',
    en: 'The application has not been decided yet.',
  },
  LEFT_OUT: {
    fr: 'Vous avez choisi de ne pas importer cette ligne.',
    en: 'You chose not to import this row.',
  },
  END_MISSING: {
    fr: 'Le label est terminé : indiquez sa date de fin, sans quoi il paraîtrait en vigueur.',
    en: 'The label has ended: give its end date, or it would appear to be in force.',
  },
  DIFFERS: {
    fr: 'La ligne diffère du label enregistré, qui reste inchangé. Corrigez le label sur sa page.',
    en: 'The row differs from the recorded label, which stays as it is. Correct the label on its page.',
  },
  REPLACED: { fr: 'Une ligne plus bas la remplace.', en: 'A later row replaces it.' },
  NO_TITLE: { fr: 'Le titre manque.', en: 'The title is missing.' },
  TOO_LONG: {
    fr: 'Une valeur est trop longue. La limite est de 150 caractères pour le titre et de 256 pour les autres colonnes.',
    en: 'One of the values is too long. The limit is 150 characters for the title and 256 for other columns.',
  },
  DATE_INVALID: {
    fr: 'Une date n’est pas valide. Écrivez par exemple 31/03/2021, 03/2021 ou 2021.',
    en: 'One of the dates is not valid. Use a format such as 31/03/2021, 03/2021 or 2021.',
  },
  DAY_TO_COME: { fr: 'La date du label est dans le futur.', en: 'The award date is in the future.' },
  ENDS_BEFORE: {
    fr: 'La date de fin précède la date du label.',
    en: 'The end date is before the award date.',
  },
  DEPARTMENT_INVALID: {
    fr: 'Un numéro de département n’est pas valide.',
    en: 'A French département code is not valid.',
  },
  URL_INVALID: {
    fr: 'Le lien doit commencer par https:// ou http://.',
    en: 'The link must start with https:// or http://.',
  },
  OWN_TERRITORY: {
    fr: 'Vous faites partie de l’équipe de ce territoire. Demandez à un collègue d’enregistrer ce label.',
    en: 'You are on this territory’s team. Ask a colleague to record this label.',
  },
  KNOWN: { fr: 'Ce label est déjà enregistré.', en: 'This label is already recorded.' },
  REPEATED: {
    fr: 'Ce label figure déjà plus haut dans le fichier.',
    en: 'This label appears earlier in the file.',
  },
} as const;
