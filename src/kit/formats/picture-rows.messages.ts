export const pictureRowWords = {
  width: { fr: 'Largeur sur la page', en: 'Width on the page' },
  automatic: { fr: 'Automatique', en: 'Automatic' },
  beside: { fr: 'À côté de l’image précédente', en: 'Beside the previous picture' },
} as const;
