import type { Said } from '#kit/base/i18n.ts';
import { measureKeys, measures } from '../model/call-content.rules.ts';
import type { DraftField, DraftList } from '../model/draft-field.rules.ts';

export const said = (fr: string, en: string): Said => ({ fr, en });
export const yesNo = (yes: Said, no: Said) => [
  { value: true, label: yes },
  { value: false, label: no },
];
export const cites: DraftField = { kind: 'cites', name: 'sources', label: said('Sources', 'Sources') };
export const name: DraftField = { kind: 'said', name: 'name', label: said('Nom', 'Name') };
export const dateHint = said(
  'Par exemple 31/03/2027, 03/2027 ou 2027.',
  'For example 31/03/2027, 03/2027 or 2027.',
);

/** Whether the field at this path, such as `facts.0.date`, holds a day, a month or a year. */
export function isDateField(path: string): boolean {
  return /(^|\.)(opens|closes|validUntil|date)$/.test(path);
}

/** What binds a call as a whole: who, when, how many, how long, how it is scored. */
export const frameFields: readonly DraftField[] = [
  name,
  {
    ...{ kind: 'said', name: 'effect', rows: 3, optional: true },
    label: said('Ce que cette version change, et pour qui', 'What this version changes, and for whom'),
    hint: said(
      'Obligatoire pour un erratum ; vide pour une première version.',
      'Required for an erratum; empty for a first version.',
    ),
  },
  {
    ...{ kind: 'said', name: 'territory' },
    label: said('À qui l’appel s’adresse', 'Whom the call is for'),
    hint: said('Par exemple : « des métropoles ».', 'For instance: “métropoles”.'),
  },
  {
    ...{ kind: 'choice', name: 'kind', label: said('Forme de l’appel', 'Kind of call') },
    choices: [
      { value: 'permanent', label: said('permanent, sans date butoir', 'permanent, without a deadline') },
      { value: 'dated', label: said('entre deux dates', 'between two dates') },
    ],
  },
  {
    kind: 'text',
    name: 'opens',
    optional: true,
    width: 'short',
    label: said('Ouvre le', 'Opens on'),
    hint: dateHint,
  },
  {
    kind: 'text',
    name: 'closes',
    optional: true,
    width: 'short',
    label: said('Ferme le', 'Closes on'),
    hint: dateHint,
  },
  {
    ...{ kind: 'number', name: 'numerusClausus' },
    label: said('Nombre maximal de labels', 'Highest number of labels'),
    hint: said('Vide : pas de plafond, ou plafond non connu.', 'Empty: no ceiling, or one not known.'),
  },
  {
    ...{ kind: 'group', name: 'parameters', label: said('Durées et plafonds', 'Durations and ceilings') },
    fields: [
      {
        ...{ kind: 'choice', name: 'ceilingKnown', label: said('Sans nombre maximal', 'Without a number') },
        choices: yesNo(
          said('il n’y a pas de plafond', 'there is no ceiling'),
          said('non connu', 'not known'),
        ),
      },
      {
        ...{ kind: 'number', name: 'completenessMonths' },
        label: said(
          'Mois pour vérifier qu’un dossier est complet',
          'Months to check that a file is complete',
        ),
      },
      {
        ...{ kind: 'number', name: 'validityYears' },
        label: said('Durée du premier label, en années', 'First label, in years'),
      },
      {
        ...{ kind: 'number', name: 'confirmationYears' },
        label: said('Durée de la confirmation, en années', 'Confirmation, in years'),
      },
      {
        ...{ kind: 'text', name: 'validUntil', optional: true, width: 'short', hint: dateHint },
        label: said('Fin commune à tous les labels', 'One end for every label'),
      },
      {
        ...{ kind: 'choice', name: 'summaryFirst', label: said('Premier envoi', 'What is sent first') },
        choices: [
          { value: false, label: said('le dossier complet', 'the full file') },
          { value: true, label: said('une synthèse', 'a summary') },
        ],
      },
      {
        kind: 'choice',
        name: 'outsideAdvice',
        label: said('Avis du comité', 'Advice of the committee'),
        choices: [
          { value: null, label: said('délibéré dans Totem', 'deliberated in Totem') },
          { value: true, label: said('peut être rendu hors de Totem', 'may be given outside Totem') },
        ],
      },
      {
        ...{ kind: 'number', name: 'visitReplyDays' },
        label: said(
          'Jours pour répondre au compte rendu d’une visite',
          'Days to answer the report of a visit',
        ),
      },
      {
        ...{ kind: 'number', name: 'replyDays' },
        label: said(
          'Jours pour répondre à un audit ou à un refus envisagé',
          'Days to answer an audit or an intended refusal',
        ),
      },
      {
        ...{ kind: 'number', name: 'auditReportDays' },
        label: said('Jours pour remplacer un rapport d’audit', 'Days to replace an audit’s report'),
      },
      {
        ...{ kind: 'choice', name: 'oneSignatoryPerStructure' },
        label: said('Lettres de soutien d’une même structure', 'Letters of support from one structure'),
        choices: [
          { value: null, label: said('non connu', 'not known') },
          { value: 'yes', label: said('une seule', 'one only') },
          { value: 'no', label: said('plusieurs', 'several') },
        ],
      },
    ],
  },
  {
    ...{ kind: 'group', name: 'scale', unless: 'max', label: said('Échelle des notes', 'Scale of scores') },
    hint: said('Vide : l’édition ne note pas.', 'Empty: the edition scores nothing.'),
    fields: [
      { kind: 'number', name: 'min', label: said('Note la plus basse', 'Lowest score') },
      { kind: 'number', name: 'max', label: said('Note la plus haute', 'Highest score') },
      { kind: 'number', name: 'step', label: said('Par pas de', 'By steps of') },
    ],
  },
  {
    ...{ kind: 'number', name: 'threshold' },
    label: said('Seuil de l’ensemble', 'Threshold of the whole'),
    hint: said(
      'La moyenne (pondérée si les critères le sont) à atteindre ; vide : aucun.',
      'The mean (weighted if the criteria are) to reach; empty: none.',
    ),
  },
  {
    ...{ kind: 'lines', name: 'expertises' },
    label: said('Expertises requises pour l’examen', 'Expertises that the examination needs'),
    hint: said('Une par ligne : finance, territoire…', 'One a line: finance, territoire…'),
  },
  {
    ...{ kind: 'list', name: 'variants', key: 'key', one: said('variante', 'variant') },
    label: said('Ce que l’édition donne', 'What the edition gives'),
    hint: said(
      'Une métropole, une communauté, un hub à l’étranger, un réseau qui n’est pas un label…',
      'A métropole, a community, a hub abroad, a network that is not a label…',
    ),
    fields: [
      name,
      {
        ...{ kind: 'choice', name: 'isLabel', label: said('Nature', 'Nature') },
        choices: yesNo(said('un label', 'a label'), said('pas un label', 'not a label')),
      },
      {
        ...{ kind: 'choice', name: 'abroad', label: said('Lieu', 'Place') },
        choices: [
          { value: false, label: said('en France', 'in France') },
          { value: true, label: said('à l’étranger', 'abroad') },
        ],
      },
      { kind: 'number', name: 'given', label: said('Combien ont été donnés', 'How many were given') },
      cites,
    ],
  },
];

