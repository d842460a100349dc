import { counted } from '#kit/base/grammar.ts';
import { earliestYear } from './period.rules.ts';

export const resultWords = {
  programme: { fr: 'Le programme', en: 'Programme' },
  unknown: { fr: 'non connu', en: 'not known' },
  atLeast: { fr: 'au moins', en: 'at least' },
  outOf: { fr: 'sur', en: 'of' },
  including: { fr: (part: string) => `dont ${part}`, en: (part: string) => `of which ${part}` },
  target: { fr: (value: string) => `cible ${value}`, en: (value: string) => `target ${value}` },
  announced: {
    fr: (percent: string) => `${percent}\u00a0% du montant annoncé versés`,
    en: (percent: string) => `${percent}% of the announced amount paid`,
  },
  authorised: {
    fr: (percent: string) => `${percent}\u00a0% du budget versés`,
    en: (percent: string) => `${percent}% of the budget paid`,
  },
  ofKind: {
    fr: (count: number, kind: string) => `${counted(count, 'fr', 'label')} «\u00a0${kind}\u00a0»`,
    en: (count: number, kind: string) => counted(count, 'en', `“${kind}” label`, `“${kind}” labels`),
  },
  boughtFor: { fr: (cost: string) => `achetées ${cost}`, en: (cost: string) => `bought for ${cost}` },
  restated: { fr: 'départ recalculé', en: 'baseline restated' },
  afterLabel: {
    fr: (part: string) => `dont ${part} là où le label a pris fin`,
    en: (part: string) => `of which ${part} where the label has ended`,
  },
  onlyDirectories: {
    fr: 'Pour les seuls territoires qui tiennent un annuaire.',
    en: 'Only for the territories that keep a directory.',
  },
  declared: { fr: 'sur déclaration', en: 'self-reported' },
  fictitious: { fr: 'fictif', en: 'fictitious' },
  rehearsal: { fr: 'Essai : chiffres fictifs', en: 'Test: fictitious figures' },
  asOf: { fr: (day: string) => `Situation au ${day}`, en: (day: string) => `As of ${day}` },
  year: { fr: 'Année', en: 'Year' },
  show: { fr: 'Afficher', en: 'Show' },
  download: { fr: 'Télécharger', en: 'Download' },
  badYear: {
    fr: `Choisissez une année entre ${earliestYear} et l’année en cours.`,
    en: `Choose a year between ${earliestYear} and this year.`,
  },
  badFormat: { fr: 'Choisissez le format pdf, csv ou json.', en: 'Choose the format pdf, csv or json.' },
  sourcesLink: { fr: 'Sources', en: 'Sources' },
  method: { fr: 'Méthode et sources', en: 'Method and sources' },
  noCause: {
    fr: 'Ces chiffres montrent ce qui a changé et ce qui a été dépensé. Ils ne disent pas que l’un a causé l’autre.',
    en: 'These figures show what changed and what was spent. They do not say that one caused the other.',
  },
  publicOnly: {
    fr: 'Seuls les chiffres publics sont comptés. Un chiffre absent n’est pas connu : ce n’est pas un zéro.',
    en: 'Only public figures are counted. A missing figure is not known: it is not a zero.',
  },
  source: { fr: (name: string) => `Source : ${name}.`, en: (name: string) => `Source: ${name}.` },
  companiesCovered: {
    fr: (count: number) => counted(count, 'fr', 'entreprise'),
    en: (count: number) => counted(count, 'en', 'company', 'companies'),
  },
  territoriesCovered: {
    fr: (count: number, of: number) =>
      `${counted(count, 'fr', 'territoire')} sur ${of} (il faut un chiffre à la date d’un label, puis un autre)`,
    en: (count: number, of: number) =>
      `${count} of ${of} territories (each needs a figure at the date of a label, and a later one)`,
  },
  awardsCovered: {
    fr: (count: number) => counted(count, 'fr', 'aide'),
    en: (count: number) => counted(count, 'en', 'award'),
  },
  withoutOutcome: {
    fr: (count: number) => `résultat non connu pour ${count}`,
    en: (count: number) => `outcome not known for ${count}`,
  },
  knownFor: { fr: 'chiffre connu pour', en: 'figure known for' },
  spendingUnknown: { fr: 'Dépenses réelles non connues.', en: 'Actual spending is not known.' },
  notMeasured: { fr: 'non mesuré depuis le label', en: 'not measured since the label' },
  noAmount: { fr: 'Aucun montant publié', en: 'No amount published' },
  noCommitment: { fr: 'Aucun engagement publié', en: 'No commitments published' },
  noFigure: { fr: 'Aucun chiffre récent', en: 'No recent figure' },
  split: { fr: 'D’où vient l’évolution des emplois', en: 'What the change in jobs is made of' },
  splitHead: { fr: ['Part', 'Entreprises', 'Emplois'], en: ['Part', 'Companies', 'Jobs'] },
  beneficiary: { fr: 'Bénéficiaire', en: 'Beneficiary' },
  awardedOn: { fr: 'Attribuée le', en: 'Awarded on' },
  committed: { fr: 'Engagé', en: 'Committed' },
  paid: { fr: 'Versé', en: 'Paid' },
  recovered: { fr: 'Remboursé', en: 'Paid back' },
  reported: { fr: 'Résultats déclarés', en: 'Reported results' },
  total: { fr: 'Total', en: 'Total' },
  noAward: { fr: 'Aucune aide à cette date.', en: 'No awards by this date.' },
  labelSince: { fr: (day: string) => `Label : ${day}`, en: (day: string) => `Labelled ${day}` },
  labelStates: {
    fr: { held: 'en cours', suspended: 'suspendu', ended: 'terminé', uncertain: 'situation non connue' },
    en: { held: 'in force', suspended: 'suspended', ended: 'ended', uncertain: 'status not known' },
  },
} as const;
