import { counted } from '#kit/base/grammar.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { activityName } from './activities.rules.ts';
import type { Proposal, Turnover } from './finding.rules.ts';

export const discoveryWords = {
  title: { fr: 'Propositions', en: 'Proposals' },
  lead: {
    fr: 'Les entreprises, chiffres d’affaires et annonces légales trouvés dans les données publiques. L’annuaire ne change que si vous acceptez une proposition.',
    en: 'Companies, turnover figures and legal notices found in open data. The directory only changes when you accept a proposal.',
  },
  count: {
    fr: (n: number): string => counted(n, 'fr', 'proposition'),
    en: (n: number): string => counted(n, 'en', 'proposal'),
  },
  empty: { fr: 'Aucune proposition', en: 'No proposals' },
  emptyHint: {
    fr: 'Les résultats de la recherche automatique et des fichiers importés s’affichent ici.',
    en: 'Results of the automatic search and of imported files appear here.',
  },
  emptyDismissed: {
    fr: 'Les propositions que vous écartez restent ici. Vous pouvez encore les accepter.',
    en: 'Proposals that you dismiss stay here. You can still accept them.',
  },
  company: { fr: 'Entreprise', en: 'Company' },
  kind: { fr: 'Type', en: 'Type' },
  detail: { fr: 'Détail', en: 'Details' },
  date: { fr: 'Date', en: 'Date' },
  size: { fr: 'Effectif', en: 'Headcount' },
  source: { fr: 'Source', en: 'Source' },
  readOn: { fr: 'Date de consultation', en: 'Date retrieved' },
  state: { fr: 'État', en: 'Status' },
  decideLead: {
    fr: 'Si vous acceptez, chaque nouvelle entreprise est ajoutée à l’annuaire. Les chiffres d’affaires et les fermetures sont ajoutés à l’organisation existante. Les décisions de justice sont enregistrées dans une note privée.',
    en: 'New companies are added to the directory. Turnover figures and closures are added to the existing organisation. Court decisions are saved as a private note.',
  },
  newKind: { fr: 'Type des nouvelles organisations', en: 'Type of the new organisations' },
  newKindHint: {
    fr: 'Pour les entreprises de moins de 250 salariés.',
    en: 'For companies with fewer than 250 employees.',
  },
} as const;

export const kindWords = {
  cancellation: { fr: 'Annonce annulée ou rectifiée', en: 'Notice cancelled or corrected' },
  insolvency: { fr: 'Procédure collective', en: 'Insolvency proceedings' },
  ruling: { fr: 'Autre décision de justice', en: 'Other court decision' },
  closure: { fr: 'Fermeture', en: 'Closure' },
  company: { fr: 'Nouvelle entreprise', en: 'New company' },
  turnover: { fr: 'Chiffre d’affaires', en: 'Turnover' },
} as const;

export const sizeWords = {
  none: { fr: 'Sans salarié ou effectif non connu', en: 'No employees, or headcount not known' },
  micro: { fr: '1 à 9 salariés', en: '1 to 9 employees' },
  small: { fr: '10 à 49 salariés', en: '10 to 49 employees' },
  medium: { fr: '50 à 249 salariés', en: '50 to 249 employees' },
  large: { fr: '250 salariés et plus', en: '250 employees or more' },
} as const;

export const findingWords = {
  turnover: {
    fr: ({ year, cents }: Turnover): string =>
      `Chiffre d’affaires ${year} : ${formatAmount(BigInt(cents), 'fr')}`,
    en: ({ year, cents }: Turnover): string => `${year} turnover: ${formatAmount(BigInt(cents), 'en')}`,
  },
  accounts: {
    fr: (end: string | null): string =>
      end
        ? `Exercice clos le ${formatPartialDate(end, 'fr')}`
        : 'Date de clôture non connue, comptes consolidés s’ils existent',
    en: (end: string | null): string =>
      end
        ? `Financial year ended ${formatPartialDate(end, 'en')}`
        : 'Year-end date unknown; consolidated accounts used where available',
  },
  struckOff: { fr: 'Radiation du registre du commerce', en: 'Struck off the trade register' },
  ceased: { fr: 'Cessation d’activité', en: 'Ceased trading' },
  quoted: { fr: (words: string): string => `« ${words} »`, en: (words: string): string => `“${words}”` },
  noClosure: {
    fr: 'Radiation sans fermeture : la fin d’activité enregistrée était une erreur',
    en: 'Struck off without closing: the recorded closing date was a mistake',
  },
  missing: { fr: 'Non retrouvée par la dernière recherche', en: 'Not found by the latest search' },
} as const;

