/** What the parts of evidence say. */
export const evidenceWords = {
  S: { fr: 'lu dans la source citée', en: 'stated in the cited source' },
  P: { fr: 'lu dans la presse ou chez un tiers', en: 'reported by the press or a third party' },
  I: { fr: 'déduit, avec explication', en: 'inferred, with an explanation' },
  '?': { fr: 'non établi', en: 'not established' },
  badges: {
    fr: { S: 'lu dans la source', P: 'rapporté', I: 'déduit', '?': 'non établi' },
    en: { S: 'stated in the source', P: 'reported', I: 'inferred', '?': 'not established' },
  },
  showMarks: { fr: 'Afficher l’origine de chaque information', en: 'Show where each fact comes from' },
  marksKey: { fr: 'Légende des niveaux de fiabilité', en: 'Key to reliability levels' },
  proof: { fr: 'D’où vient ce chiffre ?', en: 'Where does this figure come from?' },
  definition: { fr: 'Définition', en: 'Definition' },
  perimeter: { fr: 'Périmètre', en: 'Scope' },
  source: { fr: 'Source', en: 'Source' },
  date: { fr: 'Date', en: 'Date' },
  value: { fr: 'Valeur', en: 'Value' },
  note: { fr: 'À savoir', en: 'Note' },
  noSource: { fr: 'source non renseignée', en: 'source not provided' },
  noPage: { fr: 'page non renseignée', en: 'page not provided' },
  internal: { fr: 'document interne', en: 'internal document' },
  withdrawn: {
    fr: (reason: string) => `Valeur retirée : ${reason}`,
    en: (reason: string) => `Value withdrawn: ${reason}`,
  },
  unknown: { fr: 'non connu', en: 'not known' },
  unknownDate: { fr: 'date non connue', en: 'date not known' },
  notAlone: {
    fr: 'Aucune valeur n’est mise en avant, car la page source n’est pas renseignée.',
    en: 'No single value is highlighted because the source page has not been provided.',
  },
  seeAll: { fr: 'Voir toutes les valeurs', en: 'See all values' },
  rivalsTitle: {
    fr: (name: string, count: number) => `${name} : ${count} valeurs différentes`,
    en: (name: string, count: number) => `${name}: ${count} different values`,
  },
  minority: { fr: 'Valeur donnée par une minorité de sources', en: 'Value given by a minority of sources' },
  mostSources: { fr: 'Valeur donnée par la plupart des sources', en: 'Value given by most sources' },
  corrected: { fr: 'Ancienne valeur, corrigée', en: 'Previous value, corrected' },
  unknownAmount: { fr: 'montant non connu', en: 'amount not known' },
  noAmount: {
    fr: 'sans montant (engagement non financier)',
    en: 'no amount (not a financial commitment)',
  },
  by: { fr: 'Par', en: 'By' },
  kind: { fr: 'Nature', en: 'Type' },
  dueBy: { fr: (due: string) => `échéance : ${due}`, en: (due: string) => `due: ${due}` },
  due: { fr: 'Échéance promise', en: 'Pledged due date' },
  dueNow: { fr: 'Échéance actuelle', en: 'Current due date' },
  unknownDue: { fr: 'non connue', en: 'not known' },
  fulfilledAt: { fr: 'Tenu le', en: 'Kept on' },
  slippage: { fr: 'Écart avec l’échéance', en: 'Delay' },
  unknownSlippage: {
    fr: 'non connu : les deux dates doivent préciser le mois',
    en: 'not known: both dates must include a month',
  },
  months: {
    fr: (months: number) => monthsFr(months),
    en: (months: number) => monthsEn(months),
  },
  pledged: { fr: 'Promis', en: 'Pledged' },
  fulfilled: { fr: 'Tenu', en: 'Kept' },
  cash: { fr: 'en argent', en: 'in cash' },
  in_kind: { fr: 'en nature', en: 'in kind' },
  result: { fr: 'résultat à atteindre', en: 'target result' },
  trajectory: { fr: 'trajectoire', en: 'long-term goal' },
  datesAndSource: { fr: 'Échéance et détails', en: 'Due date and details' },
  saidIn: { fr: 'Promis dans', en: 'Pledged in' },
  pieceMeta: {
    fr: (size: string, date: string) => `${size}, déposée le ${date}`,
    en: (size: string, date: string) => `${size}, uploaded on ${date}`,
  },
  pieceWithdrawn: {
    fr: (date: string) => `Retirée le ${date}`,
    en: (date: string) => `Withdrawn on ${date}`,
  },
  fingerprint: { fr: 'Code de contrôle', en: 'Check code' },
} as const;

function monthsFr(months: number): string {
  if (months === 0) return 'aucun, au mois près';
  return `environ ${Math.abs(months)} mois ${months > 0 ? 'de retard' : 'd’avance'}`;
}

