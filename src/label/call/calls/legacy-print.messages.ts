// Editions published before letterheads keep their bytes, so these texts must not change.

export const legacyPrintWords = {
  subtitle: {
    fr: (version: number): string => `Version ${version} de l’édition, entière`,
    en: (version: number): string => `Version ${version} of the edition, whole`,
  },
  contents: { fr: 'Table des articles', en: 'Table of articles' },
  footer: {
    fr: (name: string, version: number): string =>
      `${name}, version ${version}. Une version publiée ne change plus ; un erratum en est une autre.`,
    en: (name: string, version: number): string =>
      `${name}, version ${version}. A published version never changes; an erratum is another one.`,
  },
  effect: { fr: 'Ce que cette version change, et pour qui', en: 'What this version changes, and for whom' },
  frame: { fr: 'Objet et calendrier', en: 'Purpose and calendar' },
  whom: { fr: 'S’adresse à', en: 'Is for' },
  kind: { fr: 'Forme', en: 'Kind' },
  permanent: { fr: 'appel permanent, sans date butoir', en: 'permanent call, without a deadline' },
  dated: { fr: 'appel entre deux dates', en: 'call between two dates' },
  letters: { fr: 'Lettres par structure', en: 'Letters by structure' },
  one: { fr: 'une seule', en: 'one only' },
  firstSent: { fr: 'Premier envoi', en: 'What is sent first' },
  fullFile: { fr: 'le dossier complet', en: 'the full file' },
  visitReplyDays: { fr: 'Réponse au compte rendu d’une visite', en: 'Answer to the report of a visit' },
  replyDays: {
    fr: 'Réponse à un audit ou à un refus envisagé',
    en: 'Answer to an audit or an intended refusal',
  },
  auditReportDays: { fr: 'Remplacement d’un rapport d’audit', en: 'Replacement of an audit’s report' },
  regulation: { fr: 'Texte du règlement', en: 'Text of the regulation' },
  noRegulation: {
    fr: 'Le texte du règlement n’est pas connu ; les articles qui suivent reprennent ce que les sources en disent.',
    en: 'The text of the regulation is not known; the articles that follow take up what the sources say of it.',
  },
  variants: { fr: 'Ce que l’édition donne', en: 'What the edition gives' },
  guidance: { fr: 'Ce qui est regardé à chaque note', en: 'What is looked at for each score' },
  whole: { fr: 'Ensemble', en: 'Whole' },
  notScored: {
    fr: 'Les critères ne sont pas pondérés ; ni échelle des notes ni seuil ne sont connus.',
    en: 'The criteria are not weighted; neither a scale of scores nor a threshold is known.',
  },
  scale: {
    fr: (min: string, max: string, step: string): string =>
      `Chaque critère est noté de ${min} à ${max}, par pas de ${step}.`,
    en: (min: string, max: string, step: string): string =>
      `Each criterion is scored from ${min} to ${max}, by steps of ${step}.`,
  },
  noScale: { fr: 'L’échelle des notes n’est pas connue.', en: 'The scale of scores is not known.' },
  expertises: {
    fr: (names: string): string => `Expertises requises parmi ceux qui examinent : ${names}.`,
    en: (names: string): string => `Expertises needed among those who examine: ${names}.`,
  },
  indicators: { fr: 'Chiffres demandés', en: 'Figures asked for' },
  pieces: { fr: 'Pièces demandées', en: 'Pieces asked for' },
  none: { fr: 'Aucune n’est connue.', en: 'None is known.' },
  rules: { fr: 'Règles vérifiables', en: 'Rules that can be checked' },
  binds: { fr: 'Vaut pour', en: 'Binds' },
  needs: { fr: 'Appliqué', en: 'Applied' },
  rival: { fr: 'Autre valeur, non appliquée', en: 'Another value, not applied' },
  cases: { fr: 'Cas d’essai et leurs verdicts', en: 'Worked cases and their verdicts' },
  casesLead: {
    fr: 'Chaque cas est jugé par les règles ci-dessus ; une édition dont un cas serait jugé autrement ne peut être publiée.',
    en: 'Each case is judged by the rules above; an edition with a case judged otherwise cannot be published.',
  },
  verdict: { fr: 'Verdict', en: 'Verdict' },
  sourcesLead: {
    fr: 'Entre crochets dans le texte : le numéro de la source et sa solidité (lu dans la source, presse, déduit, à établir).',
    en: 'In brackets in the text: the number of the source and its strength (read in the source, press, deduced, to establish).',
  },
  markS: { fr: 'lu', en: 'read' },
  markI: { fr: 'déduit', en: 'deduced' },
  'mark?': { fr: 'à établir', en: 'to establish' },
};

export const legacyLabelWords = {
  facts: { fr: 'Ce que l’on sait de l’appel', en: 'What is known about the call' },
  conflicts: { fr: 'Ce que les sources disent différemment', en: 'What the sources say differently' },
  unknowns: { fr: 'Ce qui n’est pas connu', en: 'What is not known' },
  opensOn: { fr: 'Dossiers reçus à partir du', en: 'Files received from' },
  validity: { fr: 'Durée du label', en: 'Duration of the label' },
  completenessMonths: {
    fr: (months: number): string => `dans le délai de ${months} mois après le dépôt`,
    en: (months: number): string => `within ${months} ${months === 1 ? 'month' : 'months'} of filing`,
  },
};

export const legacyCallWords = {
  everyVariant: { fr: 'toutes', en: 'all of them' },
  caseKept: { fr: 'Rien d’enfreint.', en: 'Nothing broken.' },
  caseBroken: {
    fr: (rules: string): string => `Enfreint : ${rules}.`,
    en: (rules: string): string => `Broken: ${rules}.`,
  },
  caseUnknown: {
    fr: (rules: string): string => `Ne peut être dit : ${rules}.`,
    en: (rules: string): string => `Cannot be told: ${rules}.`,
  },
  given: { fr: (n: string): string => `${n} donnés`, en: (n: string): string => `${n} given` },
  notALabel: { fr: 'officiellement, ce n’est pas un label', en: 'officially not a label' },
  untilAll: {
    fr: (date: string): string => `jusqu’à ${date}, pour tous`,
    en: (date: string): string => `until ${date}, for all`,
  },
  hoursAMonth: { fr: '\u00a0h par mois', en: '\u00a0h a month' },
};

export const legacyAdviceWords = {
  title: { fr: 'Avis du comité', en: 'Advice of the committee' },
  allowed: {
    fr: 'Le comité peut se réunir hors de Totem ; son avis est alors consigné par le programme.',
    en: 'The committee may meet outside Totem; the programme then records its advice.',
  },
};
