import { counted } from '#kit/base/grammar.ts';

/** What the pages of calls say: their list, their rules, and what a declared governance keeps of them. */
export const callWords = {
  apply: { fr: 'Répondre à cet appel', en: 'Apply to this call' },
  byInvitation: {
    fr: 'Pour cet appel, les comptes sont créés sur invitation. Adressez-vous à l’organisateur de l’appel.',
    en: 'For this call, accounts are created by invitation. Ask the call’s organiser.',
  },
  signUps: { fr: 'Inscriptions', en: 'Sign-ups' },
  calls: { fr: 'Appels', en: 'Calls' },
  compared: { fr: 'Comparaison des appels', en: 'Comparison of calls' },
  edition: { fr: 'Appel', en: 'Call' },
  opening: { fr: 'Ouverture', en: 'Opening date' },
  kinds: { fr: 'Labels et titres', en: 'Labels and titles' },
  rulesCount: { fr: 'Règles vérifiables', en: 'Checkable rules' },
  unknownsCount: { fr: 'Informations manquantes', en: 'Missing information' },
  unknown: { fr: 'non connu', en: 'not known' },
  unknownFeminine: { fr: 'non connue', en: 'not known' },
  permanent: { fr: 'permanent', en: 'permanent' },
  untilAll: {
    fr: (date: string) => `jusqu’à ${date}, pour tous les territoires`,
    en: (date: string) => `until ${date}, for all territories`,
  },
  yearsFirst: {
    fr: (n: number) => counted(n, 'fr', 'an'),
    en: (n: number) => counted(n, 'en', 'year'),
  },
  notALabel: { fr: 'ce titre n’est pas officiellement un label', en: 'not an official label' },
  given: { fr: (n: string) => `Attribués : ${n}`, en: (n: string) => `${n} awarded` },
  variants: { fr: 'Labels et titres attribués', en: 'Labels and titles awarded' },
  rules: { fr: 'Les règles', en: 'Rules' },
  rulesLead: {
    fr: 'Chaque règle indique la valeur appliquée et sa source. Si des sources se contredisent, les deux valeurs sont affichées.',
    en: 'Each rule shows the value applied and its source. If sources disagree, both values are shown.',
  },
  rival: {
    fr: (value: string) => `Autre valeur citée par une source (non appliquée) : ${value}.`,
    en: (value: string) => `Other value found in a source (not applied): ${value}.`,
  },
  binds: { fr: 'S’applique à', en: 'Applies to' },
  hoursAMonth: { fr: '\u00a0h par mois', en: ' hours a month' },
  everyLabelType: { fr: 'tous les types de label', en: 'all label types' },
  everyVariant: { fr: 'toutes les variantes', en: 'all variants' },
  atLeast: { fr: (value: string) => `au moins ${value}`, en: (value: string) => `at least ${value}` },
  atMost: { fr: (value: string) => `au plus ${value}`, en: (value: string) => `at most ${value}` },
  yes: { fr: 'oui', en: 'yes' },
  no: { fr: 'non', en: 'no' },
  cases: { fr: 'Exemples', en: 'Examples' },
  casesLead: {
    fr: 'Ces exemples servent à tester les règles. Un appel ne peut être publié que si tous les exemples donnent le résultat attendu.',
    en: 'These examples test the rules. A call can only be published if they all give the expected result.',
  },
  caseKept: { fr: 'Aucune règle n’est enfreinte.', en: 'No rule is broken.' },
  caseBroken: {
    fr: (rules: string) => `Non respecté : ${rules}.`,
    en: (rules: string) => `Not met: ${rules}.`,
  },
  caseUnknown: {
    fr: (rules: string) => `Non vérifiable : ${rules}.`,
    en: (rules: string) => `Cannot be checked: ${rules}.`,
  },
  effect: { fr: 'Ce que cette version change', en: 'What this version changes' },
  check: { fr: 'Vérifier les règles de gouvernance', en: 'Check the governance rules' },
  checkLead: {
    fr: 'Saisissez les informations dont vous disposez. Vos réponses ne sont pas enregistrées : pour les retrouver, ajoutez cette page à vos favoris.',
    en: 'Fill in what you know. Your answers are not saved, so bookmark this page if you want to come back to them.',
  },
  checkNone: {
    fr: 'Aucune règle vérifiable n’est connue pour cet appel.',
    en: 'This call has no known rules to check.',
  },
  variant: { fr: 'Label demandé', en: 'Label applied for' },
  judge: { fr: 'Vérifier', en: 'Check' },
  notKnown: { fr: 'Je ne sais pas', en: 'I do not know' },
  declared: { fr: 'Déclaré', en: 'Declared' },
  needed: { fr: 'attendu', en: 'required' },
  declare: { fr: 'Votre gouvernance', en: 'Your governance structure' },
  kept: { fr: 'respectée', en: 'met' },
  broken: { fr: 'non respectée', en: 'not met' },
  cannotTell: { fr: 'non vérifiable', en: 'cannot be checked' },
  summary: {
    fr: (kept: number, broken: number, unknown: number) =>
      `${counted(kept, 'fr', 'règle respectée', 'règles respectées')}, ${counted(broken, 'fr', 'non respectée')}, ${counted(unknown, 'fr', 'non vérifiable')}`,
    en: (kept: number, broken: number, unknown: number) =>
      `${counted(kept, 'en', 'rule')} met, ${broken} not met, ${unknown} that cannot be checked`,
  },
  otherwise: {
    fr: (value: string) => `Avec l’autre valeur (${value}), le résultat serait inversé.`,
    en: (value: string) => `With the other value (${value}), the result would be the opposite.`,
  },
  badNumber: {
    fr: (name: string) => `« ${name} » : saisissez un nombre, par exemple 2,5 ou 1200.`,
    en: (name: string) => `“${name}”: enter a number, for example 2.5 or 1200.`,
  },
  noVariant: {
    fr: 'Ce label n’existe pas dans cet appel.',
    en: 'This label does not exist in this call.',
  },
  notWeighted: { fr: 'Les critères ne sont pas pondérés.', en: 'The criteria are not weighted.' },
  weighted: {
    fr: (sum: string) => `Le total des poids des critères est de ${sum} %.`,
    en: (sum: string) => `The criteria’s weights add up to ${sum}%.`,
  },
  wholeThreshold: {
    fr: (score: string) => `La moyenne générale doit atteindre ${score}.`,
    en: (score: string) => `The overall average must be at least ${score}.`,
  },
  notWeightedOne: { fr: 'Non pondéré.', en: 'Not weighted.' },
  weightOne: {
    fr: (weight: string) => `Poids : ${weight} %.`,
    en: (weight: string) => `Weight: ${weight}%.`,
  },
  thresholdOne: {
    fr: (score: string) => `Seuil : ${score}.`,
    en: (score: string) => `Threshold: ${score}.`,
  },
  changes: {
    fr: (version: number) => `Modifications depuis la version ${version}`,
    en: (version: number) => `Changes since version ${version}`,
  },
  noChange: {
    fr: 'Aucun champ n’a changé.',
    en: 'No field has changed.',
  },
  seeVersion: {
    fr: (version: number) => `Lire la version ${version}`,
    en: (version: number) => `Read version ${version}`,
  },
  replaced: {
    fr: (version: number) =>
      `La version ${version} ne s’applique plus aux nouvelles candidatures. Elle reste valable pour celles déjà ouvertes.`,
    en: (version: number) =>
      `Version ${version} does not apply to new applications. It still applies to existing ones.`,
  },
  newer: {
    fr: (version: number) => `L’appel a été corrigé : version ${version}`,
    en: (version: number) => `The call was corrected: version ${version}`,
  },
  youStay: {
    fr: (version: number) => `La version ${version} continue de s’appliquer à votre candidature.`,
    en: (version: number) => `Version ${version} still applies to your application.`,
  },
};
