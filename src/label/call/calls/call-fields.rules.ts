import { closingWords } from '#intake/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { type BlockTopic, measureKeys, measures } from '../../model/call-content.rules.ts';
import type { DraftField, DraftList } from '../../model/draft-field.rules.ts';

export const said = (fr: string, en: string): Said => ({ fr, en });
export const yesNo = (yes: Said, no: Said) => [
  { value: true, label: yes },
  { value: false, label: no },
];
export const cites: DraftField = { kind: 'cites', name: 'sources', label: said('Sources', 'Sources') };
export const name: DraftField = { kind: 'said', name: 'name', label: said('Nom', 'Name') };
export const dateHint = said(
  'Par exemple 31/03/2027, 03/2027 ou 2027.',
  'For example 31 March 2027, 03/2027 or 2027.',
);

export const dateLabels = { opens: said('Ouvre le', 'Opens on'), closes: said('Ferme le', 'Closes on') };

/** Whether the field at this path, such as `facts.0.date`, holds a day, a month or a year. */
export function isDateField(path: string): boolean {
  return /(^|\.)(opens|closes|validUntil|date)$/.test(path);
}

/** What binds a call as a whole: who, when, how many, how long, how it is scored. */
export const frameFields: readonly DraftField[] = [
  name,
  {
    ...{ kind: 'said', name: 'effect', rows: 3, optional: true },
    label: said('Ce que cette version change, et pour qui', 'What this version changes, and who is affected'),
    hint: said(
      'Obligatoire pour un erratum ; vide pour une première version.',
      'Required for a correction. Leave blank for a first version.',
    ),
  },
  {
    ...{ kind: 'said', name: 'territory' },
    label: said('À qui l’appel s’adresse', 'Who can apply'),
    hint: said('Par exemple : « des métropoles ».', 'For example: “metropolitan areas”.'),
  },
  {
    ...{ kind: 'choice', name: 'kind', label: said('Forme de l’appel', 'Type of call') },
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
    label: dateLabels.opens,
    hint: dateHint,
  },
  {
    kind: 'text',
    name: 'closes',
    optional: true,
    width: 'short',
    label: dateLabels.closes,
    hint: dateHint,
  },
  {
    kind: 'text',
    name: 'closesAt',
    optional: true,
    width: 'short',
    label: closingWords.hour,
    hint: closingWords.hourHint,
  },
  {
    ...{ kind: 'number', name: 'numerusClausus' },
    label: said('Nombre maximal de labels', 'Maximum number of labels'),
    hint: said(
      'Laissez vide s’il n’y a pas de plafond ou s’il n’est pas connu.',
      'Leave blank if there is no limit or it is not known.',
    ),
  },
  {
    ...{ kind: 'group', name: 'parameters', label: said('Durées et plafonds', 'Durations and limits') },
    fields: [
      {
        ...{
          kind: 'choice',
          name: 'ceilingKnown',
          label: said('Si le nombre maximal est vide', 'If the maximum number is blank'),
        },
        choices: yesNo(said('il n’y a pas de plafond', 'there is no limit'), said('non connu', 'not known')),
      },
      {
        ...{ kind: 'number', name: 'completenessMonths' },
        label: said(
          'Mois pour vérifier qu’un dossier est complet',
          'Months to check that an application is complete',
        ),
      },
      {
        ...{ kind: 'number', name: 'validityYears' },
        label: said('Durée du premier label, en années', 'Length of the first label, in years'),
      },
      {
        ...{ kind: 'number', name: 'confirmationYears' },
        label: said('Durée de la confirmation, en années', 'Length after confirmation, in years'),
      },
      {
        ...{ kind: 'text', name: 'validUntil', optional: true, width: 'short', hint: dateHint },
        label: said('Fin commune à tous les labels', 'End date for all labels'),
      },
      {
        ...{ kind: 'choice', name: 'summaryFirst', label: said('Premier envoi', 'First submission') },
        choices: [
          { value: false, label: said('le dossier complet', 'the full application') },
          { value: true, label: said('une synthèse', 'a summary') },
        ],
      },
      {
        kind: 'choice',
        name: 'selfSignUp',
        label: said('Inscription des territoires', 'Sign-up for territories'),
        hint: said(
          'Un territoire qui s’inscrit reçoit tous les outils d’un territoire, dont un annuaire public. Vous pouvez lui retirer l’accès.',
          'A territory that signs up gets all a territory’s tools, including a public directory. You can withdraw its access.',
        ),
        choices: [
          { value: null, label: said('sur invitation', 'by invitation') },
          { value: true, label: said('ouverte à tous', 'open to all') },
        ],
      },
      {
        kind: 'choice',
        name: 'outsideAdvice',
        label: said('Avis du comité', 'Committee’s opinion'),
        choices: [
          {
            value: null,
            label: said(
              'en séance, ou par un relevé de réunion dans Totem',
              'at a formal meeting, or by a meeting record in Totem',
            ),
          },
          {
            value: false,
            label: said('délibéré en séance dans Totem', 'decided at a formal meeting in Totem'),
          },
          { value: true, label: said('peut être rendu hors de Totem', 'may be given outside Totem') },
        ],
      },
      {
        kind: 'choice',
        name: 'monthlyMeetings',
        label: said('Réunions de suivi du label', 'Follow-up meetings during the label'),
        choices: [
          { value: null, label: said('aucune n’est imposée', 'none required') },
          { value: true, label: said('une par mois', 'one a month') },
        ],
      },
      {
        ...{ kind: 'number', name: 'visitReplyDays' },
        label: said(
          'Jours pour répondre au compte rendu d’une visite',
          'Days to reply to a site visit report',
        ),
      },
      {
        ...{ kind: 'number', name: 'replyDays' },
        label: said(
          'Jours pour répondre à un bilan ou à un refus envisagé',
          'Days to reply to an audit or a planned refusal',
        ),
      },
      {
        ...{ kind: 'number', name: 'auditReportDays' },
        label: said('Jours pour remplacer un rapport de bilan', 'Days to replace an audit report'),
      },
      {
        ...{ kind: 'choice', name: 'oneSignatoryPerStructure' },
        label: said(
          'Lettres de soutien d’une même organisation',
          'Letters of support from the same organisation',
        ),
        choices: [
          { value: null, label: said('non connu', 'not known') },
          { value: 'yes', label: said('une seule', 'only one') },
          { value: 'no', label: said('plusieurs', 'several') },
        ],
      },
    ],
  },
  {
    ...{ kind: 'group', name: 'scale', unless: 'max', label: said('Échelle des notes', 'Scoring scale') },
    hint: said(
      'Laissez vide si les dossiers ne sont pas notés.',
      'Leave blank if applications are not scored.',
    ),
    fields: [
      { kind: 'number', name: 'min', label: said('Note la plus basse', 'Lowest score') },
      { kind: 'number', name: 'max', label: said('Note la plus haute', 'Highest score') },
      { kind: 'number', name: 'step', label: said('Par pas de', 'In steps of') },
    ],
  },
  {
    ...{ kind: 'number', name: 'threshold' },
    label: said('Seuil de l’ensemble', 'Overall threshold'),
    hint: said(
      'Moyenne à atteindre, pondérée si les critères le sont. Laissez vide s’il n’y a pas de seuil.',
      'The minimum average, weighted if the criteria are. Leave blank for no threshold.',
    ),
  },
  {
    ...{ kind: 'lines', name: 'expertises' },
    label: said('Expertises requises pour l’examen', 'Expertise required for the review'),
    hint: said('Une par ligne : finance, territoire…', 'One per line: finance, territoire…'),
  },
  {
    ...{ kind: 'list', name: 'variants', key: 'key', one: said('type de label', 'label type') },
    label: said('Labels et titres attribués', 'Labels and titles awarded'),
    hint: said(
      'Une métropole, une communauté, un hub à l’étranger, un réseau qui n’est pas un label…',
      'A metropolitan area, a community, a hub abroad, a network that is not a label…',
    ),
    fields: [
      name,
      {
        ...{ kind: 'choice', name: 'isLabel', label: said('Nature', 'Type') },
        choices: yesNo(said('un label', 'a label'), said('pas un label', 'not a label')),
      },
      {
        ...{ kind: 'choice', name: 'abroad', label: said('Lieu', 'Place') },
        choices: [
          { value: false, label: said('en France', 'in France') },
          { value: true, label: said('à l’étranger', 'abroad') },
        ],
      },
      { kind: 'number', name: 'given', label: said('Nombre attribué', 'Number awarded') },
      cites,
    ],
  },
];

