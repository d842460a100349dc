export const pairWords = {
  title: { fr: 'Lettres à vérifier', en: 'Letters to check' },
  answered: { fr: 'Lettres déjà vérifiées', en: 'Letters already checked' },
  save: { fr: 'Enregistrer ces choix', en: 'Save these choices' },
  change: { fr: 'Modifier ces choix', en: 'Change these choices' },
  answersRequest: {
    fr: (letter: string, request: string) =>
      `La lettre de « ${letter} » répond-elle à la demande faite à « ${request} » ?`,
    en: (letter: string, request: string) =>
      `Does the letter from “${letter}” answer your request to “${request}”?`,
  },
  yes: { fr: 'Oui, c’est la même organisation', en: 'Yes, it is the same organisation' },
  no: { fr: 'Non, sa lettre est toujours attendue', en: 'No, its letter is still expected' },
  signedTwice: {
    fr: (who: string | null, organisation: string) =>
      `${who ?? 'Quelqu’un'} a déjà signé pour « ${organisation} ». Quelle lettre garder ?`,
    en: (who: string | null, organisation: string) =>
      `${who ?? 'Somebody'} has already signed for “${organisation}”. Which letter do you want to keep?`,
  },
  likelyDuplicate: { fr: 'Doublon probable', en: 'Likely duplicate' },
  alreadySigned: {
    fr: (who: string | null, organisation: string) =>
      `${who ?? 'Quelqu’un'} a déjà signé pour « ${organisation} ». Si vous acceptez cette lettre, vous choisirez ensuite laquelle garder.`,
    en: (who: string | null, organisation: string) =>
      `${who ?? 'Somebody'} has already signed for “${organisation}”. If you accept this letter, you will then choose which one to keep.`,
  },
  keepHint: {
    fr: 'La lettre que vous ne gardez pas est retirée définitivement, avec son engagement.',
    en: 'The letter that you do not keep is withdrawn for good, with its commitment.',
  },
  typed: { fr: 'La lettre signée en ligne', en: 'The letter signed online' },
  pdf: { fr: 'Le PDF', en: 'The PDF' },
  noPledge: { fr: 'sans engagement', en: 'no commitment' },
  both: { fr: 'Les deux, pour une seule organisation', en: 'Both, for one organisation' },
  apart: { fr: 'Les deux : ce sont deux organisations', en: 'Both: they are two organisations' },
  warning: {
    fr: 'Une lettre de soutien semble avoir été reçue deux fois. Le dossier n’en contient qu’une, sauf si vous gardez les deux.',
    en: 'A letter of support seems to have come twice. The application has only one, unless you keep both.',
  },
  bothPrinted: {
    fr: 'Deux lettres de soutien viennent peut-être de la même organisation. Le dossier contient les deux.',
    en: 'Two letters of support may come from the same organisation. The application has both.',
  },
} as const;
