export const reportedWords = {
  term: { fr: 'Selon le territoire', en: 'According to the territory' },
  kept: { fr: 'Tenu', en: 'Kept' },
  partly_kept: { fr: 'Tenu en partie', en: 'Partly kept' },
  not_kept: { fr: 'Non tenu', en: 'Not kept' },
  void: { fr: 'Caduc', en: 'No longer applies' },
  postponed: { fr: 'Reporté', en: 'Postponed' },
  open: { fr: 'À tenir', en: 'To be kept' },
  recorded: {
    fr: (amount: string) => `enregistré sur ce site : ${amount}`,
    en: (amount: string) => `recorded on this site: ${amount}`,
  },
  readOn: { fr: (day: string) => `lu le ${day}`, en: (day: string) => `read on ${day}` },
} as const;
