import { valueWords } from '../actors/values.messages.ts';

/** What is said of the figures of an actor, and of what the territory counts. */
export const figureWords = {
  roundsExceed: {
    fr: 'Les levées connues dépassent ce montant\u00a0: c’est leur somme qui est comptée.',
    en: 'The known rounds add up to more, so their sum is what is counted.',
  },
  short: { fr: 'Chiffres', en: 'Figures' },
  title: { fr: (name: string) => `Chiffres : ${name}`, en: (name: string) => `Figures: ${name}` },
  lead: {
    fr: 'Les chiffres par année, avec leur définition et leur source. Si deux sources diffèrent, les deux valeurs sont conservées.',
    en: 'Figures by year, with their definition and source. If two sources differ, both values are kept.',
  },
  rule: {
    fr: 'La valeur affichée est choisie selon ces critères, dans l’ordre : valeur connue, date la plus récente dans l’année, valeur la mieux établie (lue dans la source, rapportée, déduite), source consultée le plus récemment, valeur saisie en premier. En cas d’égalité, un effectif ou un chiffre d’affaires saisi dans « Levées de fonds et chiffres » est prioritaire. Aucune moyenne n’est calculée.',
    en: 'The value shown is chosen using these criteria, in order: known value, latest date in the year, best established value (stated in the source, reported, inferred), most recently checked source, first value entered. In a tie, a headcount or turnover entered in “Funding and figures” takes priority. Values are never averaged.',
  },
  none: {
    fr: 'Aucun chiffre n’est connu pour cette organisation.',
    en: 'There are no figures for this organisation.',
  },
  noneHint: {
    fr: 'Vous pouvez importer des chiffres ou les saisir un par un, avec leur définition, leur année et leur source.',
    en: 'Figures can be imported or entered one by one, with their definition, year and source.',
  },
  all: {
    fr: 'Tous les chiffres et leurs sources',
    en: 'All figures and their sources',
  },
  edit: { fr: 'Modifier les chiffres', en: 'Edit the figures' },
  enter: { fr: 'Saisir un chiffre', en: 'Enter a figure' },
  correct: { fr: 'Corriger', en: 'Correct' },
  correctTitle: { fr: 'Corriger un chiffre', en: 'Correct a figure' },
  withdraw: { fr: 'Retirer', en: 'Withdraw' },
  period: { fr: 'Période', en: 'Period' },
  value: { fr: 'Valeur', en: 'Value' },
  source: { fr: 'Source', en: 'Source' },
  readOn: { fr: 'Consultée le', en: 'Checked on' },
  enteredBy: { fr: 'Saisie par', en: 'Entered by' },
  byTeam: { fr: (day: string) => `l’équipe, ${day}`, en: (day: string) => `the team, ${day}` },
  shown: { fr: 'affichée', en: 'shown' },
  rivals: valueWords.rivals,
  only: { fr: 'Seule valeur connue.', en: 'The only value known.' },
  agreed: { fr: 'Les sources concordent.', en: 'The sources agree.' },
  declared: { fr: 'Corrigée par l’organisation elle-même.', en: 'Corrected by the organisation itself.' },
  known: {
    fr: 'Affichée parce que l’autre source ne donne pas de valeur exacte.',
    en: 'Shown because the other source gives no exact value.',
  },
  date: {
    fr: 'Affichée car c’est la valeur la plus récente de l’année.',
    en: 'Shown because it has the latest date in the year.',
  },
  mark: valueWords.because_mark,
  latest: valueWords.latest,
  first: valueWords.first,
  public: {
    fr: 'Affichée car l’autre valeur est confidentielle.',
    en: 'Shown because the other value is confidential.',
  },
  fact: {
    fr: 'Affichée car elle a été saisie dans « Levées de fonds et chiffres ». La fiabilité et la date sont identiques.',
    en: 'Shown because it was entered in "Funding and figures"; reliability and dates are equal.',
  },
  last: {
    fr: 'Affichée car elle a été saisie en dernier. La fiabilité et la date sont identiques.',
    en: 'Shown because it was entered last; reliability and dates are equal.',
  },
  confidential: { fr: 'Confidentiel', en: 'Confidential' },
  inFacts: { fr: 'Levées de fonds et chiffres', en: 'Funding and figures' },
  builtIn: { fr: 'Définition fournie avec Totem', en: 'Definition supplied with Totem' },
  gone: { fr: 'Chiffres corrigés ou retirés', en: 'Corrected or withdrawn figures' },
  corrected: { fr: 'corrigé depuis', en: 'later corrected' },
  withdrawnOn: { fr: (day: string) => `retiré le ${day}`, en: (day: string) => `withdrawn on ${day}` },
  definition: { fr: 'Définition', en: 'Definition' },
  counted: { fr: 'Ce qui est compté', en: 'What is counted' },
  unit: { fr: 'Unité', en: 'Unit' },
  kind: { fr: 'Nature', en: 'Type' },
  definedIn: { fr: 'Source de la définition', en: 'Source of the definition' },
  indicators: { fr: 'Définitions des chiffres', en: 'Definitions of figures' },
  indicatorsLead: {
    fr: 'Chaque chiffre correspond à l’une de ces définitions, dont le texte ne change pas. Des chiffres de définitions différentes ne sont ni additionnés ni comparés.',
    en: 'Every figure uses one of these definitions, whose text does not change. Figures with different definitions are never added up or compared.',
  },
  noIndicator: { fr: 'Aucune définition pour l’instant', en: 'No definitions yet' },
  noIndicatorHint: {
    fr: 'Créez une définition avant de saisir un chiffre, par exemple « salariés au 31 décembre, sites du territoire ».',
    en: 'Create a definition before entering a figure, for example "employees on 31 December, sites in the territory".',
  },
  define: { fr: 'Définir un chiffre', en: 'Define a figure' },
  indicatorInUse: {
    fr: 'Pour retirer cette définition, retirez d’abord les chiffres qui l’utilisent.',
    en: 'To withdraw this definition, first withdraw the figures that use it.',
  },
  withdrawIndicator: { fr: 'Retirer cette définition', en: 'Withdraw this definition' },
  seeTable: { fr: 'Voir le tableau de bord', en: 'See the dashboard' },
} as const;

