import { de } from '#kit/base/grammar.ts';

/** What is said where profiles are merged, kept apart, found again under an old address, and separated. */
export const mergeActWords = {
  keeping: { fr: (name: string) => `en gardant ${name}`, en: (name: string) => `keeping ${name}` },
  decideTitle: { fr: 'Décision', en: 'Decision' },
  mergeKeeping: {
    fr: (name: string) => `Fusionner en gardant « ${name} »`,
    en: (name: string) => `Merge, keeping "${name}"`,
  },
  mergeHint: {
    fr: 'La fiche gardée conserve son adresse web, son nom et les valeurs choisies par l’équipe. L’autre fiche redirige vers elle, et son nom est ajouté dans « Autres noms ». Vous pourrez annuler la fusion.',
    en: 'The profile you keep retains its web address, its name and the values chosen by the team. The other profile redirects to it. The other profile’s name is added under “Other names”. You can undo the merge later.',
  },
  sayApart: { fr: 'Ce sont deux organisations différentes', en: 'They are different organisations' },
  sayApartHint: {
    fr: 'Cette paire ne sera plus proposée, sauf si une fiche change de nom, de SIREN, de site, de commune ou de type.',
    en: 'This pair will not be suggested again, unless a profile’s name, SIREN, website, town or type changes.',
  },
  sayLater: { fr: 'Plus tard', en: 'Later' },
  sayOpen: { fr: 'Annuler cette décision', en: 'Undo this decision' },
  isApart: {
    fr: (day: string) => `L’équipe a indiqué le ${day} que ce sont deux organisations différentes.`,
    en: (day: string) => `The team marked them as different organisations on ${day}.`,
  },
  isLater: {
    fr: (day: string) => `Décision reportée le ${day}.`,
    en: (day: string) => `Decision postponed on ${day}.`,
  },
  didApart: { fr: 'marquées comme distinctes.', en: 'marked as different.' },
  didLater: { fr: 'remises à plus tard.', en: 'postponed.' },
  didOpen: { fr: 'de nouveau à vérifier.', en: 'to be reviewed again.' },
  seePair: { fr: 'Revoir cette paire', en: 'See this pair again' },

  mergedNotice: {
    fr: (absorbed: string, survivor: string, day: string) =>
      `${absorbed} a été fusionné avec ${survivor} le ${day}`,
    en: (absorbed: string, survivor: string, day: string) =>
      `${absorbed} was merged into ${survivor} on ${day}`,
  },
  unmergedNotice: {
    fr: (absorbed: string, survivor: string, day: string) =>
      `${absorbed} a été séparé ${de(survivor)} le ${day}`,
    en: (absorbed: string, survivor: string, day: string) =>
      `${absorbed} was separated from ${survivor} on ${day}`,
  },
  by: {
    fr: (role: string, organisation: string) => `par ${role}, ${organisation}`,
    en: (role: string, organisation: string) => `by ${role}, ${organisation}`,
  },
  mergedMeanwhile: {
    fr: 'Cette fiche a été fusionnée avec une autre',
    en: 'This profile was merged into another',
  },
  nothingWritten: {
    fr: 'La fusion a eu lieu pendant votre saisie : rien n’a été enregistré. Revenez en arrière pour copier votre texte, puis recommencez sur la nouvelle fiche.',
    en: 'It was merged while you were editing, so nothing was saved. Go back to copy your text, then start again on the new profile.',
  },
  openInstead: { fr: (name: string) => `Ouvrir : ${name}`, en: (name: string) => `Open: ${name}` },
  asideWhy: {
    fr: 'Vous avez été redirigé vers la fiche fusionnée.',
    en: 'You have been redirected to the merged profile.',
  },
  historyTitle: { fr: 'Fiches fusionnées', en: 'Merged profiles' },
  mergeWith: { fr: 'Fusionner avec une autre fiche', en: 'Merge with another profile' },
  undo: { fr: 'Annuler cette fusion', en: 'Undo this merge' },

  searchTitle: { fr: 'Fusionner avec…', en: 'Merge with…' },
  searchLead: {
    fr: 'Cherchez l’autre fiche par un de ses noms, son SIREN ou sa commune, puis comparez.',
    en: 'Look for the other profile by one of its names, its SIREN or its town, then compare.',
  },
  searchLabel: { fr: 'Nom de l’autre fiche', en: 'Name of the other profile' },
  search: { fr: 'Chercher', en: 'Search' },
  searchNone: { fr: 'Aucune autre fiche trouvée.', en: 'No other profile was found.' },
  compareWith: {
    fr: (name: string) => `Comparer avec ${name}`,
    en: (name: string) => `Compare with ${name}`,
  },
  proposed: { fr: 'Suggestions', en: 'Suggestions' },
  found: { fr: 'Résultats', en: 'Results' },

  undoTitle: { fr: 'Annuler une fusion', en: 'Undo a merge' },
  undoLead: {
    fr: (absorbed: string, survivor: string) =>
      `${absorbed} redevient une fiche à part, avec son adresse web, ses valeurs et ses liens d’avant la fusion. ${survivor} garde ses données, y compris celles ajoutées depuis.`,
    en: (absorbed: string, survivor: string) =>
      `${absorbed} becomes a separate profile again, with the web address, values and links it had before the merge. ${survivor} keeps its data, including anything added since.`,
  },
  undoButton: { fr: 'Séparer les deux fiches', en: 'Separate the two profiles' },
  restsOnIt: {
    fr: 'Des modifications plus récentes dépendent de cette fusion. Annulez-les d’abord.',
    en: 'Later changes depend on this merge. Undo them first.',
  },
  CHOSEN_SINCE: {
    fr: 'l’équipe a choisi d’afficher une valeur venue de l’autre fiche',
    en: 'the team chose to show a value from the other profile',
  },
  IMPORTED_SINCE: {
    fr: 'un import plus récent utilise l’ancien nom de la fiche ; annulez-le d’abord',
    en: 'a later import uses the profile’s old name; undo it first',
  },
} as const;

