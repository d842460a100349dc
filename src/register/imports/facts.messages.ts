import type { Said } from '#kit/base/i18n.ts';
import { factFaultWords } from '#register/actors/company-facts/messages.ts';
import type { RowFaultCode } from './facts/left-out.rules.ts';
import type { Outcome } from './facts/outcomes.rules.ts';

export const factImportWords = {
  title: { fr: 'Importer des levées de fonds et chiffres', en: 'Import funding and figures' },
  lead: {
    fr: 'Importez un tableur de levées de fonds, de comptes ou de bureaux. Vous verrez un aperçu avant d’enregistrer.',
    en: 'Import a spreadsheet of funding rounds, accounts or offices. You see a preview before anything is saved.',
  },
  layouts: {
    fr: 'Pour des levées de fonds et des chiffres, mettez une donnée par ligne, comme dans le modèle, ou une entreprise par ligne avec des colonnes comme « CA 2024 (k€) » et « Effectif 2024 ».',
    en: 'For funding and figures, use one row per entry, as in the template, or one row per company with columns such as “Turnover 2024 (k€)” and “Headcount 2024”.',
  },
  template: { fr: 'Télécharger le modèle (CSV)', en: 'Download the template (CSV)' },
  file: { fr: 'Fichier', en: 'File' },
  fileHint: { fr: 'CSV, XLSX ou ODS, 50 000 lignes au plus.', en: 'CSV, XLSX or ODS, up to 50,000 rows.' },
  allConfidential: {
    fr: 'Toutes les données de ce fichier sont confidentielles',
    en: 'All the data in this file is confidential',
  },
  visibility: { fr: 'Confidentialité', en: 'Confidentiality' },
  visibilityPublic: {
    fr: 'Selon le type de donnée et la colonne « Confidentiel »',
    en: 'By type of entry and by the “Confidential” column',
  },
  emptiedKinds: {
    fr: 'Types de levée de fonds non reconnus, laissés vides',
    en: 'Unrecognised round types, left empty',
  },
  renamedKinds: { fr: 'Types enregistrés sous un autre nom', en: 'Types saved under a different name' },
  notCompleted: { fr: 'Opérations annulées ou non réalisées', en: 'Cancelled or uncompleted deals' },
  notCompletedNote: {
    fr: 'Elles ne sont pas importées. Il n’y a rien à corriger dans le fichier.',
    en: 'They are not imported. There is nothing to correct in the file.',
  },
  preview: { fr: 'Voir l’aperçu', en: 'Show the preview' },
  previewTitle: { fr: 'Aperçu de l’import', en: 'Import preview' },
  previewLead: {
    fr: 'Voici les valeurs qui seront importées. Rien n’est encore enregistré.',
    en: 'These are the values that will be imported. Nothing has been saved yet.',
  },
  applied: { fr: 'Import enregistré', en: 'Import saved' },
  appliedLead: {
    fr: (count: string) => `Données ajoutées par cet import et non retirées depuis : ${count}.`,
    en: (count: string) => `Entries added by this import and not withdrawn since: ${count}.`,
  },
  undone: { fr: 'Import annulé', en: 'Import undone' },
  undoneLead: {
    fr: 'Les données de cet import ont été retirées.',
    en: 'The entries from this import were withdrawn.',
  },
  draft: { fr: 'À confirmer', en: 'To confirm' },
  apply: { fr: 'Importer ces données', en: 'Import these entries' },
  undoLead: {
    fr: 'Toutes les données ajoutées par cet import seront retirées, avec les entreprises qu’il a créées.',
    en: 'All the entries that this import added will be withdrawn, with any companies that it created.',
  },
  nothing: { fr: 'Ce fichier ne contient aucune donnée nouvelle.', en: 'This file contains nothing new.' },
  imports: {
    fr: 'Imports précédents de levées de fonds et chiffres',
    en: 'Earlier imports of funding and figures',
  },
  facts: { fr: 'Données trouvées dans le fichier', en: 'Entries found in the file' },
  faults: { fr: 'Erreurs', en: 'Errors' },
  faultsNote: {
    fr: 'Ces données ne sont pas importées. Corrigez le fichier et importez-le à nouveau : ce qui est déjà enregistré sera ignoré.',
    en: 'These entries are not imported. Correct the file and import it again: anything already saved will be skipped.',
  },
  completed: {
    fr: 'Organisations existantes complétées, sans rien remplacer',
    en: 'Existing organisations completed, with nothing replaced',
  },
  allYears: { fr: 'toutes années', en: 'all years' },
  repeats: { fr: 'Doublons, comptés une fois', en: 'Duplicates, counted once' },
  repeatsNote: {
    fr: 'Ces lignes ressemblent à une autre donnée de la même entreprise. Les deux sont gardées, et une seule compte. Après l’import, vous pourrez séparer deux opérations dans « Doublons à vérifier ».',
    en: 'These rows resemble another entry of the same company. Both are kept, and only one counts. After the import, you can separate two deals under “Duplicates to check”.',
  },
  line: { fr: 'Ligne', en: 'Line' },
  cell: { fr: 'Cellule', en: 'Cell' },
  cause: { fr: 'Cause', en: 'Cause' },
  outcome: { fr: 'Résultat', en: 'Result' },
  withoutName: {
    fr: 'Dont lignes sans nom d’entreprise lisible',
    en: 'Of which rows with no readable company name',
  },
  withoutValue: { fr: 'Lignes sans valeur, ignorées', en: 'Rows with no value, skipped' },
  setAside: { fr: 'Lignes ignorées (totaux ou notes)', en: 'Rows skipped (totals or notes)' },
  otherSheets: { fr: 'Feuilles ignorées', en: 'Sheets skipped' },
} as const;