function monthsEn(months: number): string {
  if (months === 0) return 'none, to the month';
  return `about ${Math.abs(months)} ${Math.abs(months) === 1 ? 'month' : 'months'} ${months > 0 ? 'late' : 'early'}`;
}

/** What the pages of figures and sources say. */
export const figurePageWords = {
  title: { fr: 'Les chiffres', en: 'Figures' },
  description: {
    fr: 'Les chiffres avec leur définition, leur périmètre, leur source et leur date.',
    en: 'Figures with their definition, scope, source and date.',
  },
  headline: { fr: 'Les chiffres et leurs sources', en: 'Figures and their sources' },
  lead: {
    fr: 'Chaque chiffre indique ce qui est compté, où, quand et par qui. Si les sources se contredisent, toutes les valeurs sont affichées. Les valeurs manquantes portent la mention « non connu ».',
    en: 'Each figure shows what was counted, where, when and by whom. If sources disagree, all values are shown. Missing values are shown as “not known”.',
  },
  sources: { fr: 'Toutes les sources', en: 'All sources' },
  csv: { fr: 'Télécharger en CSV', en: 'Download as CSV' },
  json: { fr: 'Télécharger en JSON', en: 'Download as JSON' },
  valueCount: {
    fr: (count: number): string => (count < 2 ? `${count} valeur` : `${count} valeurs`),
    en: (count: number): string => (count === 1 ? '1 value' : `${count} values`),
  },
  rivals: { fr: 'Les sources se contredisent', en: 'Sources disagree' },
  rivalsLead: {
    fr: 'Ces indicateurs ont plusieurs valeurs. L’écart vient parfois du périmètre ou de la date. Aucune valeur n’est privilégiée.',
    en: 'These indicators have several values. The difference is sometimes due to the scope or date. No value is preferred.',
  },
  series: { fr: 'Valeurs non contestées', en: 'Undisputed values' },
  seriesLead: {
    fr: 'Ces indicateurs ont une seule valeur connue, ou plusieurs valeurs pour des dates ou des périmètres différents.',
    en: 'These indicators have one known value, or several values for different dates or scopes.',
  },
  unknown: { fr: 'Valeurs non connues', en: 'Values not known' },
  unknownLead: {
    fr: 'Aucune valeur n’a été trouvée pour ces indicateurs. « Non connu » ne signifie pas zéro.',
    en: 'No value was found for these indicators. “Not known” does not mean zero.',
  },
  none: { fr: 'Aucun chiffre pour l’instant.', en: 'No figures yet.' },
  noOther: { fr: 'Aucun autre chiffre pour l’instant.', en: 'No other figures yet.' },
  noneHint: {
    fr: 'Les chiffres ajoutés apparaîtront ici, avec leur périmètre, leur source et leur date.',
    en: 'Figures will appear here once added, with their scope, source and date.',
  },
  fromDirectory: {
    fr: 'Entreprises, emplois et fonds levés, calculés à partir de l’annuaire :',
    en: 'Companies, jobs and funds raised, calculated from the directory:',
  },
  dashboard: { fr: 'tableau de bord', en: 'dashboard' },
  origins: {
    fr: 'origine, devenir et financement des entreprises',
    en: 'origins, outcomes and funding of companies',
  },
  kicker: { fr: 'Chiffre', en: 'Figure' },
  howToRead: { fr: 'Comment lire ces valeurs', en: 'How to read these values' },
  neverPicked: {
    fr: 'Toutes les valeurs sont affichées, sans moyenne ni sélection. Une valeur corrigée reste visible avec celle qui la remplace.',
    en: 'All values are shown, with no averaging or selection. When a value is corrected, the old value stays visible alongside the new one.',
  },
  single: {
    fr: 'Cette valeur peut être citée seule, avec sa source et sa date.',
    en: 'This value can be quoted on its own, with its source and date.',
  },
  noSingle: { fr: 'Aucune valeur unique n’est affichée :', en: 'No single value is shown:' },
  NO_FIGURE: { fr: 'Aucune valeur n’a encore été saisie.', en: 'No value has been entered yet.' },
  RIVAL_FIGURES: { fr: 'Plusieurs valeurs existent.', en: 'Several values exist.' },
  UNKNOWN_VALUE: { fr: 'La valeur n’est pas connue.', en: 'The value is not known.' },
  NO_SOURCE_PAGE: {
    fr: 'La page source d’au moins une valeur n’est pas renseignée.',
    en: 'The source page is missing for at least one value.',
  },
  withdrawn: { fr: 'Valeurs retirées', en: 'Withdrawn values' },
  replaced: { fr: 'Anciennes valeurs, corrigées', en: 'Previous values, corrected' },
} as const;

