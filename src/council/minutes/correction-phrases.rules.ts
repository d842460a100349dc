/** How a correction is mentioned on pages, extracts and minutes. */
export const mentionWords = {
  corrections: { fr: 'Rectificatifs pour erreur matérielle', en: 'Corrections of clerical errors' },
  link: { fr: 'Rectificatifs', en: 'Corrections' },
  numbered: {
    fr: (number: number, day: string) => `Rectificatif n° ${number} du ${day}`,
    en: (number: number, day: string) => `Correction no. ${number} of ${day}`,
  },
  count: { fr: 'décompte des voix', en: 'vote count' },
  attendance: { fr: 'présences', en: 'attendance' },
  text: { fr: 'texte', en: 'text' },
  because: { fr: (reason: string) => `Motif : ${reason}`, en: (reason: string) => `Reason: ${reason}` },
  item: {
    fr: (rank: number) =>
      rank > 1000 ? `Point ${Math.floor(rank / 1000)}, amendement ${rank % 1000}` : `Point ${rank}`,
    en: (rank: number) =>
      rank > 1000 ? `Item ${Math.floor(rank / 1000)}, amendment ${rank % 1000}` : `Item ${rank}`,
  },
  entry: { fr: 'Mention', en: 'Entry' },
  before: { fr: 'Au lieu de', en: 'Before' },
  after: { fr: 'Lire', en: 'After' },
  nothing: { fr: 'néant', en: 'none' },
  formerText: { fr: 'texte précédent', en: 'previous text' },
  correctedText: { fr: 'texte de l’extrait rectifié', en: 'text of the corrected extract' },
  correctedExtract: { fr: 'Extrait rectifié', en: 'Corrected extract' },
  included: {
    fr: 'Cette page tient compte de ces rectificatifs. Suivez un lien pour voir la version d’origine et le motif.',
    en: 'This page includes these corrections. Follow a link to see the original and the reason.',
  },
  notIncluded: {
    fr: 'Le procès-verbal a été arrêté avant ces rectificatifs. Son texte arrêté ne change pas.',
    en: 'These corrections were made after the minutes were finalised, so the text of the minutes does not include them.',
  },
} as const;