const question: DraftList = {
  ...{ kind: 'list', name: 'questions', key: 'key', one: said('question', 'question') },
  label: said('Questions posées', 'Questions asked'),
  fields: [
    { kind: 'said', name: 'ask', rows: 2, label: said('Question', 'Question') },
    { kind: 'said', name: 'why', rows: 2, label: said('Pourquoi elle est posée', 'Why it is asked') },
    cites,
  ],
};

const indicator: DraftList = {
  ...{ kind: 'list', name: 'indicators', key: 'key', one: said('indicateur', 'indicator') },
  label: said('Chiffres demandés', 'Figures asked for'),
  fields: [
    name,
    { kind: 'said', name: 'definition', rows: 2, label: said('Définition', 'Definition') },
    { kind: 'said', name: 'unit', label: said('Unité', 'Unit') },
    {
      ...{ kind: 'text', name: 'evidence', optional: true },
      label: said('Chiffre du site qui y répond', 'Figure of the site that answers it'),
      hint: said(
        'La fin de son adresse, facultative. Avec acteurs, entreprises ou emplois, le registre du territoire propose aussi son décompte.',
        'The end of its address, optional. With acteurs, entreprises or emplois, the territory’s register also offers its count.',
      ),
    },
    cites,
  ],
};

const criterion: readonly DraftField[] = [
  name,
  { kind: 'said', name: 'looksAt', rows: 3, label: said('Ce qui est regardé', 'What is looked at') },
  {
    ...{ kind: 'number', name: 'weight', label: said('Poids, en %', 'Weight, in %') },
    hint: said('Vide : non pondéré, ce qui n’est pas zéro.', 'Empty: not weighted, which is not zero.'),
  },
  {
    ...{ kind: 'number', name: 'threshold', label: said('Seuil', 'Threshold') },
    hint: said('La note à atteindre ; vide : aucun seuil.', 'The score to reach; empty: no threshold.'),
  },
  {
    ...{ kind: 'said', name: 'guidance', rows: 5, optional: true },
    label: said('Ce qui est regardé à chaque note', 'What is looked at for each score'),
  },
  cites,
  question,
];
export const criterionFields: readonly DraftField[] = [...criterion, indicator];

