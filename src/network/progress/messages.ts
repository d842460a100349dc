export const progressWords = {
  title: { fr: 'Résultats depuis le label', en: 'Results since the label' },
  thisLabelOnly: {
    fr: 'Ce tableau part de ce label, qui n’est pas le premier du territoire.',
    en: 'This table starts from this label, which is not the territory’s first.',
  },
  allLabels: { fr: 'Voir les résultats du territoire', en: 'See the territory’s results' },
  caption: { fr: 'Départ, dernière valeur et cible', en: 'Baseline, latest value and target' },
  indicator: { fr: 'Indicateur', en: 'Indicator' },
  baseline: { fr: 'Au départ', en: 'Baseline' },
  present: { fr: 'Dernière valeur', en: 'Latest value' },
  change: { fr: 'Écart', en: 'Change' },
  target: { fr: 'Cible', en: 'Target' },
  unknown: { fr: 'non connu', en: 'not known' },
  notMeasured: {
    fr: (year: string) => `non mesuré depuis ${year}`,
    en: (year: string) => `not measured since ${year}`,
  },
  betweenFloors: { fr: 'avec les tranches à leur minimum', en: 'with brackets at their lower end' },
  due: { fr: (day: string) => `échéance : ${day}`, en: (day: string) => `due ${day}` },
  progress: {
    fr: (percent: number) => `avancement : ${percent} %`,
    en: (percent: number) => `progress: ${percent}%`,
  },
  definitions: { fr: 'Définitions et sources', en: 'Definitions and sources' },
  decision: {
    fr: (day: string) => `Valeur de départ figée au ${day}, pour la décision.`,
    en: (day: string) => `Baseline frozen as of ${day}, for the decision.`,
  },
  reconstructed: {
    fr: (day: string) =>
      `Valeur de départ reconstituée au ${day}, d’après les chiffres publics d’aujourd’hui.`,
    en: (day: string) => `Baseline worked out for ${day}, from today’s public figures.`,
  },
  restated: { fr: 'recalculé', en: 'restated' },
  counting: {
    fr: 'Départ recalculé : la règle, le périmètre ou le classement d’une entreprise a changé, et s’applique aux deux dates.',
    en: 'Baseline restated: the rule, the perimeter or how a company counts has changed, and applies to both dates.',
  },
  correction: {
    fr: 'Départ recalculé : un chiffre de l’année de départ a été remplacé.',
    en: 'Baseline restated: a figure for the starting year was replaced.',
  },
  local_jobs: {
    fr: 'Départ recalculé : une entreprise compte désormais pour ses seuls emplois locaux.',
    en: 'Baseline restated: a company now counts for its local jobs only.',
  },
  directory: {
    fr: (day: string) => `Annuaire du territoire, lu le ${day}`,
    en: (day: string) => `The territory’s directory, read on ${day}`,
  },
  spreadsheet: {
    fr: (day: string) => `Tableur du territoire, importé le ${day}`,
    en: (day: string) => `The territory’s spreadsheet, imported on ${day}`,
  },
  noSplit: {
    fr: 'Ce territoire ne déclare que des totaux : on ne peut pas distinguer la croissance d’un recensement plus large.',
    en: 'This territory declares totals only, so growth cannot be told from a longer list.',
  },
  noDates: {
    fr: 'Le site de ce territoire ne publie pas les dates de création : les entreprises créées depuis comptent parmi les nouvellement recensées.',
    en: 'This territory’s site does not publish founding dates, so companies founded since count as newly listed.',
  },
  split: {
    fr: 'Emplois des entreprises, du label à aujourd’hui',
    en: 'Company jobs, from the label to today',
  },
} as const;
