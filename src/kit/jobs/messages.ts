export const jobWords = {
  title: { fr: 'Traitement en cours', en: 'Work in progress' },
  goesOn: {
    fr: 'Vous pouvez quitter cette page : le traitement continue.',
    en: 'You can leave this page: the work will continue.',
  },
  resultHere: {
    fr: 'Gardez cette page ouverte : le résultat s’y affichera. Si vous la quittez, le traitement continue. Si elle ne répond plus, rechargez-la.',
    en: 'Keep this page open: the result will appear here. If you leave it, the work will continue. If it stops answering, reload it.',
  },
  heldUpTitle: { fr: 'Veuillez patienter', en: 'Please wait' },
  heldUp: {
    fr: 'Le site termine un long traitement, un import par exemple. Votre demande est bien reçue et passera ensuite : gardez cette page ouverte, sans la renvoyer.',
    en: 'The site is finishing a long task, such as an import. Your request has been received and will go through next: keep this page open, and do not send it again.',
  },
  preparing: {
    fr: 'Cette page est en préparation. Cela peut prendre une minute la première fois.',
    en: 'This page is being prepared. The first time, that may take a minute.',
  },
  inProgress: { fr: 'En cours :', en: 'In progress:' },
  percent: { fr: (percent: number) => `${percent} %`, en: (percent: number) => `${percent}%` },
  rows: { fr: (count: string) => `ligne ${count}`, en: (count: string) => `row ${count}` },
  visibleAtEnd: {
    fr: 'Les changements seront visibles à la fin.',
    en: 'The changes will be visible when this is finished.',
  },
  refresh: { fr: 'Actualiser', en: 'Refresh' },
  stopRefreshing: { fr: 'Arrêter l’actualisation automatique', en: 'Stop refreshing automatically' },
  resumeRefreshing: { fr: 'Reprendre l’actualisation automatique', en: 'Resume refreshing automatically' },
  readyTitle: { fr: 'Votre fichier est prêt', en: 'Your file is ready' },
  ready: {
    fr: (minutes: number) =>
      `Si le téléchargement ne démarre pas, utilisez le bouton. Le fichier est conservé ${minutes} minutes.`,
    en: (minutes: number) =>
      `If the download does not start, use the button. The file is kept for ${minutes} minutes.`,
  },
  download: { fr: (size: string) => `Télécharger (${size})`, en: (size: string) => `Download (${size})` },
  back: { fr: 'Revenir à la page précédente', en: 'Back to the previous page' },
  interruptedTitle: { fr: 'Traitement interrompu', en: 'The work was interrupted' },
  interrupted: {
    fr: 'Le serveur a redémarré. Votre demande a été enregistrée en entier ou pas du tout. Revenez à la page pour le vérifier, et recommencez si nécessaire.',
    en: 'The server restarted. Your request was saved in full or not at all. Go back to the page to check, and start again if necessary.',
  },
  goneTitle: { fr: 'Résultat indisponible', en: 'Result not available' },
  gone: {
    fr: (minutes: number) =>
      `Le résultat d’un traitement est conservé ${minutes} minutes, pour le navigateur qui l’a demandé. Ce qui a été enregistré le reste.`,
    en: (minutes: number) =>
      `A result is kept for ${minutes} minutes, for the browser that asked for it. What was saved stays saved.`,
  },
} as const;

export const phaseWords = {
  working: { fr: 'traitement de votre demande', en: 'processing your request' },
  waiting: { fr: 'attente de la fin d’un autre traitement', en: 'waiting for another task to finish' },
  reading: { fr: 'lecture du fichier', en: 'reading the file' },
  downloading: { fr: 'téléchargement', en: 'downloading' },
  checking: { fr: 'comparaison avec les données existantes', en: 'comparing with the existing data' },
  writing: { fr: 'enregistrement', en: 'saving' },
  undoing: { fr: 'annulation', en: 'undoing' },
  exporting: { fr: 'préparation du fichier', en: 'preparing the file' },
} as const;
