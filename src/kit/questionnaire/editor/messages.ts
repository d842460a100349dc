import type { Item } from '../definition.ts';

type Kind = Item['kind'];
type List = 'choices' | 'costs' | 'resources';

const oneOf = {
  fr: {
    question: 'une question',
    section: 'une section',
    note: 'un texte',
    rows: 'un tableau',
    budget: 'un budget',
  },
  en: { question: 'a question', section: 'a section', note: 'a text', rows: 'a table', budget: 'a budget' },
} as const;

const the = {
  fr: {
    question: 'la question',
    section: 'la section',
    note: 'le texte',
    rows: 'le tableau',
    budget: 'le budget',
  },
  en: {
    question: 'the question',
    section: 'the section',
    note: 'the text',
    rows: 'the table',
    budget: 'the budget',
  },
} as const;

const entryNames = {
  fr: { choices: 'Choix', costs: 'Dépense', resources: 'Ressource' },
  en: { choices: 'Choice', costs: 'Cost', resources: 'Resource' },
} as const;

const listNames = {
  fr: { choices: 'Choix', costs: 'Postes de dépenses', resources: 'Postes de ressources' },
  en: { choices: 'Choices', costs: 'Cost items', resources: 'Resource items' },
} as const;

export const editorWords = {
  followHint: {
    fr: 'Sinon, une nouvelle question est créée, et les réponses déjà données restent sous l’ancien intitulé.',
    en: 'If not, a new question is created, and the answers already given stay under the former wording.',
  },
  lead: {
    fr: 'Vos modifications ne sont visibles des candidats qu’une fois publiées.',
    en: 'Applicants do not see your changes until you publish them.',
  },
  unpublished: {
    fr: 'Vos modifications sont enregistrées, mais pas encore publiées : les candidats ne les voient pas.',
    en: 'Your changes are saved but not published yet, so applicants cannot see them.',
  },
  questions: { fr: 'Questions', en: 'Questions' },
  preview: { fr: 'Aperçu', en: 'Preview' },
  publication: { fr: 'Publication', en: 'Publication' },
  empty: {
    fr: 'Aucune question pour l’instant. Ajoutez-les une par une, ou collez votre liste.',
    en: 'No questions yet. Add them one at a time, or paste your list.',
  },
  add: { fr: (kind: Kind) => `Ajouter ${oneOf.fr[kind]}`, en: (kind: Kind) => `Add ${oneOf.en[kind]}` },
  edit: { fr: (kind: Kind) => `Modifier ${the.fr[kind]}`, en: (kind: Kind) => `Edit ${the.en[kind]}` },
  columnOf: {
    fr: (table: string, isNew: boolean) =>
      `${isNew ? 'Ajouter une colonne à' : 'Modifier une colonne de'} « ${table} »`,
    en: (table: string, isNew: boolean) => `${isNew ? 'Add a column to' : 'Edit a column of'} “${table}”`,
  },
  addColumn: { fr: 'Ajouter une colonne', en: 'Add a column' },
  addedNotice: { fr: 'L’ajout est enregistré.', en: 'Added and saved.' },
  added: { fr: 'Nouveau', en: 'New' },
  changed: { fr: 'Modifié', en: 'Changed' },
  up: { fr: 'Monter', en: 'Move up' },
  down: { fr: 'Descendre', en: 'Move down' },
  duplicate: { fr: 'Dupliquer', en: 'Duplicate' },
  remove: { fr: 'Retirer', en: 'Remove' },
  restore: { fr: 'Rétablir', en: 'Restore' },
  removed: { fr: 'Retirés récemment', en: 'Recently removed' },
  save: { fr: 'Enregistrer', en: 'Save' },
  saveAndAdd: { fr: 'Enregistrer et en ajouter une autre', en: 'Save and add another' },
  saveAndAddColumns: { fr: 'Enregistrer et ajouter les colonnes', en: 'Save and add the columns' },
  labelOf: {
    fr: (kind: Kind): string => (kind === 'question' ? 'Question' : kind === 'note' ? 'Texte' : 'Titre'),
    en: (kind: Kind): string => (kind === 'question' ? 'Question' : kind === 'note' ? 'Text' : 'Title'),
  },
  type: { fr: 'Type de réponse', en: 'Type of answer' },
  required: { fr: 'Réponse obligatoire', en: 'An answer is required' },
  hint: { fr: 'Aide affichée', en: 'Help text' },
  english: { fr: 'Traduire en anglais', en: 'Translate into English' },
  englishHint: {
    fr: 'Sans traduction, le texte français est affiché.',
    en: 'Without a translation, the French text is shown.',
  },
  inEnglish: { fr: (name: string) => `${name}, en anglais`, en: (name: string) => `${name}, in English` },
  position: { fr: 'Position', en: 'Position' },
  first: { fr: 'Au début', en: 'At the start' },
  last: { fr: 'À la fin', en: 'At the end' },
  after: { fr: (label: string) => `Après « ${label} »`, en: (label: string) => `After “${label}”` },
  choices: { fr: 'Choix proposés', en: 'Choices offered' },
  entry: {
    fr: (list: List, rank: number) => `${entryNames.fr[list]} ${rank}`,
    en: (list: List, rank: number) => `${entryNames.en[list]} ${rank}`,
  },
  rankOf: { fr: (entry: string) => `${entry}, rang`, en: (entry: string) => `${entry}, order` },
  entriesHint: {
    fr: 'Videz un intitulé pour le retirer. Si vous le reformulez, les brouillons gardent leur réponse.',
    en: 'Clear an entry to remove it. If you reword it, drafts keep their answer.',
  },
  newEntries: {
    fr: (list: List, isMore: boolean) => `${listNames.fr[list]}${isMore ? ' à ajouter' : ''}`,
    en: (list: List, isMore: boolean) => `${listNames.en[list]}${isMore ? ' to add' : ''}`,
  },
  onePerLine: {
    fr: 'Un par ligne. Vous pouvez coller une liste.',
    en: 'One per line. You can paste a list.',
  },
  bounds: { fr: 'Fixer un minimum ou un maximum', en: 'Set a minimum or a maximum' },
  min: { fr: 'Minimum', en: 'Minimum' },
  max: { fr: 'Maximum', en: 'Maximum' },
  length: { fr: 'Limiter la longueur', en: 'Limit the length' },
  maxLength: { fr: 'Nombre maximal de caractères', en: 'Maximum number of characters' },
  maxLengthHint: {
    fr: 'Par défaut, 256 pour un texte court et 5 000 pour un texte long.',
    en: 'By default, 256 for a short text and 5,000 for a long one.',
  },
  prefill: { fr: 'Préremplir d’après le SIRET', en: 'Fill in from the SIRET' },
  hideFromJury: { fr: 'Masquer la réponse au jury', en: 'Hide the answer from the jury' },
  hideFromJuryHint: {
    fr: 'Pour un RIB ou des coordonnées personnelles. Vaut aussi pour les dossiers déjà déposés. Les types « Adresse électronique », « Téléphone » et « IBAN » sont toujours masqués.',
    en: 'For bank or personal details. It also applies to applications already submitted. The types “E-mail address”, “Phone number” and “IBAN” are always hidden.',
  },
  companyField: { fr: 'Lier à la fiche de l’entreprise', en: 'Tie to the company’s page' },
  companyFieldHint: {
    fr: 'La réponse est préremplie pour l’équipe d’une entreprise de l’annuaire. Si elle la change, le territoire reçoit une proposition de correction.',
    en: 'The answer is filled in for the people of a company in the directory. If they change it, the territory gets a proposed correction.',
  },
  companyYear: { fr: 'Année du chiffre', en: 'Year of the figure' },
  companyYearHint: {
    fr: 'Par exemple 2025. Citez-la aussi dans la question.',
    en: 'For example 2025. Name it in the question too.',
  },
  noCompanyField: { fr: 'Ne pas lier', en: 'Do not tie' },
  noPrefill: { fr: 'Ne pas préremplir', en: 'Do not fill in' },
  open: { fr: 'Le candidat peut ajouter ses propres postes', en: 'The applicant can add their own items' },
  checks: { fr: 'Contrôles avant le dépôt', en: 'Checks before submission' },
  grantLine: { fr: 'Ressource égale au montant demandé', en: 'Resource that equals the amount requested' },
  grantLabelHint: {
    fr: 'Son intitulé. Ce poste est ajouté aux ressources s’il n’y figure pas. Videz le champ pour ne pas faire ce contrôle.',
    en: 'Its name. The item is added to the resources if it is not among them. Clear the field to skip this check.',
  },
  noGrantLine: { fr: 'Aucune', en: 'None' },
  caps: { fr: 'Plafonds des postes', en: 'Caps on items' },
  capsHint: {
    fr: 'Donnez un montant, une part d’autres postes, ou les deux. Un nouveau poste peut être plafonné une fois enregistré.',
    en: 'Give an amount, a share of other items, or both. A new item can be capped once it is saved.',
  },
  capsLater: {
    fr: 'Pour plafonner un poste, enregistrez le budget puis rouvrez-le.',
    en: 'To cap an item, save the budget, then open it again.',
  },
  cap: { fr: (rank: number) => `Plafond ${rank}`, en: (rank: number) => `Cap ${rank}` },
  capLine: { fr: (rank: number) => `Poste du plafond ${rank}`, en: (rank: number) => `Item for cap ${rank}` },
  noCap: { fr: 'Aucun', en: 'None' },
  capAmount: {
    fr: (rank: number) => `Montant du plafond ${rank}, en euros`,
    en: (rank: number) => `Amount of cap ${rank}, in euros`,
  },
  capShare: {
    fr: (rank: number) => `Part du plafond ${rank}, en pourcentage`,
    en: (rank: number) => `Share for cap ${rank}, as a percentage`,
  },
  capOf: {
    fr: (rank: number) => `Postes sur lesquels la part du plafond ${rank} est calculée`,
    en: (rank: number) => `Items that cap ${rank} is a share of`,
  },
  capOfHint: {
    fr: 'Sans case cochée : toutes les autres dépenses, ou pour une ressource toutes les autres ressources.',
    en: 'With no box ticked: all the other costs, or for a resource all the other resources.',
  },
  inMonths: { fr: '(en mois)', en: '(in months)' },
  ageHint: {
    fr: 'Pour une limite d’âge, posez d’abord une question de type « Date », comme la date de création, puis donnez ici l’âge en mois.',
    en: 'For an age limit, first add a question of type “Date”, such as the date of creation, then give the age here in months.',
  },
  showOnlyIf: { fr: 'Afficher seulement si…', en: 'Show only if…' },
  test: { fr: (rank: number) => `Condition ${rank}`, en: (rank: number) => `Condition ${rank}` },
  testValue: {
    fr: (rank: number) => `Valeur de la condition ${rank}`,
    en: (rank: number) => `Value for condition ${rank}`,
  },
  noTest: { fr: 'Aucune', en: 'None' },
  moreTests: { fr: 'Ajouter une condition', en: 'Add a condition' },
  match: { fr: 'Avec plusieurs conditions', en: 'With several conditions' },
  matchAll: { fr: 'Toutes doivent être remplies', en: 'All must be met' },
  matchAny: { fr: 'Une seule suffit', en: 'Any one is enough' },
  rulesLead: {
    fr: 'Un candidat écarté par une règle lit votre message dès sa réponse, et ne peut pas déposer.',
    en: 'An applicant who fails a rule sees your message as soon as they answer, and cannot submit.',
  },
  addRule: { fr: 'Ajouter une règle d’éligibilité', en: 'Add an eligibility rule' },
  editRule: { fr: 'Modifier la règle d’éligibilité', en: 'Edit the eligibility rule' },
  ineligibleIf: { fr: 'Le candidat n’est pas éligible si…', en: 'The applicant is not eligible if…' },
  message: { fr: 'Message au candidat', en: 'Message to the applicant' },
  messageHint: {
    fr: 'Dites pourquoi, par exemple : « L’aide est réservée aux entreprises de moins de 50 salariés. »',
    en: 'Say why, for example: “Only companies with fewer than 50 employees can apply.”',
  },
  paste: { fr: 'Coller une liste de questions', en: 'Paste a list of questions' },
  pasted: { fr: 'Liste de questions', en: 'List of questions' },
  pastedHint: {
    fr: 'Une question par ligne. Commencez une ligne par # pour un titre de section, ou par un tiret pour un choix de la question précédente.',
    en: 'One question per line. Start a line with # for a section title, or with a dash for a choice of the question above.',
  },
  pastedTypeHint: {
    fr: 'Vous pourrez le changer pour chaque question.',
    en: 'You can change it for each question later.',
  },
  addPasted: { fr: 'Ajouter ces questions', en: 'Add these questions' },
  copy: { fr: 'Copier un autre questionnaire', en: 'Copy another questionnaire' },
  source: { fr: 'Questionnaire à copier', en: 'Questionnaire to copy' },
  sourceHint: {
    fr: 'Ses questions et ses règles d’éligibilité s’ajoutent à la fin. Vérifiez ensuite les dates et les montants.',
    en: 'Its questions and eligibility rules are added at the end. Check the dates and amounts afterwards.',
  },
  copyNow: { fr: 'Copier', en: 'Copy' },
  previewLead: {
    fr: 'Remplissez le questionnaire comme le ferait un candidat. Rien n’est enregistré.',
    en: 'Fill in the questionnaire as an applicant would. Nothing is saved.',
  },
  ownFields: { fr: 'Champs déjà demandés par le formulaire', en: 'Fields that the form already asks for' },
  ownFieldsHint: {
    fr: 'Remplissez-les pour essayer les conditions et les contrôles qui en dépendent.',
    en: 'Fill them in to try the conditions and checks that depend on them.',
  },
  noFilesInPreview: {
    fr: 'L’aperçu ne prend pas de fichier.',
    en: 'Files cannot be attached in the preview.',
  },
  check: { fr: 'Vérifier les réponses', en: 'Check the answers' },
  passed: {
    fr: 'Le questionnaire accepte ces réponses. Rien n’est enregistré.',
    en: 'The questionnaire accepts these answers. Nothing has been saved.',
  },
  toFix: { fr: 'À corriger avant de publier', en: 'To fix before publishing' },
  nothingToPublish: { fr: 'Il n’y a aucune modification à publier.', en: 'There are no changes to publish.' },
  changes: { fr: 'Modifications à publier', en: 'Changes to publish' },
  item: { fr: 'Élément', en: 'Item' },
  published: { fr: 'Version publiée', en: 'Published version' },
  toPublish: { fr: 'Nouvelle version', en: 'New version' },
  absent: { fr: 'absent', en: 'not included' },
  publish: { fr: 'Publier le questionnaire', en: 'Publish the questionnaire' },
  discard: { fr: 'Abandonner les modifications', en: 'Discard the changes' },
  discardWarning: {
    fr: 'Toutes les modifications non publiées seront perdues, y compris celles de vos collègues.',
    en: 'All unpublished changes will be lost, including your colleagues’.',
  },
  discardNow: { fr: 'Revenir à la version publiée', en: 'Go back to the published version' },
} as const;

