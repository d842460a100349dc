export const editWords = {
  create: { fr: 'Créer un rapport', en: 'Create a report' },
  edit: { fr: 'Modifier', en: 'Edit' },
  editTitle: { fr: 'Modifier le rapport', en: 'Edit the report' },
  correct: { fr: 'Corriger', en: 'Correct' },
  formLead: {
    fr: 'Totem calcule les chiffres et prépare un brouillon, que vous complétez avant de le publier.',
    en: 'Totem calculates the figures and prepares a draft, which you complete before you publish it.',
  },
  year: { fr: 'Année', en: 'Year' },
  period: { fr: 'Période', en: 'Period' },
  otherPeriod: { fr: 'Autre période', en: 'Another period' },
  from: { fr: 'Premier jour', en: 'First day' },
  to: { fr: 'Dernier jour', en: 'Last day' },
  complete: { fr: 'À compléter\u00a0:', en: 'To complete:' },
  noPeriodData: {
    fr: 'les données manquent pour cette période.',
    en: 'there is not enough data for this period.',
  },
  headlines: { fr: 'Chiffres à la une', en: 'Headline figures' },
  headlinesHint: {
    fr: 'Ils ouvrent le rapport, en grand et dans cet ordre. Un chiffre inconnu ou d’une partie masquée n’apparaît pas.',
    en: 'They open the report, in large type and in this order. One that is unknown, or in a hidden section, is left out.',
  },
  headline: { fr: (rank: number) => `Chiffre ${rank}`, en: (rank: number) => `Figure ${rank}` },
  noHeadline: { fr: 'Aucun', en: 'None' },
  missingHeadlines: {
    fr: (labels: string) => `Chiffres à la une que ce rapport n’a pas\u00a0: ${labels}.`,
    en: (labels: string) => `Headline figures that this report does not have: ${labels}.`,
  },
  sparseHeadlines: {
    fr: (labels: string) =>
      `Connus pour trop peu d’entreprises, ces chiffres restent dans leur partie et ne sont pas à la une\u00a0: ${labels}.`,
    en: (labels: string) =>
      `These figures are known for too few companies to open the report, and stay in their section: ${labels}.`,
  },
  cohort: { fr: 'Palmarès de champions présenté', en: 'Cohort of champions to show' },
  cohortOfYear: { fr: 'La dernière de l’année du rapport', en: 'The last one of the report’s year' },
  chooseOthers: { fr: 'En choisir d’autres', en: 'Choose others' },
  signedBy: { fr: 'Signature de l’édito', en: 'Foreword signed by' },
  signedByHint: { fr: 'Un nom et une fonction.', en: 'A name and a job title.' },
  internal: { fr: 'Chiffres de gestion', en: 'Internal figures' },
  internalHint: {
    fr: 'Cotisations payées et impayées, adhésions non renouvelées, entreprises sorties du palmarès.',
    en: 'Paid and unpaid dues, memberships not renewed, companies that left the cohort.',
  },
  keepInternal: { fr: 'Ne pas les publier', en: 'Do not publish them' },
  showInternal: { fr: 'Les publier', en: 'Publish them' },
  sections: { fr: 'Parties à afficher', en: 'Sections to show' },
  questions: {
    fr: (year: number) => `Questions de l’enquête ${year} à afficher`,
    en: (year: number) => `${year} survey questions to show`,
  },
  questionsHint: {
    fr: 'Les réponses en texte libre ne sont jamais publiées.',
    en: 'Free-text answers are never published.',
  },
  external: {
    fr: 'Publier aussi les engagements pris pour un appel organisé ailleurs',
    en: 'Also publish commitments made for a call that is run elsewhere',
  },
  externalHint: {
    fr: 'Leur texte, leur montant, leur état et le titre du dossier deviennent publics, avec le bilan du projet.',
    en: 'Their wording, amount and status, and the application’s title, become public, with the review of the project.',
  },
  texts: { fr: 'Vos autres textes', en: 'Your other text' },
  save: { fr: 'Enregistrer et voir l’aperçu', en: 'Save and preview' },
  publish: { fr: 'Publier le rapport', en: 'Publish the report' },
  draftLead: { fr: 'Seule votre équipe voit ce brouillon.', en: 'Only your team can see this draft.' },
  leftOut: { fr: 'Absent du rapport', en: 'Left out of the report' },
  noData: { fr: 'les données manquent pour cette année.', en: 'there is not enough data for this year.' },
  outcomesTooFew: {
    fr: 'Suites des mises en relation : les rendez-vous, les contrats et les investissements ne sont donnés chacun qu’à partir de trois entreprises, pour qu’aucune ne soit reconnue.',
    en: 'Outcomes of introductions: meetings, contracts and investments are each given only from three companies up, so that none can be recognised.',
  },
  confidentialChanged: {
    fr: 'des données confidentielles ont changé depuis une édition publiée. Elles ne sont plus comptées, car la différence avec cette édition pourrait révéler la valeur d’une entreprise.',
    en: 'confidential data has changed since a published edition. It is no longer counted, because the difference from that edition could reveal one company’s value.',
  },
  confidentialTooFew: {
    fr: 'seules les données publiques sont comptées. Les données confidentielles le sont à partir de trois entreprises, si aucune ne dépasse 85 % de leur somme.',
    en: 'only public data is counted. Confidential data is counted from three companies on, if none makes up more than 85% of their sum.',
  },
  onlyConfidential: {
    fr: 'les seules données sont confidentielles, et le secret statistique empêche de les publier.',
    en: 'the only data is confidential, and statistical confidentiality prevents its publication.',
  },
  remedies: {
    fr: {
      table: 'Compléter dans le tableau',
      importList: 'Importer des organisations',
      importFigures: 'Importer des chiffres',
      survey: 'Les demander par une enquête',
      members: 'Ouvrir les adhérents',
      events: 'Ouvrir les événements',
      missions: 'Ouvrir les missions',
      surveys: 'Ouvrir les enquêtes',
      champions: 'Ouvrir les champions',
      pickCohort: 'Choisir un palmarès d’une autre année',
    },
    en: {
      table: 'Fill in the table',
      importList: 'Import organisations',
      importFigures: 'Import figures',
      survey: 'Ask for them in a survey',
      members: 'Open the members',
      events: 'Open the events',
      missions: 'Open the missions',
      surveys: 'Open the surveys',
      champions: 'Open the champions',
      pickCohort: 'Pick a cohort of another year',
    },
  },
  whyLeftOut: {
    fr: {
      companies: 'l’annuaire n’a aucune entreprise pour cette année.',
      map: 'aucune entreprise de l’année n’a de commune connue.',
      missions: 'aucune mission du territoire n’a commencé dans l’année.',
      jobs: 'aucun effectif ni chiffre d’affaires n’est connu pour cette année.',
      funding: 'aucun montant levé n’est connu pour cette année.',
      members: 'aucune adhésion n’est enregistrée pour cette année.',
      events: 'aucun événement publié n’a commencé dans l’année. Les événements à venir ne sont pas comptés.',
      survey: 'aucune réponse n’a été acceptée pour cette année.',
      cohort:
        'aucun palmarès ne relève de cette année. Un palmarès compte dans un seul rapport, en général celui de l’année de sa publication.',
      plan: 'le territoire n’a pas de plan labellisé pour cette année, ou c’est celui d’un appel externe, que vous n’avez pas choisi de publier.',
      results: 'le territoire n’a pas de label pour cette année, ou aucun résultat n’est connu.',
      goals: 'aucun résultat d’objectif n’est connu, et aucun engagement n’est à publier.',
    },
    en: {
      companies: 'the directory has no company for this year.',
      map: 'none of the year’s companies has a known town.',
      missions: 'none of the territory’s missions has started in the year.',
      jobs: 'no headcount or turnover is known for this year.',
      funding: 'no amount raised is known for this year.',
      members: 'no membership is recorded for this year.',
      events: 'no published event has started in the year. Upcoming events are not counted.',
      survey: 'no answer has been accepted for this year.',
      cohort:
        'no cohort belongs to this year. A cohort counts in one report only, usually that of the year of its publication.',
      plan: 'the territory has no labelled plan for this year, or it is that of an external call, which you have not chosen to publish.',
      results: 'the territory has no label for this year, or no result is known.',
      goals: 'no goal has a known result, and there is no commitment to publish.',
    },
  },
  correctionHint: {
    fr: 'Ce brouillon sera une nouvelle édition, avec les chiffres d’aujourd’hui. Les éditions précédentes ne changent pas.',
    en: 'This draft will be a new edition, with today’s figures. Earlier editions do not change.',
  },
  correctionReason: { fr: 'Corrections apportées par cette édition', en: 'Corrections in this edition' },
  isPublic: { fr: 'Ce texte est public.', en: 'This text is public.' },
  deleteDraft: { fr: 'Supprimer le brouillon', en: 'Delete the draft' },
  deleteLead: {
    fr: 'Les textes et les photos de ce brouillon seront perdus. Les éditions publiées ne changent pas.',
    en: 'The text and photos in this draft will be lost. Published editions do not change.',
  },
  withdraw: { fr: 'Retirer', en: 'Withdraw' },
  withdrawTitle: { fr: 'Retirer le rapport', en: 'Withdraw the report' },
  withdrawLead: {
    fr: 'Toutes ses éditions sont retirées du site public. Vous pourrez en publier une nouvelle.',
    en: 'All its editions are removed from the public site. You can publish a new one later.',
  },
  withdrawalReason: { fr: 'Motif du retrait', en: 'Reason for withdrawal' },
  report: { fr: 'Rapport', en: 'Report' },
  state: { fr: 'État', en: 'Status' },
  actions: { fr: 'Actions', en: 'Actions' },
  withdrawn: { fr: 'Retiré', en: 'Withdrawn' },
  openDraft: { fr: 'Ouvrir le brouillon', en: 'Open the draft' },
  none: { fr: 'Aucun rapport', en: 'No reports yet' },
  createFirst: { fr: 'Préparer le premier rapport', en: 'Prepare the first report' },
  empty: {
    fr: 'Un rapport annuel présente à vos financeurs vos chiffres clés, vos champions, la carte, vos événements et vos missions, en page web, PDF et DOCX.',
    en: 'An annual report shows your funders your key figures, champions, map, events and missions, as a web page, a PDF and a DOCX.',
  },
  done: {
    fr: {
      publication: 'Le rapport est publié.',
      retrait: 'Le rapport est retiré du site public.',
      suppression: 'Le brouillon est supprimé.',
    },
    en: {
      publication: 'The report is published.',
      retrait: 'The report has been removed from the public site.',
      suppression: 'The draft has been deleted.',
    },
  },
} as const;

