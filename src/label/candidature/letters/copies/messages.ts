export const copyWords = {
  subject: {
    fr: (title: string) => `Merci de votre soutien à « ${title} »`,
    en: (title: string) => `Thank you for supporting “${title}”`,
  },
  thanks: {
    fr: (organisation: string, title: string) =>
      `Merci. Nous avons bien reçu la lettre par laquelle ${organisation} soutient la candidature « ${title} ».`,
    en: (organisation: string, title: string) =>
      `Thank you. We have received the letter in which ${organisation} supports the application “${title}”.`,
  },
  replaces: { fr: 'Cette version remplace la précédente.', en: 'This version replaces the earlier one.' },
  attached: { fr: 'Sa copie est jointe à ce message.', en: 'A copy is attached to this message.' },
  text: { fr: 'Votre lettre :', en: 'Your letter:' },
  link: {
    fr: (link: string) =>
      `Gardez ce lien personnel. Il permet de télécharger la lettre, de la corriger jusqu’au dépôt du dossier, et d’afficher ou de masquer le nom de votre organisation. S’il a expiré, il vous en propose un nouveau.\n\n${link}`,
    en: (link: string) =>
      `Keep this personal link. Use it to download the letter, to correct it until the application is submitted, and to show or hide your organisation’s name. If it has expired, it offers you a new one.\n\n${link}`,
  },
  signedOnline: { fr: 'Signée en ligne le', en: 'Signed online on' },
  renew: { fr: 'Recevoir un nouveau lien', en: 'Get a new link' },
  sameAddress: { fr: 'l’adresse qui a reçu ce lien', en: 'the address that received this link' },
  renewed: {
    fr: 'Un nouveau lien est envoyé à l’adresse qui a reçu celui-ci.',
    en: 'A new link is being sent to the address that received this one.',
  },
  several: {
    fr: 'Envoyer aux signataires leur copie et un nouveau lien',
    en: 'Send signatories their copy and a new link',
  },
  send: { fr: 'Envoyer la copie et un nouveau lien', en: 'Send the copy and a new link' },
  ifThanked: { fr: 'Si vous remerciez le signataire', en: 'If you thank the signatory' },
  withUpload: {
    fr: 'Remercier le signataire à cette adresse, avec la copie de sa lettre',
    en: 'Thank the signatory at this address, with a copy of their letter',
  },
} as const;

export const copyRefusals = {
  NO_NEW_LINK: {
    fr: 'Ce lien ne peut pas être renouvelé. Écrivez à l’équipe de la candidature.',
    en: 'This link cannot be renewed. Write to the application’s team.',
  },
  TOO_MANY_TODAY: {
    fr: 'Plusieurs liens ont déjà été envoyés aujourd’hui.',
    en: 'Several links have already been sent today.',
  },
} as const;
