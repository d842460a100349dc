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
    fr: 'L’organisation gardée conserve son adresse web, son nom, son SIREN et ses informations, et reprend celles qui lui manquent. L’autre organisation redirige vers elle, et son nom est ajouté dans « Autres noms ». Les personnes que vous gardez partageront un seul espace entreprise, et une seule cotisation sera due par année. Vous pourrez annuler la fusion.',
    en: 'The organisation you keep retains its web address, its name, its SIREN and its details, and takes those it lacks. The other organisation redirects to it. The other organisation’s name is added under “Other names”. The people you keep will share one company space, and dues will be owed once a year. You can undo the merge later.',
  },
  sayApart: { fr: 'Ce sont deux organisations différentes', en: 'They are different organisations' },
  sayApartHint: {
    fr: 'Cette paire ne sera plus proposée, sauf si une organisation change de nom, de SIREN, de site, de commune ou de type.',
    en: 'This pair will not be suggested again, unless an organisation’s name, SIREN, website, town or type changes.',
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
    fr: 'Cette organisation a été fusionnée avec une autre',
    en: 'This organisation was merged into another',
  },
  nothingWritten: {
    fr: 'La fusion a eu lieu pendant votre saisie : rien n’a été enregistré. Revenez en arrière pour copier votre texte, puis recommencez sur la nouvelle page.',
    en: 'It was merged while you were editing, so nothing was saved. Go back to copy your text, then start again on the new page.',
  },
  openInstead: { fr: (name: string) => `Ouvrir : ${name}`, en: (name: string) => `Open: ${name}` },
  asideWhy: {
    fr: 'Cette organisation a été fusionnée : voici sa nouvelle page.',
    en: 'This organisation was merged: this is its new page.',
  },
  historyTitle: { fr: 'Organisations fusionnées', en: 'Merged organisations' },
  mergeWith: { fr: 'Fusionner avec une autre organisation', en: 'Merge with another organisation' },
  undo: { fr: 'Annuler cette fusion', en: 'Undo this merge' },

  searchTitle: { fr: 'Fusionner avec…', en: 'Merge with…' },
  searchLead: {
    fr: 'Cherchez l’autre organisation par un de ses noms, son SIREN ou sa commune, puis comparez.',
    en: 'Look for the other organisation by one of its names, its SIREN or its town, then compare.',
  },
  searchLabel: { fr: 'Nom de l’autre organisation', en: 'Name of the other organisation' },
  search: { fr: 'Chercher', en: 'Search' },
  searchNone: { fr: 'Aucune autre organisation trouvée.', en: 'No other organisation was found.' },
  compareWith: {
    fr: (name: string) => `Comparer avec ${name}`,
    en: (name: string) => `Compare with ${name}`,
  },
  proposed: { fr: 'Suggestions', en: 'Suggestions' },
  found: { fr: 'Résultats', en: 'Results' },

  undoTitle: { fr: 'Annuler une fusion', en: 'Undo a merge' },
  undoLead: {
    fr: (absorbed: string, survivor: string) =>
      `${absorbed} redevient une organisation à part, avec son adresse web, ses valeurs et ses liens d’avant la fusion. ${survivor} garde ses données, y compris celles ajoutées depuis. Les chiffres que la fusion a masqués restent confidentiels.`,
    en: (absorbed: string, survivor: string) =>
      `${absorbed} becomes a separate organisation again, with the web address, values and links it had before the merge. ${survivor} keeps its data, including anything added since. Figures that the merge hid stay confidential.`,
  },
  undoButton: { fr: 'Séparer les deux organisations', en: 'Separate the two organisations' },
  restsOnIt: {
    fr: 'Des modifications plus récentes dépendent de cette fusion. Annulez-les d’abord.',
    en: 'Later changes depend on this merge. Undo them first.',
  },
  CHOSEN_SINCE: {
    fr: 'l’équipe a choisi d’afficher une valeur venue de l’autre organisation',
    en: 'the team chose to show a value from the other organisation',
  },
  IMPORTED_SINCE: {
    fr: 'un import plus récent utilise l’ancien nom de l’organisation ; annulez-le d’abord',
    en: 'a later import uses the organisation’s old name; undo it first',
  },
} as const;

