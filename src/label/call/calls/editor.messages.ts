/** What the programme office reads while it prepares an edition. */
export const draftCallWords = {
  drafts: { fr: 'Brouillons d’appels', en: 'Draft calls' },
  draftsLead: {
    fr: 'Préparez un appel avec vos collègues. Les brouillons ne sont pas publics. Un appel publié n’est plus modifiable : pour le corriger, publiez un erratum.',
    en: 'Prepare a call with your colleagues. Drafts are not public. A published call cannot be edited: to correct it, publish a new version.',
  },
  noDraft: { fr: 'Aucun brouillon en cours', en: 'No drafts' },
  savedBy: {
    fr: (at: string, who: string) => `Enregistré le ${at} par ${who}`,
    en: (at: string, who: string) => `Saved on ${at} by ${who}`,
  },
  colleague: { fr: 'un collègue', en: 'a colleague' },
  erratum: { fr: 'Corriger un appel publié', en: 'Correct a published call' },
  erratumHint: {
    fr: 'Vous indiquerez ce qui change et qui est concerné. Les candidatures déjà ouvertes gardent leur version de l’appel.',
    en: 'You will state what changes and who is affected. Existing applications keep their version of the call.',
  },
  of: { fr: 'Appel', en: 'Call' },
  openErratum: { fr: 'Préparer un erratum', en: 'Prepare a correction' },
  edition: { fr: 'Préparer un nouvel appel', en: 'Prepare a new call' },
  nameFr: { fr: 'Nom en français', en: 'Name in French' },
  nameEn: { fr: 'Nom en anglais', en: 'Name in English' },
  from: { fr: 'Partir de', en: 'Start from' },
  template: { fr: 'Modèle :', en: 'Template:' },
  fromHint: {
    fr: 'Le nom du modèle est remplacé par celui de votre appel. Vous pouvez tout modifier avant la publication.',
    en: 'Your call’s name replaces the template’s name. You can edit everything before publishing.',
  },
  blank: { fr: 'une page blanche', en: 'a blank page' },
  openEdition: { fr: 'Ouvrir le brouillon', en: 'Open the draft' },
  NAME_MISSING: {
    fr: 'Saisissez le nom de l’appel en français.',
    en: 'Enter the name of the call in French.',
  },
  NAME_TAKEN: {
    fr: 'Un appel publié porte déjà ce nom : préparez plutôt un erratum.',
    en: 'A published call already has this name. Prepare a correction instead.',
  },
  UNKNOWN_EDITION: { fr: 'Cet appel n’existe pas.', en: 'This call does not exist.' },
  ALREADY_OPEN: {
    fr: 'Un brouillon de cet appel est déjà ouvert. Vous le trouverez dans la liste.',
    en: 'A draft of this call is already open. You can find it in the list.',
  },
  kicker: {
    fr: (version: string) => `Brouillon, version ${version} de l’appel`,
    en: (version: string) => `Draft, version ${version} of the call`,
  },
  pages: { fr: 'À remplir', en: 'Sections to complete' },
  cadre: { fr: 'Dates et paramètres', en: 'Dates and settings' },
  chooseDates: { fr: 'Quand peut-on candidater ?', en: 'When can people apply?' },
  saveDates: { fr: 'Enregistrer les dates', en: 'Save the dates' },
  withoutDeadline: { fr: 'Publier sans date limite', en: 'Publish without a deadline' },
  staysOpen: { fr: 'L’appel restera ouvert en permanence.', en: 'The call will stay open.' },
  staysClosed: {
    fr: 'Personne ne pourra candidater. Pour un appel toujours ouvert, choisissez « permanent » dans les paramètres.',
    en: 'Nobody will be able to apply. For a call that stays open, choose “permanent” in the settings.',
  },
  procedure: { fr: 'Inscription, durées et plafonds', en: 'Sign-up, durations and limits' },
  scoring: { fr: 'Notation et experts', en: 'Scoring and experts' },
  labelTypes: { fr: 'Types de label', en: 'Label types' },
  texte: { fr: 'Le texte, les pièces et les sources', en: 'Terms of the call, documents and sources' },
  regles: { fr: 'Conditions d’éligibilité et exemples', en: 'Eligibility rules and examples' },
  constats: {
    fr: 'Faits connus, contradictions et informations manquantes',
    en: 'Known facts, contradictions and missing information',
  },
  criteria: { fr: 'Les critères', en: 'Criteria' },
  criterion: { fr: (key: string) => `Critère ${key}`, en: (key: string) => `Criterion ${key}` },
  unnamed: { fr: 'sans nom', en: 'unnamed' },
  addCriterion: { fr: 'Ajouter un critère', en: 'Add a criterion' },
  weight: { fr: (weight: string) => `${weight} %`, en: (weight: string) => `${weight}%` },
  notWeighted: { fr: 'non pondéré', en: 'not weighted' },
  weightsSum: {
    fr: (sum: string) => `Somme des poids : ${sum} %.`,
    en: (sum: string) => `Total weight: ${sum}%.`,
  },
  pageFine: { fr: 'complet', en: 'complete' },
  toMend: {
    fr: (count: number) => `${count} à corriger`,
    en: (count: number) => `${count} to fix`,
  },
  faultsTitle: {
    fr: (count: number) =>
      count === 1 ? '1 point à corriger avant de publier' : `${count} points à corriger avant de publier`,
    en: (count: number) =>
      count === 1 ? '1 problem to fix before publishing' : `${count} problems to fix before publishing`,
  },
  pageFaults: { fr: 'À corriger sur cette page', en: 'To fix on this page' },
  empty: {
    fr: (what: string) => `${what} : à remplir.`,
    en: (what: string) => `${what}: fill in this field.`,
  },
  wrong: {
    fr: (what: string) => `${what} : cette valeur n’est pas valide.`,
    en: (what: string) => `${what}: this value is not valid.`,
  },
  wrongDate: {
    fr: (what: string) => `${what} : saisissez une date, par exemple 31/12/2026.`,
    en: (what: string) => `${what}: enter a date, for example 31 December 2026.`,
  },
  NOT_READY: {
    fr: 'Le brouillon n’a pas été publié. Corrigez les points listés ci-dessous.',
    en: 'The draft was not published. Fix the problems listed below.',
  },
  fine: { fr: 'Le brouillon peut être publié', en: 'The draft is ready to publish' },
  byInvitation: {
    fr: 'Cet appel est sur invitation : un territoire sans compte ne pourra pas s’inscrire.',
    en: 'This call is by invitation: a territory without an account will not be able to sign up.',
  },
  changeSignUp: { fr: 'Changer ce choix', en: 'Change this' },
  publishLead: {
    fr: 'Une fois publiée, cette version sera visible de tous et ne pourra plus être modifiée.',
    en: 'Once published, this version is public and cannot be edited.',
  },
  publish: { fr: 'Publier cette version', en: 'Publish this version' },
  changes: { fr: 'Modifications depuis la version publiée', en: 'Changes since the published version' },
  otherwise: { fr: 'Autres actions', en: 'Other actions' },
  file: { fr: 'Modifier le brouillon en JSON', en: 'Edit the draft as JSON' },
  fileLead: {
    fr: 'Copiez ce texte pour le sauvegarder, ou collez-en un autre pour remplacer tout le brouillon. L’ancien texte est conservé.',
    en: 'Copy this text to keep a backup, or paste in new JSON to replace the whole draft. The previous text is kept.',
  },
  fileField: { fr: 'Définition de l’appel (JSON)', en: 'Call definition (JSON)' },
  replace: { fr: 'Remplacer le brouillon', en: 'Replace the draft' },
  abandon: { fr: 'Abandonner ce brouillon', en: 'Discard this draft' },
  save: { fr: 'Enregistrer', en: 'Save' },
  up: { fr: 'Monter', en: 'Move up' },
  remove: { fr: 'Retirer', en: 'Remove' },
  add: { fr: (one: string) => `Ajouter : ${one}`, en: (one: string) => `Add: ${one}` },
  inFrench: { fr: (label: string) => `${label} (français)`, en: (label: string) => `${label} (French)` },
  inEnglish: { fr: (label: string) => `${label} (anglais)`, en: (label: string) => `${label} (English)` },
  noSource: { fr: 'aucune source', en: 'no source' },
  sources: { fr: (names: string) => `Sources : ${names}`, en: (names: string) => `Sources: ${names}` },
  source: { fr: 'Source', en: 'Source' },
  mark: { fr: 'Fiabilité', en: 'Reliability' },
  markS: { fr: 'lu dans la source', en: 'stated in the source' },
  markP: { fr: 'lu dans la presse', en: 'reported in the press' },
  markI: { fr: 'déduit', en: 'inferred' },
  'mark?': { fr: 'non établi', en: 'not confirmed' },
  notDeclared: { fr: 'non déclaré', en: 'not specified' },
  noRule: { fr: 'Ajoutez d’abord une règle, puis enregistrez.', en: 'Add a rule first, then save.' },
  noVariant: {
    fr: 'Ajoutez d’abord un type de label dans les paramètres.',
    en: 'Add a label type in the settings first.',
  },
  obtained: {
    fr: (said: string) => `Résultat obtenu : ${said}`,
    en: (said: string) => `Actual result: ${said}`,
  },
  STALE: {
    fr: 'Le brouillon a changé entre-temps. Vérifiez-le, puis recommencez.',
    en: 'The draft has changed in the meantime. Check it, then try again.',
  },
  conflict: {
    fr: 'Un collègue a enregistré cette page avant vous',
    en: 'A colleague saved this page before you',
  },
  conflictLead: {
    fr: (who: string, at: string) =>
      `${who} l’a enregistrée le ${at}. Votre texte est toujours dans le formulaire ci-dessous. Voici les différences.`,
    en: (who: string, at: string) =>
      `${who} saved it on ${at}. Your text is still in the form below. Here are the differences.`,
  },
  keepTheirs: { fr: 'Garder le texte du collègue', en: 'Keep their text' },
  keepMineHint: {
    fr: 'Pour garder votre texte, complétez-le si besoin, puis enregistrez.',
    en: 'To keep your text, edit it if needed, then save.',
  },
  theirs: { fr: 'Texte du collègue', en: 'Their text' },
  mine: { fr: 'Votre texte', en: 'Your text' },
  was: { fr: 'Avant', en: 'Before' },
  now: { fr: 'Maintenant', en: 'Now' },
};