export const highlightWords = {
  hint: {
    fr: 'Quelques lignes sur une entreprise ou un moment de l’année, avec une photo si vous en avez une. Ils suivent l’édito, dans cet ordre.',
    en: 'A few lines about a company or a moment of the year, with a photo if you have one. They follow the foreword, in this order.',
  },
  numbered: { fr: (rank: number) => `Fait marquant ${rank}`, en: (rank: number) => `Highlight ${rank}` },
  title: { fr: 'Titre', en: 'Title' },
  text: { fr: 'Texte', en: 'Text' },
  textHint: {
    fr: (max: number) => `${max} caractères au plus.`,
    en: (max: number) => `${max} characters at most.`,
  },
  remove: { fr: 'Retirer ce fait marquant', en: 'Remove this highlight' },
  photo: { fr: 'Photo', en: 'Photo' },
  replacePhoto: { fr: 'Remplacer la photo', en: 'Replace the photo' },
  removePhoto: { fr: 'Retirer la photo', en: 'Remove the photo' },
  cover: { fr: 'Photo de couverture', en: 'Cover photo' },
  coverHint: {
    fr: 'Choisissez une photo en largeur\u00a0: ses bords peuvent être coupés. Sans photo, la couverture porte un motif à vos couleurs.',
    en: 'Choose a landscape photo: its edges may be cropped. Without one, the cover has a pattern in your colours.',
  },
} as const;