export const purchaseWords = {
  title: { fr: 'L’une a racheté l’autre', en: 'One bought the other' },
  twoSirens: {
    fr: 'Ces organisations ont deux SIREN différents. Si l’une a racheté l’autre, enregistrez le rachat au lieu de les fusionner.',
    en: 'These organisations have different SIRENs. If one bought the other, record the purchase instead of merging them.',
  },
  hint: {
    fr: 'Après un rachat, les deux organisations restent, et l’entreprise rachetée devient « Filiale de » l’acheteur. Chacune garde son SIREN, ses places dans les palmarès, ses attestations et ses aides.',
    en: 'After a purchase, both records remain, and the company that was bought becomes a “Subsidiary of” the buyer. Each keeps its SIREN, its places in cohorts, its credentials and its awards.',
  },
  since: { fr: 'Date du rachat', en: 'Date of the purchase' },
  bought: {
    fr: (buyer: string, bought: string) => `« ${buyer} » a racheté « ${bought} »`,
    en: (buyer: string, bought: string) => `"${buyer}" bought "${bought}"`,
  },
  sameCompany: {
    fr: 'C’est la même entreprise, malgré les deux SIREN',
    en: 'This is the same company, despite the two SIRENs',
  },
  sameCompanyHint: {
    fr: 'Par exemple, un des SIREN est erroné. L’organisation gardée reprend alors les places dans les palmarès et les aides de l’autre.',
    en: 'For example, one of the SIRENs is wrong. The organisation you keep then takes over the other’s places in cohorts and its awards.',
  },
  question: {
    fr: (a: string, b: string) => `${a} et ${b} ont deux SIREN différents. Que s’est-il passé ?`,
    en: (a: string, b: string) => `${a} and ${b} have different SIRENs. What happened?`,
  },
  sameKeeping: {
    fr: (name: string) => `C’est la même entreprise : fusionner en gardant « ${name} »`,
    en: (name: string) => `It is the same company: merge, keeping "${name}"`,
  },
  effect: {
    fr: 'Accepter enregistre votre réponse ci-dessous. Refusez si ces organisations n’ont aucun lien.',
    en: 'Accepting records your answer below. Refuse if these organisations are unrelated.',
  },
  notFollowed: {
    fr: (name: string) =>
      `Les SIREN diffèrent : les places dans les palmarès, les attestations et les aides ${de(name)} restent à son nom.`,
    en: (name: string) =>
      `The SIRENs differ, so the places in cohorts, the credentials and the awards of ${name} remain in its name.`,
  },
  howToChange: {
    fr: 'Pour enregistrer un rachat, ou indiquer que c’est la même entreprise, annulez d’abord cette fusion.',
    en: 'To record a purchase, or to say that it is the same company, undo this merge first.',
  },
} as const;

export const mergeRefusals = {
  TWO_SIRENS: {
    fr: 'Ces organisations ont deux SIREN. Enregistrez un rachat, ou cochez cette case si c’est la même entreprise.',
    en: 'These organisations have two SIRENs. Record a purchase, or tick this box if they are the same company.',
  },
  BUYER_MISSING: {
    fr: 'Choisissez l’entreprise qui a racheté l’autre.',
    en: 'Choose which company bought the other.',
  },
  BUYER_IS_SUBSIDIARY: {
    fr: 'L’acheteur est déjà indiqué comme filiale de l’autre organisation. Retirez d’abord ce lien.',
    en: 'The buyer is already listed as a subsidiary of the other organisation. Remove that link first.',
  },
  PURCHASE_ENDED: {
    fr: 'Un lien « Filiale de » terminé a déjà cette date de début. Indiquez la date de ce nouveau rachat.',
    en: 'A “Subsidiary of” link that has ended already has this start date. Enter the date of this new purchase.',
  },
  SAME_PROFILE: {
    fr: 'Choisissez deux organisations différentes.',
    en: 'Choose two different organisations.',
  },
  SURVIVOR_MERGED: {
    fr: 'L’organisation à garder a déjà été fusionnée avec une autre.',
    en: 'The organisation to keep was already merged into another.',
  },
  ABSORBED_MERGED: {
    fr: 'L’autre organisation a déjà été fusionnée avec une troisième.',
    en: 'The other organisation has already been merged.',
  },
  SURVIVOR_WITHDRAWN: {
    fr: 'L’organisation à garder a été retirée de l’annuaire.',
    en: 'The organisation to keep has been removed from the directory.',
  },
  ABSORBED_WITHDRAWN: {
    fr: 'L’autre organisation a été retirée de l’annuaire.',
    en: 'The other organisation has been removed from the directory.',
  },
  VISIBILITY_DIFFERS: {
    fr: 'Une de ces organisations est publique, l’autre est visible seulement par l’équipe. Donnez-leur la même visibilité, puis fusionnez-les.',
    en: 'One of these organisations is public and the other is team only. Give them the same visibility, then merge them.',
  },
  MERGED_MEANWHILE: {
    fr: 'Quelqu’un vient de fusionner une de ces organisations. Rien n’a été enregistré.',
    en: 'Someone has just merged one of these organisations. Nothing was saved.',
  },
  NOT_LISTED: {
    fr: 'Une de ces organisations n’est plus dans l’annuaire.',
    en: 'One of these organisations is no longer in the directory.',
  },
  PROFILES_MOVED: {
    fr: 'Une de ces organisations a changé entre-temps. Rien n’a été enregistré : vérifiez-les à nouveau.',
    en: 'One of these organisations changed in the meantime. Nothing was saved: check them again.',
  },
  NOT_MERGED: {
    fr: 'Cette organisation n’est pas fusionnée avec une autre.',
    en: 'This organisation is not merged with another.',
  },
  KEEP_MISSING: {
    fr: 'Choisissez l’organisation à garder.',
    en: 'Choose which organisation to keep.',
  },
  VERDICT_UNKNOWN: {
    fr: 'Choisissez une des décisions proposées.',
    en: 'Choose one of the decisions offered.',
  },
  DECISIONS_REST_ON_IT: {
    fr: 'Les organisations n’ont pas été séparées : des modifications plus récentes dépendent de cette fusion.',
    en: 'The organisations were not separated because later changes depend on this merge.',
  },
} as const;
