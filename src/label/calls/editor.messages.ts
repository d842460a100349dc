/** What the programme office reads while it prepares an edition. */
export const draftCallWords = {
  drafts: { fr: 'Brouillons d’éditions', en: 'Drafts of editions' },
  draftsLead: {
    fr: 'Une édition se prépare ici, à plusieurs, et n’est vue de personne d’autre. Publiée, elle ne change plus ; un erratum en est une autre version.',
    en: 'An edition is prepared here, by several people, and nobody else sees it. Once published it never changes; an erratum is another version of it.',
  },
  noDraft: { fr: 'Aucun brouillon en cours', en: 'No draft under way' },
  savedBy: {
    fr: (at: string, who: string) => `Enregistré le ${at} par ${who}`,
    en: (at: string, who: string) => `Saved on ${at} by ${who}`,
  },
  colleague: { fr: 'un collègue', en: 'a colleague' },
  erratum: { fr: 'Corriger une édition publiée', en: 'Correct a published edition' },
  erratumHint: {
    fr: 'La version suivante dira ce qu’elle change et pour qui. Les candidatures restent sous la version à laquelle elles répondent.',
    en: 'The next version will say what it changes and for whom. Candidatures stay under the version they answer.',
  },
  of: { fr: 'Édition', en: 'Edition' },
  openErratum: { fr: 'Préparer un erratum', en: 'Prepare an erratum' },
  edition: { fr: 'Préparer une nouvelle édition', en: 'Prepare a new edition' },
  nameFr: { fr: 'Nom en français', en: 'Name in French' },
  nameEn: { fr: 'Nom en anglais', en: 'Name in English' },
  from: { fr: 'Partir de', en: 'Begin with' },
  template: { fr: 'Modèle :', en: 'Template:' },
  fromHint: {
    fr: 'Un modèle prend le nom de votre appel. Tout y reste modifiable avant la publication.',
    en: 'A template takes the name of your call. All of it can be edited before publication.',
  },
  blank: { fr: 'une page blanche', en: 'a blank page' },
  openEdition: { fr: 'Ouvrir le brouillon', en: 'Open the draft' },
  NAME_MISSING: {
    fr: 'Donnez le nom de l’édition en français.',
    en: 'Give the name of the edition in French.',
  },
  NAME_TAKEN: {
    fr: 'Une édition publiée porte déjà ce nom : préparez plutôt un erratum.',
    en: 'A published edition bears this name already: prepare an erratum instead.',
  },
  UNKNOWN_EDITION: { fr: 'Cette édition n’existe pas.', en: 'This edition does not exist.' },
  ALREADY_OPEN: {
    fr: 'Un brouillon de cette édition est déjà ouvert : continuez-le.',
    en: 'A draft of this edition is open already: go on with it.',
  },
  kicker: {
    fr: (version: string) => `Brouillon, version ${version} de l’édition`,
    en: (version: string) => `Draft, version ${version} of the edition`,
  },
  pages: { fr: 'À écrire', en: 'To write' },
  cadre: {
    fr: 'Le cadre : dates, durées, notes, variantes',
    en: 'The frame: dates, durations, scores, variants',
  },
  texte: { fr: 'Le texte, les pièces et les sources', en: 'The text, the pieces and the sources' },
  regles: { fr: 'Les règles et leurs cas d’essai', en: 'The rules and their worked cases' },
  constats: { fr: 'Ce qui est connu, contredit, inconnu', en: 'What is known, contradicted, unknown' },
  criteria: { fr: 'Les critères', en: 'The criteria' },
  criterion: { fr: (key: string) => `Critère ${key}`, en: (key: string) => `Criterion ${key}` },
  unnamed: { fr: 'sans nom', en: 'unnamed' },
  addCriterion: { fr: 'Ajouter un critère', en: 'Add a criterion' },
  weight: { fr: (weight: string) => `${weight} %`, en: (weight: string) => `${weight}%` },
  notWeighted: { fr: 'non pondéré', en: 'not weighted' },
  weightsSum: {
    fr: (sum: string) => `Somme des poids : ${sum} %.`,
    en: (sum: string) => `Sum of the weights: ${sum}%.`,
  },
  pageFine: { fr: 'rien à redire', en: 'nothing to say' },
  toMend: {
    fr: (count: number) => `${count} à reprendre`,
    en: (count: number) => `${count} to mend`,
  },
  faultsTitle: {
    fr: (count: number) =>
      count === 1 ? 'Une chose empêche de publier' : `${count} choses empêchent de publier`,
    en: (count: number) =>
      count === 1 ? 'One thing prevents publication' : `${count} things prevent publication`,
  },
  pageFaults: { fr: 'À reprendre sur cette page', en: 'To mend on this page' },
  empty: { fr: (what: string) => `${what} : à écrire.`, en: (what: string) => `${what}: to be written.` },
  wrong: {
    fr: (what: string) => `${what} : ce qui est écrit ne convient pas.`,
    en: (what: string) => `${what}: what is written does not suit.`,
  },
  wrongDate: {
    fr: (what: string) => `${what} : saisissez une date, par exemple 31/12/2026.`,
    en: (what: string) => `${what}: enter a date, for example 31 December 2026.`,
  },
  NOT_READY: {
    fr: 'Le brouillon n’a pas été publié. Corrigez les points listés ci-dessous.',
    en: 'The draft was not published. Fix the problems listed below.',
  },
  fine: { fr: 'Rien n’empêche de publier', en: 'Nothing prevents publication' },
  publishLead: {
    fr: 'Une fois publiée, cette version ne change plus : chacun la lit, les candidatures y répondent.',
    en: 'Once published, this version never changes: everybody reads it, candidatures answer it.',
  },
  publish: { fr: 'Publier cette version', en: 'Publish this version' },
  changes: { fr: 'Ce qui change depuis la version publiée', en: 'What changes since the published version' },
  otherwise: { fr: 'Autrement', en: 'Otherwise' },
  file: { fr: 'Le brouillon en un fichier JSON', en: 'The draft as one JSON file' },
  fileLead: {
    fr: 'Copiez-le pour le garder ou l’écrire ailleurs ; collez-en un autre pour remplacer tout le brouillon. L’ancien texte reste gardé.',
    en: 'Copy it to keep it or write it elsewhere; paste another to replace the whole draft. The former text is kept.',
  },
  fileField: { fr: 'Fichier de l’appel', en: 'File of the call' },
  replace: { fr: 'Remplacer le brouillon', en: 'Replace the draft' },
  abandon: { fr: 'Abandonner ce brouillon', en: 'Give this draft up' },
  save: { fr: 'Enregistrer', en: 'Save' },
  up: { fr: 'Monter', en: 'Move up' },
  remove: { fr: 'Retirer', en: 'Remove' },
  add: { fr: (one: string) => `Ajouter : ${one}`, en: (one: string) => `Add: ${one}` },
  inFrench: { fr: (label: string) => `${label} (français)`, en: (label: string) => `${label} (French)` },
  inEnglish: { fr: (label: string) => `${label} (anglais)`, en: (label: string) => `${label} (English)` },
  noSource: { fr: 'aucune source', en: 'no source' },
  sources: { fr: (names: string) => `Sources : ${names}`, en: (names: string) => `Sources: ${names}` },
  source: { fr: 'Source', en: 'Source' },
  mark: { fr: 'Solidité', en: 'Strength' },
  markS: { fr: 'lu dans la source', en: 'read in the source' },
  markP: { fr: 'lu dans la presse', en: 'read in the press' },
  markI: { fr: 'déduit', en: 'deduced' },
  'mark?': { fr: 'non établi', en: 'not established' },
  notDeclared: { fr: 'non déclaré', en: 'not declared' },
  noRule: { fr: 'Écrivez d’abord une règle, puis enregistrez.', en: 'Write a rule first, then save.' },
  noVariant: {
    fr: 'Écrivez d’abord une variante dans le cadre.',
    en: 'Write a variant in the frame first.',
  },
  obtained: {
    fr: (said: string) => `Verdict obtenu : ${said}`,
    en: (said: string) => `Verdict obtained: ${said}`,
  },
  STALE: {
    fr: 'Le brouillon a changé pendant que vous lisiez : relisez-le, puis recommencez.',
    en: 'The draft changed while you were reading: read it again, then start over.',
  },
  conflict: {
    fr: 'Un collègue a enregistré cette page avant vous',
    en: 'A colleague saved this page before you',
  },
  conflictLead: {
    fr: (who: string, at: string) =>
      `${who} l’a fait le ${at}. Rien n’est perdu : votre texte est dans le formulaire ci-dessous, le sien est enregistré. Voici où ils diffèrent.`,
    en: (who: string, at: string) =>
      `${who} did so on ${at}. Nothing is lost: your text is in the form below, theirs is saved. This is where they differ.`,
  },
  keepTheirs: { fr: 'Garder son texte', en: 'Keep their text' },
  keepMineHint: {
    fr: 'Pour garder le vôtre, complétez-le du sien s’il le faut, puis enregistrez.',
    en: 'To keep yours, complete it with theirs if need be, then save.',
  },
  theirs: { fr: 'Le sien', en: 'Theirs' },
  mine: { fr: 'Le vôtre', en: 'Yours' },
  was: { fr: 'Avant', en: 'Before' },
  now: { fr: 'Maintenant', en: 'Now' },
  where: { fr: 'Où', en: 'Where' },
  absent: { fr: 'n’y était pas', en: 'was not there' },
  gone: { fr: 'n’y est plus', en: 'is no longer there' },
};

