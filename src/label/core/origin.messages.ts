/** About a dossier that was written on the territory's own site. */
export const originWords = {
  import: { fr: 'Importer un dossier rédigé sur votre site', en: 'Import an application from your own site' },
  importedFrom: {
    fr: (site: string) => `Dossier importé de ${site}.`,
    en: (site: string) => `Application imported from ${site}.`,
  },
  signedOn: {
    fr: (site: string) => `Signée sur le site ${site}, d’après le dossier importé.`,
    en: (site: string) => `Signed on the site ${site}, according to the imported application.`,
  },
  confirmed: {
    fr: 'Le fichier est signé avec la clé de ce site, confirmée par l’organisateur.',
    en: 'The file is signed with that site’s key, which the organiser has confirmed.',
  },
  unconfirmed: {
    fr: 'L’organisateur n’a pas encore confirmé ce site : l’origine du fichier n’est pas vérifiée. Cela n’empêche pas le dépôt.',
    en: 'The organiser has not confirmed that site yet, so the file’s origin is not verified. It can still be submitted.',
  },
  otherKey: {
    fr: 'Le fichier n’est pas signé avec une clé du site que l’organisateur a confirmé depuis. Ses lettres et ses délibérations sont à vérifier.',
    en: 'The file is not signed with a key of the site that the organiser has since confirmed. Its letters and resolutions need checking.',
  },
} as const;
