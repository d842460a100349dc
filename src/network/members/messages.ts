import { counted } from '#kit/base/grammar.ts';
import type { ExportNames } from '#kit/fields/export-names.ts';

export const memberWords = {
  abroad: { fr: 'Hors de France', en: 'Outside France' },
  title: { fr: 'Territoires du réseau', en: 'Network territories' },
  lead: {
    fr: 'Les sites sont relus chaque nuit. Si une lecture échoue, la précédente reste affichée, avec sa date.',
    en: 'The sites are read again every night. If a reading fails, the previous one stays on show, with its date.',
  },
  count: {
    fr: (count: number) => counted(count, 'fr', 'territoire'),
    en: (count: number) => counted(count, 'en', 'territory', 'territories'),
  },
  none: { fr: 'Aucun territoire', en: 'No territories yet' },
  noneHint: {
    fr: 'Ajoutez l’adresse du site d’un territoire, ou importez ses chiffres s’il n’utilise pas Totem.',
    en: 'Add the address of a territory’s site, or import its figures if it does not use Totem.',
  },
  add: { fr: 'Ajouter un territoire', en: 'Add a territory' },
  addLead: {
    fr: 'Totem lit ce que le site publie déjà, enregistre sa clé de signature et affiche le territoire sur la page publique du réseau.',
    en: 'Totem reads what the site already publishes, records its signing key and shows the territory on the network’s public page.',
  },
  addButton: { fr: 'Lire le site et l’ajouter', en: 'Read the site and add it' },
  address: { fr: 'Adresse du site', en: 'Site address' },
  addressHint: {
    fr: 'Pour un territoire hébergé ici, l’adresse de sa page d’accueil.',
    en: 'For a territory hosted here, the address of its home page.',
  },
  labelHint: {
    fr: 'Le territoire quitte la page du réseau à la fin de ce label.',
    en: 'The territory leaves the network page when this label ends.',
  },
  history: { fr: 'Noms, fusions et scissions', en: 'Names, mergers and splits' },
  takeOver: {
    fr: 'Ajouter son site, en gardant les années déclarées',
    en: 'Add its site, and keep the declared years',
  },
  sheets: { fr: 'Ses tableurs', en: 'Its spreadsheets' },
  sheetName: { fr: 'Nom dans le fichier', en: 'Name in the file' },
  sheetYears: { fr: 'Années', en: 'Years' },
  sheetsStay: {
    fr: 'Les chiffres de ses tableurs sont conservés.',
    en: 'The figures of its spreadsheets are kept.',
  },
  saveLabel: { fr: 'Enregistrer le label', en: 'Save the label' },
  import: { fr: 'Importer des chiffres', en: 'Import figures' },
  publicPage: { fr: 'Voir la page publique', en: 'View the public page' },
  status: { fr: 'État', en: 'Status' },
  source: { fr: 'Source', en: 'Source' },
  problem: { fr: 'Problème', en: 'Problem' },
  key: { fr: 'Clé enregistrée', en: 'Recorded key' },
  lastAttempt: { fr: 'Dernière tentative', en: 'Last attempt' },
  refresh: { fr: 'Actualiser', en: 'Refresh' },
  refreshAll: { fr: 'Tout actualiser', en: 'Refresh all' },
  refreshed: {
    fr: (read: number, unchanged: number, failed: number) =>
      `Sites mis à jour : ${read}. Sans changement : ${unchanged}. En échec : ${failed}.`,
    en: (read: number, unchanged: number, failed: number) =>
      `Sites updated: ${read}. Unchanged: ${unchanged}. Failed: ${failed}.`,
  },
  remove: { fr: 'Retirer du réseau', en: 'Remove from the network' },
  removeHint: {
    fr: 'Ses chiffres et ses entreprises quittent toutes les pages du réseau. Vous pourrez l’ajouter de nouveau.',
    en: 'Its figures and companies leave every network page. You can add it again later.',
  },
  decline: { fr: 'Refuser la demande', en: 'Decline the request' },
  asked: {
    fr: 'Son équipe indique que ce site est le sien. Rien n’a encore été lu à cette adresse.',
    en: 'Its team says that this site is its own. Nothing has been read at this address yet.',
  },
  newKey: {
    fr: (id: string) =>
      `Nouvelle clé : ${id}. L’équipe du site la trouve sur sa page Journal, point de contrôle, ou avec « totem keys ».`,
    en: (id: string) =>
      `New key: ${id}. The site’s team can find it on its audit log’s checkpoint page, or with "totem keys".`,
  },
  acceptKey: { fr: 'Accepter la nouvelle clé', en: 'Accept the new key' },
  noSelection: { fr: 'Aucun territoire n’est sélectionné.', en: 'No territory is selected.' },
  awaited: {
    fr: (names: string) => `Labellisés, mais sans site ni chiffres dans le réseau : ${names}.`,
    en: (names: string) => `Labelled, but with no site or figures in the network: ${names}.`,
  },
} as const;

export const statusNames = {
  asked: { fr: 'Demande à traiter', en: 'Request waiting' },
  key: { fr: 'Clé à vérifier', en: 'Key to check' },
  stale: { fr: 'Pas à jour', en: 'Out of date' },
  current: { fr: 'À jour', en: 'Up to date' },
} as const;

export const sourceNames = {
  signed: { fr: 'Résumé signé', en: 'Signed summary' },
  unsigned: { fr: 'Ancienne version, non signé', en: 'Older release, unsigned' },
  hosted: { fr: 'Hébergé ici', en: 'Hosted here' },
  spreadsheet: { fr: 'Tableur', en: 'Spreadsheet' },
  example: { fr: 'Exemple fictif', en: 'Fictitious example' },
} as const;

// Programs read these headings and values: add to them, and never reword one.
export const memberExportNames = {
  nom: { fr: 'Territoire', en: 'Territory' },
  etat: {
    fr: 'État',
    en: 'Status',
    values: {
      asked: { fr: 'Demande', en: 'Request' },
      key: { fr: 'Clé changée', en: 'Key changed' },
      stale: { fr: 'Pas à jour', en: 'Out of date' },
      current: { fr: 'À jour', en: 'Up to date' },
    },
  },
  lecture: { fr: 'Dernière lecture', en: 'Last read' },
  probleme: { fr: 'Problème', en: 'Problem' },
  label: { fr: 'Label', en: 'Label' },
  source: {
    fr: 'Source',
    en: 'Source',
    values: {
      signed: { fr: 'Résumé signé', en: 'Signed summary' },
      unsigned: { fr: 'API non signée', en: 'Unsigned API' },
      hosted: { fr: 'Même site', en: 'Same site' },
      spreadsheet: { fr: 'Tableur', en: 'Spreadsheet' },
      example: { fr: 'Exemple', en: 'Example' },
    },
  },
  adresse: { fr: 'Adresse', en: 'Address' },
  etranger: { fr: 'Hors de France', en: 'Outside France' },
  companies: { fr: 'Entreprises', en: 'Companies' },
  jobs: { fr: 'Emplois (au moins)', en: 'Jobs (at least)' },
  raised: { fr: 'Fonds levés en {year}', en: 'Funds raised in {year}' },
} as const satisfies ExportNames;

export const fictitiousOnly = {
  fr: 'ses entreprises fictives seulement',
  en: 'its fictitious companies only',
} as const;