export const sourcePageWords = {
  title: { fr: 'Les sources', en: 'Sources' },
  lead: {
    fr: 'Les sources des chiffres, des engagements et de la chronologie. Les liens manquants sont signalés.',
    en: 'The sources of the figures, commitments and timeline. Missing links are marked.',
  },
  count: {
    fr: (count: number) => `${count} source${count > 1 ? 's' : ''}`,
    en: (count: number) => `${count} source${count > 1 ? 's' : ''}`,
  },
  source: { fr: 'Source', en: 'Source' },
  published: { fr: 'Publiée', en: 'Published' },
  figures: { fr: 'Chiffres', en: 'Figures' },
  commitments: { fr: 'Engagements', en: 'Commitments' },
  events: { fr: 'Événements', en: 'Events' },
  none: { fr: 'Aucune source pour l’instant.', en: 'No sources yet.' },
} as const;

export const commitmentPageWords = {
  title: { fr: 'Les engagements', en: 'Commitments' },
  headline: { fr: 'Suivi des engagements', en: 'Progress on commitments' },
  lead: {
    fr: 'Ce qui a été promis pour chaque territoire, et ce qui est tenu.',
    en: 'What was pledged for each territory, and what has been delivered.',
  },
  keptCount: {
    fr: (kept: number, all: number) => `${kept} ${kept > 1 ? 'tenus' : 'tenu'} sur ${all}`,
    en: (kept: number, all: number) => `${kept} of ${all} kept`,
  },
  rehearsals: { fr: 'Essais, comptés à part', en: 'Tests, counted separately' },
  methodText: {
    fr: 'Le texte d’origine de chaque engagement est conservé. Le montant, les changements d’échéance et la réalisation sont ajoutés ensuite, avec leur date et leur source.',
    en: 'The original wording of each commitment is kept. Updates (amount, new due dates, completion) are added later, with their date and source.',
  },
  sums: { fr: 'Totaux', en: 'Totals' },
  sumsLead: {
    fr: 'Le total n’est calculé que si tous les montants sont connus. Les apports en argent et en nature sont totalisés séparément.',
    en: 'If one amount is not known, the total is not known. Cash and in-kind contributions are totalled separately.',
  },
  cashTotal: { fr: 'Engagements en argent', en: 'Cash commitments' },
  inKindTotal: { fr: 'Apports en nature, valeur estimée', en: 'Contributions in kind, estimated value' },
  counted: {
    fr: (known: number, unknown: number) =>
      [countFr(known, 'connu'), countFr(unknown, 'non connu')].filter(Boolean).join(', ') ||
      'aucun engagement',
    en: (known: number, unknown: number) =>
      [countEn(known, 'known'), countEn(unknown, 'not known')].filter(Boolean).join(', ') || 'no commitment',
  },
  knownPart: {
    fr: (amount: string) => `Total partiel des montants connus : ${amount}`,
    en: (amount: string) => `Subtotal of known amounts: ${amount}`,
  },
  others: { fr: 'Autres engagements', en: 'Other commitments' },
  none: { fr: 'Aucun engagement pour l’instant.', en: 'No commitments yet.' },
  noneHint: {
    fr: 'Un engagement apparaît ici dès qu’une candidature ou une délibération l’enregistre.',
    en: 'A commitment appears here once it is recorded in an application or a resolution.',
  },
  kicker: { fr: 'Engagement', en: 'Commitment' },
  events: { fr: 'Historique', en: 'History' },
  resolution: { fr: 'Voir sa délibération et son suivi', en: 'See its resolution and its progress' },
  rejected: { fr: 'Délibération rejetée par l’assemblée', en: 'The council rejected the resolution' },
  whereItStands: { fr: 'État de l’engagement', en: 'Commitment status' },
  noEvents: { fr: 'Aucune mise à jour.', en: 'No updates.' },
  amount_set: { fr: 'Montant fixé', en: 'Amount set' },
  due_changed: { fr: 'Échéance changée', en: 'Due date changed' },
  fulfilled: { fr: 'Engagement tenu', en: 'Commitment kept' },
  slippageHow: {
    fr: 'L’écart est compté en mois entiers entre la première échéance promise et la réalisation, car le jour exact est rarement connu. Il n’est calculé que si le mois des deux dates est connu.',
    en: 'The delay is counted in whole months from the first pledged due date to fulfilment, as the exact day is often not known. It is only calculated when both dates include a month.',
  },
} as const;

function countFr(count: number, state: string): string {
  if (count === 0) return '';
  return count === 1 ? `1 montant ${state}` : `${count} montants ${state}s`;
}

function countEn(count: number, state: string): string {
  if (count === 0) return '';
  return `${count} ${count === 1 ? 'amount' : 'amounts'} ${state}`;
}
