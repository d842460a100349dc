export const pressSettingsWords = {
  title: { fr: 'Dossier de presse', en: 'Press kit' },
  edit: { fr: 'Modifier l’introduction et le contact', en: 'Edit the introduction and contact' },
  lead: {
    fr: 'L’introduction et le contact presse sont publiés dans le dossier de presse et son PDF. Ce contact peut aussi figurer sur les pages des missions.',
    en: 'The introduction and the press contact are published in the press kit and its PDF. The contact may also appear on the missions’ pages.',
  },
  introFr: { fr: 'Introduction en français', en: 'Introduction in French' },
  introEn: { fr: 'Introduction en anglais', en: 'Introduction in English' },
  introEnHint: {
    fr: 'Si elle est vide, le texte français est affiché.',
    en: 'If this is blank, the French text is shown.',
  },
  contact: { fr: 'Contact presse', en: 'Press contact' },
  name: { fr: 'Nom', en: 'Name' },
  email: { fr: 'Adresse électronique', en: 'Email address' },
  phone: { fr: 'Téléphone', en: 'Phone' },
  save: { fr: 'Enregistrer', en: 'Save' },
  saved: { fr: 'Le dossier de presse est à jour.', en: 'The press kit has been updated.' },
  ADDRESS_INVALID: {
    fr: 'Saisissez une adresse comme presse@exemple.fr.',
    en: 'Enter an address such as press@example.com.',
  },
} as const;
