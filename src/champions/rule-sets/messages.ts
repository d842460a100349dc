import type { Lang } from '#kit/base/i18n.ts';
import { words } from '../core/messages.ts';
import { metricOf } from '../metrics/catalogue.rules.ts';
import { factText, operatorNames, valueText } from '../metrics/messages.ts';
import type { Criterion } from './rule-set.rules.ts';

export const ruleWords = {
  ...words,
  create: { fr: 'Créer des règles', en: 'Create rules' },
  createLead: {
    fr: 'Saisissez un titre et une date. Vous ajouterez ensuite les conditions et les catégories. Les règles restent privées jusqu’à la publication d’un palmarès.',
    en: 'Enter a title and a date. You will then add conditions and categories. The rules stay private until a cohort is published.',
  },
  asOfHint: {
    fr: 'Les fonds levés, la valorisation et l’ancienneté sont calculés à cette date.',
    en: 'Funds raised, valuation and company age are calculated as of this date.',
  },
  yearHint: {
    fr: 'L’année du chiffre d’affaires et de l’effectif, par exemple 2024. Sans effectif cette année-là, le dernier connu est utilisé.',
    en: 'The year of the turnover and headcount, for example 2024. If that year has no headcount, the latest known is used.',
  },
  localOnly: {
    fr: 'Seulement les entreprises qui comptent dans le territoire',
    en: 'Only companies that count in the territory',
  },
  editHeading: { fr: 'Modifier le titre et les dates', en: 'Edit the title and dates' },
  newVersion: {
    fr: 'Chaque enregistrement crée une version. Les palmarès déjà publiés ne changent pas.',
    en: 'Each save creates a new version. Cohorts already published do not change.',
  },
  rules: { fr: 'Règles', en: 'Rules' },
  eligibility: { fr: 'Éligibilité', en: 'Eligibility' },
  editEligibility: { fr: 'Modifier l’éligibilité', en: 'Edit eligibility' },
  eligibilityLead: {
    fr: 'Les conditions à remplir quelle que soit la catégorie.',
    en: 'Conditions that apply to every category.',
  },
  noCondition: { fr: 'Aucune condition.', en: 'No conditions.' },
  addTrack: { fr: 'Ajouter une catégorie', en: 'Add a category' },
  editTrack: { fr: 'Modifier la catégorie', en: 'Edit category' },
  trackLead: {
    fr: 'Une catégorie retient toutes les entreprises qui remplissent ses conditions, ou seulement les mieux classées. Les catégories s’appliquent dans l’ordre, aux entreprises qui ne sont pas encore retenues.',
    en: 'A category selects all the companies that meet its conditions, or only the best ranked. Categories apply in order to the companies not yet selected.',
  },
  position: { fr: 'Ordre d’application', en: 'Order' },
  removeTrack: { fr: 'Supprimer cette catégorie', en: 'Delete this category' },
  condition: { fr: 'Condition', en: 'Condition' },
  addCondition: { fr: 'Ajouter une condition', en: 'Add a condition' },
  removeCondition: { fr: 'Supprimer cette condition', en: 'Delete this condition' },
  fact: { fr: 'Donnée', en: 'Data field' },
  period: { fr: 'Période', en: 'Period' },
  periodHint: {
    fr: 'Pour une croissance, saisissez un nombre d’exercices. Pour des levées ou un cumul, saisissez un nombre d’années ou une année de départ.',
    en: 'For growth, enter a number of financial years. For funding rounds and totals, enter a number of years or a starting year.',
  },
  operator: { fr: 'Comparaison', en: 'Comparison' },
  threshold: { fr: 'Seuil', en: 'Threshold' },
  thresholdHint: {
    fr: 'Par exemple 5 M€, 25 %, 50, oui, une métropole, ou une liste : Sète ; Mèze.',
    en: 'For example €5M, 25%, 50, yes, a group of towns, or a list: Sète; Mèze.',
  },
  profileField: { fr: (name: string) => `Annuaire : ${name}`, en: (name: string) => `Directory: ${name}` },
  blankFails: {
    fr: 'Si ce champ est vide dans l’annuaire, la condition n’est pas remplie',
    en: 'If this field is blank in the directory, the condition is not met',
  },
  more: { fr: 'Alternative, source, seuil incertain', en: 'Alternative, source, uncertain threshold' },
  alternative: { fr: 'Alternative', en: 'Alternative' },
  alternativeHint: {
    fr: 'Pour accepter plusieurs cas, attribuez la même lettre aux conditions de chaque cas. L’entreprise doit remplir toutes les conditions d’au moins un cas.',
    en: 'To allow several cases, give the conditions of each case the same letter. A company must meet all the conditions of at least one case.',
  },
  always: { fr: 'Toujours exigée', en: 'Always required' },
  oneOf: { fr: 'Au moins un de ces cas :', en: 'At least one of these cases:' },
  and: { fr: ' et ', en: ' and ' },
  rival: { fr: 'Seuil selon une autre source', en: 'Threshold in another source' },
  rivalSource: { fr: 'Autre source', en: 'Other source' },
  thresholdUnknown: { fr: 'Le seuil n’est pas connu', en: 'The threshold is not known' },
  ranking: { fr: 'Classement', en: 'Ranking' },
  rankingHint: {
    fr: 'Sans classement, toutes les entreprises qui remplissent les conditions sont retenues.',
    en: 'Without a ranking, every company that meets the conditions is selected.',
  },
  rankBy: { fr: 'Classer par', en: 'Rank by' },
  rankPeriod: { fr: 'Période du classement', en: 'Ranking period' },
  none: { fr: 'Aucun', en: 'None' },
  places: { fr: 'Places', en: 'Places' },
  placesUnknown: { fr: 'Le nombre de places n’est pas connu', en: 'The number of places is not known' },
  ties: { fr: 'Égalités et minimum par région', en: 'Ties and regional minimum' },
  tieBreak: { fr: 'Départager par', en: 'Break ties by' },
  tieBreakHint: {
    fr: 'Sans critère de départage, les entreprises ex æquo à la dernière place ne sont ni retenues ni écartées. Les places concernées ne sont pas attribuées.',
    en: 'Without a tie-break, companies tied for the last place stay pending and those places are not filled.',
  },
  tiePeriod: { fr: 'Période du critère de départage', en: 'Tie-break period' },
  lowest: { fr: 'La plus petite valeur l’emporte', en: 'The lowest value wins' },
  minimum: { fr: 'Minimum par région', en: 'Minimum per region' },
  minimumHint: {
    fr: 'Les entreprises retenues par les catégories précédentes comptent dans ce minimum.',
    en: 'Includes companies selected by earlier categories.',
  },
  unranked: { fr: 'Sans classement ni limite de places.', en: 'No ranking and no limit on places.' },
  noTieBreak: { fr: 'Aucun critère de départage indiqué', en: 'No tie-break stated' },
  colon: { fr: ' : ', en: ': ' },
  definitions: { fr: 'Définitions', en: 'Definitions' },
  editionsLead: {
    fr: 'Les règles de chaque édition, d’après ses sources. Les informations manquantes sont indiquées « non connu ».',
    en: 'The rules of each edition, according to its sources. Missing information is shown as “not known”.',
  },
  edition: { fr: 'Édition', en: 'Edition' },
  state: { fr: 'Seuils et places', en: 'Thresholds and places' },
  complete: { fr: 'Tous connus', en: 'All known' },
  incomplete: { fr: 'À compléter', en: 'To be completed' },
  start: { fr: 'Partir de cette édition', en: 'Start from this edition' },
  startForProgramme: {
    fr: 'Reprendre ces règles pour le programme',
    en: 'Use these rules for the programme',
  },
  reported: { fr: 'Résultats selon les sources', en: 'Results according to the sources' },
  what: { fr: 'Objet', en: 'Subject' },
  value: { fr: 'Valeur', en: 'Value' },
  notes: { fr: 'Remarques', en: 'Notes' },
  sources: { fr: 'Sources', en: 'Sources' },
} as const;

/** « Fonds levés sur 2 ans : plus de 10 000 000 € ou 20 000 000 €, selon la source ». */
export function criterionText(
  { fact, op, thresholds, test, label }: Criterion,
  lang: Lang,
  afterName: string = ruleWords.colon[lang],
): string {
  if (test) return label?.[lang] ?? factText(fact, lang);
  const { unit } = metricOf(fact);
  const name = factText(fact, lang) + afterName;
  if (!thresholds) return name + { fr: 'seuil non connu', en: 'threshold not known' }[lang];
  const values = thresholds
    .map((one) => valueText(one.value, unit, lang))
    .join(lang === 'fr' ? ' ou ' : ' or ');
  const conflict =
    thresholds.length > 1 ? { fr: ', selon la source', en: ', depending on the source' }[lang] : '';
  return `${name}${unit === 'yes_no' ? '' : `${operatorNames[op][lang]} `}${values}${conflict}`;
}
