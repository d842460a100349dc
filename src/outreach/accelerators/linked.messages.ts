export const linkedWords = {
  title: { fr: 'Ses entreprises', en: 'Its companies' },
  companies: { fr: 'Entreprises liées', en: 'Linked companies' },
  companiesNote: {
    fr: 'Selon l’annuaire et les chiffres publics, au {day}. La liste peut être incomplète. Les sources sont sur chaque page.',
    en: 'From the directory and public figures as of {day}. The list may be incomplete. Sources are on each page.',
  },
  summary: {
    fr: (all: number, known: number, raised: string, selected: number) =>
      `Entreprises liées : ${all}.${known > 0 ? ` Fonds levés : ${raised} (montants connus pour ${known} sur ${all}).` : ''} Champions : ${selected}.`,
    en: (all: number, known: number, raised: string, selected: number) =>
      `Linked companies: ${all}.${known > 0 ? ` Funds raised: ${raised}; the amount is known for ${known} of ${all}.` : ''} Champions: ${selected}.`,
  },
  jobs: {
    fr: (jobs: string, known: number, active: number) =>
      `Emplois : au moins ${jobs} (effectif connu pour ${known} sur ${active} en activité).`,
    en: (jobs: string, known: number, active: number) =>
      `Jobs: at least ${jobs}; the headcount is known for ${known} of ${active} still active.`,
  },
  link: { fr: 'Lien', en: 'Link' },
  inDirectory: {
    fr: 'Voir les organisations liées dans l’annuaire',
    en: 'See the linked organisations in the directory',
  },
} as const;