export const editorRefusals = {
  NO_FILES: {
    fr: 'Ce questionnaire ne peut pas demander de fichier. Choisissez un autre type de réponse.',
    en: 'This questionnaire cannot ask for a file. Choose another type of answer.',
  },
  ITEM_GONE: {
    fr: 'Quelqu’un a retiré cet élément entre-temps.',
    en: 'Someone removed this item in the meantime.',
  },
  COPY_CHANGED: {
    fr: 'Quelqu’un a modifié le questionnaire entre-temps. Relisez les modifications, puis recommencez.',
    en: 'Someone changed the questionnaire in the meantime. Review the changes, then try again.',
  },
  REFERS_TO_ITSELF: {
    fr: '« {text} » ne peut pas dépendre de sa propre réponse.',
    en: '“{text}” cannot depend on its own answer.',
  },
  REFERS_TO_LATER: {
    fr: '« {text} » doit rester après la question dont dépend sa condition ou son préremplissage.',
    en: '“{text}” must come after the question that it depends on.',
  },
  REFERS_TO_REMOVED: {
    fr: '« {text} » dépend d’une question qui ne serait plus dans le questionnaire. Modifiez d’abord sa condition ou son préremplissage.',
    en: '“{text}” depends on a question that would no longer be in the questionnaire. Change its condition or prefilling first.',
  },
  REFERS_TO_UNFIT: {
    fr: '« {text} » dépend d’un choix ou d’un type de réponse qui ne serait plus proposé. Modifiez d’abord sa condition ou son préremplissage.',
    en: '“{text}” depends on a choice or type of answer that would no longer be offered. Change its condition or prefilling first.',
  },
  NO_COLUMN: { fr: 'Ajoutez une colonne au tableau « {text} ».', en: 'Add a column to the table “{text}”.' },
  TOO_MANY_ITEMS: {
    fr: 'Un questionnaire compte {text} éléments au plus : questions, colonnes, sections et textes.',
    en: 'A questionnaire can have up to {text} items: questions, columns, sections and texts.',
  },
  TOO_MANY_RULES: {
    fr: 'Un questionnaire compte {text} règles au plus.',
    en: 'A questionnaire can have up to {text} rules.',
  },
  TOO_MANY_COLUMNS: {
    fr: 'Un tableau compte {text} colonnes au plus.',
    en: 'A table can have up to {text} columns.',
  },
  TOO_MANY_ENTRIES: {
    fr: 'Une liste compte {text} lignes au plus.',
    en: 'A list can have up to {text} entries.',
  },
  LINE_TOO_LONG: {
    fr: 'Une ligne dépasse {text} caractères.',
    en: 'One line is longer than {text} characters.',
  },
  ENTRY_TWICE: { fr: '« {text} » figure deux fois.', en: '“{text}” appears twice.' },
  CHOICES_REQUIRED: { fr: 'Saisissez au moins un choix.', en: 'Enter at least one choice.' },
  CAP_REQUIRED: {
    fr: 'Saisissez un montant, une part, ou les deux.',
    en: 'Enter an amount, a share, or both.',
  },
  CAP_OF_ITSELF: {
    fr: 'Cochez un autre poste que celui qui est plafonné.',
    en: 'Tick an item other than the capped one.',
  },
  CAP_BASE_REMOVED: {
    fr: 'Le plafond de « {text} » est calculé sur un poste que vous retirez. Modifiez aussi ce plafond.',
    en: 'The cap on “{text}” is a share of an item that you are removing. Change that cap too.',
  },
  LINES_REQUIRED: {
    fr: 'Saisissez au moins un poste, ou laissez le candidat ajouter les siens.',
    en: 'Enter at least one item, or let the applicant add their own.',
  },
  MAX_UNDER_MIN: { fr: 'Le maximum est inférieur au minimum.', en: 'The maximum is below the minimum.' },
  COMPANY_FIELD_TYPE: {
    fr: 'Ce type de réponse ne convient pas. Choisissez un texte court pour le nom ou la commune, un lien pour le site, une date pour le début d’activité, un texte long pour une présentation, un nombre entier pour l’effectif, un montant pour le chiffre d’affaires.',
    en: 'This type of answer does not fit. Choose a short text for the name or the town, a link for the website, a date for the start of activity, a long text for a pitch, a whole number for the headcount, or an amount for the turnover.',
  },
  PREFILL_NOT_A_DATE: {
    fr: 'Seule la date de création peut remplir une date.',
    en: 'Only the date of creation can fill in a date.',
  },
  VALUE_INVALID: { fr: 'Cette valeur est illisible. {text}', en: 'This value cannot be read. {text}' },
} as const;
