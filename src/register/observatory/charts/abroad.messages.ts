export const abroadWords = {
  abroad: { fr: 'Hors de France', en: 'Outside France' },
  inFrance: { fr: 'En France', en: 'In France' },
  abroadCaption: {
    fr: 'Organisations hors de France, par ville',
    en: 'Organisations outside France, by city',
  },
  city: { fr: 'Ville', en: 'City' },
  coverageWithAbroad: {
    fr: (placed: string, abroad: string, total: string) =>
      `Organisations dont le lieu est connu : ${placed} en France et ${abroad} hors de France, sur ${total}.`,
    en: (placed: string, abroad: string, total: string) =>
      `Organisations with a known location: ${placed} in France and ${abroad} outside France, out of ${total}.`,
  },
  unplacedOrAbroad: { fr: 'Hors de France, ou commune non connue', en: 'Outside France, or town not known' },
} as const;
