export const imageWords = {
  image: { fr: 'Image', en: 'Image' },
  more: { fr: 'Légende et description en anglais', en: 'Caption and description in English' },
  imageHint: {
    fr: 'JPEG ou PNG, 40 Mo au plus. Les métadonnées du fichier (lieu, date, appareil photo) sont effacées.',
    en: 'JPEG or PNG, 40 MB at most. Location, date and camera details are removed from the file.',
  },
  altFr: { fr: 'Description de l’image en français', en: 'Description of the image in French' },
  altEn: { fr: 'Description de l’image en anglais', en: 'Description of the image in English' },
  altHint: {
    fr: 'Décrivez l’image pour les personnes qui ne peuvent pas la voir.',
    en: 'Describe the image for people who cannot see it.',
  },
  credit: { fr: 'Légende ou crédit', en: 'Caption or credit' },
} as const;

export const photoRefusals = {
  PHOTO_MISSING: {
    fr: 'Choisissez l’image, ou effacez sa description.',
    en: 'Choose the image, or clear its description.',
  },
  FILE_TOO_LARGE: {
    fr: 'Cette image est trop lourde : 40 Mo au plus.',
    en: 'This image is too large: 40 MB at most.',
  },
  FILE_TYPE_NOT_ALLOWED: { fr: 'Choisissez un fichier JPEG ou PNG.', en: 'Choose a JPEG or PNG file.' },
} as const;