/** What a proposal says, on one line. */
export function describeProposal(
  { finding, cancelled, isMissing }: Pick<Proposal, 'finding' | 'cancelled' | 'isMissing'>,
  lang: Lang,
): string {
  const w = inLang(findingWords, lang);
  const line = (...parts: (string | null)[]): string => parts.filter(Boolean).join(' · ');
  const words = 'words' in finding && finding.words ? w.quoted(finding.words) : null;
  switch (finding.kind) {
    case 'company':
      return line(
        finding.commune.name,
        activityName(finding.activity)?.[lang] ?? `NAF ${finding.activity}`,
        sizeWords[finding.size][lang],
        finding.turnover && w.turnover(finding.turnover),
        isMissing ? w.missing : null,
      );
    case 'turnover':
      return line(w.turnover(finding.turnover), w.accounts(finding.date));
    case 'closure':
      return line(finding.notice ? w.struckOff : w.ceased, words);
    case 'insolvency':
      return finding.judgment || kindWords.insolvency[lang];
    case 'cancellation':
      if (finding.cancels === finding.notice) return line(words, w.noClosure);
      return line(
        kindWords.cancellation[lang],
        finding.cancels,
        words,
        cancelled && describeProposal({ finding: cancelled, cancelled: null, isMissing: false }, lang),
      );
  }
}

export const searchWords = {
  title: { fr: 'Recherche automatique', en: 'Automatic search' },
  lead: {
    fr: 'Chaque semaine, Totem cherche les entreprises de votre périmètre, puis les comptes et les annonces légales des entreprises de l’annuaire qui ont un SIREN.',
    en: 'Each week, Totem searches for companies in your area. It then looks up the accounts and legal notices of companies in the directory that have a SIREN.',
  },
  enabled: { fr: 'Activer la recherche automatique', en: 'Turn on the automatic search' },
  enabledHint: {
    fr: (hosts: string): string =>
      `Le serveur enverra vos critères et les SIREN de l’annuaire à : ${hosts}. La recherche est relancée quand vous enregistrez.`,
    en: (hosts: string): string =>
      `The server will send your criteria and the directory’s SIRENs to: ${hosts}. Saving starts the search again.`,
  },
  offline: {
    fr: 'Ce serveur ne contacte aucun service extérieur. Un administrateur peut l’autoriser avec TOTEM_RECHERCHE_ENTREPRISES=on. Vous pouvez aussi importer un fichier.',
    en: 'This server does not contact external services. An administrator can allow this by setting TOTEM_RECHERCHE_ENTREPRISES=on. You can also import a file.',
  },
  noPerimeter: {
    fr: 'Pour trouver de nouvelles entreprises, définissez d’abord votre périmètre.',
    en: 'To find new companies, first define your area.',
  },
  criteria: { fr: 'Entreprises recherchées', en: 'Companies to look for' },
  activities: { fr: 'Activités', en: 'Activities' },
  otherActivities: { fr: 'Autres codes NAF', en: 'Other NAF activity codes' },
  otherActivitiesHint: {
    fr: 'En NAF rév. 2 ou en NAF 2025. Par exemple : 62.02A, 71.12Y. Totem cherche aussi les codes correspondants de l’autre nomenclature.',
    en: 'From NAF rev. 2 or NAF 2025, for example 62.02A, 71.12Y. Totem also searches the matching codes in the other classification.',
  },
  sizesHint: {
    fr: 'L’effectif d’une entreprise récente est souvent inconnu.',
    en: 'A new company’s headcount is often not known.',
  },
  since: { fr: 'Créées à partir de (année)', en: 'Founded in or after (year)' },
  save: { fr: 'Enregistrer', en: 'Save' },
  saved: { fr: 'Les réglages sont enregistrés.', en: 'The settings have been saved.' },
  off: { fr: 'La recherche automatique est désactivée.', en: 'The automatic search is off.' },
  running: { fr: 'Recherche en cours', en: 'Search in progress' },
  upToDate: { fr: 'Recherche terminée', en: 'Search finished' },
  incomplete: { fr: 'Recherche incomplète', en: 'Search incomplete' },
  refresh: { fr: 'Actualiser', en: 'Refresh' },
  queued: { fr: 'En attente.', en: 'Waiting.' },
  notAllowed: { fr: 'Service non autorisé sur ce serveur.', en: 'Service not allowed on this server.' },
  progress: {
    fr: (done: number, total: number): string => `${counted(done, 'fr', 'entreprise')} sur ${total}.`,
    en: (done: number, total: number): string =>
      `${done} of ${counted(total, 'en', 'company', 'companies')}.`,
  },
  finished: {
    fr: (at: string, next: string): string => `Terminé le ${at}. Prochaine recherche le ${next}.`,
    en: (at: string, next: string): string => `Finished on ${at}. Next search on ${next}.`,
  },
  retry: {
    fr: (at: string): string => `Les résultats déjà reçus sont conservés. Nouvel essai le ${at}.`,
    en: (at: string): string => `The results received so far are kept. Next attempt on ${at}.`,
  },
} as const;

