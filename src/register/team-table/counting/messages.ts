export const countingWords = {
  title: { fr: 'Qui compte dans le territoire', en: 'Who counts in the territory' },
  tab: { fr: 'Qui compte', en: 'Who counts' },
  task: {
    fr: 'Vérifier les grands employeurs et les entreprises sans commune',
    en: 'Check large employers and companies with no town',
  },
  lead: {
    fr: 'Cochez des entreprises pour donner leur commune ou leurs emplois locaux, ou pour choisir si elles comptent.',
    en: 'Select companies to give their town or their local jobs, or to choose whether they count.',
  },
  noPerimeter: {
    fr: 'Sans périmètre, toutes les entreprises de l’annuaire comptent, où qu’elles soient.',
    en: 'Without an area, every company in the directory counts, wherever it is.',
  },
  setPerimeter: { fr: 'Définir le périmètre', en: 'Define the area' },
  empty: { fr: 'Aucune entreprise publique en activité', en: 'No active public company' },
  emptyHint: {
    fr: 'Les entreprises de l’annuaire apparaîtront ici.',
    en: 'The directory’s companies will appear here.',
  },
  name: { fr: 'Entreprise', en: 'Company' },
  doubt: { fr: 'À vérifier', en: 'To check' },
  standing: { fr: 'Ce qui est compté', en: 'What is counted' },
  town: { fr: 'Commune', en: 'Town' },
  townHint: {
    fr: 'Donnée à celles qui n’en ont pas encore.',
    en: 'Given to those that do not have one yet.',
  },
  headcount: { fr: 'Effectif total', en: 'Total headcount' },
  actions: { fr: 'Actions', en: 'Actions' },
  edit: { fr: 'Modifier', en: 'Edit' },
  editTitle: { fr: 'Modifier ce qui est compté', en: 'Change what is counted' },
  keep: { fr: 'Ne pas changer', en: 'Do not change' },
  jobsHint: {
    fr: 'Les salariés qui travaillent dans le territoire. Ce chiffre est public, sauf si l’effectif de l’entreprise est confidentiel. Videz la case pour le retirer.',
    en: 'The employees who work in the territory. This figure is public unless the company’s headcount is confidential. Empty the box to remove it.',
  },
  hidesStaff: { fr: 'effectifs confidentiels', en: 'confidential headcounts' },
  staysHidden: {
    fr: 'Ses effectifs sont confidentiels : ses emplois locaux des mêmes années restent confidentiels.',
    en: 'Its headcounts are confidential: its local jobs for the same years stay confidential.',
  },
  totalStaff: {
    fr: (count: string) => `Effectif total : ${count}`,
    en: (count: string) => `Total headcount: ${count}`,
  },
  tooMany: {
    fr: (max: number) => `Pour saisir des emplois locaux, cochez ${max} entreprises au plus.`,
    en: (max: number) => `To enter local jobs, select no more than ${max} companies.`,
  },
  year: { fr: 'Année des emplois saisis', en: 'Year of the jobs entered' },
  save: { fr: 'Enregistrer', en: 'Save' },
  allChecked: { fr: 'Il ne reste rien à vérifier.', en: 'Nothing is left to check.' },
} as const;

export const choiceHints = {
  whole: {
    fr: 'Son effectif et ses levées de fonds comptent, quelle que soit sa commune.',
    en: 'Its headcount and its funding count, whatever its town.',
  },
  local_site: {
    fr: 'Son siège est ailleurs : seuls ses emplois locaux comptent.',
    en: 'It is based elsewhere: only its local jobs count.',
  },
  no: { fr: 'Elle reste dans l’annuaire, hors des totaux.', en: 'It stays listed, outside the totals.' },
  by_town: {
    fr: 'Elle compte si sa commune est dans le périmètre. D’un grand employeur, on compte les levées de fonds et les seuls emplois locaux.',
    en: 'It counts if its town is in the area. For a large employer, funding and local jobs alone are counted.',
  },
} as const;

export const countingRefusals = {
  JOBS_ABOVE_HEADCOUNT: {
    fr: 'Ce nombre dépasse l’effectif total de l’entreprise. Corrigez-le, ou mettez d’abord son effectif à jour.',
    en: 'This is more than the company’s total headcount. Correct it, or update its headcount first.',
  },
  JOBS_NOT_COUNTED: {
    fr: 'Cette entreprise ne compte pas dans le territoire. Choisissez « Site local seulement » pour compter ses emplois locaux.',
    en: 'This company does not count in the territory. Choose “Local site only” to count its local jobs.',
  },
  INDICATOR_UNUSABLE: {
    fr: 'Les emplois locaux ne peuvent pas être enregistrés : l’indicateur « Emplois salariés » ou « Effectif » a été retiré, ou ne compte pas des personnes.',
    en: 'Local jobs cannot be saved: the indicator “Emplois salariés” or “Effectif” was withdrawn, or does not count people.',
  },
} as const;
