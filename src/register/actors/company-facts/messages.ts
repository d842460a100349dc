import { que } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { FactType } from '../figures/data/fact.rules.ts';
import type { FactFaultCode } from './read-fact.rules.ts';

export const factWords = {
  title: { fr: 'Financement et croissance', en: 'Funding and growth' },
  lead: {
    fr: 'Levées de fonds, comptes et bureaux à l’étranger, avec leur date et leur source. Ces données peuvent être incomplètes.',
    en: 'Funding rounds, accounts and offices abroad, with their dates and sources. This data may be incomplete.',
  },
  none: { fr: 'Aucune donnée n’est enregistrée.', en: 'No data has been recorded.' },
  unknown: { fr: 'non connu', en: 'not known' },
  deals: { fr: 'Financements, rachats et cessions', en: 'Funding and exits' },
  accounts: { fr: 'Comptes par année', en: 'Accounts by year' },
  standing: { fr: 'Situation et bureaux', en: 'Status and offices' },
  fact: { fr: 'Donnée', en: 'Entry' },
  date: { fr: 'Date', en: 'Date' },
  value: { fr: 'Valeur', en: 'Value' },
  source: { fr: 'Source', en: 'Source' },
  actions: { fr: 'Actions', en: 'Actions' },
  company: { fr: 'Entreprise', en: 'Company' },
  raised: { fr: 'Fonds levés', en: 'Funds raised' },
  grants: { fr: 'Subventions', en: 'Grants' },
  offices: { fr: 'Bureaux à l’étranger', en: 'Offices abroad' },
  backed: { fr: 'Entreprises financées ou rachetées', en: 'Companies funded or acquired' },
  undisclosed: {
    fr: (n: number) => `${n} ${n < 2 ? 'opération' : 'opérations'} sans montant communiqué`,
    en: (n: number) => `${n} ${n === 1 ? 'deal' : 'deals'} with an undisclosed amount`,
  },
  foreign: {
    fr: (n: number) => `${n} ${n < 2 ? 'opération' : 'opérations'} dans une autre devise, hors du total`,
    en: (n: number) => `${n} ${n === 1 ? 'deal' : 'deals'} in another currency, left out of the total`,
  },
  since: { fr: (date: string) => `depuis : ${date}`, en: (date: string) => `since ${date}` },
  between: {
    fr: (from: string, until: string) => `début : ${from} ; fin : ${until}`,
    en: (from: string, until: string) => `from ${from} to ${until}`,
  },
  readOn: { fr: (day: string) => `consulté le ${day}`, en: (day: string) => `checked on ${day}` },
  stale: { fr: 'Ancien', en: 'Outdated' },
  disputed: { fr: 'Contesté par l’entreprise', en: 'Disputed by the company' },
  confidential: { fr: 'Confidentiel', en: 'Confidential' },
  repeated: { fr: 'Doublon, non compté', en: 'Duplicate, not counted' },
  inYearTotal: { fr: 'Incluse dans le total de l’année', en: 'Included in the year’s total' },
  reachedByRounds: { fr: 'Atteint par les levées, non ajouté', en: 'Reached by the rounds, not added' },
  repeatedAlert: {
    fr: 'Certaines données sont en double. Chacune ne compte qu’une fois dans les totaux.',
    en: 'Some entries are reported more than once. Each counts once in the totals.',
  },
  staleRule: {
    fr: (months: number) =>
      `Une valeur de plus de ${months} mois est marquée « Ancien » s’il n’en existe pas de plus récente.`,
    en: (months: number) =>
      `A value more than ${months} months old is marked “Outdated” if there is no newer one.`,
  },
  details: { fr: 'Détail et sources', en: 'Details and sources' },
  manage: { fr: 'Gérer les levées de fonds et chiffres', en: 'Manage funding and figures' },
  manageLead: {
    fr: 'Cette page est réservée à l’équipe : elle montre aussi les données confidentielles.',
    en: 'This page is for the team only: it also shows confidential entries.',
  },
  publicPage: { fr: 'Voir la page publique', en: 'See the public page' },
  add: { fr: 'Ajouter une donnée', en: 'Add an entry' },
  correct: { fr: 'Corriger', en: 'Correct' },
  correctTitle: { fr: 'Corriger une donnée', en: 'Correct an entry' },
  withdraw: { fr: 'Retirer', en: 'Withdraw' },
  inTable: { fr: 'Saisir dans le tableau', en: 'Edit in the table' },
  claim: {
    fr: 'C’est votre entreprise ? Proposez ou contestez une donnée',
    en: 'Is this your company? Suggest or dispute an entry',
  },
  download: { fr: 'Télécharger les données publiques (CSV)', en: 'Download the public data (CSV)' },
} as const;