const pieces: DraftList = {
  ...{ kind: 'list', name: 'pieces', key: 'slot', one: said('pièce', 'piece') },
  label: said('Pièces demandées', 'Pieces asked for'),
  fields: [name, { kind: 'said', name: 'why', rows: 2, label: said('Pourquoi', 'Why') }, cites],
};
const regulation: DraftField = {
  ...{ kind: 'said', name: 'regulation', rows: 12, optional: true },
  label: said('Texte du règlement', 'Text of the regulation'),
  hint: said(
    'Une ligne vide sépare deux paragraphes ; chacun aura son numéro à l’impression.',
    'An empty line separates two paragraphs; each gets its number in print.',
  ),
};
export const textFields: readonly DraftField[] = [
  regulation,
  pieces,
  {
    ...{ kind: 'list', name: 'sources', key: 'ref', one: said('source', 'source') },
    label: said('Sources citées', 'Sources cited'),
    fields: [
      { kind: 'text', name: 'name', label: said('Nom', 'Name') },
      { kind: 'text', name: 'url', optional: true, label: said('Adresse', 'Address') },
    ],
  },
];

const ofRules = (name: string, label: Said): DraftField => ({
  ...{ kind: 'among', of: 'rules', many: true, name, label },
});
export const ruleFields: readonly DraftField[] = [
  {
    ...{ kind: 'list', name: 'rules', key: 'key', one: said('règle', 'rule') },
    label: said('Règles vérifiables', 'Rules that can be checked'),
    fields: [
      { kind: 'said', name: 'says', rows: 2, label: said('La règle, en mots', 'The rule, in words') },
      {
        ...{ kind: 'choice', name: 'measure', label: said('Ce qu’elle mesure', 'What it measures') },
        choices: measureKeys.map((value) => ({ value, label: measures[value].name })),
      },
      {
        ...{ kind: 'choice', name: 'needs', label: said('Il faut', 'It needs') },
        choices: [
          { value: 'at_least', label: said('au moins', 'at least') },
          { value: 'at_most', label: said('au plus', 'at most') },
          { value: 'is', label: said('exactement (1 : oui, 0 : non)', 'exactly (1: yes, 0: no)') },
        ],
      },
      {
        ...{ kind: 'list', name: 'values', one: said('valeur', 'value'), begun: true },
        label: said('Valeurs données par les sources', 'Values that sources give'),
        hint: said('Une seule est appliquée.', 'One only is applied.'),
        fields: [
          { kind: 'number', name: 'value', label: said('Valeur', 'Value') },
          {
            ...{ kind: 'choice', name: 'active', label: said('Dans cette édition', 'In this edition') },
            choices: yesNo(said('appliquée', 'applied'), said('non appliquée', 'not applied')),
          },
          cites,
        ],
      },
      {
        ...{ kind: 'among', of: 'variants', many: true, name: 'variants' },
        label: said('Vaut pour (aucune case : pour toutes)', 'Binds (no box: every one)'),
      },
    ],
  },
  {
    ...{ kind: 'list', name: 'cases', key: 'key', one: said('cas', 'case') },
    label: said('Cas d’essai', 'Worked cases'),
    hint: said(
      'Un cas est jugé par les règles à chaque enregistrement : s’il l’est autrement qu’annoncé, rien ne se publie.',
      'The rules judge a case at each save: judged otherwise than it says, nothing is published.',
    ),
    fields: [
      { kind: 'said', name: 'says', rows: 2, label: said('Le cas, en mots', 'The case, in words') },
      {
        kind: 'among',
        of: 'variants',
        many: false,
        name: 'variant',
        label: said('Pour devenir', 'To become'),
      },
      { kind: 'declared', name: 'declared', label: said('Ce qui est déclaré', 'What is declared') },
      ofRules('broken', said('Règles enfreintes', 'Rules broken')),
      ofRules('unknown', said('Règles qui ne peuvent être dites', 'Rules that cannot be told')),
    ],
  },
];

const about = (name: string, label: Said, one: Said): DraftList => ({
  ...{ kind: 'list', name, key: 'key', label, one },
  fields: [
    { kind: 'said', name: 'said', rows: 2, label: said('Énoncé', 'Statement') },
    {
      kind: 'text',
      name: 'date',
      optional: true,
      width: 'short',
      label: said('Date', 'Date'),
      hint: dateHint,
    },
    cites,
  ],
});
export const aboutFields: readonly DraftField[] = [
  about('facts', said('Ce qui est connu', 'What is known'), said('fait', 'fact')),
  about(
    'conflicts',
    said('Ce que des sources contredisent', 'What sources contradict'),
    said('contradiction', 'contradiction'),
  ),
  about('unknowns', said('Ce qui n’est pas connu', 'What is not known'), said('inconnue', 'unknown')),
];

/** A whole call file, in the order in which it is read; its sources are named by what cites them. */
export const callFields: readonly DraftField[] = [
  ...frameFields.filter((one) => one.name !== 'effect'),
  {
    ...{ kind: 'list', name: 'criteria', key: 'key', fields: criterion },
    ...{ label: said('Critères', 'Criteria'), one: said('critère', 'criterion') },
  },
  ...[indicator, regulation, pieces, ...ruleFields, ...aboutFields],
];
