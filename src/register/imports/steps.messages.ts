import { counted } from '#kit/base/grammar.ts';
import { storedImportWords } from '#kit/imports/messages.ts';
import { duesRefusals } from './dues/messages.ts';

/** What is said where columns are chosen, where the difference is read, and after it was written. */
export const importStepsWords = {
  storedAs: { fr: (value: string) => `, soit ${value}`, en: (value: string) => `, stored as ${value}` },
  remembered: {
    fr: (day: string) => `Le choix des colonnes est repris du dernier import de cette source (${day}).`,
    en: (day: string) => `Column choices reused from the last import of this source (${day}).`,
  },
  rememberedHeadings: {
    fr: (day: string) =>
      `Le choix des colonnes est repris d’un fichier qui avait les mêmes en-têtes (${day}).`,
    en: (day: string) => `Column choices reused from a file with the same headings (${day}).`,
  },
  filtered: { fr: 'Lignes retenues', en: 'Rows kept' },
  NO_LONGER_A_DRAFT: { fr: 'Cet import n’est plus un brouillon.', en: 'This import is no longer a draft.' },

  dryRun: { fr: 'Aperçu : rien n’est encore importé', en: 'Preview: nothing has been imported yet' },
  whatHappened: { fr: 'Résultat de l’import', en: 'Import results' },
  whatWould: { fr: 'Résultat prévu', en: 'Expected results' },
  valuesTitle: { fr: 'Valeurs', en: 'Values' },
  changeColumns: { fr: 'Modifier les colonnes', en: 'Edit the columns' },
  confirm: {
    fr: (created: number, updated: number, texts: readonly [string, string]) =>
      `Importer : ${texts[0]} ${created < 2 ? 'organisation créée' : 'organisations créées'}, ${texts[1]} ${updated < 2 ? 'complétée' : 'complétées'}`,
    en: (created: number, _updated: number, texts: readonly [string, string]) =>
      `Import: ${texts[0]} new ${created === 1 ? 'organisation' : 'organisations'}, ${texts[1]} updated`,
  },
  beforeTicks: { fr: '(avant vos choix ci-dessus)', en: '(before your choices above)' },
  confirmTicked: { fr: 'Importer les lignes cochées', en: 'Import the selected rows' },
  confirmCounts: { fr: 'Importer les totaux de la liste', en: 'Import the list’s totals' },
  confirmHint: {
    fr: 'Les lignes refusées ne sont pas importées. Vous pourrez annuler tout l’import.',
    en: 'Rejected rows are not imported. You can undo the whole import later.',
  },
  nothing: {
    fr: 'Ce fichier ne changerait rien : ses données ont déjà été importées depuis cette source.',
    en: 'This file would change nothing: its data was already imported from this source.',
  },
  nothingGood: {
    fr: 'Aucune ligne ne peut être importée telle quelle.',
    en: 'No row can be imported as it is.',
  },
  acceptTitle: { fr: 'Lignes mises de côté', en: 'Rows set aside' },
  acceptHint: {
    fr: 'Cochez les lignes qui sont bien des organisations. Les autres ne seront pas importées.',
    en: 'Select the rows that really are organisations. The others will not be imported.',
  },
  accept: {
    fr: (line: string, name: string) => `Ligne ${line}, « ${name} »`,
    en: (line: string, name: string) => `Row ${line}, "${name}"`,
  },
  moreAlerts: {
    fr: (count: string) => `Autres lignes à corriger dans le fichier : ${count}.`,
    en: (count: string) => `Other rows to correct in the file: ${count}.`,
  },
  abandon: { fr: 'Abandonner ce brouillon', en: 'Discard this draft' },
  downloadRefused: {
    fr: 'Télécharger les lignes refusées ou mises de côté, avec leur motif (CSV)',
    en: 'Download the rows rejected or set aside, with the reasons (CSV)',
  },
  line: { fr: 'Ligne', en: 'Line' },
  name: { fr: 'Nom', en: 'Name' },
  remarks: { fr: 'Remarques', en: 'Remarks' },
  changes: { fr: 'Ce qui change', en: 'What changes' },
  reason: { fr: 'Motif', en: 'Reason' },
  noChange: { fr: 'rien', en: 'nothing' },
  noRow: { fr: 'Aucune ligne.', en: 'No rows.' },
  readAsText: { fr: (text: string) => ` : « ${text} »`, en: (text: string) => `: "${text}"` },
  atLines: {
    fr: (lines: string) => ` (ligne ${lines})`,
    en: (lines: string) => ` (row ${lines})`,
  },
  becomes: {
    fr: (before: string, after: string) => `${before} → ${after}`,
    en: (before: string, after: string) => `${before} → ${after}`,
  },
  unknown: { fr: 'non connu', en: 'not known' },

  VALUE_CHOSEN: {
    fr: 'l’équipe a choisi d’afficher une valeur issue de cet import',
    en: 'the team has chosen to display one of the values from this import',
  },
  archiveFirst: {
    fr: 'si l’organisation a été modifiée à la main, archivez-la d’abord',
    en: 'if the organisation was edited by hand, archive it first',
  },
  laterImport: {
    fr: (count: number) => `il a ajouté des données à ${counted(count, 'fr', 'organisation')} de cette liste`,
    en: (count: number) => `it added data to ${counted(count, 'en', 'organisation')} from this list`,
  },
  moreChanges: {
    fr: (count: number) => `et ${counted(count, 'fr', 'autre modification', 'autres modifications')}`,
    en: (count: number) => `and ${counted(count, 'en', 'other change')}`,
  },
  LATER_IMPORT: {
    fr: 'une autre source a complété cette organisation depuis',
    en: 'another source has since updated this organisation',
  },
  MERGED: {
    fr: 'cette organisation a été fusionnée avec une autre depuis ; annulez d’abord la fusion',
    en: 'this organisation has been merged with another since; undo the merge first',
  },
  UNIT_LINKED: {
    fr: 'l’équipe a lié cette organisation à un SIREN : annulez d’abord cette décision dans « Recherche des SIREN »',
    en: 'the team linked this organisation to a SIREN: first undo that decision under “SIREN matching”',
  },
  RELATION_ADDED: {
    fr: 'cette organisation a un lien avec une autre',
    en: 'this organisation has a link to another',
  },

  undoTitle: storedImportWords.undoTitle,
  undoLead: {
    fr: (created: number) =>
      created === 0
        ? 'Les valeurs importées seront retirées. Les organisations restent dans l’annuaire, et l’historique est conservé.'
        : `Cela retire de l’annuaire les valeurs importées et ${counted(created, 'fr', 'organisation créée', 'organisations créées')} par cet import. L’historique est conservé.`,
    en: (created: number) =>
      created === 0
        ? 'The imported values will be removed. The organisations stay in the directory, and the history is kept.'
        : `This removes the imported values and the ${counted(created, 'en', 'new organisation')} from the directory. The history is kept.`,
  },
  undoMerges: {
    fr: 'Si des organisations qu’il a créées ou complétées ont été fusionnées depuis, elles sont d’abord séparées.',
    en: 'If organisations that it created or added to have since been merged, they are separated first.',
  },
  undo: storedImportWords.undo,
  appliedNotice: { fr: (day: string) => `Importé le ${day}.`, en: (day: string) => `Imported on ${day}.` },
  undoneNotice: {
    fr: (day: string) => `Annulé le ${day}. Son contenu reste consultable ci-dessous.`,
    en: (day: string) => `Undone on ${day}. You can still see its content below.`,
  },
  seeActors: { fr: 'Voir les organisations', en: 'Open the directory' },
  failed: {
    fr: () => 'La dernière tentative a échoué : rien n’a été importé. Vous pouvez recommencer.',
    en: () => 'The last attempt failed and nothing was imported. You can try again.',
  },
  undoFailed: {
    fr: 'La dernière annulation a échoué : rien n’a changé. Vous pouvez recommencer.',
    en: 'The last attempt to undo it failed and nothing changed. You can try again.',
  },
} as const;

export const importRefusals = {
  NOT_A_DRAFT: { fr: 'Cet import n’est plus un brouillon.', en: 'This import is no longer a draft.' },
  NOT_JUDGED: { fr: 'Choisissez d’abord les colonnes.', en: 'Choose the columns first.' },
  REGISTER_MOVED: {
    fr: 'L’annuaire a changé depuis l’aperçu. Rien n’a été importé : vérifiez ce nouvel aperçu.',
    en: 'The directory has changed since the preview. Nothing was imported: check this new preview.',
  },
  ...duesRefusals,
  NOTHING_TO_IMPORT: { fr: 'Il n’y a rien à importer.', en: 'There is nothing to import.' },
  NOT_APPLIED: {
    fr: 'Cet import n’a pas été validé, ou il est déjà annulé.',
    en: 'This import was not confirmed, or has already been undone.',
  },
  DECISIONS_REST_ON_IT: {
    fr: 'Cet import ne peut pas être annulé : des modifications plus récentes en dépendent. Annulez-les d’abord.',
    en: 'This import cannot be undone because later changes depend on it. Undo them first.',
  },
} as const;
