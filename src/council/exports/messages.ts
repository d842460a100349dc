/** What the pages say of the files a deliberation or a sitting is given as, and of @CTES. */
export const exportWords = {
  standards: { fr: 'Télécharger dans un format standard', en: 'Download in a standard format' },
  standardsLead: {
    fr: 'Tous ces fichiers contiennent les mêmes nombres et le même résultat que cette page.',
    en: 'All these files contain the same figures and result as this page.',
  },
  noFile: {
    fr: (name: string, why: string) => `${name} : pas de fichier, car ${why}.`,
    en: (name: string, why: string) => `${name}: no file, because ${why}.`,
  },
  scdlLacks: {
    fr: 'Le format SCDL ne contient pas : les pouvoirs, les membres qui ne prennent pas part au vote, les bulletins blancs et nuls, le quorum, le mode de scrutin, le résultat, la voix prépondérante et les noms. Ils figurent dans les autres fichiers.',
    en: 'SCDL does not include proxies, members not taking part in the vote, blank and spoilt ballots, the quorum, the voting method, the result, the casting vote or names. The other files do.',
  },
  actes: { fr: 'Message @CTES', en: '@CTES message' },
  council: { fr: 'Le conseil', en: 'The council' },
  deliberations: { fr: 'Délibérations', en: 'Resolutions' },
  actesTitle: { fr: 'Message @CTES de la délibération', en: '@CTES message for the resolution' },
  actesLead: {
    fr: 'Le fichier XML que la plateforme de télétransmission envoie à la préfecture avec l’extrait (actes v1.1). La plateforme crée elle-même l’enveloppe et l’archive.',
    en: 'The XML file that your transmission platform sends to the préfecture with the extract (actes v1.1). The platform creates the envelope and the archive.',
  },
  enterSiret: { fr: 'Saisir le SIRET', en: 'Enter the SIRET' },
  prepare: { fr: 'Préparer le message', en: 'Prepare the message' },
  actesRefused: { fr: 'Pas de message pour l’instant', en: 'No message yet' },
  actesReady: { fr: 'Le message est prêt', en: 'The message is ready' },
  actesDownload: { fr: 'Télécharger le message XML', en: 'Download the XML message' },
  actesDocument: {
    fr: (name: string) => `Nommez l’extrait signé ${name} : c’est le nom indiqué dans le message.`,
    en: (name: string) => `Name the signed extract ${name}, as the message refers to it by that name.`,
  },
  actesCut: {
    fr: 'L’objet dépasse 499 caractères : il est raccourci dans ce message uniquement.',
    en: 'The subject is over 499 characters, so it is shortened in this message only.',
  },
  actesRehearsal: {
    fr: 'Essai, sans valeur juridique : à ne pas envoyer. L’objet du message le précise.',
    en: 'This is a test with no legal effect. Do not send it. The message’s subject says so too.',
  },
  actesLimits: {
    fr: 'Le message suit le schéma @CTES de 2004 : il ne contient ni le champ DocumentPapier, plus récent, ni le décompte des voix.',
    en: 'The message follows the 2004 @CTES schema. It includes neither the newer DocumentPapier field nor vote counts.',
  },
  sittingFiles: { fr: 'La séance en données ouvertes', en: 'The meeting as open data' },
  recount: {
    fr: 'Chacun peut recompter les votes à partir du fichier, sans passer par ce site :',
    en: 'Anyone can recount the votes from the file, without using this site:',
  },
} as const;
