/** Printed at the start of a file that is not the one first given out. */
export const replacementWords = {
  erased: {
    fr: (day: string) =>
      `Ce fichier remplace celui qui a été émis à l’origine, retiré le ${day} parce qu’il contenait le nom d’une personne dont les données ont été effacées.`,
    en: (day: string) =>
      `This file replaces the one originally issued, which was withdrawn on ${day} because it named a person whose data has been erased.`,
  },
  missing: {
    fr: (day: string) =>
      `Ce fichier remplace le document émis le ${day}, dont le site n’a pas le fichier original. Il a été reconstitué à partir des données enregistrées : sa présentation peut différer, et l’empreinte du fichier original ne vaut pas pour lui.`,
    en: (day: string) =>
      `This file replaces the document issued on ${day}, whose original file the site does not have. It was made again from the stored records: its layout may differ, and the original file’s checksum does not apply to it.`,
  },
} as const;
