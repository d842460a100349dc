export const publishedWords = {
  teamOnly: { fr: 'Visible seulement par l’équipe.', en: 'Only the team can see this organisation.' },
  absent: {
    fr: 'Cette organisation est absente de l’annuaire, des totaux et des fichiers publics.',
    en: 'It is left out of the public directory, totals and files.',
  },
  stillName: {
    fr: 'Ces documents déjà publiés ne changent pas, et la nomment toujours :',
    en: 'These documents are already published. They do not change, and still name it:',
  },
  stillNameSome: {
    fr: 'Ces documents déjà publiés ne changent pas, et nomment toujours une organisation que vous venez de masquer :',
    en: 'These documents are already published. They do not change, and still name an organisation that you just hid:',
  },
  version: {
    fr: (number: number) => `Version ${number} de l’annuaire`,
    en: (number: number) => `Version ${number} of the directory`,
  },
} as const;