/** What the two forms ask. */
export const figureVisibilityWords = {
  question: { fr: 'Qui peut voir ce chiffre ?', en: 'Who can see this figure?' },
  accounts: {
    fr: 'L’équipe seulement si c’est un montant en euros ou un chiffre déjà masqué, sinon tout le monde',
    en: 'Only the team if it is an amount in euros or was hidden before, otherwise everyone',
  },
  confidential: { fr: 'L’équipe seulement (confidentiel)', en: 'Only the team (confidential)' },
  public: { fr: 'Tout le monde (public)', en: 'Everyone (public)' },
  unknown: { fr: 'Choisissez qui peut voir ce chiffre.', en: 'Choose who can see this figure.' },
} as const;

export const figureFormWords = {
  defineTitle: { fr: 'Définir un chiffre', en: 'Define a figure' },
  defineLead: {
    fr: 'Indiquez ce qui est compté, sur quel périmètre et pour quelle période.',
    en: 'Describe what is counted, its scope and its period.',
  },
  nameFr: { fr: 'Nom en français', en: 'Name in French' },
  nameEn: { fr: 'Nom en anglais', en: 'Name in English' },
  nameHint: {
    fr: 'L’adresse web est créée à partir du nom français. Elle ne pourra pas être modifiée.',
    en: 'The web address is created from the French name and cannot be changed.',
  },
  definitionFr: { fr: 'Définition en français', en: 'Definition in French' },
  definitionEn: { fr: 'Définition en anglais', en: 'Definition in English' },
  definitionHint: {
    fr: 'Par exemple : « Personnes salariées, tous contrats, à temps plein ou partiel, hors intérimaires et bénévoles. »',
    en: 'For example: “All full-time and part-time employees, excluding agency workers and volunteers.”',
  },
  countedFr: {
    fr: 'Périmètre de ce qui est compté, en français',
    en: 'Scope, in French',
  },
  countedEn: {
    fr: 'Périmètre de ce qui est compté, en anglais',
    en: 'Scope, in English',
  },
  countedHint: {
    fr: 'Par exemple : « Les sites du territoire uniquement, sans le reste du groupe. »',
    en: 'For example: “Sites in the territory only, not the whole group.”',
  },
  unitFr: { fr: 'Unité en français', en: 'Unit in French' },
  unitEn: { fr: 'Unité en anglais', en: 'Unit in English' },
  unitHint: { fr: 'Au pluriel : « emplois », « euros ».', en: 'Plural: "jobs", "euros".' },
  measure: { fr: 'Mesure', en: 'Measure' },
  number: { fr: 'Un nombre', en: 'A number' },
  money: { fr: 'Une somme en euros', en: 'An amount in euros' },
  topic: { fr: 'Ce que mesure ce chiffre', en: 'What this figure measures' },
  topicHint: {
    fr: 'Un décompte de salariés est masqué avec l’effectif de l’entreprise, et des fonds levés avec ses levées.',
    en: 'A count of staff is hidden with the company’s headcount, and funds raised with its rounds.',
  },
  topicFromName: { fr: 'D’après son nom', en: 'As its name suggests' },
  editTopic: { fr: 'Modifier ce qu’il mesure', en: 'Change what it measures' },
  kind: { fr: 'Quand ce chiffre est-il mesuré ?', en: 'When is this figure measured?' },
  choose: { fr: 'Choisir', en: 'Choose' },
  sourceLegend: { fr: 'Origine de l’information', en: 'Where the information comes from' },
  known: { fr: 'Source', en: 'Source' },
  knownHint: {
    fr: 'Choisissez une source déjà enregistrée, ou gardez « une autre source » et décrivez-la ci-dessous.',
    en: 'Choose an existing source, or keep "another source" and describe it below.',
  },
  another: { fr: 'une autre source', en: 'another source' },
  sTitle: { fr: 'Titre', en: 'Title' },
  sPublisher: { fr: 'Éditeur', en: 'Publisher' },
  sUrl: { fr: 'Adresse web', en: 'Web address' },
  sPublished: { fr: 'Date de la source', en: 'Date of the source' },
  sPublishedHint: {
    fr: 'Par exemple 2025, 02/2025 ou 14/02/2025.',
    en: 'For example 2025, 02/2025 or 14/02/2025.',
  },
  sLicence: { fr: 'Licence et mention obligatoire de la source', en: 'Licence and required attribution' },
  readOn: { fr: 'Consultée le', en: 'Checked on' },
  worth: { fr: 'Fiabilité', en: 'Reliability' },
  indicator: { fr: 'Chiffre', en: 'Figure' },
  indicatorHint: {
    fr: 'Voir la page « Définitions des chiffres ».',
    en: 'See the page "Definitions of figures".',
  },
  period: { fr: 'Année', en: 'Year' },
  periodHint: {
    fr: 'Par exemple 2024. Pour une année universitaire, indiquez l’année de la rentrée. Saisissez une date (31/12/2024) seulement pour un chiffre « à une date donnée ».',
    en: 'For example 2024. For an academic year, the year it starts. Use a date (31/12/2024) only for a figure "on a given date".',
  },
  sayOne: {
    fr: 'Valeur : remplissez un seul de ces trois champs',
    en: 'Value: fill in only one of these three fields',
  },
  value: { fr: 'Un nombre', en: 'A number' },
  valueHint: {
    fr: 'Par exemple « 1 234,5 ». Pour un montant en euros, « 12 k€ » et « 3,5 M€ » sont aussi acceptés.',
    en: 'For example “1234.5”. For an amount in euros, you can also enter “€12k” or “€3.5M”.',
  },
  words: {
    fr: 'Un texte, s’il n’y a pas de nombre exact',
    en: 'Text, if there is no exact number',
  },
  wordsHint: {
    fr: 'Par exemple « env. 40 » ou « 40 à 50 ». Ce texte est affiché tel quel et ne compte pas dans les totaux.',
    en: 'For example “about 40” or “40 to 50”. This text is shown as typed and left out of totals.',
  },
  reason: { fr: 'La raison, si la valeur n’est pas connue', en: 'The reason, if the value is not known' },
  note: { fr: 'Remarque', en: 'Note' },
  noteHint: {
    fr: 'Une précision utile pour comprendre ce chiffre.',
    en: 'Anything that helps to understand this figure.',
  },
  save: { fr: 'Enregistrer ce chiffre', en: 'Save this figure' },
  saveDefinition: { fr: 'Enregistrer cette définition', en: 'Save this definition' },
  correcting: {
    fr: (said: string) => `Vous corrigez : ${said}. L’ancienne valeur restera dans l’historique.`,
    en: (said: string) => `You are correcting: ${said}. The previous value will stay in the history.`,
  },
} as const;