const topicNames: Readonly<Record<BlockTopic, Said>> = {
  strengths: said('les atouts et les chiffres clés', 'strengths and key figures'),
  weaknesses: said('les faiblesses', 'weaknesses'),
  ecosystem: said('les secteurs, la carte et les liens', 'sectors, the map and links'),
  growth: said('la croissance et les levées de fonds', 'growth and funding rounds'),
  community: said('la communauté', 'the community'),
  project: said('les actions et les cibles', 'actions and targets'),
  team: said('l’équipe et son conseil', 'the team and its board'),
  budget: said('le budget et l’équipe', 'the budget and the team'),
  building: said('le lieu', 'the building'),
};

const question: DraftList = {
  ...{ kind: 'list', name: 'questions', key: 'key', one: said('question', 'question') },
  label: said('Questions posées', 'Questions asked'),
  fields: [
    { kind: 'said', name: 'ask', rows: 2, label: said('Question', 'Question') },
    { kind: 'said', name: 'why', rows: 2, label: said('Pourquoi elle est posée', 'Why it is asked') },
    {
      kind: 'choice',
      name: 'blocks',
      label: said('Données proposées pour la réponse', 'Data offered for the answer'),
      choices: [
        { value: null, label: said('aucune', 'none') },
        ...Object.entries(topicNames).map(([value, label]) => ({ value, label })),
      ],
    },
    cites,
  ],
};

