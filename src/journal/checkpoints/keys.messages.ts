const wayForward = {
  fr: 'Rien n’est signé d’ici là. Si la clé est perdue, lancez « totem keys replace-lost ».',
  en: 'Until then nothing is signed. If the key is lost, run "totem keys replace-lost".',
};

/** What the command line says of the signing key. */
export const keyWords = {
  KEY_MISSING: {
    fr: (path: string) =>
      `La clé de signature de cette base n’est pas dans ${path}. Copiez-y le fichier de clés, ou indiquez-le dans TOTEM_KEY_FILE : tous les processus doivent avoir le même. ${wayForward.fr}`,
    en: (path: string) =>
      `This database's signing key is not at ${path}. Copy the key file there, or name it in TOTEM_KEY_FILE: all processes must have the same one. ${wayForward.en}`,
  },
  KEY_UNREADABLE: {
    fr: (path: string) =>
      `Le fichier de clés ${path} est illisible ou endommagé. Corrigez ses droits d’accès, ou déplacez-le et restaurez sa sauvegarde. ${wayForward.fr}`,
    en: (path: string) =>
      `The key file ${path} is unreadable or damaged. Correct its permissions, or move it and restore it from a backup. ${wayForward.en}`,
  },
  KEY_DIFFERS: {
    fr: (path: string) =>
      `Le fichier ${path} ne contient pas la clé active du journal : il date d’avant une rotation ou vient d’une autre instance, ou le journal a été modifié. Déplacez-le et mettez le fichier des autres processus. ${wayForward.fr}`,
    en: (path: string) =>
      `The file ${path} does not hold the journal's active key: it predates a rotation or is another instance's, or the journal was altered. Move it away and use the other processes' file. ${wayForward.en}`,
  },
  KEY_NOT_LOST: {
    fr: (path: string) =>
      `La clé n’est pas perdue : elle est dans ${path}. Pour en changer, lancez « totem keys rotate ».`,
    en: (path: string) => `The key is not lost: it is in ${path}. To change it, run "totem keys rotate".`,
  },
  KEY_UNKNOWN: {
    fr: (path: string) => `Aucune clé de ${path} n’a cet identifiant. « totem keys » les liste.`,
    en: (path: string) => `No key in ${path} has this identifier. "totem keys" lists them.`,
  },
  usage: {
    fr: 'Usage : totem keys [rotate | compromise [CLÉ] [--date DATE] | replace-lost]',
    en: 'Usage: totem keys [rotate | compromise [KEY] [--date DATE] | replace-lost]',
  },
  badDate: {
    fr: '--date attend une date passée : AAAA-MM-JJ ou AAAA-MM-JJTHH:MMZ.',
    en: '--date takes a past date: YYYY-MM-DD or YYYY-MM-DDTHH:MMZ.',
  },
  active: { fr: (at: string) => `active depuis ${at}`, en: (at: string) => `active since ${at}` },
  retired: { fr: (at: string) => `remplacée depuis ${at}`, en: (at: string) => `retired since ${at}` },
  compromised: {
    fr: (at: string) => `compromise depuis ${at}`,
    en: (at: string) => `compromised since ${at}`,
  },
  noKeyYet: {
    fr: 'Il n’y a pas encore de clé : « totem start » la crée.',
    en: 'There is no key yet: "totem start" makes it.',
  },
  copyIt: {
    fr: (path: string) => `${path} a changé. Copiez-le en lieu sûr, et sur les autres machines s’il y en a.`,
    en: (path: string) =>
      `${path} has changed. Copy it to a safe place, and to the other machines if there are any.`,
  },
  notCreated: {
    fr: (path: string, why: string) =>
      `La clé de signature n’a pas pu être créée dans ${path} (${why}) : rien n’est signé. Indiquez un emplacement durable dans TOTEM_KEY_FILE.`,
    en: (path: string, why: string) =>
      `The signing key could not be created at ${path} (${why}): nothing is signed. Set TOTEM_KEY_FILE to a permanent location.`,
  },
} as const;
