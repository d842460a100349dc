import type { Said } from '../base/i18n.ts';
import type { AnswerType, BudgetSide, Item, Test, TiedField, UnitFact } from './definition.ts';

export const typeNames = {
  text: { fr: 'Texte court', en: 'Short text' },
  long: { fr: 'Texte long', en: 'Long text' },
  markdown: { fr: 'Texte mis en forme', en: 'Formatted text' },
  integer: { fr: 'Nombre entier', en: 'Whole number' },
  number: { fr: 'Nombre décimal', en: 'Decimal number' },
  amount: { fr: 'Montant en euros', en: 'Amount in euros' },
  day: { fr: 'Date', en: 'Date' },
  date: { fr: 'Date, mois ou année', en: 'Date, month or year' },
  boolean: { fr: 'Oui ou non', en: 'Yes or no' },
  choice: { fr: 'Un seul choix', en: 'One choice' },
  choices: { fr: 'Plusieurs choix', en: 'Several choices' },
  email: { fr: 'Adresse électronique', en: 'E-mail address' },
  phone: { fr: 'Téléphone', en: 'Phone number' },
  link: { fr: 'Lien', en: 'Link' },
  file: { fr: 'Document à joindre', en: 'Document to attach' },
  siret: { fr: 'SIRET', en: 'SIRET' },
  iban: { fr: 'IBAN', en: 'IBAN' },
} as const satisfies Record<AnswerType, Said>;

export const kindNames = {
  question: { fr: 'Question', en: 'Question' },
  section: { fr: 'Section', en: 'Section' },
  note: { fr: 'Texte d’explication', en: 'Explanatory text' },
  rows: { fr: 'Tableau', en: 'Table' },
  budget: { fr: 'Budget', en: 'Budget' },
} as const satisfies Record<Item['kind'], Said>;

export const companyFieldNames = {
  name: { fr: 'Nom', en: 'Name' },
  commune: { fr: 'Commune', en: 'Town' },
  website: { fr: 'Site web', en: 'Website' },
  active_from: { fr: 'Début d’activité', en: 'Active from' },
  summary_fr: { fr: 'Présentation en français', en: 'Pitch in French' },
  summary_en: { fr: 'Présentation en anglais', en: 'Pitch in English' },
  domains: { fr: 'Domaine d’activité', en: 'Sector' },
  logo: { fr: 'Logo, pour le lauréat d’une place', en: 'Logo, for the winner of a place' },
  headcount: { fr: 'Effectif', en: 'Headcount' },
  turnover: { fr: 'Chiffre d’affaires', en: 'Turnover' },
  current_headcount: { fr: 'Effectif actuel', en: 'Current headcount' },
  representative: { fr: 'Nom et fonction du responsable', en: 'Manager’s name and job title' },
} as const satisfies Record<TiedField, Said>;

export const factNames = {
  name: { fr: 'Raison sociale', en: 'Legal name' },
  address: { fr: 'Adresse', en: 'Address' },
  town: { fr: 'Commune', en: 'Town' },
  activity: { fr: 'Activité (code NAF)', en: 'Activity (NAF code)' },
  createdOn: { fr: 'Date de création', en: 'Date of creation' },
  headcount: { fr: 'Tranche d’effectif', en: 'Headcount bracket' },
} as const satisfies Record<UnitFact, Said>;

export const checkNames = {
  balanced: { fr: 'Les dépenses sont égales aux ressources', en: 'Costs equal resources' },
  cost: {
    fr: 'Les dépenses sont égales au coût total du projet',
    en: 'Costs equal the project’s total cost',
  },
  asked: { fr: 'Les dépenses atteignent le montant demandé', en: 'Costs are at least the amount requested' },
} as const;

export const operatorNames = {
  '=': { fr: 'est', en: 'is' },
  '!=': { fr: 'n’est pas', en: 'is not' },
  '>': { fr: 'dépasse', en: 'is more than' },
  '>=': { fr: 'est au moins', en: 'is at least' },
  '<': { fr: 'est inférieur à', en: 'is less than' },
  '<=': { fr: 'est au plus', en: 'is at most' },
  answered: { fr: 'a une réponse', en: 'is answered' },
  'age>=': { fr: 'donne au jour du dépôt un âge d’au moins', en: 'gives an age on submission of at least' },
  'age>': { fr: 'donne au jour du dépôt un âge de plus de', en: 'gives an age on submission of more than' },
  'age<': { fr: 'donne au jour du dépôt un âge de moins de', en: 'gives an age on submission of less than' },
} as const satisfies Record<Test['op'], Said>;

