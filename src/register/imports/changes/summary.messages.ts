import { counted } from '#kit/base/grammar.ts';

export const summaryWords = {
  willChange: { fr: 'Ce qui va changer', en: 'What will change' },
  changed: { fr: 'Ce qui a changé', en: 'What changed' },
  organisation: { fr: 'Organisation', en: 'Organisation' },
  column: { fr: 'Colonne', en: 'Column' },
  contact: { fr: 'Contact privé', en: 'Private contact' },
  onProfile: { fr: 'Voir l’organisation', en: 'See the organisation' },
  contactCount: {
    fr: (count: number) => `Contacts à enregistrer : ${count}.`,
    en: (count: number) => `Contacts to record: ${count}.`,
  },
  contactsToRemove: {
    fr: 'Les contacts importés sont enregistrés et restent privés. Le fichier lui-même et ses colonnes non importées ne sont pas conservés. Pour corriger des lignes refusées, téléchargez-les avant d’importer.',
    en: 'Imported contacts are saved and stay private. The file itself and any columns you do not import are not kept. To correct rejected rows, download them before you import.',
  },
  contactsRemoved: {
    fr: 'Les contacts importés sont enregistrés. Le fichier et les colonnes non importées ne sont pas conservés. Annuler cet import ne rétablit pas les contacts supprimés.',
    en: 'Imported contacts are saved. The file and any columns you did not import are not kept. Undoing this import does not restore deleted contacts.',
  },
  before: { fr: 'Avant', en: 'Before' },
  after: { fr: 'Après', en: 'After' },
  cleared: { fr: '(valeur effacée)', en: '(value cleared)' },
  more: {
    fr: (count: number) => `Voir les ${count} organisations modifiées`,
    en: (count: number) => `See all ${count} updated organisations`,
  },
  unedited: {
    fr: 'Ce fichier ne contient aucune modification à importer.',
    en: 'This file contains no changes to import.',
  },
  dropped: { fr: 'Données non importées', en: 'What is left out' },
  unlessTicked: {
    fr: ', sauf les lignes cochées dans l’aperçu',
    en: ', except the rows ticked in the preview',
  },
  toCheck: { fr: 'À vérifier', en: 'To check' },
  rows: {
    fr: (count: number) => `${counted(count, 'fr', 'ligne')} : `,
    en: (count: number) => `${counted(count, 'en', 'row')}: `,
  },
  namedRow: {
    fr: (name: string, line: number): string => `${name && `${name}, `}ligne ${line}`,
    en: (name: string, line: number): string => `${name && `${name}, `}row ${line}`,
  },
  notShown: {
    fr: (count: number) =>
      `${counted(count, 'fr', 'valeur conservée sans être affichée', 'valeurs conservées sans être affichées')} : la valeur actuelle est prioritaire. Pour la remplacer, modifiez-la dans le tableau.`,
    en: (count: number) =>
      `${counted(count, 'en', 'value')} saved but not displayed: the current value takes priority. To replace it, edit it in the table.`,
  },
  replaceTitle: { fr: 'Valeurs modifiées dans Totem', en: 'Values changed in Totem' },
  replaceHint: {
    fr: 'Elles ont changé depuis le dernier import et sont conservées. Cochez les lignes où le fichier doit les remplacer. La valeur de Totem est donnée en premier.',
    en: 'They have changed since the last import and are kept. Select the rows where the file should replace them. The value in Totem is given first.',
  },
  which: {
    fr: (line: number, name: string) => `Ligne ${line} : quelle organisation est « ${name} » ?`,
    en: (line: number, name: string) => `Row ${line}: which organisation is “${name}”?`,
  },
  whichTitle: {
    fr: 'Lignes qui désignent plusieurs organisations',
    en: 'Rows that match several organisations',
  },
  doubtful: { fr: 'Lignes à vérifier', en: 'Rows to check' },
  seeDoubtful: { fr: 'Voir toutes les lignes à vérifier', en: 'See all the rows to check' },
  rowDetails: {
    fr: (outcome: string) => `Détail ligne par ligne : ${outcome.toLowerCase()}`,
    en: (outcome: string) => `Row by row: ${outcome.toLowerCase()}`,
  },
  otherChanges: { fr: 'Autres changements', en: 'Other changes' },
  whichNone: { fr: 'Ne pas importer cette ligne', en: 'Do not import this row' },
  unseen: {
    fr: (count: number) => `dont ${count} sans changement visible`,
    en: (count: number) => `${count} of them with no visible change`,
  },
  closed: {
    fr: 'Organisations de l’annuaire fermées selon le fichier',
    en: 'Listed organisations that the file marks as closed',
  },
  closedLead: {
    fr: 'Elles comptent dans vos chiffres tant que leur fin d’activité n’est pas saisie. Vous pouvez la saisir avant ou après l’import.',
    en: 'They count in your figures until you enter their closing date. You can enter it before or after the import.',
  },
  closeOne: {
    fr: (name: string): string => `${name} : saisir la fin d’activité`,
    en: (name: string): string => `${name}: enter the closing date`,
  },
  closeAll: { fr: 'Saisir la même date pour toutes', en: 'Enter the same date for all' },
  left: { fr: 'Organisations qui ne figurent plus dans la liste', en: 'Organisations no longer in the list' },
  leftLead: {
    fr: (number: string) =>
      `Elles figuraient dans l’import n° ${number}. Elles restent dans l’annuaire si vous ne les archivez pas.`,
    en: (number: string) =>
      `They were in import no. ${number}. They stay in the directory unless you archive them.`,
  },
  archive: {
    fr: (count: number) => `Archiver ${counted(count, 'fr', 'organisation')}`,
    en: (count: number) => `Archive ${counted(count, 'en', 'organisation')}`,
  },
} as const;