export const outcomeWords: Readonly<Record<Outcome, Said>> = {
  new: { fr: 'Nouveau', en: 'New' },
  repeat: { fr: 'Doublon, compté une fois', en: 'Duplicate, counted once' },
  known: { fr: 'Déjà enregistré, ou répété dans le fichier', en: 'Already saved, or repeated in the file' },
  corrected: { fr: 'Corrige la version précédente', en: 'Corrects the previous version' },
  redated: {
    fr: 'Non importé : déjà enregistré à une autre date, avec le même tour et le même montant',
    en: 'Not imported: already saved under another date, with the same stage and amount',
  },
  hidden: { fr: 'Devient confidentiel', en: 'Becomes confidential' },
  removed: {
    fr: 'Non importé : corrigé ou retiré dans Totem',
    en: 'Not imported: corrected or withdrawn in Totem',
  },
  withheld: {
    fr: 'Non importé : confidentiel pour cette entreprise',
    en: 'Not imported: confidential for this company',
  },
};

export const rowFaultWords: Readonly<Record<RowFaultCode, Said>> = {
  ...factFaultWords,
  CELLS_BEYOND: {
    fr: 'La ligne a plus de cellules que d’en-têtes. Mettez entre guillemets les valeurs qui contiennent un séparateur.',
    en: 'The row has more cells than headings. Put quotation marks around values that contain a separator.',
  },
  ROW_HIDDEN: {
    fr: 'La ligne est masquée ou filtrée dans le classeur. Affichez-la pour l’importer.',
    en: 'The row is hidden or filtered out in the workbook. Unhide it to import it.',
  },
  NOT_CALCULATED: {
    fr: 'La formule n’a pas été calculée. Ouvrez le classeur dans un tableur et enregistrez-le.',
    en: 'The formula was not calculated. Open the workbook in a spreadsheet program and save it.',
  },
  HEADCOUNT_CODES: {
    fr: 'Cette colonne contient des codes de tranche de l’INSEE (03, 12, NN…), pas des nombres de personnes.',
    en: 'This column contains INSEE size codes (03, 12, NN…), not numbers of people.',
  },
  LISTS_DIFFER: {
    fr: 'Les cellules de cette ligne ne contiennent pas le même nombre de valeurs. Mettez une donnée par ligne.',
    en: 'The cells in this row list different numbers of values. Use one row per entry.',
  },
  VALUE_LEFT_OUT: {
    fr: 'Ce type n’est pas reconnu. Choisissez à quoi il correspond dans « Modifier les colonnes ».',
    en: 'This type is not recognised. Choose the matching type under “Edit the columns”.',
  },
  NOT_COMPLETED: {
    fr: 'D’après son statut, cette opération n’a pas eu lieu.',
    en: 'According to its status, this deal did not take place.',
  },
  OUTSIDE_PERIMETER: {
    fr: 'Hors du périmètre, et absente de l’annuaire.',
    en: 'Outside the territory, and not in the directory.',
  },
  NO_LOCAL_TOWN: {
    fr: 'Sans commune reconnue, et absente de l’annuaire.',
    en: 'No recognised town, and not in the directory.',
  },
  COMPANY_MISSING: {
    fr: 'Saisissez le nom de l’entreprise ou un SIREN valide.',
    en: 'Enter the company’s name or a valid SIREN.',
  },
  COMPANY_UNKNOWN: {
    fr: 'Aucune organisation ne porte ce nom ou ce SIREN. Ajoutez d’abord l’entreprise à l’annuaire, ou choisissez de la créer dans « Modifier les colonnes ».',
    en: 'No organisation has this name or SIREN. Add the company to the directory first, or choose to create it under “Edit the columns”.',
  },
  COMPANY_NOT_CREATED: {
    fr: 'Cette entreprise n’est pas créée : sa ligne n’a aucune valeur, elle a été archivée ou retirée, ou son nom demande une vérification. Au besoin, ajoutez-la à l’annuaire.',
    en: 'This company is not created: its row has no value, it was archived or removed, or its name needs checking. Add it to the directory if needed.',
  },
  NOT_A_NAME: {
    fr: 'Ce texte ressemble à un titre d’article, à un code ou à une situation. Saisissez seulement le nom de l’entreprise, ou ajoutez-la d’abord à l’annuaire.',
    en: 'This text looks like a headline, a code or an occupation. Enter only the company’s name, or add it to the directory first.',
  },
  COMPANY_AMBIGUOUS: {
    fr: 'Plusieurs organisations correspondent. Indiquez le SIREN, ou ajoutez une colonne « Identifiant » contenant la fin de l’adresse web de l’organisation.',
    en: 'Several organisations match. Enter the SIREN, or add a column named “Identifiant” containing the last part of the organisation’s web address.',
  },
  SIREN_DIFFERS: {
    fr: 'L’organisation qui porte ce nom a un autre SIREN.',
    en: 'The organisation with this name has a different SIREN.',
  },
  TYPE_UNKNOWN: {
    fr: 'Indiquez le type de donnée comme dans le modèle : levée de fonds, subvention, chiffre d’affaires, effectif…',
    en: 'Enter the type as in the template: funding round, grant, turnover, headcount…',
  },
  SOURCE_UNREAD: {
    fr: 'La source de la ligne est illisible : vérifiez son lien (https://…), sa date et sa fiabilité (S, P, I ou ?).',
    en: 'The row’s source cannot be read: check its link (https://…), its date and its reliability (S, P, I or ?).',
  },
};