export const dayOperatorNames = {
  ...operatorNames,
  '=': { fr: 'est le', en: 'is on' },
  '>': { fr: 'est après le', en: 'is after' },
  '>=': { fr: 'est au plus tôt le', en: 'is on or after' },
  '<': { fr: 'est avant le', en: 'is before' },
  '<=': { fr: 'est au plus tard le', en: 'is on or before' },
} as const;

export const conditionWords = {
  and: { fr: 'et', en: 'and' },
  or: { fr: 'ou', en: 'or' },
  includes: { fr: 'comprend', en: 'includes' },
  excludes: { fr: 'ne comprend pas', en: 'does not include' },
  quoted: { fr: (text: string) => `« ${text} »`, en: (text: string) => `“${text}”` },
  months: {
    fr: (count: string) => `${count} mois`,
    en: (count: string) => `${count} ${count === '1' ? 'month' : 'months'}`,
  },
  removedQuestion: { fr: '(question retirée)', en: '(removed question)' },
} as const;

/** An age test as a sentence, after the name of its date. */
export const ageTestWords = {
  'age>=': {
    fr: (age: string) => `remonte à ${age} ou plus au jour du dépôt`,
    en: (age: string) => `is ${age} or more before the day of submission`,
  },
  'age>': {
    fr: (age: string) => `remonte à plus de ${age} au jour du dépôt`,
    en: (age: string) => `is more than ${age} before the day of submission`,
  },
  'age<': {
    fr: (age: string) => `remonte à moins de ${age} au jour du dépôt`,
    en: (age: string) => `is less than ${age} before the day of submission`,
  },
} as const;

export const ageDateHints = {
  always: {
    fr: 'Cette date sert à vérifier la limite d’âge.',
    en: 'This date is needed to check the age limit.',
  },
  unlessFounder: {
    fr: 'Cette date sert à vérifier la limite d’âge. Laissez-la vide seulement si l’entreprise n’existe pas encore.',
    en: 'This date is needed to check the age limit. Leave it blank only if the company does not exist yet.',
  },
  sometimes: {
    fr: 'Cette date n’est demandée que si, d’après vos autres réponses, une limite d’âge vous concerne.',
    en: 'This date is only needed if, from your other answers, an age limit applies to you.',
  },
} as const;

export const capWords = {
  atMost: {
    fr: (bounds: readonly string[]) => `Au plus ${bounds.join(', et au plus ')}.`,
    en: (bounds: readonly string[]) => `At most ${bounds.join(', and at most ')}.`,
  },
  ofOtherCosts: { fr: 'des autres dépenses', en: 'of the other costs' },
  ofOtherResources: { fr: 'des autres ressources', en: 'of the other resources' },
  ofLines: { fr: (names: string) => `de ${names}`, en: (names: string) => `of ${names}` },
  totalCosts: { fr: 'Total des dépenses', en: 'Total costs' },
  equalsAsked: { fr: 'Doit égaler le montant demandé.', en: 'Must equal the amount requested.' },
} as const;

export const summaryWords = {
  required: { fr: 'obligatoire', en: 'required' },
  optional: { fr: 'facultatif', en: 'optional' },
  choices: { fr: 'Choix', en: 'Choices' },
  companyField: { fr: 'Lié à la fiche de l’entreprise', en: 'Tied to the company’s page' },
  prefilled: { fr: 'Prérempli d’après le SIRET', en: 'Filled in from the SIRET' },
  hiddenFromJury: { fr: 'Masqué au jury.', en: 'Hidden from the jury.' },
  readByJury: { fr: 'Visible par le jury.', en: 'Visible to the jury.' },
  openBudget: { fr: 'Des lignes peuvent être ajoutées.', en: 'Lines can be added.' },
  order: { fr: 'Ordre des questions', en: 'Order of the questions' },
  named: {
    fr: (name: string, text: string) => `${name} : ${text}`,
    en: (name: string, text: string) => `${name}: ${text}`,
  },
  atLeast: { fr: (bound: string) => `Au moins ${bound}.`, en: (bound: string) => `At least ${bound}.` },
  atMost: { fr: (bound: string) => `Au plus ${bound}.`, en: (bound: string) => `At most ${bound}.` },
  earliest: { fr: (day: string) => `Au plus tôt le ${day}.`, en: (day: string) => `On or after ${day}.` },
  latest: { fr: (day: string) => `Au plus tard le ${day}.`, en: (day: string) => `On or before ${day}.` },
  characters: {
    fr: (count: number) => `${count} caractères au plus.`,
    en: (count: number) => `Up to ${count} characters.`,
  },
  shownIf: { fr: (text: string) => `Affiché si ${text}`, en: (text: string) => `Shown if ${text}` },
  ineligibleIf: {
    fr: (text: string) => `Non éligible si ${text}`,
    en: (text: string) => `Not eligible if ${text}`,
  },
} as const;

