export const importedLinkWords = {
  question: {
    fr: (heading: string, type: string) =>
      `« ${heading} » donne des liens publics « ${type} ». Que faire des organisations absentes de l’annuaire ?`,
    en: (heading: string, type: string) =>
      `“${heading}” gives public “${type}” links. What about organisations that are not in the directory?`,
  },
  notSpunOff: {
    fr: 'Si ces entreprises en sont issues, choisissez « Lien : issu de » pour cette colonne.',
    en: 'If these companies were spun off from them, choose “Link: spun off from” for this column.',
  },
  changeType: {
    fr: (heading: string) => `Changer le type de lien de « ${heading} »`,
    en: (heading: string) => `Change the type of link for “${heading}”`,
  },
  create: { fr: (kind: string) => `Les créer : ${kind}`, en: (kind: string) => `Create them: ${kind}` },
  leave: { fr: 'Ne pas les créer, et ignorer leurs liens', en: 'Do not create them, and skip their links' },
  counts: {
    fr: (types: string) => `Nouveaux liens : ${types}.`,
    en: (types: string) => `New links: ${types}.`,
  },
  targets: { fr: 'Nouvelles organisations liées', en: 'New linked organisations' },
  targetsNote: {
    fr: 'Elles ne comptent pas parmi les entreprises. Elles sont publiques, sauf si elles ressemblent à une autre ou si seules des lignes réservées à l’équipe les citent.',
    en: 'They do not count as companies. They are public, unless they resemble another or only team-only rows name them.',
  },
  doubtful: {
    fr: (names: string, count: number) =>
      `Organisations liées réservées à l’équipe, car elles ressemblent à une autre (${count}) : ${names}. Après l’import, vérifiez ces doublons dans « À traiter ».`,
    en: (names: string, count: number) =>
      `Linked organisations that only the team sees, as they resemble another (${count}): ${names}. After the import, check these duplicates in your inbox.`,
  },
  name: { fr: 'Nom', en: 'Name' },
  otherNames: { fr: 'Autres noms', en: 'Other names' },
  kind: { fr: 'Type', en: 'Type' },
  links: { fr: 'Liens', en: 'Links' },
} as const;