export const mergeRefusals = {
  SAME_PROFILE: { fr: 'Choisissez deux fiches différentes.', en: 'Choose two different profiles.' },
  SURVIVOR_MERGED: {
    fr: 'La fiche à garder a déjà été fusionnée avec une autre.',
    en: 'The profile to keep was already merged into another.',
  },
  ABSORBED_MERGED: {
    fr: 'L’autre fiche a déjà été fusionnée avec une troisième.',
    en: 'The other profile has already been merged.',
  },
  SURVIVOR_WITHDRAWN: {
    fr: 'La fiche à garder a été retirée du registre.',
    en: 'The profile to keep has been removed from the directory.',
  },
  ABSORBED_WITHDRAWN: {
    fr: 'L’autre fiche a été retirée du registre.',
    en: 'The other profile has been removed from the directory.',
  },
  MERGED_MEANWHILE: {
    fr: 'Quelqu’un vient de fusionner une de ces fiches. Rien n’a été enregistré.',
    en: 'Someone has just merged one of these profiles. Nothing was saved.',
  },
  NOT_LISTED: {
    fr: 'Une de ces fiches n’est plus dans le registre.',
    en: 'One of these profiles is no longer in the directory.',
  },
  PROFILES_MOVED: {
    fr: 'Une de ces fiches a changé entre-temps. Rien n’a été enregistré : vérifiez-les à nouveau.',
    en: 'One of these profiles changed in the meantime. Nothing was saved: check them again.',
  },
  NOT_MERGED: {
    fr: 'Cette fiche n’est pas fusionnée avec une autre.',
    en: 'This profile is not merged with another.',
  },
  KEEP_MISSING: {
    fr: 'Choisissez la fiche à garder.',
    en: 'Choose which profile to keep.',
  },
  VERDICT_UNKNOWN: {
    fr: 'Choisissez une des décisions proposées.',
    en: 'Choose one of the decisions offered.',
  },
  DECISIONS_REST_ON_IT: {
    fr: 'Les fiches n’ont pas été séparées : des modifications plus récentes dépendent de cette fusion.',
    en: 'The profiles were not separated because later changes depend on this merge.',
  },
} as const;
