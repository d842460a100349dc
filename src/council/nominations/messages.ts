import { counted } from '#kit/base/grammar.ts';
import { hasCivility, isFeminine } from './proclamation.rules.ts';

/** What is said of nominations: the post, who stands, rounds, secrecy set aside. */
export const nominationWords = {
  title: { fr: 'Nominations et candidatures', en: 'Appointments and candidates' },
  lead: {
    fr: 'Saisissez les postes et les candidats de chaque élection ou nomination. La nature du point fixe le mode de scrutin.',
    en: 'Enter the posts and candidates of each election or appointment. The item’s type sets the voting method.',
  },
  declareTitle: { fr: 'Définir un point comme nomination', en: 'Mark an item as an appointment' },
  declareHint: {
    fr: 'Si l’ordre du jour ne l’indique pas déjà. C’est possible jusqu’au vote du point.',
    en: 'If the agenda does not already say so. You can do this until the item is voted on.',
  },
  noneToDeclare: {
    fr: 'Tous les points sont déjà votés ou définis comme nominations.',
    en: 'All items have been voted on or are already marked as appointments.',
  },
  postName: { fr: 'Intitulé du poste', en: 'Name of the post' },
  change: { fr: 'Modifier la nature ou les postes', en: 'Change the type or the posts' },
  savePosts: { fr: 'Enregistrer', en: 'Save' },
  addSeveral: { fr: 'Ajouter plusieurs membres', en: 'Add several members' },
  addTicked: { fr: 'Ajouter les membres cochés', en: 'Add the ticked members' },
  enterCandidates: { fr: 'Saisir les candidats', en: 'Enter the candidates' },
  postCount: { fr: (posts: number) => ` (${posts} postes)`, en: (posts: number) => ` (${posts} posts)` },
  nextPost: {
    fr: (number: number, posts: number) => `Scrutin pour le poste ${number} sur ${posts}.`,
    en: (number: number, posts: number) => `Ballot for post ${number} of ${posts}.`,
  },
  alreadyElected: {
    fr: (names: string) => `Postes déjà pourvus : ${names}.`,
    en: (names: string) => `Already elected: ${names}.`,
  },
  emptyCount: {
    fr: 'Laissez vide la case d’une personne qui n’est pas candidate à ce poste et n’a pas de voix.',
    en: 'Leave the box empty for anyone who is not standing for this post and has no votes.',
  },
  rounds: { fr: 'Tours de scrutin', en: 'Rounds of voting' },
  declare: { fr: 'Définir comme nomination', en: 'Mark as an appointment' },
  revoke: { fr: 'Ne plus définir comme nomination', en: 'Stop treating as an appointment' },
  ofItem: { fr: (rank: number) => ` (point ${rank})`, en: (rank: number) => ` (item ${rank})` },
  postSaid: { fr: (post: string) => `Poste : ${post}`, en: (post: string) => `Post: ${post}` },
  candidates: { fr: 'Candidats', en: 'Candidates' },
  candidate: { fr: 'Candidat', en: 'Candidate' },
  noCandidate: { fr: 'Aucune candidature pour l’instant.', en: 'No candidates yet.' },
  oneCandidate: {
    fr: 'Une seule candidature : pas de scrutin. La nomination prend effet quand la présidence de séance en donne lecture (L2121-21 CGCT).',
    en: 'There is only one candidate, so no ballot is needed. The appointment takes effect when the chair reads it out (L2121-21 CGCT).',
  },
  oneCandidateEach: {
    fr: 'Une seule candidature par poste : les nominations prennent effet sans scrutin quand la présidence de séance en donne lecture (L2121-21 CGCT).',
    en: 'There is only one candidate for each post, so the appointments take effect without a ballot when the chair reads them out (L2121-21 CGCT).',
  },
  name: { fr: 'Nom du candidat', en: 'Candidate’s name' },
  nameHint: {
    fr: 'Le nom sera lu en séance. Avec « M. » ou « Mme », le résultat est accordé ; sinon, il est écrit sans genre. Pour un membre, vous pouvez laisser vide.',
    en: 'As it will be read out. With “M.” or “Mme”, the French result agrees with it; otherwise it names no gender. For a member, you can leave it blank.',
  },
  seatNumber: {
    fr: 'Membre de l’assemblée, le cas échéant',
    en: 'Member (if the candidate sits in the assembly)',
  },
  seat: { fr: 'Siège', en: 'Seat' },
  born: { fr: 'Date de naissance', en: 'Date of birth' },
  bornOptional: { fr: 'Date de naissance', en: 'Date of birth' },
  bornHint: {
    fr: 'Facultative : elle ne sert qu’à départager les candidats à égalité au troisième tour, et n’est pas publiée.',
    en: 'Optional. Used only to break a tie in the third round, and never published.',
  },
  toKnow: { fr: 'Saisir sa date de naissance', en: 'Enter their date of birth' },
  bornUnknown: { fr: 'non connue', en: 'not known' },
  noteBirth: { fr: 'Enregistrer la date', en: 'Save the date' },
  state: { fr: 'État', en: 'Status' },
  isStanding: { fr: 'Candidature maintenue', en: 'Still a candidate' },
  isWithdrawn: { fr: 'Candidature retirée', en: 'Withdrawn' },
  addTitle: { fr: 'Ajouter un candidat', en: 'Add a candidate' },
  add: { fr: 'Ajouter ce candidat', en: 'Add this candidate' },
  withdraw: { fr: 'Retirer', en: 'Withdraw' },
  restore: { fr: 'Rétablir', en: 'Reinstate' },
  of: { fr: (name: string) => ` : ${name}`, en: (name: string) => `: ${name}` },
  closedToCandidacies: {
    fr: 'Les candidatures ne peuvent être ajoutées ou retirées qu’avant le vote ou entre deux tours.',
    en: 'Candidates can only be added or withdrawn before the vote or between rounds.',
  },
  tieAsks: {
    fr: (names: string) =>
      `Les candidats arrivés en tête au troisième tour sont à égalité : le plus âgé est élu (L2121-21 CGCT). Date de naissance à saisir : ${names}.`,
    en: (names: string) =>
      `The third round is tied, so the oldest candidate is elected (L2121-21 CGCT). Enter the date of birth of: ${names}.`,
  },
  noNomination: {
    fr: 'Aucun point de cette séance n’est une nomination.',
    en: 'This meeting has no appointments.',
  },
  round: {
    fr: (round: number) => `${round === 1 ? '1er' : `${round}e`} tour`,
    en: (round: number) => `Round ${round}`,
  },
  ruleAbsolute: {
    fr: (article: string) =>
      `Majorité absolue des suffrages exprimés ; les votes blancs ne sont pas comptés (${article}).`,
    en: (article: string) => `Absolute majority of the votes cast; blank votes are not counted (${article}).`,
  },
  ruleRelative: {
    fr: (article: string) => `Majorité relative ; à égalité, le plus âgé est élu (${article}).`,
    en: (article: string) =>
      `The candidate with the most votes is elected. In a tie, the oldest candidate is elected (${article}).`,
  },
  beyondThird: {
    fr: 'Aucun texte ne prévoit de tour après le troisième : la règle du troisième tour s’applique (interprétation de Totem).',
    en: 'The law does not provide for more than three rounds, so the third-round rule applies (Totem’s interpretation).',
  },
  lastStanding: {
    fr: 'Il ne reste qu’un candidat, mais un vote est nécessaire : la loi ne dispense de scrutin que s’il n’y avait qu’un candidat dès le départ (interprétation de Totem).',
    en: 'Only one candidate is left, but a vote is still needed: the law waives the ballot only if there was a single candidate from the start (Totem’s interpretation).',
  },
  votes: { fr: 'Voix', en: 'Votes' },
  noCast: { fr: 'aucun suffrage exprimé', en: 'no vote cast' },
  blanks: { fr: 'Blancs', en: 'Blank' },
  nulls: { fr: 'Nuls', en: 'Spoilt' },
  abstentions: { fr: 'Abstentions', en: 'Abstentions' },
  elected: {
    fr: (name: string) => (isFeminine(name) ? 'Élue' : hasCivility(name) ? 'Élu' : 'Élu(e)'),
    en: (_name: string) => 'Elected',
  },
  roundResult: {
    fr: (rank: number, round: number, post: number | null) =>
      `Point ${rank}, ${post === null ? '' : `poste ${post}, `}${round === 1 ? '1er' : `${round}e`} tour`,
    en: (rank: number, round: number, post: number | null) =>
      `Item ${rank}, ${post === null ? '' : `post ${post}, `}round ${round}`,
  },
  proposed: {
    fr: (title: string, proposed: string) => `${title} : ${proposed.toLocaleLowerCase('fr')}`,
    en: (title: string, proposed: string) => `${title}: ${proposed.toLocaleLowerCase('en')}`,
  },
  nobodyAt: {
    fr: (round: number) => `Personne n’est élu au ${round === 1 ? '1er' : `${round}e`} tour.`,
    en: (round: number) => `Nobody was elected in round ${round}.`,
  },
  earlier: { fr: 'Tours précédents', en: 'Earlier rounds' },
  who: { fr: 'Votes par membre (scrutin public)', en: 'Votes by member (roll call)' },
  nobody: { fr: 'Personne', en: 'Nobody' },
  secrecyTitle: { fr: 'Renoncer au scrutin secret', en: 'Waive the secret ballot' },
  secrecyLead: {
    fr: 'Le conseil peut renoncer au scrutin secret à l’unanimité, sauf si un texte l’impose (L2121-21 CGCT). Comptez les voix contre et les abstentions.',
    en: 'The council may decide unanimously not to hold a secret ballot, unless the law requires one (L2121-21 CGCT). Count the votes against and the abstentions.',
  },
  secrecySetting: {
    fr: 'Totem considère qu’il y a unanimité si personne ne vote contre. Les abstentions sont signalées, car aucun texte ne précise leur effet (interprétation de l’article L2121-21).',
    en: 'Totem treats a decision as unanimous if nobody votes against. Abstentions are flagged because the law does not state their effect (interpretation of L2121-21).',
  },
  secrecyNoText: {
    fr: 'J’ai vérifié qu’aucun texte n’impose le scrutin secret pour ce poste',
    en: 'I have checked that no law requires a secret ballot for this post',
  },
  against: { fr: 'Contre', en: 'Against' },
  abstain: { fr: 'Abstentions', en: 'Abstentions' },
  decide: { fr: 'Enregistrer la décision', en: 'Record the decision' },
  secrecySetAside: {
    fr: (voices: number, abstain: number) =>
      `Le conseil a décidé à l’unanimité de ne pas voter au scrutin secret (${voices} voix, aucune contre${abstain > 0 ? `, ${abstain} abstention${abstain > 1 ? 's' : ''}` : ''}).`,
    en: (voices: number, abstain: number) =>
      `The council unanimously decided not to vote in secret (${counted(voices, 'en', 'vote')}, none against${abstain > 0 ? `, ${abstain} abstention${abstain === 1 ? '' : 's'}` : ''}).`,
  },
  secrecyAbstained: {
    fr: 'Attention : des membres se sont abstenus. Aucun texte ne précise si la décision reste unanime (interprétation de Totem).',
    en: 'Warning: some members abstained. The law does not say whether the decision is still unanimous (Totem’s interpretation).',
  },
  secrecyKept: {
    fr: (against: number) =>
      against > 0
        ? `Le vote reste secret : ${against} voix contre, l’unanimité n’est pas atteinte.`
        : 'Le vote reste secret : l’unanimité n’est pas atteinte.',
    en: (against: number) =>
      against > 0
        ? `The vote stays secret because the decision was not unanimous (${against} against).`
        : 'The vote stays secret because the decision was not unanimous.',
  },
  noName: { fr: 'Blanc', en: 'Blank' },
  publicLegend: { fr: 'Votre vote, en votre nom', en: 'Your vote, in your own name' },
  whereBirths: {
    fr: 'Le secrétariat peut saisir les dates de naissance sur la page des nominations.',
    en: 'The secretariat can enter dates of birth on the appointments page.',
  },
  simulateHint: {
    fr: 'Les membres fictifs qui n’ont pas voté votent pour ces candidats. Les autres votent blanc ou s’abstiennent. Cette fonction n’existe pas en séance réelle.',
    en: 'Fictitious members who have not voted will vote for these candidates. The rest cast a blank vote or abstain. This is not available in a real meeting.',
  },
  rolesTitle: {
    fr: 'Une élection ne change pas d’elle-même les fonctions des membres. Il reste à enregistrer :',
    en: 'An election does not change members’ roles by itself. Still to record:',
  },
  endFormerRole: {
    fr: 'Mettez d’abord fin à la présidence actuelle dans « Utilisateurs et rôles ».',
    en: 'First end the current president’s role under “Users and roles”.',
  },
  readDeliberation: { fr: 'Lire la délibération', en: 'Read the resolution' },
} as const;
