import { counted } from '#kit/base/grammar.ts';

import { timeZoneName } from '#kit/dates/instant.ts';
/** Opening a candidature, the summary that some calls want first, and what stands on the same territory. */
export const openingWords = {
  title: { fr: 'Ouvrir une candidature', en: 'Start an application' },
  lead: {
    fr: 'Choisissez l’appel auquel votre territoire répond. La candidature reste confidentielle jusqu’à son premier dépôt.',
    en: 'Choose the call your territory is applying to. The application stays private until you first submit it.',
  },
  openCalls: { fr: 'Appels ouverts', en: 'Open calls' },
  noOpenCall: { fr: 'Aucun appel n’est ouvert aujourd’hui.', en: 'No call is open today.' },
  closedCalls: { fr: 'Appels fermés ou à venir', en: 'Closed or upcoming calls' },
  answer: { fr: (call: string) => `Répondre à : ${call}`, en: (call: string) => `Apply to: ${call}` },
  door: {
    fr: {
      open: (until: string | null) =>
        until === null
          ? 'Permanent, sans date limite.'
          : `Ouvert jusqu’au ${until} à minuit, ${timeZoneName('fr')}. Le dossier doit être déposé avant minuit.`,
      openUntilHour: (moment: string) =>
        `Ouvert jusqu’au ${moment}. Le dossier doit être déposé avant cette heure.`,
      closedAtHour: (moment: string) => `Fermé depuis le ${moment}.`,
      to_come: (day: string) => `Ouvre le ${day}.`,
      closed: (day: string) => `Fermé depuis le ${day} à minuit, ${timeZoneName('fr')}.`,
      not_known: 'La date de clôture de cet appel n’est pas connue : il n’est pas possible de candidater.',
    },
    en: {
      open: (until: string | null) =>
        until === null
          ? 'Always open, with no deadline.'
          : `Open until the end of ${until} (midnight, ${timeZoneName('en')}). You must submit before midnight.`,
      openUntilHour: (moment: string) => `Open until ${moment}. You must submit before that time.`,
      closedAtHour: (moment: string) => `Closed on ${moment}.`,
      to_come: (day: string) => `Opens on ${day}.`,
      closed: (day: string) => `Closed at the end of ${day} (midnight, ${timeZoneName('en')}).`,
      not_known: 'Its closing date is not known, so you cannot apply.',
    },
  },
  summaryFirst: {
    fr: 'Cet appel demande d’abord un document de synthèse ; la direction du programme vous invite ensuite à ouvrir un dossier complet.',
    en: 'This call asks for a summary first. The programme office then invites you to start a full application.',
  },
  formLead: {
    fr: (version: number) =>
      `Votre dossier utilisera la version ${version} du formulaire de cet appel, même si une nouvelle version est publiée ensuite.`,
    en: (version: number) =>
      `Your application will use version ${version} of this call’s form, even if a newer one is published.`,
  },
  titleFr: { fr: 'Titre en français', en: 'Title in French' },
  aboutFr: { fr: 'Présentation publique en français', en: 'Public introduction in French' },
  aboutEn: { fr: 'Présentation publique en anglais', en: 'Public introduction in English' },
  ABOUT_TOO_LONG: {
    fr: 'La présentation dépasse 2 000 caractères.',
    en: 'The introduction is over 2,000 characters.',
  },
  applyFor: { fr: 'Candidater plutôt au nom de', en: 'Or apply on behalf of' },
  titleFrHint: {
    fr: 'Ce titre sert à créer l’adresse web de la candidature.',
    en: 'This title is used to create the application’s web address.',
  },
  titleEn: { fr: 'Titre en anglais', en: 'Title in English' },
  carrier: { fr: 'Organisation qui porte la candidature', en: 'Lead organisation' },
  carrierHint: {
    fr: 'La collectivité ou l’organisation qui présente la candidature.',
    en: 'The public body or organisation that is applying.',
  },
  territory: { fr: 'Territoire', en: 'Territory' },
  territoryHint: {
    fr: 'Codes INSEE ou noms de communes, d’intercommunalités ou de départements, séparés par des virgules.',
    en: 'INSEE codes or names of municipalities, groups of municipalities or French départements, separated by commas.',
  },
  abroadHint: {
    fr: 'À l’étranger, saisissez la ville puis le pays : Montréal, Canada.',
    en: 'Outside France, enter the city then the country: Montreal, Canada.',
  },
  variant: { fr: 'Label demandé', en: 'Label applied for' },
  noVariant: { fr: 'Choisir', en: 'Choose' },
  summary: { fr: 'Synthèse du projet', en: 'Project summary' },
  summaryHint: { fr: 'Deux pages au plus.', en: 'Maximum two pages.' },
  indicators: { fr: 'Les indicateurs', en: 'Indicators' },
  indicatorsLead: {
    fr: 'Pour chaque indicateur, choisissez un chiffre ou indiquez pourquoi il manque.',
    en: 'For each indicator, choose a figure or explain why it is missing.',
  },
  figure: { fr: 'Chiffre présenté', en: 'Figure to submit' },
  noFigure: { fr: 'Aucun chiffre', en: 'No figure' },
  reason: { fr: 'Si le chiffre manque, indiquez pourquoi', en: 'If there is no figure, explain why' },
  reasonAlone: { fr: 'Raison de l’absence de chiffre', en: 'Why the figure is missing' },
  openDraft: { fr: 'Ouvrir le brouillon', en: 'Open the draft' },
  fileSummary: { fr: 'Déposer la synthèse', en: 'Submit the summary' },
  backToCalls: { fr: 'Choisir un autre appel', en: 'Choose another call' },
  draftBasis: { fr: 'Brouillon ouvert par l’équipe.', en: 'Draft started by the team.' },
  summaryBasis: { fr: 'Synthèse déposée par l’équipe.', en: 'Summary submitted by the team.' },
  invitedBasis: {
    fr: 'La synthèse respecte le cahier des charges : l’équipe est invitée à ouvrir un dossier complet.',
    en: 'The summary meets the requirements: the team is invited to start a full application.',
  },
  template: {
    fr: (call: string, version: number) => `Modèle : ${call}, version ${version}.`,
    en: (call: string, version: number) => `Template: ${call}, version ${version}.`,
  },
  summaryTitle: { fr: 'Document de synthèse', en: 'Summary document' },
  filedOn: { fr: (at: string) => `Déposé le ${at}`, en: (at: string) => `Submitted on ${at}` },
  waiting: {
    fr: 'La direction du programme examine la synthèse. Si le cahier des charges est respecté, vous recevrez une invitation à ouvrir un dossier complet.',
    en: 'The programme office is reading the summary. If it meets the requirements, you will be invited to start a full application.',
  },
  invited: {
    fr: 'La direction du programme vous invite à ouvrir un dossier complet. Les chiffres de la synthèse y sont déjà reportés.',
    en: 'The programme office invites you to start a full application. The figures from your summary are already filled in.',
  },
  invite: { fr: 'Inviter à ouvrir un dossier complet', en: 'Invite to start a full application' },
  inviteHint: {
    fr: 'Vous attestez que la synthèse respecte le cahier des charges ; l’équipe le verra dans son espace.',
    en: 'You confirm that the summary meets the requirements. The team will see this in its workspace.',
  },
  inviteSubject: {
    fr: (title: string) => `${title} : ouvrez votre dossier complet`,
    en: (title: string) => `${title}: start your full application`,
  },
  inviteBody: {
    fr: (title: string, href: string) =>
      `Bonjour,\n\nLa direction du programme a lu la synthèse de « ${title} ». Elle vous invite à ouvrir un dossier complet à cette adresse :\n\n${href}`,
    en: (title: string, href: string) =>
      `Hello,\n\nThe programme office has read the summary of “${title}”. You can now start a full application here:\n\n${href}`,
  },
  REQUIRED: { fr: 'Remplissez ce champ.', en: 'Fill in this field.' },
  TOO_LONG: { fr: '150 caractères au plus.', en: 'Maximum 150 characters.' },
  TERRITORY_REQUIRED: {
    fr: 'Saisissez le territoire de la candidature.',
    en: 'Enter the territory that the application covers.',
  },
  VARIANT_REQUIRED: {
    fr: 'Choisissez le label demandé.',
    en: 'Choose the label you are applying for.',
  },
  CITY_REQUIRED: {
    fr: 'Saisissez la ville, une virgule, puis un pays étranger ou son code : Montréal, Canada ; Boston, US.',
    en: 'Enter the city, a comma, then the name or code of a country other than France, for example “Montreal, Canada” or “Boston, US”.',
  },
  territoryUnknown: {
    fr: (typed: string) => `« ${typed} » n’est ni un code ni un nom de territoire connu.`,
    en: (typed: string) => `“${typed}” is not a known territory name or code.`,
  },
  territorySeveral: {
    fr: (typed: string, codes: string) =>
      `« ${typed} » désigne plusieurs territoires. Saisissez un code : ${codes}.`,
    en: (typed: string, codes: string) => `“${typed}” matches several territories. Enter a code: ${codes}.`,
  },
  SUMMARY_REQUIRED: { fr: 'Saisissez la synthèse.', en: 'Enter the summary.' },
  SUMMARY_TOO_LONG: {
    fr: 'Deux pages au plus : 8 000 caractères.',
    en: 'The summary must be 8,000 characters or fewer (about two pages).',
  },
  FIGURE_OR_REASON: {
    fr: 'Pour chaque indicateur, choisissez un chiffre ou indiquez pourquoi il manque.',
    en: 'For each indicator, choose a figure or explain why it is missing.',
  },
  FIGURE_NOT_OFFERED: {
    fr: 'Un des chiffres n’est plus disponible.',
    en: 'One of the figures is no longer available.',
  },
  TITLE_TAKEN: {
    fr: 'Votre organisation a déjà une candidature avec ce titre.',
    en: 'Your organisation already has an application with this title.',
  },
  CALL_NOT_OPEN: {
    fr: 'Cet appel ne reçoit pas de candidature en ce moment.',
    en: 'This call is not accepting applications at the moment.',
  },
  NOT_FROM_THIS_STATE: {
    fr: 'Cette étape est déjà terminée ou n’est pas disponible à ce stade.',
    en: 'This step has already been completed or is not available at this stage.',
  },
  onlyYou: {
    fr: 'Cette page n’est pas encore publique. Elle le sera au premier dépôt du dossier, ou dès que l’équipe annonce la candidature.',
    en: 'This page is not public yet. It becomes public when the application is first submitted, or when its team announces it.',
  },
  asksFor: { fr: 'Label demandé :', en: 'Label applied for:' },
  sameCity: { fr: 'même ville', en: 'same city' },
  applies: { fr: 'Territoire :', en: 'Territory:' },
  competing: { fr: 'Sur le même territoire', en: 'In the same territory' },
  competingLead: {
    fr: 'Plusieurs candidatures à cet appel couvrent le même territoire. Cela n’en bloque aucune.',
    en: 'Several applications to this call cover the same area. This does not block any of them.',
  },
  shared: {
    fr: (count: number) => `${counted(count, 'fr', 'commune')} en commun`,
    en: (count: number) => `${counted(count, 'en', 'municipality', 'municipalities')} in common`,
  },
} as const;