/** What the page says where the programme office checks and publishes an edition. */
export const publishCallWords = {
  title: { fr: 'Publier une édition', en: 'Publish an edition' },
  lead: {
    fr: 'Une édition est un fichier : critères, règles, cas d’essai, sources. Vérifier ne publie rien. Une édition publiée ne change plus : une correction est une version suivante, qui dit ce qu’elle change et pour qui.',
    en: 'An edition is a file: criteria, rules, worked cases, sources. Checking publishes nothing. A published edition never changes: a correction is a next version, which says what it changes and for whom.',
  },
  startFrom: { fr: 'Partir d’une édition', en: 'Start from an edition' },
  fromOne: {
    fr: (name: string, version: number) => `${name}, version ${version}`,
    en: (name: string, version: number) => `${name}, version ${version}`,
  },
  file: { fr: 'Le fichier de l’édition (JSON)', en: 'The file of the edition (JSON)' },
  fileHint: {
    fr: 'Chaque texte en français et en anglais ; chaque élément avec sa source ; null quand une chose n’est pas connue.',
    en: 'Each text in French and in English; each item with its source; null where something is not known.',
  },
  check: { fr: 'Vérifier', en: 'Check' },
  publish: { fr: 'Publier', en: 'Publish' },
  fine: {
    fr: 'Rien à redire : cette version peut être publiée.',
    en: 'Nothing to mend: this version can be published.',
  },
  holds: {
    fr: (criteria: number, rules: number, cases: number) =>
      `Critères : ${criteria} ; règles : ${rules} ; cas d’essai tenus : ${cases}.`,
    en: (criteria: number, rules: number, cases: number) =>
      `Criteria: ${criteria}; rules: ${rules}; worked cases that hold: ${cases}.`,
  },
  SHAPE: {
    fr: (at: string) => `« ${at} » : absent, ou d’une autre forme que celle attendue.`,
    en: (at: string) => `“${at}”: absent, or of another shape than the one expected.`,
  },
  UNKNOWN_SOURCE: {
    fr: (at: string) => `Source que le fichier ne nomme pas, ${at}.`,
    en: (at: string) => `A source that the file does not name, ${at}.`,
  },
  UNKNOWN_CRITERION: {
    fr: (at: string) => `Indicateur d’un critère qui n’existe pas, ${at}.`,
    en: (at: string) => `An indicator of a criterion that does not exist, ${at}.`,
  },
  KEY_TWICE: {
    fr: (at: string) => `« ${at} » nomme deux éléments.`,
    en: (at: string) => `“${at}” names two items.`,
  },
  PERMANENT_CLOSES: {
    fr: () => 'Un appel permanent n’a pas de date limite.',
    en: () => 'A permanent call has no deadline.',
  },
  CLOSES_BEFORE_OPENING: {
    fr: () => 'L’appel fermerait avant d’ouvrir.',
    en: () => 'The call would close before it opens.',
  },
  NO_EFFECT: {
    fr: () => 'Une version suivante dit ce qu’elle change et pour qui.',
    en: () => 'A next version says what it changes and for whom.',
  },
  CONTRADICTION: {
    fr: (at: string) => `Aucune déclaration ne peut tenir ces règles ensemble : ${at}.`,
    en: (at: string) => `No declaration can keep these rules together: ${at}.`,
  },
  NO_ACTIVE_VALUE: {
    fr: (at: string) => `La règle « ${at} » n’applique pas une valeur et une seule.`,
    en: (at: string) => `The rule “${at}” does not apply one value and one only.`,
  },
  UNKNOWN_VARIANT: {
    fr: (at: string) => `L’édition ne donne rien de ce nom, ${at}.`,
    en: (at: string) => `The edition gives nothing of that name, ${at}.`,
  },
  UNKNOWN_RULE: {
    fr: (at: string) => `Un cas d’essai attend une règle qui n’existe pas, ${at}.`,
    en: (at: string) => `A worked case expects a rule that does not exist, ${at}.`,
  },
  CASE_FAILS: {
    fr: (at: string) => `Le cas d’essai « ${at} » est jugé autrement qu’il ne l’annonce.`,
    en: (at: string) => `The worked case “${at}” is judged otherwise than it says.`,
  },
  WEIGHTS_PARTIAL: {
    fr: (at: string) => `Des critères sont pondérés et d’autres non : ${at}. Tous le sont, ou aucun.`,
    en: (at: string) => `Some criteria are weighted and others are not: ${at}. All are, or none.`,
  },
  WEIGHTS_SUM: {
    fr: (at: string) => `Les poids des critères font ${at} %, et non 100 %.`,
    en: (at: string) => `The weights of the criteria make ${at}%, not 100%.`,
  },
  SCALE_EMPTY: {
    fr: (at: string) => `L’échelle des notes finit avant de commencer : ${at}.`,
    en: (at: string) => `The scale of scores ends before it begins: ${at}.`,
  },
  SCALE_STEP: {
    fr: (at: string) => `Par pas de ${at}, l’échelle n’atteint pas sa note la plus haute.`,
    en: (at: string) => `By steps of ${at}, the scale misses its highest score.`,
  },
  THRESHOLD_WITHOUT_SCALE: {
    fr: (at: string) => `Un seuil est fixé (${wholeFr(at)}) sans échelle des notes.`,
    en: (at: string) => `A threshold is set (${wholeEn(at)}) without a scale of scores.`,
  },
  THRESHOLD_OFF_SCALE: {
    fr: (at: string) => `Le seuil est hors de l’échelle des notes : ${wholeFr(at)}.`,
    en: (at: string) => `The threshold is off the scale of scores: ${wholeEn(at)}.`,
  },
  NOT_JSON: {
    fr: (at: string) => `Ce texte n’est pas du JSON : ${at}.`,
    en: (at: string) => `This text is not JSON: ${at}.`,
  },
  VERSION_NOT_NEXT: {
    fr: (at: string) => `La version à publier est la ${at} : les précédentes existent déjà.`,
    en: (at: string) => `The version to publish is ${at}: those before exist already.`,
  },
  NOT_ALLOWED: {
    fr: () => 'Seule la Mission du programme publie une édition.',
    en: () => 'Only the programme office publishes an edition.',
  },
  ALREADY_DONE: {
    fr: () => 'Cette version vient d’être publiée.',
    en: () => 'This version has just been published.',
  },
};

/** The threshold of the whole has no criterion to name. */
const wholeFr = (at: string): string => (at === 'whole' ? 'l’ensemble' : at);
const wholeEn = (at: string): string => (at === 'whole' ? 'the whole' : at);