export const overviewWords = {
  title: { fr: 'Levées de fonds et chiffres', en: 'Funding and figures' },
  lead: {
    fr: 'Le détail des chiffres du tableau, avec leurs sources. Cette page est réservée à l’équipe et inclut les données confidentielles.',
    en: 'The entries behind the table’s figures, with their sources. This page is for the team only, and includes confidential entries.',
  },
  addRound: { fr: 'Ajouter une levée de fonds', en: 'Add a funding round' },
  companyName: { fr: 'Nom de l’entreprise', en: 'Company name' },
  find: { fr: 'Chercher l’entreprise', en: 'Find the company' },
  chooseCompany: { fr: 'Choisissez l’entreprise', en: 'Choose the company' },
  noMatch: {
    fr: 'Aucune entreprise de l’annuaire ne porte ce nom.',
    en: 'No company in the directory has this name.',
  },
  requests: { fr: 'Demandes des entreprises', en: 'Requests from companies' },
  duplicates: { fr: 'Doublons à vérifier', en: 'Duplicates to check' },
  separate: { fr: 'Compter séparément', en: 'Count separately' },
  duplicatesNote: {
    fr: 'Une donnée en double ne compte qu’une fois. Retirez la ligne erronée, ou modifiez-la pour indiquer qu’il ne s’agit pas d’un doublon.',
    en: 'Duplicate entries are only counted once. Withdraw the incorrect entry, or edit it to mark it as separate.',
  },
  sameSiren: {
    fr: (names: string) =>
      `Même SIREN ${que(names)} : leurs données s’additionnent tant que les organisations ne sont pas fusionnées.`,
    en: (names: string) =>
      `Same SIREN as ${names}: their figures are added together until the organisations are merged.`,
  },
  totals: { fr: 'Totaux par année', en: 'Totals by year' },
  totalsNote: {
    fr: 'Opérations enregistrées à ce jour pour les organisations de l’annuaire. Seuls les francs Pacifique sont convertis.',
    en: 'Deals recorded so far for the organisations in the directory. Only Pacific francs are converted.',
  },
  year: { fr: 'Année', en: 'Year' },
  entries: { fr: 'Données enregistrées', en: 'Recorded entries' },
  noEntry: {
    fr: 'Aucune donnée pour le moment. Saisissez effectifs, chiffres d’affaires et fonds levés dans le tableau, ou importez un fichier.',
    en: 'No entries yet. Enter headcounts, turnover and funds raised in the table, or import a file.',
  },
  noCompany: {
    fr: 'L’annuaire ne contient aucune entreprise. Commencez par en importer.',
    en: 'The directory has no companies. Import them first.',
  },
  importFacts: { fr: 'Importer des levées de fonds et chiffres', en: 'Import funding and figures' },
  importActors: { fr: 'Importer des organisations', en: 'Import organisations' },
} as const;

