/** Printed at the start of a file that is not the one first given out. */
export const replacementWords = {
  erased: {
    fr: (day: string) =>
      `Ce fichier remplace celui qui a été émis à l’origine, retiré le ${day} parce qu’il contenait le nom d’une personne dont les données ont été effacées.`,
    en: (day: string) =>
      `This file replaces the one originally issued, which was withdrawn on ${day} because it named a person whose data has been erased.`,
  },
  lost: {
    fr: 'Ce fichier remplace celui qui a été émis à l’origine, qui est introuvable. Il a été reconstitué à partir des données enregistrées.',
    en: 'This file replaces the one originally issued, which cannot be found. It was made again from the stored records.',
  },
} as const;