export const nafWords = {
  about: {
    fr: 'L’Insee attribue à chaque entreprise un code d’activité (code APE), tiré de la nomenclature d’activités française (NAF). La version de 2008, dite NAF rév. 2, est remplacée par la NAF 2025 le 1er janvier 2027.',
    en: 'INSEE, the French statistics office, gives each company an activity code (its APE code) from the French classification of activities (NAF). The 2008 version, called NAF rev. 2, is replaced by NAF 2025 on 1 January 2027.',
  },
  lookUp: {
    fr: 'Chercher un code sur le site de l’Insee :',
    en: 'Look up a code on INSEE’s site (in French):',
  },
  NAFRev2: { fr: 'NAF rév. 2', en: 'NAF rev. 2' },
  NAF2025: { fr: 'NAF 2025', en: 'NAF 2025' },
  offered: {
    fr: (name: string, code: string, next: string): string => `${name} (${code} ; NAF 2025 : ${next})`,
    en: (name: string, code: string, next: string): string => `${name} (${code}; NAF 2025: ${next})`,
  },
  wider: {
    fr: 'Codes NAF 2025 plus larges que vos critères',
    en: 'NAF 2025 codes that are wider than your criteria',
  },
  widerHint: {
    fr: 'Ces codes reprennent vos activités, mais aussi d’autres. Décochez ceux que vous ne voulez pas chercher.',
    en: 'These codes cover your activities, and others too. Untick those that you do not want to search.',
  },
  chosen: { fr: 'Dans vos critères :', en: 'In your criteria:' },
  alsoCovers: { fr: 'Couvre aussi tout ou partie de :', en: 'Also covers all or part of:' },
  definition: { fr: 'Définition de l’Insee :', en: 'INSEE’s definition:' },
  source: {
    fr: 'Source : Insee, table de correspondance NAF rév. 2 – NAF 2025, octobre 2026, Licence Ouverte 2.0',
    en: 'Source: INSEE, NAF rev. 2 to NAF 2025 correspondence table, October 2026, Licence Ouverte 2.0',
  },
  unanswered: {
    fr: (codes: string): string =>
      `Certaines de vos activités n’ont pas d’équivalent exact dans la NAF 2025. En attendant votre choix, Totem cherche aussi ces codes plus larges : ${codes}.`,
    en: (codes: string): string =>
      `Some of your activities have no exact match in NAF 2025. Until you choose, Totem also searches these wider codes: ${codes}.`,
  },
  unknown: {
    fr: (codes: string): string => `Ces codes NAF n’existent pas et ne sont pas cherchés : ${codes}.`,
    en: (codes: string): string => `These NAF codes do not exist and are not searched: ${codes}.`,
  },
  review: { fr: 'Vérifier les codes NAF', en: 'Review the NAF codes' },
} as const;

export const missingWords = {
  kept: {
    fr: (n: number): string =>
      `La dernière recherche a trouvé beaucoup moins d’entreprises qu’avant : il en manque ${n}. Les propositions sont conservées.`,
    en: (n: number): string =>
      `The latest search found far fewer companies than before: ${n} missing. The proposals have been kept.`,
  },
  review: {
    fr: 'Vérifier les critères ou confirmer ce résultat',
    en: 'Check the criteria or confirm this result',
  },
  remove: {
    fr: 'Confirmer ce résultat et retirer les propositions non retrouvées',
    en: 'Confirm this result and remove the proposals that were not found',
  },
} as const;

export const stepWords = {
  companies: { fr: 'Nouvelles entreprises', en: 'New companies' },
  ratios: { fr: 'Comptes annuels (BCE/INPI)', en: 'Annual accounts (BCE/INPI)' },
  bodacc: { fr: 'Annonces légales (BODACC)', en: 'Legal notices (BODACC)' },
  units: { fr: 'Derniers comptes et cessations', en: 'Latest accounts and closures' },
} as const;