/** What the page says where the programme office checks and publishes an edition. */
export const publishCallWords = {
  title: { fr: 'Publier un appel', en: 'Publish a call' },
  lead: {
    fr: 'Collez le fichier de l’appel : critères, règles, exemples et sources. Vous pouvez le vérifier sans le publier. Pour corriger un appel publié, publiez une nouvelle version.',
    en: 'Paste the call’s file: criteria, rules, examples and sources. You can check it without publishing it. To correct a published call, publish a new version.',
  },
  startFrom: { fr: 'Partir d’un appel', en: 'Start from a call' },
  fromOne: {
    fr: (name: string, version: number) => `${name}, version ${version}`,
    en: (name: string, version: number) => `${name}, version ${version}`,
  },
  file: { fr: 'Le fichier de l’appel (JSON)', en: 'Call file (JSON)' },
  fileHint: {
    fr: 'Donnez chaque texte en français et en anglais, et la source de chaque élément. Mettez null pour une valeur non connue.',
    en: 'Give each text in French and English, and a source for each item. Use null for a value that is not known.',
  },
  check: { fr: 'Vérifier', en: 'Check' },
  publish: { fr: 'Publier', en: 'Publish' },
  fine: {
    fr: 'Aucune erreur : cette version peut être publiée.',
    en: 'No errors: this version can be published.',
  },
  holds: {
    fr: (criteria: number, rules: number, cases: number) =>
      `Critères : ${criteria} ; règles : ${rules} ; exemples vérifiés : ${cases}.`,
    en: (criteria: number, rules: number, cases: number) =>
      `Criteria: ${criteria}; rules: ${rules}; examples passed: ${cases}.`,
  },
  SHAPE: {
    fr: (at: string) => `« ${at} » est absent ou n’a pas le bon format.`,
    en: (at: string) => `“${at}” is missing or has the wrong format.`,
  },
  UNKNOWN_SOURCE: {
    fr: (at: string) => `Cette source n’est pas dans la liste des sources : ${at}.`,
    en: (at: string) => `This source is not in the list of sources: ${at}.`,
  },
  UNKNOWN_CRITERION: {
    fr: (at: string) => `Un indicateur renvoie à un critère qui n’existe pas : ${at}.`,
    en: (at: string) => `An indicator refers to a criterion that does not exist: ${at}.`,
  },
  KEY_TWICE: {
    fr: (at: string) => `L’identifiant « ${at} » est utilisé deux fois.`,
    en: (at: string) => `The identifier “${at}” is used twice.`,
  },
  QUESTIONNAIRE: {
    fr: (at: string) =>
      `Dans le questionnaire, « ${at} » a une condition impossible, un tableau sans colonne ou demande un fichier.`,
    en: (at: string) =>
      `In the questionnaire, “${at}” has an impossible condition, is a table without a column or asks for a file.`,
  },
  PERMANENT_CLOSES: {
    fr: () => 'Un appel permanent n’a pas de date limite.',
    en: () => 'A permanent call cannot have a deadline.',
  },
  CLOSES_BEFORE_OPENING: {
    fr: () => 'La date de clôture est antérieure à la date d’ouverture.',
    en: () => 'The closing date is before the opening date.',
  },
  CLOSING_HOUR: {
    fr: () => 'Une heure de clôture demande un jour précis. Pour fermer à minuit, laissez-la vide.',
    en: () => 'A closing time needs an exact day. To close at midnight, leave it blank.',
  },
  NO_EFFECT: {
    fr: () => 'Indiquez ce que cette version change et qui est concerné.',
    en: () => 'State what this version changes and who is affected.',
  },
  CONTRADICTION: {
    fr: (at: string) => `Ces règles se contredisent : ${at}.`,
    en: (at: string) => `These rules contradict each other: ${at}.`,
  },
  NO_ACTIVE_VALUE: {
    fr: (at: string) => `Choisissez une seule valeur à appliquer pour la règle « ${at} ».`,
    en: (at: string) => `Choose exactly one value to apply for the rule “${at}”.`,
  },
  UNKNOWN_VARIANT: {
    fr: (at: string) => `Ce type de label n’existe pas dans l’appel : ${at}.`,
    en: (at: string) => `This label type does not exist in the call: ${at}.`,
  },
  UNKNOWN_RULE: {
    fr: (at: string) => `Un exemple renvoie à une règle qui n’existe pas : ${at}.`,
    en: (at: string) => `An example refers to a rule that does not exist: ${at}.`,
  },
  CASE_FAILS: {
    fr: (at: string) => `L’exemple « ${at} » ne donne pas le résultat attendu.`,
    en: (at: string) => `The example “${at}” does not give the expected result.`,
  },
  WEIGHTS_PARTIAL: {
    fr: (at: string) =>
      `Des critères sont pondérés et d’autres non : ${at}. Saisissez un poids pour tous les critères, ou pour aucun.`,
    en: (at: string) =>
      `Some criteria are weighted and others are not: ${at}. Enter a weight for all criteria, or for none.`,
  },
  WEIGHTS_SUM: {
    fr: (at: string) => `Le total des poids des critères est de ${at} %, au lieu de 100 %.`,
    en: (at: string) => `The criteria’s weights add up to ${at}%, not 100%.`,
  },
  SCALE_EMPTY: {
    fr: (at: string) => `La note la plus haute doit dépasser la note la plus basse : ${at}.`,
    en: (at: string) => `The highest score must be above the lowest score: ${at}.`,
  },
  SCALE_STEP: {
    fr: (at: string) =>
      `Le pas de notation (${at}) ne permet pas d’atteindre exactement la note la plus haute. Modifiez le pas ou l’échelle.`,
    en: (at: string) =>
      `The highest score cannot be reached exactly in steps of ${at}. Change the step or the scale.`,
  },
  THRESHOLD_WITHOUT_SCALE: {
    fr: (at: string) => `Un seuil est fixé (${wholeFr(at)}), mais l’échelle des notes n’est pas définie.`,
    en: (at: string) => `A threshold is set (${wholeEn(at)}) but there is no scoring scale.`,
  },
  THRESHOLD_OFF_SCALE: {
    fr: (at: string) => `Le seuil est hors de l’échelle des notes : ${wholeFr(at)}.`,
    en: (at: string) => `The threshold is outside the scoring scale: ${wholeEn(at)}.`,
  },
  NOT_JSON: {
    fr: (at: string) => `Ce texte n’est pas au format JSON : ${at}.`,
    en: (at: string) => `This text is not valid JSON: ${at}.`,
  },
  VERSION_NOT_NEXT: {
    fr: (at: string) => `La version à publier doit porter le numéro ${at} : les précédentes existent déjà.`,
    en: (at: string) => `The next version must be number ${at}. Earlier versions already exist.`,
  },
  NOT_ALLOWED: {
    fr: () => 'Seule la direction du programme peut publier un appel.',
    en: () => 'Only the programme office can publish a call.',
  },
  ALREADY_DONE: {
    fr: () => 'Cette version vient d’être publiée.',
    en: () => 'This version has just been published.',
  },
};

/** The threshold of the whole has no criterion to name. */
const wholeFr = (at: string): string => (at === 'whole' ? 'l’ensemble' : at);
const wholeEn = (at: string): string => (at === 'whole' ? 'overall score' : at);
