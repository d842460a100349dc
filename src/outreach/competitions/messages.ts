export const competitionWords = {
  all: { fr: 'Concours', en: 'Competitions' },
  one: { fr: 'Concours', en: 'Competition' },
  none: { fr: 'Aucun concours pour l’instant.', en: 'No competitions yet.' },
  create: { fr: 'Créer un concours', en: 'Create a competition' },
  createLead: {
    fr: 'Créez une édition d’un concours. Si un appel la finance, les lauréats et les montants sont repris du grand livre.',
    en: 'Create one edition of a competition. If a call funds it, the winners and amounts are taken from the ledger.',
  },
  lead: {
    fr: 'Le graphique présente les étapes de cette édition à la même échelle. Un taux n’est calculé que si les deux nombres ont la même unité (personnes ou projets, par exemple).',
    en: 'The chart shows the stages of this edition of the competition on the same scale. A rate is calculated only when both counts use the same unit, such as people or projects.',
  },
  count: { fr: 'Ajouter un décompte', en: 'Add a count' },
  countLead: {
    fr: 'Si deux sources se contredisent, les deux décomptes sont affichés. Un décompte corrigé reste visible, barré.',
    en: 'If two sources disagree, both counts are shown. A corrected count stays visible, struck through.',
  },
  change: { fr: 'Modifier le concours', en: 'Edit the competition' },
  withdrawLead: {
    fr: 'Pour changer seulement le nombre, ajoutez un décompte et choisissez celui qu’il corrige.',
    en: 'To change only the number, add a new count and select the count it corrects.',
  },
  soFar: { fr: 'Décomptes enregistrés', en: 'Recorded counts' },
  stage: { fr: 'Étape', en: 'Stage' },
  unit: { fr: 'Unité', en: 'Unit' },
  replaces: { fr: 'Décompte à corriger', en: 'Count to correct' },
  corrected: { fr: 'corrigé depuis', en: 'since corrected' },
  rival: { fr: 'les sources divergent', en: 'sources disagree' },
  rate: { fr: '{share} de {text}', en: '{share} of {text}' },
} as const;

export const stageNames = {
  expressions: { fr: 'Manifestations d’intérêt', en: 'Expressions of interest' },
  candidates: { fr: 'Candidats', en: 'Applicants' },
  laureates: { fr: 'Lauréats', en: 'Winners' },
  mid_term: { fr: 'Évaluation à mi-parcours', en: 'Mid-term evaluation' },
} as const;

export const stageMeanings = {
  expressions: { fr: 'Ont manifesté leur intérêt.', en: 'Expressed an interest.' },
  candidates: { fr: 'Ont déposé un dossier.', en: 'Submitted an application.' },
  laureates: { fr: 'Ont été retenus.', en: 'Were selected.' },
  mid_term: { fr: 'Poursuivent après l’évaluation.', en: 'Continued after the evaluation.' },
} as const;

export const unitNames = {
  expression: { fr: 'manifestations d’intérêt', en: 'expressions of interest' },
  person: { fr: 'personnes', en: 'people' },
  project: { fr: 'projets', en: 'projects' },
  startup: { fr: 'start-up', en: 'startups' },
} as const;

export const singleUnitNames = {
  expression: { fr: 'manifestation d’intérêt', en: 'expression of interest' },
  person: { fr: 'personne', en: 'person' },
  project: { fr: 'projet', en: 'project' },
  startup: { fr: 'start-up', en: 'startup' },
} as const;