export const fillingWords = {
  questionnaire: { fr: 'Questionnaire', en: 'Questionnaire' },
  eligibility: { fr: 'Éligibilité', en: 'Eligibility' },
  ineligible: {
    fr: 'D’après vos réponses, vous n’êtes pas éligible',
    en: 'Your answers show that you are not eligible',
  },
  refresh: { fr: 'Mettre à jour le formulaire', en: 'Update the form' },
  choose: { fr: 'Choisissez', en: 'Choose' },
  noAnswer: { fr: 'Sans réponse', en: 'No answer' },
  inEuros: { fr: 'En euros.', en: 'In euros.' },
  noFile: { fr: 'Aucun fichier joint', en: 'No file attached' },
  added: { fr: 'Nouvelle question', en: 'New question' },
  changed: { fr: 'Question modifiée', en: 'Changed question' },
  hasChanged: {
    fr: 'Le questionnaire a changé depuis votre dernier enregistrement. Les questions nouvelles ou modifiées sont signalées.',
    en: 'The questionnaire has changed since you last saved. New and changed questions are marked.',
  },
  formerAnswer: {
    fr: 'Votre réponse avant la modification de la question',
    en: 'Your answer before the question was changed',
  },
  removedQuestions: {
    fr: 'Vos réponses à des questions retirées',
    en: 'Your answers to questions that were removed',
  },
  removedQuestionsText: {
    fr: 'Elles ne seront pas transmises. Copiez-les si vous en avez besoin.',
    en: 'They will not be submitted. Copy them if you need them.',
  },
  prefilled: {
    fr: 'Prérempli d’après le SIRET. Corrigez si besoin.',
    en: 'Filled in from the SIRET. Correct it if needed.',
  },
  filledIn: {
    fr: (names: string) => `Prérempli d’après ce SIRET : ${names}. Corrigez si besoin.`,
    en: (names: string) => `Filled in from this SIRET: ${names}. Make any corrections needed.`,
  },
  tiedToCompany: {
    fr: 'Cette réponse reprend la page de votre entreprise. Si vous la changez, elle sera proposée à l’équipe du territoire pour cette page, lors du dépôt.',
    en: 'This answer comes from your company’s page. If you change it, it is proposed to the territory’s team for that page when you submit.',
  },
  tiedToFigure: {
    fr: 'Ce chiffre est prérempli si le territoire le connaît et que vous pouvez le lire. Même confidentiel, il sera lu avec votre candidature. Si vous le changez, il sera proposé à l’équipe du territoire lors du dépôt, et restera confidentiel sauf si ce chiffre est déjà public ou que votre entreprise a choisi de le publier.',
    en: 'This figure is filled in if the territory has it and you may read it. Even a confidential one will be read with your application. If you change it, it is proposed to the territory’s team when you submit, and stays confidential unless that figure is already public or your company chose to publish it.',
  },
  // The same for a number that is not known and for one that is not public.
  unknownSiret: {
    fr: 'Rien n’a été prérempli d’après ce SIRET. Il est conservé : remplissez vous-même les autres champs.',
    en: 'Nothing was filled in from this SIRET. It will be kept. Fill in the other fields yourself.',
  },
  row: { fr: (rank: number) => `Ligne ${rank}`, en: (rank: number) => `Row ${rank}` },
  addRow: { fr: 'Ajouter une ligne', en: 'Add a row' },
  removeRow: { fr: 'Retirer', en: 'Remove' },
  costs: { fr: 'Dépenses', en: 'Costs' },
  resources: { fr: 'Ressources', en: 'Resources' },
  side: { fr: 'Nature', en: 'Type' },
  line: { fr: 'Poste', en: 'Item' },
  amount: { fr: 'Montant', en: 'Amount' },
  inEurosOf: { fr: (side: string) => `${side}, en euros`, en: (side: string) => `${side}, in euros` },
  addLine: {
    fr: (side: BudgetSide): string => (side === 'costs' ? 'Ajouter une dépense' : 'Ajouter une ressource'),
    en: (side: BudgetSide): string => (side === 'costs' ? 'Add a cost' : 'Add a resource'),
  },
  addedLine: {
    fr: (side: BudgetSide, rank: number) => `${side === 'costs' ? 'Dépense' : 'Ressource'} ${rank}`,
    en: (side: BudgetSide, rank: number) => `${side === 'costs' ? 'Cost' : 'Resource'} ${rank}`,
  },
  lineLabel: { fr: (line: string) => `${line}, intitulé`, en: (line: string) => `${line}, description` },
  lineAmount: { fr: (line: string) => `${line}, montant`, en: (line: string) => `${line}, amount` },
  totalOf: {
    fr: (side: BudgetSide): string => (side === 'costs' ? 'Total des dépenses' : 'Total des ressources'),
    en: (side: BudgetSide): string => (side === 'costs' ? 'Total costs' : 'Total resources'),
  },
} as const;