/** One example of each type of fact. */
export const templateText: Said = {
  fr: `Entreprise;SIREN;Fait;Date;Valeur;Devise;Équivalent en euros;Type de tour;Investisseurs;Pays;Ville;Confidentiel;Remarque;Source
Exemple;;Levée de fonds;2024-03-14;2500000;;;Amorçage;Fonds A, Fonds B;;;;;https://example.org/article
Exemple;;Levée de fonds;2025-06;;;;Série A;Fonds A;;;;Montant non communiqué;
Exemple;;Subvention;2023;300000;;;;;;;;;
Exemple;;Dette privée;2025-01;1000000;;;;Banque C;;;;;
Exemple;;Sortie;2025-11;40000000;;;Rachat;Groupe D;;;;;
Exemple;;Chiffre d’affaires;2024;1800000;;;;;;;oui;;
Exemple;;Chiffre d’affaires hors volume d’affaires;2024;1200000;;;;;;;oui;;
Exemple;;Effectif;2024;32;;;;;;;;;
Exemple;;Valorisation;2025-06;30000000;USD;26000000;;;;;;;
Exemple;;Part détenue par une autre entreprise;2025;12,5;;;;Groupe D;;;;;
Exemple;;Cotée en bourse;2025;non;;;;;;;;;
Exemple;;Siège en France;2025;oui;;;;;;;;;
Exemple;;Bureau à l’étranger;2025;;;;;;Allemagne;Munich;;;
`,
  en: `Company,SIREN,Fact,Date,Value,Currency,Euro equivalent,Round type,Investors,Country,City,Confidential,Note,Source
Example,,Funding round,2024-03-14,2500000,,,Seed,Fund A; Fund B,,,,,https://example.org/article
Example,,Funding round,2025-06,,,,Series A,Fund A,,,,Amount undisclosed,
Example,,Grant,2023,300000,,,,,,,,,
Example,,Private debt,2025-01,1000000,,,,Bank C,,,,,
Example,,Exit,2025-11,40000000,,,Acquisition,Group D,,,,,
Example,,Turnover,2024,1800000,,,,,,,yes,,
Example,,Turnover excluding gross volume,2024,1200000,,,,,,,yes,,
Example,,Headcount,2024,32,,,,,,,,,
Example,,Valuation,2025-06,30000000,USD,26000000,,,,,,,
Example,,Share held by another company,2025,12.5,,,,Group D,,,,,
Example,,Listed,2025,no,,,,,,,,,
Example,,Head office in France,2025,yes,,,,,,,,,
Example,,Office abroad,2025,,,,,,Germany,Munich,,,
`,
};