const indicator: DraftList = {
  ...{ kind: 'list', name: 'indicators', key: 'key', one: said('indicateur', 'indicator') },
  label: said('Chiffres demandés', 'Required figures'),
  fields: [
    name,
    { kind: 'said', name: 'definition', rows: 2, label: said('Définition', 'Definition') },
    { kind: 'said', name: 'unit', label: said('Unité', 'Unit') },
    {
      ...{ kind: 'text', name: 'evidence', optional: true },
      label: said('Chiffre correspondant sur le site', 'Matching figure on the site'),
      hint: said(
        'Facultatif. Saisissez la fin de son adresse web. Avec « acteurs », « entreprises » ou « emplois », le total de l’annuaire est aussi proposé.',
        'Optional. Enter the last part of its web address. With “acteurs”, “entreprises” or “emplois”, the directory’s total is also offered.',
      ),
    },
    cites,
  ],
};

const criterion: readonly DraftField[] = [
  name,
  { kind: 'said', name: 'looksAt', rows: 3, label: said('Points évalués', 'What is assessed') },
  {
    ...{ kind: 'number', name: 'weight', label: said('Poids, en %', 'Weight, in %') },
    hint: said(
      'Laissez vide si les critères ne sont pas pondérés.',
      'Leave blank if the criteria are not weighted.',
    ),
  },
  {
    ...{ kind: 'number', name: 'threshold', label: said('Seuil', 'Threshold') },
    hint: said(
      'Note minimale. Laissez vide s’il n’y a pas de seuil.',
      'The minimum score. Leave blank for no threshold.',
    ),
  },
  {
    ...{ kind: 'said', name: 'guidance', rows: 5, optional: true },
    label: said('Guide de notation', 'Scoring guide'),
  },
  cites,
  question,
];
export const criterionFields: readonly DraftField[] = [...criterion, indicator];

const pieces: DraftList = {
  ...{ kind: 'list', name: 'pieces', key: 'slot', one: said('pièce', 'document') },
  label: said('Pièces demandées', 'Required documents'),
  fields: [name, { kind: 'said', name: 'why', rows: 2, label: said('Pourquoi', 'Why') }, cites],
};
const regulation: DraftField = {
  ...{ kind: 'said', name: 'regulation', rows: 12, optional: true },
  label: said('Texte du règlement', 'Rules text'),
  hint: said(
    'Séparez les paragraphes par une ligne vide. Ils seront numérotés à l’impression.',
    'Separate paragraphs with a blank line. They are numbered when printed.',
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
    label: said('Règles vérifiables', 'Checkable rules'),
    fields: [
      { kind: 'said', name: 'says', rows: 2, label: said('Énoncé de la règle', 'Wording of the rule') },
      {
        ...{ kind: 'choice', name: 'measure', label: said('Ce qu’elle mesure', 'What it measures') },
        choices: measureKeys.map((value) => ({ value, label: measures[value].name })),
      },
      {
        ...{ kind: 'choice', name: 'needs', label: said('Condition', 'Condition') },
        choices: [
          { value: 'at_least', label: said('au moins', 'at least') },
          { value: 'at_most', label: said('au plus', 'at most') },
          { value: 'is', label: said('exactement (1 : oui, 0 : non)', 'exactly (1: yes, 0: no)') },
        ],
      },
      {
        ...{ kind: 'list', name: 'values', one: said('valeur', 'value'), begun: true },
        label: said('Valeurs données par les sources', 'Values given by the sources'),
        hint: said('Une seule est appliquée.', 'Only one is applied.'),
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
        label: said(
          'Variantes concernées (toutes si rien n’est coché)',
          'Applies to (all variants if none is ticked)',
        ),
      },
    ],
  },
  {
    ...{ kind: 'list', name: 'cases', key: 'key', one: said('cas', 'case') },
    label: said('Exemples', 'Examples'),
    hint: said(
      'Les cas sont testés à chaque enregistrement. Pour publier, tous doivent donner le résultat attendu.',
      'The cases are tested each time you save. To publish, they must all give the expected result.',
    ),
    fields: [
      { kind: 'said', name: 'says', rows: 2, label: said('Description du cas', 'Description of the case') },
      {
        kind: 'among',
        of: 'variants',
        many: false,
        name: 'variant',
        label: said('Label demandé', 'Label applied for'),
      },
      { kind: 'declared', name: 'declared', label: said('Valeurs déclarées', 'Declared values') },
      ofRules('broken', said('Règles enfreintes', 'Rules not met')),
      ofRules('unknown', said('Règles non vérifiables', 'Rules that cannot be checked')),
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
  about('facts', said('Faits connus', 'Known facts'), said('fait', 'fact')),
  about(
    'conflicts',
    said('Contradictions entre les sources', 'Contradictions between sources'),
    said('contradiction', 'contradiction'),
  ),
  about(
    'unknowns',
    said('Informations manquantes', 'Missing information'),
    said('information manquante', 'missing item'),
  ),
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