/** What is wrong with a form of figures. */
export const figureFaultWords = {
  REQUIRED: { fr: 'Ce champ est à remplir.', en: 'This field is required.' },
  TEXT_TOO_LONG: { fr: 'Ce texte est trop long.', en: 'This text is too long.' },
  NO_LETTER: {
    fr: 'Saisissez un nom qui contient des lettres ou des chiffres.',
    en: 'Enter a name that contains letters or digits.',
  },
  TOPIC_MISSING: {
    fr: 'Son nom ne suffit pas : choisissez ce que mesure ce chiffre.',
    en: 'Its name is not enough: choose what this figure measures.',
  },
  TOPIC_UNIT: {
    fr: 'Les salariés sont un nombre, le chiffre d’affaires et les fonds une somme en euros.',
    en: 'Staff are a number; turnover and funds are an amount in euros.',
  },
  NAME_TAKEN: {
    fr: 'Ce nom a déjà été utilisé pour un chiffre.',
    en: 'This name has already been used for a figure.',
  },
  INDICATOR_MISSING: { fr: 'Choisissez la définition du chiffre.', en: 'Choose the figure’s definition.' },
  PERIOD_INVALID: {
    fr: 'Saisissez une année, par exemple 2024. Une date n’est acceptée que pour un chiffre « à une date donnée ».',
    en: 'Enter a year, such as 2024. A date is accepted only for a figure "on a given date".',
  },
  PERIOD_TO_COME: { fr: 'Cette année est dans le futur.', en: 'This year is in the future.' },
  SAYS_NOTHING: {
    fr: 'Saisissez un nombre ou un texte, ou choisissez une raison.',
    en: 'Enter a number or some text, or choose a reason.',
  },
  SAYS_TWO_THINGS: {
    fr: 'Remplissez un seul des trois champs : nombre, texte ou raison.',
    en: 'Fill in only one of the three fields: number, text or reason.',
  },
  VALUE_IN_WORDS: {
    fr: 'Ce n’est pas un nombre exact. Saisissez-le dans le champ « Un texte ».',
    en: 'This is not an exact number. Enter it in the “Text” field.',
  },
  WORDS_TOO_LONG: { fr: '200 caractères au plus.', en: '200 characters at most.' },
  REASON_UNKNOWN: { fr: 'Choisissez une raison dans la liste.', en: 'Choose a reason from the list.' },
  NOTE_TOO_LONG: { fr: '500 caractères au plus.', en: '500 characters at most.' },
  NUMBER_UNREAD: {
    fr: 'Saisissez un nombre, par exemple 1 234,5.',
    en: 'Enter a number, such as 1234.5.',
  },
  NUMBER_AMBIGUOUS: {
    fr: 'Ce nombre est ambigu. Pour des milliers, saisissez par exemple 1234. Pour des décimales, ajoutez un zéro : 1,2340.',
    en: 'This number is ambiguous. For thousands, enter for example 1234. For decimals, add a zero: 1.2340.',
  },
  NUMBER_TOO_FINE: {
    fr: 'Six décimales au plus pour un nombre, deux pour un montant.',
    en: 'Use no more than six decimal places for a number, or two for an amount.',
  },
  NUMBER_TOO_LARGE: { fr: 'Ce nombre est trop grand.', en: 'This number is too large.' },
  CORRECTED_ALREADY: {
    fr: 'Ce chiffre a déjà été corrigé. Modifiez ou retirez la valeur corrigée.',
    en: 'This figure has already been corrected. Edit or withdraw the corrected value.',
  },
  NOT_THE_SAME: {
    fr: 'Une correction ne peut changer ni la définition ni l’année. Saisissez plutôt un nouveau chiffre.',
    en: 'A correction cannot change the definition or the year. Enter a new figure instead.',
  },
  FIGURES_REST_ON_IT: {
    fr: 'Des chiffres utilisent cette définition. Retirez-les d’abord.',
    en: 'Some figures use this definition. Withdraw them first.',
  },
} as const;
