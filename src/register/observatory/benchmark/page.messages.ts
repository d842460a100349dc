import { peersMax } from './peers.rules.ts';

export const comparisonWords = {
  title: { fr: 'Comparaison', en: 'Comparison' },
  lead: {
    fr: 'Votre territoire et les autres, comptés dans le même fichier. Les rangs portent sur tous les territoires de sa taille, les barres sur quelques-uns. Seule l’équipe voit cette page.',
    en: 'Your territory and the others, counted from the same file. Ranks are among all the places of its size, and the bars show a few of them. Only the team sees this page.',
  },
  coversCountry: {
    fr: 'Cette liste couvre la France. Totem compte ses organisations par commune pour comparer votre territoire aux autres.',
    en: 'This list covers France. Totem counts its organisations in each town, to compare your territory with the others.',
  },
  uncited: {
    fr: 'Sa source n’a ni adresse ni licence : ses comparaisons et ses mots-clés restent réservés à l’équipe.',
    en: 'Its source has no address or licence, so its comparisons and its tags stay with the team.',
  },
  cite: {
    fr: 'Cette liste est publique : citer sa source',
    en: 'This list is public: cite its source',
  },
  see: { fr: 'Voir la comparaison', en: 'See the comparison' },
  none: { fr: 'Pas encore de comparaison', en: 'Nothing to compare yet' },
  noList: {
    fr: 'Importez une liste qui couvre toute la France, sans la filtrer. Totem garde vos entreprises, et compte les autres sans garder leur nom.',
    en: 'Import a list that covers all of France, without filtering it. Totem keeps your companies, and counts the others without keeping their names.',
  },
  importList: { fr: 'Importer une liste nationale', en: 'Import a national list' },
  noPerimeter: {
    fr: 'Pour se comparer, un territoire doit dire de quelles communes françaises il est fait.',
    en: 'To be compared, a territory must say which French towns it is made of.',
  },
  isPrivate: {
    fr: 'Cette liste est privée : sa source n’a ni adresse ni licence, ou ses lignes sont réservées à l’équipe. Aucun constat public ne peut en être tiré.',
    en: 'This list is private: its source has no address or licence, or its rows are for the team only. No public finding can come from it.',
  },
  needsRecount: {
    fr: 'Cette liste a plusieurs lignes pour une même entreprise, qui a pu compter plusieurs fois. Importez-la de nouveau pour publier ses constats.',
    en: 'This list has several rows for one company, which may have been counted more than once. Import it again to publish its findings.',
  },
  hasHidden: {
    fr: 'Cette somme contient un montant qui n’est pas public : elle ne peut pas être publiée.',
    en: 'This sum includes an amount that is not public, so it cannot be published.',
  },
  rank: {
    fr: (rank: string, tie: boolean, size: string, group: string) =>
      `${rank}${tie ? ' ex æquo' : ''} sur ${size} ${group}.`,
    en: (rank: string, tie: boolean, size: string, group: string) =>
      `${tie ? 'Joint ' : ''}${rank} of ${size} ${group}.`,
  },
  noRank: { fr: 'La liste n’a rien pour le territoire.', en: 'The list has nothing for the territory.' },
  share: {
    fr: (share: string, people: string) => `${share} de la liste, pour ${people} de la population.`,
    en: (share: string, people: string) => `${share} of the list, with ${people} of the population.`,
  },
  average: {
    fr: (value: string) => `Moyenne nationale : ${value}.`,
    en: (value: string) => `National average: ${value}.`,
  },
  keepWeakness: { fr: 'Le retenir sur la page des constats', en: 'Keep it on the page of findings' },
  sectors: { fr: 'Secteurs et mots-clés', en: 'Sectors and tags' },
  sectorsOf: {
    fr: (list: string) => `Secteurs et mots-clés de ${list}`,
    en: (list: string) => `Sectors and tags in ${list}`,
  },
  noSpeciality: { fr: 'Aucune spécialité n’est établie.', en: 'No speciality is established.' },
  nearSpeciality: {
    fr: (name: string, own: string, all: string, tried: number) =>
      `Le secteur « ${name} » est plus présent ici (${own}, contre ${all} en France), et vous pouvez citer ces chiffres. Mais parmi tous les secteurs et mots-clés essayés (${tried}), Totem ne peut pas exclure que le hasard donne un tel écart.`,
    en: (name: string, own: string, all: string, tried: number) =>
      `The sector “${name}” is more frequent here (${own}, against ${all} in France), and you may quote these figures. But among all the sectors and tags tried (${tried}), Totem cannot rule out that chance gave such a gap.`,
  },
  speciality: { fr: 'spécialité', en: 'speciality' },
  sector: { fr: 'Secteur', en: 'Sector' },
  here: { fr: 'Ici', en: 'Here' },
  inFrance: { fr: 'Toute la liste', en: 'Whole list' },
  shareHere: { fr: 'Part ici', en: 'Share here' },
  shareInFrance: { fr: 'Part dans la liste', en: 'Share of the list' },
  choosePeers: { fr: 'Choisir à qui se comparer', en: 'Choose who to compare with' },
  peers: { fr: 'Territoires à comparer', en: 'Places to compare with' },
  peersHint: {
    fr: 'Un par ligne : Lyon, Rennes Métropole… Sans choix, Totem prend les plus proches par la population. Les rangs et les constats n’en dépendent pas.',
    en: 'One per line: Lyon, Rennes Métropole… If this is blank, Totem takes the nearest in population. Ranks and findings do not depend on it.',
  },
  savePeers: { fr: 'Comparer', en: 'Compare' },
} as const;

export const peersRefusals = {
  OTHER_KIND: {
    fr: '« {text} » n’est pas de même nature que votre territoire. Donnez le nom d’une de ses communes.',
    en: '“{text}” is not the same kind of place as your territory. Enter the name of one of its towns.',
  },
  OWN_PLACE: {
    fr: '« {text} » recouvre votre territoire, au moins en partie. Retirez cette ligne.',
    en: '“{text}” overlaps your territory. Remove this line.',
  },
  TOO_MANY_PEERS: {
    fr: `Gardez ${peersMax} territoires au plus.`,
    en: `Keep ${peersMax} places at most.`,
  },
} as const;
