export const listingWords = {
  agree: {
    fr: 'Afficher le nom et le logo de mon organisation sur la page publique',
    en: 'Show my organisation’s name and logo on the public page',
  },
  agreed: {
    fr: 'L’organisation accepte que son nom et son logo figurent sur la page publique',
    en: 'The organisation agrees to its name and logo being on the public page',
  },
  listed: {
    fr: 'Le nom et le logo de l’organisation peuvent figurer sur la page publique.',
    en: 'The organisation’s name and logo may appear on the public page.',
  },
  unlisted: {
    fr: 'Le nom et le logo de l’organisation ne sont pas mis en avant sur la page publique.',
    en: 'The organisation’s name and logo are not featured on the public page.',
  },
  refused: { fr: 'Seul le signataire peut changer ce choix.', en: 'Only the signatory can change this.' },
  show: { fr: 'Afficher le nom et le logo', en: 'Show the name and logo' },
  showAgreed: { fr: 'Afficher : l’organisation est d’accord', en: 'Show: the organisation has agreed' },
  hide: { fr: 'Masquer le nom et le logo', en: 'Hide the name and logo' },
} as const;