export const answerRefusals = {
  DOCUMENT_MISSING: { fr: 'Il manque le document « {text} ».', en: 'The document “{text}” is missing.' },
  ROW_REQUIRED: { fr: 'Remplissez au moins une ligne.', en: 'Fill in at least one row.' },
  TOO_MANY_ROWS: { fr: 'Gardez {text} lignes au plus.', en: 'Keep no more than {text} rows.' },
  BUDGET_REQUIRED: { fr: 'Saisissez au moins un montant.', en: 'Enter at least one amount.' },
  AGE_DAY_REQUIRED: {
    fr: 'Saisissez cette date : elle sert à vérifier la limite d’âge de l’appel.',
    en: 'Enter this date: it is needed to check the call’s age limit.',
  },
  AGE_DAY_IN_FUTURE: {
    fr: 'Cette date ne peut pas être dans le futur : elle sert à vérifier la limite d’âge de l’appel.',
    en: 'This date cannot be in the future: it is used to check the call’s age limit.',
  },
  DAY_TOO_EARLY: { fr: 'Saisissez le {text} ou une date ultérieure.', en: 'Enter {text} or a later date.' },
  DAY_TOO_LATE: { fr: 'Saisissez le {text} ou une date antérieure.', en: 'Enter {text} or an earlier date.' },
  COSTS_OVER_RESOURCES: {
    fr: 'Le budget n’est pas équilibré : les dépenses dépassent les ressources ({limit}) de {amount}.',
    en: 'The budget is not balanced: costs exceed resources ({limit}) by {amount}.',
  },
  COSTS_UNDER_RESOURCES: {
    fr: 'Le budget n’est pas équilibré : les ressources ({limit}) dépassent les dépenses de {amount}.',
    en: 'The budget is not balanced: resources ({limit}) exceed costs by {amount}.',
  },
  COSTS_OVER_COST: {
    fr: 'Les dépenses dépassent le coût total du projet ({limit}) de {amount}.',
    en: 'Costs exceed the project’s total cost ({limit}) by {amount}.',
  },
  COSTS_UNDER_COST: {
    fr: 'Il manque {amount} de dépenses pour atteindre le coût total du projet ({limit}).',
    en: 'Costs are {amount} short of the project’s total cost ({limit}).',
  },
  LINE_OVER_CAP: {
    fr: 'Le poste « {text} » dépasse son plafond ({limit}) de {amount}.',
    en: 'The item “{text}” exceeds its cap ({limit}) by {amount}.',
  },
  LINE_NOT_ASKED: {
    fr: 'La ressource « {text} » ({amount}) doit être égale au montant demandé ({limit}).',
    en: 'The resource “{text}” ({amount}) must equal the amount requested ({limit}).',
  },
  COSTS_UNDER_ASKED: {
    fr: 'Il manque {amount} de dépenses pour atteindre le montant demandé ({limit}).',
    en: 'Costs are {amount} short of the amount requested ({limit}).',
  },
} as const;