/** The question asked before a report is published. */
export const publishWords = {
  question: {
    fr: (year: number) => `Publier le rapport annuel ${year}\u00a0?`,
    en: (year: number) => `Publish the ${year} annual report?`,
  },
  periodQuestion: { fr: 'Publier ce rapport\u00a0?', en: 'Publish this report?' },
  where: {
    fr: (address: string) =>
      `Tout le monde pourra le lire à l’adresse ${address} et le télécharger, en français et en anglais. Deviennent publics\u00a0:`,
    en: (address: string) =>
      `Anybody will be able to read it at ${address} and download it, in French and English. This becomes public:`,
  },
  headlines: { fr: 'Les chiffres à la une', en: 'The headline figures' },
  sections: { fr: 'Ces parties, avec vos textes', en: 'These sections, with your text' },
  highlights: { fr: 'Ces faits marquants', en: 'These highlights' },
  photos: { fr: 'Ces photos', en: 'These photos' },
  contact: { fr: 'Vos coordonnées', en: 'Your contact details' },
  champions: { fr: 'Le nom, le logo et la présentation de', en: 'The name, logo and description of' },
  lists: {
    fr: 'Ces événements et missions, avec leur fréquentation ou leur délégation',
    en: 'These events and missions, with their attendance or delegation',
  },
  confidential: {
    fr: 'Ces totaux, qui comptent des données confidentielles sans en montrer le détail',
    en: 'These totals, which count confidential data without showing its detail',
  },
  plan: {
    fr: 'Le bilan du projet, dont l’état des actions paraît aussi sur la page publique de la candidature',
    en: 'The review of the project, whose actions also appear on the application’s public page',
  },
  internal: { fr: 'Ces chiffres de gestion', en: 'These internal figures' },
  external: {
    fr: 'Les engagements pris pour un appel organisé ailleurs',
    en: 'Commitments made for a call that is run elsewhere',
  },
  frozen: {
    fr: 'Ses textes et ses chiffres ne changeront plus. Vous pourrez publier une édition corrigée ou retirer le rapport, mais pas reprendre les fichiers déjà téléchargés.',
    en: 'Its text and figures will no longer change. You can publish a corrected edition or withdraw the report, but you cannot take back files already downloaded.',
  },
  confirm: { fr: 'Oui, publier', en: 'Yes, publish' },
  cancel: { fr: 'Revenir au brouillon', en: 'Back to the draft' },
} as const;

