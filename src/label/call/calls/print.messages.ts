import { counted } from '#kit/base/grammar.ts';

/** What the printed edition says between what the edition itself says. */
export const printCallWords = {
  outsideAdvice: {
    fr: 'Le comité peut se réunir hors de Totem. L’équipe du programme enregistre alors son avis.',
    en: 'The committee may meet outside Totem. The programme office then records its opinion.',
  },
  print: { fr: 'Version imprimable', en: 'Printable version' },
  subtitle: {
    fr: (version: number) => `Texte complet, version ${version}`,
    en: (version: number) => `Full text, version ${version}`,
  },
  lead: {
    fr: 'Le règlement, les règles et leurs sources, les cas d’essai et les informations manquantes.',
    en: 'The terms of the call, the rules and their sources, the test cases and any missing information.',
  },
  pdf: { fr: 'Télécharger en PDF', en: 'Download as PDF' },
  contents: { fr: 'Sommaire', en: 'Contents' },
  article: {
    fr: (number: number, title: string) => `Article ${number}. ${title}`,
    en: (number: number, title: string) => `Article ${number}. ${title}`,
  },
  footer: {
    fr: (name: string, version: number) =>
      `${name}, version ${version}. Toute correction fait l’objet d’une nouvelle version.`,
    en: (name: string, version: number) =>
      `${name}, version ${version}. Any correction is published as a new version.`,
  },
  published: { fr: 'Enregistrée le', en: 'Recorded on' },
  versionTerm: { fr: 'Version', en: 'Version' },
  effect: {
    fr: 'Ce que cette version change, et pour qui',
    en: 'What this version changes, and who is affected',
  },
  frame: { fr: 'Objet et calendrier', en: 'Purpose and schedule' },
  whom: { fr: 'S’adresse à', en: 'Open to' },
  kind: { fr: 'Type d’appel', en: 'Type' },
  permanent: { fr: 'appel permanent, sans date limite', en: 'always open, with no deadline' },
  dated: { fr: 'appel avec date limite', en: 'call with a deadline' },
  unknown: { fr: 'non connu', en: 'not known' },
  durations: { fr: 'Durées', en: 'Durations' },
  letters: { fr: 'Lettres de soutien par organisation', en: 'Letters of support per organisation' },
  one: { fr: 'une seule', en: 'only one' },
  several: { fr: 'plusieurs', en: 'several' },
  firstSent: { fr: 'Premier envoi', en: 'First submission' },
  aSummary: { fr: 'une synthèse', en: 'a summary' },
  fullFile: { fr: 'le dossier complet', en: 'the full application' },
  visitReplyDays: { fr: 'Réponse au compte rendu d’une visite', en: 'Reply to a site visit report' },
  replyDays: {
    fr: 'Réponse à un audit ou à un projet de refus',
    en: 'Reply to an audit or a proposed refusal',
  },
  auditReportDays: {
    fr: 'Délai pour remplacer un rapport d’audit',
    en: 'Time allowed to replace an audit report',
  },
  meetings: { fr: 'Réunions de suivi du label', en: 'Follow-up meetings during the label' },
  monthly: { fr: 'une par mois', en: 'one a month' },
  days: {
    fr: (days: number) => counted(days, 'fr', 'jour'),
    en: (days: number) => counted(days, 'en', 'day'),
  },
  usualDays: {
    fr: (days: number) => `${days} jours par défaut (l’édition ne fixe pas ce délai)`,
    en: (days: number) => `${days} days by default (the edition does not set this period)`,
  },
  regulation: { fr: 'Texte du règlement', en: 'Terms of the call' },
  noRegulation: {
    fr: 'Le texte du règlement n’est pas connu. Les articles suivants sont établis d’après les sources.',
    en: 'The official terms of the call are not available. The following articles are based on the sources.',
  },
  variants: { fr: 'Labels et titres attribués', en: 'Labels and titles awarded' },
  label: { fr: 'un label', en: 'a label' },
  criteria: { fr: 'Critères', en: 'Criteria' },
  questions: { fr: 'Questions posées :', en: 'Questions asked:' },
  guidance: { fr: 'Guide de notation', en: 'Scoring guide' },
  scoring: { fr: 'Notation', en: 'Scoring' },
  criterion: { fr: 'Critère', en: 'Criterion' },
  weight: { fr: 'Poids', en: 'Weight' },
  threshold: { fr: 'Seuil', en: 'Threshold' },
  notWeighted: { fr: 'non pondéré', en: 'not weighted' },
  noThreshold: { fr: 'aucun', en: 'none' },
  whole: { fr: 'Ensemble', en: 'Overall' },
  notScored: {
    fr: 'Les critères ne sont pas pondérés. L’échelle des notes et le seuil ne sont pas connus.',
    en: 'The criteria are not weighted. The scoring scale and the threshold are not known.',
  },
  scale: {
    fr: (min: string, max: string, step: string) =>
      `Chaque critère est noté de ${min} à ${max}, par pas de ${step}.`,
    en: (min: string, max: string, step: string) =>
      `Each criterion is scored from ${min} to ${max}, in steps of ${step}.`,
  },
  noScale: { fr: 'L’échelle des notes n’est pas connue.', en: 'The scoring scale is not known.' },
  expertises: {
    fr: (names: string) => `Expertises requises dans le jury : ${names}.`,
    en: (names: string) => `Expertise required on the jury: ${names}.`,
  },
  indicators: { fr: 'Chiffres demandés', en: 'Required figures' },
  name: { fr: 'Chiffre', en: 'Figure' },
  definition: { fr: 'Définition', en: 'Definition' },
  unit: { fr: 'Unité', en: 'Unit' },
  pieces: { fr: 'Pièces demandées', en: 'Required documents' },
  none: { fr: 'Aucune information disponible.', en: 'No information available.' },
  rules: { fr: 'Règles vérifiables', en: 'Checkable rules' },
  rule: { fr: 'Règle', en: 'Rule' },
  binds: { fr: 'S’applique à', en: 'Applies to' },
  needs: { fr: 'Valeur appliquée', en: 'Value applied' },
  read: { fr: 'Source', en: 'Source' },
  rival: { fr: 'Autre valeur, non appliquée', en: 'Other value (not applied)' },
  cases: { fr: 'Cas d’essai et résultats', en: 'Test cases and results' },
  casesLead: {
    fr: 'Les règles ci-dessus sont testées sur chaque cas. L’édition ne peut être publiée que si tous les cas donnent le résultat attendu.',
    en: 'The rules above are tested on each case. The edition can only be published if every case gives the expected result.',
  },
  case: { fr: 'Cas', en: 'Case' },
  declared: { fr: 'Déclaré', en: 'Declared' },
  verdict: { fr: 'Résultat', en: 'Result' },
  sources: { fr: 'Sources', en: 'Sources' },
  sourcesLead: {
    fr: 'Les crochets dans le texte indiquent le numéro de la source et sa fiabilité (lu dans la source, presse, déduit, à établir).',
    en: 'Brackets in the text give the source’s number and its reliability (stated in the source, press, inferred, to be confirmed).',
  },
  markS: { fr: 'lu', en: 'stated' },
  markP: { fr: 'presse', en: 'press' },
  markI: { fr: 'déduit', en: 'inferred' },
  'mark?': { fr: 'à établir', en: 'to be confirmed' },
};
