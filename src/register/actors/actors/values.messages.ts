/** What is said of the values of a fact, and of a profile that left the list. */
export const valueWords = {
  title: {
    fr: (name: string) => `Valeurs et sources : ${name}`,
    en: (name: string) => `Values and sources: ${name}`,
  },
  shortTitle: { fr: 'Valeurs et sources', en: 'Values and sources' },
  lead: {
    fr: 'Toutes les valeurs connues pour cette organisation, avec leur source. Si les sources diffèrent, toutes les valeurs sont conservées et une seule est affichée.',
    en: 'All known values for this organisation, with their sources. If sources differ, all values are kept and one is shown.',
  },
  rule: {
    fr: 'La valeur affichée est celle que l’équipe a choisie. À défaut, celles de l’organisation passent avant celles d’une organisation fusionnée avec elle. Parmi elles, c’est la mieux établie (lue dans la source, rapportée, déduite), puis celle de la source consultée le plus récemment. En cas d’égalité, la première valeur saisie est affichée.',
    en: 'The value chosen by the team is shown. Otherwise, the organisation’s own values come before those of one merged into it. Among them, the best established (stated in the source, reported, inferred) takes priority, then the most recently checked. If there is still a tie, the first value entered is shown.',
  },
  denialRule: {
    fr: 'Une organisation peut démentir une information. Le démenti a pour source « Déclaration de l’acteur » (ou celle que cite l’équipe) et suit le même ordre de priorité. S’il est prioritaire, l’information s’affiche comme non connue et les autres valeurs restent consultables ici. Dans un champ à plusieurs valeurs, seule la valeur démentie est masquée, sauf si une source plus fiable ou plus récente la donne.',
    en: 'An organisation can report information as incorrect. The report’s source is recorded as “Déclaration de l’acteur” (the organisation’s own statement), unless the team cites another source. Reports follow the same order of priority as values. If the report takes priority, the information is shown as not known and the other values remain available here. In a field with several values, only the reported value is hidden, unless a more reliable or more recent source confirms it.',
  },
  denied: {
    fr: 'aucune valeur : cette information est fausse ou périmée',
    en: 'no value: this information is wrong or out of date',
  },
  deniedOne: {
    fr: (text: string) => `à retirer : la valeur « ${text} » est fausse ou périmée`,
    en: (text: string) => `to remove: "${text}" is wrong or out of date`,
  },
  hidden: { fr: 'n’est plus affichée', en: 'no longer shown' },
  shownUnknown: {
    fr: 'Information affichée comme non connue, car elle a été démentie.',
    en: 'Shown as not known, because the information was reported as incorrect.',
  },
  addsUpButDenied: {
    fr: 'Toutes ces valeurs sont affichées, sauf celles qui ont été démenties.',
    en: 'All these values are shown, except those reported as incorrect.',
  },
  all: { fr: 'Toutes les valeurs et leurs sources', en: 'All values and their sources' },
  count: {
    fr: (count: number) => (count === 1 ? '1 valeur' : `${count} valeurs`),
    en: (count: number) => (count === 1 ? '1 value' : `${count} values`),
  },
  rivals: {
    fr: (count: number) => `${count} valeurs différentes`,
    en: (count: number) => `${count} different values`,
  },
  value: { fr: 'Valeur', en: 'Value' },
  source: { fr: 'Source', en: 'Source' },
  mark: { fr: 'Fiabilité', en: 'Reliability' },
  readOn: { fr: 'Consultée le', en: 'Checked on' },
  enteredBy: { fr: 'Saisie par', en: 'Entered by' },
  byImport: {
    fr: (number: string, day: string) => `import n° ${number}, ${day}`,
    en: (number: string, day: string) => `import no. ${number}, ${day}`,
  },
  byDecision: {
    fr: (day: string) => `décision du ${day}`,
    en: (day: string) => `decision of ${day}`,
  },
  byLoading: { fr: 'reprise de l’annuaire initial', en: 'taken from the original directory' },
  shown: { fr: 'affichée', en: 'shown' },
  only: { fr: 'Seule valeur connue.', en: 'The only value known.' },
  agreed: { fr: 'Les sources concordent.', en: 'The sources agree.' },
  chosen: { fr: 'Affichée par choix de l’équipe.', en: 'Chosen by the team.' },
  kept: {
    fr: 'Affichée car c’est celle de l’organisation gardée lors de la fusion.',
    en: 'Shown because it belongs to the organisation that was kept in the merge.',
  },
  because_mark: {
    fr: 'Affichée car sa source est la plus fiable.',
    en: 'Shown because its source is the most reliable.',
  },
  latest: {
    fr: 'Affichée car sa source est aussi fiable que les autres et a été consultée plus récemment.',
    en: 'Shown because its source is as reliable as the others and was checked most recently.',
  },
  first: {
    fr: 'Affichée car elle a été saisie en premier. La fiabilité et la date sont identiques.',
    en: 'Shown because it was entered first; reliability and dates are equal.',
  },
  adds_up: {
    fr: 'Toutes ces valeurs sont affichées.',
    en: 'All these values are shown.',
  },
  choose: { fr: 'Choisir la valeur affichée', en: 'Choose the value shown' },
  chooseTitle: {
    fr: (field: string, name: string) => `Choisir la valeur affichée : ${field}, ${name}`,
    en: (field: string, name: string) => `Choose the value shown: ${field}, ${name}`,
  },
  chooseHint: {
    fr: 'Votre choix s’applique à tout le site et aux exports. Les autres valeurs sont conservées. Vous pouvez le modifier à tout moment.',
    en: 'Your choice applies to the whole site and to exports. The other values are kept. You can change it at any time.',
  },
  mistakes: { fr: 'Noms saisis par erreur, à retirer', en: 'Names entered by mistake, to remove' },
  mistakesHint: {
    fr: 'Un ancien nom permet de retrouver l’organisation dans les recherches et les imports. Un nom retiré ne le permet plus.',
    en: 'A former name still finds the organisation in searches and imports. A removed name no longer does.',
  },
  MISTAKE_SHOWN: {
    fr: 'Le nom à afficher ne peut pas être retiré. Choisissez d’abord un autre nom.',
    en: 'The name to show cannot be removed. Choose another name first.',
  },
  byRule: { fr: 'Choix automatique', en: 'Choose automatically' },
  save: { fr: 'Enregistrer', en: 'Save' },
  VALUE_GONE: { fr: 'Cette valeur a été retirée depuis.', en: 'This value has since been withdrawn.' },
  FIELD_ADDS_UP: {
    fr: 'Toutes ces valeurs sont affichées : il n’y a rien à choisir.',
    en: 'All these values are shown: there is nothing to choose.',
  },
  sharedSiren: {
    fr: 'Ce SIREN est aussi celui de',
    en: 'This SIREN is shared with',
  },
  sharedSirenWhy: {
    fr: 'ces organisations appartiennent à la même personne morale',
    en: 'these organisations belong to the same legal entity',
  },
  withdrawn: { fr: 'Organisation retirée', en: 'Organisation withdrawn' },
  withdrawnOn: {
    fr: (day: string) =>
      `Cette organisation a été retirée de l’annuaire le ${day} : l’import qui l’avait créée a été annulé.`,
    en: (day: string) => `This organisation was removed on ${day}: the import that created it was undone.`,
  },
  backToList: { fr: 'Voir l’annuaire', en: 'See the directory' },
} as const;
