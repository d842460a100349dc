import { richTextWords } from '#kit/ui/rich-text/messages.ts';

export const embedWords = {
  ...richTextWords,
  missingImage: { fr: 'Image manquante', en: 'Missing picture' },
  missingBlock: { fr: 'Données non disponibles', en: 'No data available' },
  keepFinding: { fr: 'Ce constat n’est plus publié.', en: 'This finding is no longer published.' },
  fillDirectory: {
    fr: 'Rien à afficher pour l’instant. Ce bloc se remplira quand l’annuaire public du territoire aura ces données.',
    en: 'Nothing to show yet. This block will fill in once the territory’s public directory has this data.',
  },
  publishChampions: {
    fr: 'Rien à afficher pour l’instant. Ce bloc se remplira quand le territoire aura publié ses champions.',
    en: 'Nothing to show yet. This block will fill in once the territory has published its champions.',
  },
  follows: {
    fr: 'Ces données suivent l’annuaire public. Elles sont figées au dépôt du dossier.',
    en: 'This data follows the public directory. It is frozen when you submit.',
  },
  definition: { fr: 'Définition', en: 'Definition' },
  saveAndInsert: {
    fr: 'Enregistrer et ajouter une image ou des données',
    en: 'Save and add a picture or data',
  },
  tableHint: {
    fr: '50 000 caractères au plus. Pour un tableau, collez des cellules, ou séparez-les par des barres : | Filière | Emplois |. Une deuxième ligne | --- | --- | fait de la première un en-tête.',
    en: 'Up to 50,000 characters. For a table, paste cells, or separate them with bars: | Sector | Jobs |. A second row | --- | --- | makes the first one a header.',
  },
  offers: { fr: 'À ajouter à cette réponse', en: 'Add to this answer' },
  insertTitle: { fr: 'Ajouter une image ou des données', en: 'Add a picture or data' },
  insertLead: {
    fr: 'Une ligne est ajoutée à la fin de la réponse : vous pourrez la déplacer ou l’effacer. Une image prend d’abord la place d’une image manquante.',
    en: 'A line is added at the end of the answer, and you can move or delete it. A picture takes the place of a missing one first.',
  },
  block: { fr: 'Données du territoire', en: 'The territory’s data' },
  description: { fr: 'Légende de l’image', en: 'Picture caption' },
  descriptionHint: {
    fr: 'Elle est imprimée sous l’image, et lue aux personnes qui ne peuvent pas la voir.',
    en: 'It is printed below the picture, and read out to people who cannot see it.',
  },
  insert: { fr: 'Ajouter à la réponse', en: 'Add to the answer' },
  saveAndArrange: { fr: 'Enregistrer et disposer les images', en: 'Save and arrange the pictures' },
  layoutTitle: { fr: 'Disposer les images', en: 'Arrange the pictures' },
  layoutLead: {
    fr: 'Le texte du PDF est large de 17 cm. Jusqu’à huit images qui se suivent peuvent partager une ligne : elles sont réduites si elles n’y tiennent pas.',
    en: 'The PDF’s text is 17 cm wide. Up to eight pictures that follow each other can share a row, and they shrink if they do not fit.',
  },
  pictureNumber: { fr: (rank: number) => `Image ${rank}`, en: (rank: number) => `Picture ${rank}` },
  noPicture: { fr: 'Cette réponse n’a pas d’image.', en: 'This answer has no picture.' },
  applyLayout: { fr: 'Enregistrer la disposition', en: 'Save the arrangement' },
  cover: { fr: 'Photo de couverture', en: 'Cover picture' },
  coverLead: {
    fr: 'Choisissez une photo au format paysage : ses bords peuvent être rognés. La couverture reprend aussi le logo et la couleur de votre site.',
    en: 'Choose a landscape photo: its edges may be cropped. The cover also takes your site’s logo and colour.',
  },
  removeCover: { fr: 'Retirer la photo', en: 'Remove the picture' },
} as const;

export const embedRefusals = {
  NOTHING_CHOSEN: { fr: 'Choisissez une image ou des données.', en: 'Choose a picture or some data.' },
  ANSWER_CHANGED: {
    fr: 'Quelqu’un vient de modifier cette réponse. Renvoyez le formulaire.',
    en: 'Somebody has just changed this answer. Send the form again.',
  },
} as const;
