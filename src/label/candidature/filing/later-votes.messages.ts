export const laterVoteWords = {
  title: {
    fr: 'Délibérations enregistrées depuis cette version',
    en: 'Resolutions recorded since this version',
  },
  lead: {
    fr: 'Les fichiers de cette version ne changent pas : ils citent les délibérations telles qu’elles étaient enregistrées ce jour-là.',
    en: 'This version’s files do not change: they cite the resolutions as they were recorded on that day.',
  },
  added: { fr: (day: string) => `Ajoutée le ${day}.`, en: (day: string) => `Added on ${day}.` },
  corrected: { fr: (day: string) => `Corrigée le ${day}.`, en: (day: string) => `Corrected on ${day}.` },
  withdrawn: { fr: (day: string) => `Retirée le ${day}.`, en: (day: string) => `Withdrawn on ${day}.` },
} as const;
