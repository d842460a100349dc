// Programs read these headings: add to them, and never reword one.
export const linkHeadings = [
  { fr: 'Nom', en: 'Name' },
  { fr: 'Adresse électronique', en: 'Email address' },
  { fr: 'Lien personnel', en: 'Personal link' },
] as const;