export const factFormWords = {
  visibility: { fr: 'Visibilité', en: 'Visibility' },
  public: { fr: 'Public', en: 'Public' },
  otherType: { fr: 'Changer de type', en: 'Change type' },
  year: { fr: 'Année', en: 'Year' },
  yearHint: { fr: 'L’année de clôture de l’exercice.', en: 'The year in which the financial year ends.' },
  since: { fr: 'Depuis', en: 'Since' },
  amountHint: { fr: 'Par exemple 2 500 000 ou 2,5 M€.', en: 'For example 2,500,000 or €2.5M.' },
  dealHint: {
    fr: 'Par exemple 2 500 000 ou 2,5 M€. Laissez vide s’il n’est pas communiqué.',
    en: 'For example 2,500,000 or €2.5M. Leave it empty if undisclosed.',
  },
  otherCurrency: { fr: 'Autre devise que l’euro', en: 'Currency other than the euro' },
  otherCurrencyHint: {
    fr: 'Seuls les francs Pacifique sont convertis. Sans équivalent en euros, tout autre montant est exclu des totaux.',
    en: 'Only Pacific francs are converted. Without an equivalent in euros, any other amount is left out of totals.',
  },
  people: { fr: 'Nombre de personnes', en: 'Number of people' },
  share: { fr: 'Part du capital, en %', en: 'Share of the capital, in %' },
  yes: { fr: 'Oui', en: 'Yes' },
  no: { fr: 'Non', en: 'No' },
  otherKind: { fr: 'Autre ou non connu', en: 'Other or not known' },
  yearTotalHint: {
    fr: 'Choisissez « Total de l’année » si le montant regroupe toutes les levées de l’année : elles ne s’y ajouteront pas.',
    en: 'Choose “Total for the year” if the amount covers all the year’s rounds. They will not be added to it.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
} as const;

export const partyLabels: Readonly<Partial<Record<FactType, Said>>> = {
  round: { fr: 'Investisseurs', en: 'Investors' },
  grant: { fr: 'Financeurs', en: 'Funders' },
  debt: { fr: 'Prêteurs', en: 'Lenders' },
  exit: { fr: 'Acquéreurs', en: 'Buyers' },
  held_share: { fr: 'Actionnaire', en: 'Shareholder' },
};

export const factDefinitions: Readonly<Record<FactType, Said>> = {
  round: {
    fr: 'Fonds apportés en capital ou en titres convertibles. Les subventions et les prêts sont comptés à part.',
    en: 'Money raised as equity or convertible securities. Grants and loans are counted separately.',
  },
  grant: {
    fr: 'Aide non remboursable. Elle ne compte pas comme une levée.',
    en: 'Non-repayable funding. It does not count as a funding round.',
  },
  debt: {
    fr: 'Emprunt obtenu d’un prêteur privé, à la date de son obtention.',
    en: 'A loan from a private lender, on the date it was obtained.',
  },
  exit: {
    fr: 'Rachat, introduction en bourse ou cession de titres.',
    en: 'An acquisition, a stock-market listing or a sale of shares.',
  },
  turnover: {
    fr: 'Chiffre d’affaires hors taxes de l’exercice, pour toute l’entreprise.',
    en: 'Turnover excluding VAT for the financial year, for the whole company.',
  },
  net_turnover: {
    fr: 'Chiffre d’affaires sans les sommes encaissées pour le compte de tiers, comme les ventes d’une place de marché.',
    en: 'Turnover excluding amounts collected on behalf of third parties, such as marketplace sales.',
  },
  headcount: {
    fr: 'Salariés à la fin de l’exercice, tous pays confondus.',
    en: 'Employees at the end of the financial year, in all countries.',
  },
  valuation: {
    fr: 'Valeur de l’entreprise à une date. Le statut de licorne dépend d’une valorisation en dollars.',
    en: 'The company’s value on a given date. Unicorn status is based on a valuation in dollars.',
  },
  held_share: {
    fr: 'La plus grande part du capital détenue par une autre entreprise ; 0 si aucune n’en détient.',
    en: 'The largest shareholding held by another company, or 0 if there is none.',
  },
  listed: {
    fr: 'Les actions de l’entreprise se négocient en bourse.',
    en: 'The company’s shares are traded on a stock exchange.',
  },
  head_office_in_france: { fr: 'Le siège social est en France.', en: 'The registered office is in France.' },
  office: {
    fr: 'Bureau, filiale ou usine hors de France.',
    en: 'An office, a subsidiary or a plant outside France.',
  },
};

export const factFaultWords: Readonly<Record<FactFaultCode | 'CHANGED_SINCE', Said>> = {
  DATE_MISSING: {
    fr: 'Saisissez la date, ou au moins l’année.',
    en: 'Enter the date, or at least the year.',
  },
  DATE_UNREAD: {
    fr: 'Saisissez une date, par exemple 14/03/2025, 03/2025 ou 2025.',
    en: 'Enter a date, for example 14/03/2025, 03/2025 or 2025.',
  },
  DATE_AMBIGUOUS: {
    fr: 'Cette colonne mélange les formats jour/mois et mois/jour. Saisissez cette date au format 2025-03-04.',
    en: 'This column mixes day/month and month/day dates. Enter this date in the format 2025-03-04.',
  },
  DATE_SHORT_YEAR: { fr: 'Saisissez l’année avec quatre chiffres.', en: 'Enter the year with four digits.' },
  DATE_TO_COME: {
    fr: 'Cette date est dans le futur. Les prévisions ne sont pas acceptées.',
    en: 'This date is in the future. Forecasts are not accepted.',
  },
  CLOSED_BEFORE_OPENING: {
    fr: 'La date de fermeture est antérieure à la date d’ouverture.',
    en: 'The closing date is before the opening date.',
  },
  VALUE_MISSING: {
    fr: 'Saisissez la valeur. Si elle est inconnue, n’ajoutez pas cette donnée.',
    en: 'Enter the value. If it is unknown, do not add this entry.',
  },
  VALUE_NOT_EXACT: {
    fr: 'Saisissez un seul nombre. Une fourchette ou une approximation peut aller dans la remarque.',
    en: 'Enter a single number. A range or an estimate can go in the note.',
  },
  VALUE_NEGATIVE: { fr: 'Ce montant ne peut pas être négatif.', en: 'This amount cannot be negative.' },
  NUMBER_UNREAD: {
    fr: 'Saisissez un montant, par exemple 2 500 000 ou 2,5 M€.',
    en: 'Enter an amount, for example 2,500,000 or €2.5M.',
  },
  NUMBER_AMBIGUOUS: {
    fr: 'Ce séparateur peut marquer des milliers ou des décimales. Pour des milliers, retirez-le (1234). Pour des décimales, ajoutez un zéro (1,2340).',
    en: 'This could be a thousands separator or a decimal separator. For thousands, remove it (1234). For decimals, add a zero (1.2340).',
  },
  NUMBER_ROUNDED: {
    fr: 'Un tableur a peut-être arrondi ce montant en notation scientifique : écrivez tous ses chiffres.',
    en: 'A spreadsheet may have rounded this amount using scientific notation. Enter the number in full.',
  },
  NUMBER_TOO_FINE: {
    fr: 'Saisissez un montant avec deux décimales au plus.',
    en: 'Enter an amount with no more than two decimal places.',
  },
  NUMBER_TOO_LARGE: {
    fr: 'Ce montant est trop grand : vérifiez son unité.',
    en: 'This amount is too large: check its unit.',
  },
  AMOUNT_TOO_SMALL: {
    fr: 'Ce montant est inférieur à 1 000 : précisez l’unité (2,5 M€). S’il est inconnu, laissez le champ vide.',
    en: 'This amount is under 1,000. Add the unit (for example €2.5M), or leave the field blank if the amount is unknown.',
  },
  CURRENCY_UNKNOWN: {
    fr: 'Saisissez le code de la devise : EUR, USD, GBP…',
    en: 'Enter the currency code: EUR, USD, GBP…',
  },
  CURRENCY_CONFLICT: {
    fr: 'La devise du montant ne correspond pas à celle de ce champ.',
    en: 'The currency in the amount does not match the currency in this field.',
  },
  EUROS_UNEXPECTED: {
    fr: 'Saisissez un équivalent en euros seulement si le montant est dans une autre devise.',
    en: 'Enter an equivalent in euros only if the amount is in another currency.',
  },
  HEADCOUNT_INVALID: {
    fr: 'Saisissez un nombre entier de personnes.',
    en: 'Enter a whole number of people.',
  },
  PERCENT_INVALID: {
    fr: 'Saisissez un pourcentage de 0 à 100, avec deux décimales au plus.',
    en: 'Enter a percentage from 0 to 100, with no more than two decimal places.',
  },
  YES_OR_NO: { fr: 'Répondez par oui ou non.', en: 'Answer yes or no.' },
  KIND_OF_TOTAL: {
    fr: 'Le total d’une année n’a pas de type de tour. Retirez l’un des deux.',
    en: 'A total for the year has no round type. Remove one of the two.',
  },
  KIND_UNKNOWN: {
    fr: 'Pour une levée : amorçage, série A à D, obligations convertibles, financement participatif, total de l’année ou autre. Pour une sortie : rachat, introduction en bourse, LBO ou cession de titres.',
    en: 'For a round: seed, series A to D, convertible notes, crowdfunding, total for the year or other. For an exit: acquisition, IPO, buyout or secondary sale.',
  },
  COUNTRY_UNKNOWN: {
    fr: 'Saisissez le nom du pays ou son code : Allemagne, DE.',
    en: 'Enter the country’s name or code: Germany, DE.',
  },
  COUNTRY_IS_FRANCE: {
    fr: 'Pour un site en France, utilisez les implantations de l’organisation.',
    en: 'For a site in France, use the organisation’s list of sites.',
  },
  TOO_MANY_PARTIES: { fr: 'Saisissez 40 noms au plus.', en: 'Enter no more than 40 names.' },
  FACT_TEXT_TOO_LONG: { fr: 'Ce texte est trop long.', en: 'This text is too long.' },
  CHANGED_SINCE: {
    fr: 'Une donnée a été corrigée ou retirée entre-temps. Rien n’a été enregistré : revenez à la liste.',
    en: 'An entry was corrected or withdrawn in the meantime. Nothing was saved: go back to the list.',
  },
};

export const statedTotalWords = {
  question: {
    fr: (total: string, year: string) =>
      `Le total levé déclaré pour ${year}, ${total}, comprend-il cette levée ?`,
    en: (total: string, year: string) =>
      `Does the total raised stated for ${year}, ${total}, include this round?`,
  },
  hint: {
    fr: 'Seulement pour une levée de cette année, ou une levée antérieure qui le dépasse.',
    en: 'Only for a round of that year, or an earlier one that is larger.',
  },
  fileQuestion: {
    fr: 'Des entreprises ont un total levé déclaré pour l’année de leur levée, ou inférieur à cette levée. Ce total la comprend-il ?',
    en: 'Some companies have a total raised stated for the year of their round, or lower than that round. Does that total include it?',
  },
  fileHint: {
    fr: 'Sans réponse, ces levées ne s’ajoutent pas à ces totaux, qui deviennent des minimums. Vous pourrez répondre pour chacune dans « Doublons à vérifier ».',
    en: 'Without an answer, these rounds are not added to these totals, which become minimums. You can answer for each one under “Duplicates to check”.',
  },
  yes: { fr: 'Oui : ne pas l’y ajouter', en: 'Yes: do not add it' },
  no: { fr: 'Non : l’ajouter à ce total', en: 'No: add it to that total' },
  beside: {
    fr: (round: string, total: string) => `${round} / total déclaré : ${total}`,
    en: (round: string, total: string) => `${round} / stated total: ${total}`,
  },
  answer: {
    fr: 'Indiquer si le total comprend cette levée',
    en: 'Say whether the total includes this round',
  },
  unsaid: {
    fr: 'Indiquez si le total déclaré comprend cette levée.',
    en: 'Say whether the stated total includes this round.',
  },
} as const;