export const failureWords = {
  BUSY: { fr: 'Le service a reçu trop de demandes.', en: 'The service has received too many requests.' },
  UNREACHABLE: { fr: 'Le service ne répond pas.', en: 'The service is not responding.' },
  NOT_UNDERSTOOD: {
    fr: 'Le service a refusé la demande ou envoyé une réponse illisible.',
    en: 'The service rejected the request or sent an unreadable reply.',
  },
  checkCodes: { fr: 'Vérifiez les codes NAF ajoutés.', en: 'Check the NAF codes that you added.' },
  CHANGING_CODES: {
    fr: 'Aucune entreprise n’a été trouvée, mais le service est peut-être en train de passer à la NAF 2025. Totem cherchera de nouveau dans une semaine.',
    en: 'No company was found, but the service may be changing its codes to NAF 2025. Totem will search again in a week.',
  },
  CAPPED: {
    fr: 'Le service ne donne que les 10 000 premiers résultats. Affinez vos critères.',
    en: 'The service gives only the first 10,000 results. Narrow the criteria.',
  },
} as const;

export const fileWords = {
  title: { fr: 'Importer un fichier de données publiques', en: 'Import an open data file' },
  open: { fr: 'Importer un fichier', en: 'Import a file' },
  lead: {
    fr: 'Totem lit les ratios financiers BCE/INPI, les annonces du BODACC et les résultats de l’API Recherche d’entreprises. Il ne garde que ce qui concerne votre annuaire ou vos critères.',
    en: 'Totem can read BCE/INPI financial ratios, BODACC notices and results from the Recherche d’entreprises API. It only keeps data that matches your directory or your criteria.',
  },
  file: { fr: 'Fichier', en: 'File' },
  hint: {
    fr: 'CSV ou JSON, 2 Go au plus. Un gros fichier demande plusieurs minutes.',
    en: 'CSV or JSON, up to 2 GB. A large file takes several minutes.',
  },
  send: { fr: 'Importer', en: 'Import' },
  done: {
    fr: (records: number, added: number, unreadable: number): string =>
      `${counted(records, 'fr', 'ligne lue', 'lignes lues')}, dont ${counted(unreadable, 'fr', 'illisible')}. ${counted(added, 'fr', 'nouvelle proposition', 'nouvelles propositions')}.`,
    en: (records: number, added: number, unreadable: number): string =>
      `${counted(records, 'en', 'row')} processed (${unreadable} could not be read). ${counted(added, 'en', 'new proposal')}.`,
  },
} as const;

export const refusals = {
  SELECTION_CHANGED: {
    fr: 'Ces propositions ont changé depuis l’affichage de la page. Vérifiez-les, puis recommencez.',
    en: 'These proposals have changed since you opened this page. Check them, then try again.',
  },
  NOTHING_TO_DECIDE: {
    fr: 'Choisissez au moins une proposition à examiner.',
    en: 'Choose at least one proposal to review.',
  },
  ALL_KNOWN: {
    fr: 'Une organisation porte déjà ce nom. Ajoutez-lui le SIREN, ou écartez la proposition.',
    en: 'An organisation already has this name. Add the SIREN to it, or dismiss the proposal.',
  },
  OFFLINE: searchWords.offline,
  NO_ACTIVITY: { fr: 'Choisissez au moins une activité.', en: 'Choose at least one activity.' },
  BAD_ACTIVITY: {
    fr: 'Saisissez au plus 100 codes NAF, de quatre chiffres et une lettre : 62.02A.',
    en: 'Enter up to 100 NAF codes, each with four digits and a letter: 62.02A.',
  },
  UNKNOWN_ACTIVITY: {
    fr: 'Un de ces codes n’existe ni dans la NAF rév. 2 ni dans la NAF 2025. Vérifiez ses chiffres et sa lettre.',
    en: 'One of these codes is in neither NAF rev. 2 nor NAF 2025. Check its digits and its letter.',
  },
  NO_SIZE: { fr: 'Choisissez au moins une tranche d’effectif.', en: 'Choose at least one headcount range.' },
  BAD_YEAR: { fr: 'Saisissez une année, par exemple 2015.', en: 'Enter a year, for example 2015.' },
  NO_FILE: { fr: 'Choisissez un fichier.', en: 'Choose a file.' },
  FILE_UNKNOWN: {
    fr: 'Ce fichier n’est pas reconnu. Choisissez un export CSV ou JSON de l’un de ces trois services, décompressé, en UTF-8, avec ses colonnes d’origine.',
    en: 'This file is not recognised. Choose a CSV or JSON export from one of these three services, uncompressed, in UTF-8, with its original columns.',
  },
  FILE_DAMAGED: {
    fr: 'Ce fichier est incomplet ou endommagé. Rien n’a été importé. Téléchargez-le de nouveau.',
    en: 'This file is incomplete or damaged. Nothing was imported. Download it again.',
  },
} as const;