export const editRefusals = {
  HEADLINE_REPEATED: {
    fr: 'Ce chiffre est déjà à la une. Choisissez-en un autre, ou «\u00a0Aucun\u00a0».',
    en: 'This figure is already a headline. Choose another, or "None".',
  },
  PHOTO_MISSING: {
    fr: 'Choisissez la photo, ou effacez sa description et sa légende.',
    en: 'Choose the photo, or clear its description and caption.',
  },
  YEAR_TAKEN: {
    fr: 'Un brouillon existe déjà pour cette période. Choisissez-en une autre, ou modifiez ce brouillon.',
    en: 'There is already a draft for this period. Choose another, or edit that draft.',
  },
  PERIOD_REVERSED: {
    fr: 'Saisissez un dernier jour qui ne précède pas le premier.',
    en: 'Enter a last day that is not before the first.',
  },
  PERIOD_TOO_LONG: {
    fr: 'Saisissez une période de dix ans au plus.',
    en: 'Enter a period of ten years at most.',
  },
  PERIODS_TOO_MANY: {
    fr: 'Cette année a déjà 99 rapports. Supprimez un brouillon.',
    en: 'This year already has 99 reports. Delete a draft.',
  },
  REPORT_CHANGED: {
    fr: 'Le rapport a changé depuis votre aperçu. Relisez-le, puis publiez-le.',
    en: 'The report has changed since your preview. Read it again, then publish it.',
  },
  REPORT_EMPTY: {
    fr: 'Ce rapport est vide. Choisissez une autre année ou ajoutez un texte.',
    en: 'This report is empty. Choose another year or add some text.',
  },
  NOT_PUBLISHED: { fr: 'Ce rapport est déjà retiré.', en: 'This report has already been withdrawn.' },
} as const;
