export const publishedWords = {
  teamOnly: { fr: 'Visible seulement par l’équipe.', en: 'Only the team can see this organisation.' },
  absent: {
    fr: 'Cette organisation est absente de l’annuaire, des totaux et des fichiers publics.',
    en: 'It is left out of the public directory, totals and files.',
  },
  stillName: {
    fr: 'Ces documents déjà publiés la nomment toujours :',
    en: 'These published documents still name it:',
  },
  stillNameSome: {
    fr: 'Ces documents déjà publiés nomment toujours une organisation que vous venez de masquer :',
    en: 'These published documents still name an organisation that you just hid:',
  },
  effect: {
    fr: 'Un rapport ou une version de l’annuaire ne change pas, mais vous pouvez le retirer depuis sa page. Un champion masqué reste nommé dans la liste de son palmarès, mais sa carte quitte la vitrine, ses chiffres sortent des totaux du palmarès et la page publique de son attestation est retirée.',
    en: 'A report or a version of the directory does not change, but you can withdraw it from its page. A hidden champion is still named in its cohort’s list, but its card leaves the showcase, its figures leave the cohort’s totals and its credential’s public page is removed.',
  },
  version: {
    fr: (number: number) => `Version ${number} de l’annuaire`,
    en: (number: number) => `Version ${number} of the directory`,
  },
} as const;
