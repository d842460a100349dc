import { de } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { LawMark, NoticeType, ProfileRules, SemesterReading } from './profile.rules.ts';

type VideoRule = 'videoSittings' | 'liveBroadcast' | 'recording' | 'semester';

/** What each reading of « semester » is called. */
export const semesterNames: Readonly<Record<SemesterReading, Said>> = {
  half_year: { fr: 'semestre civil', en: 'calendar half-year' },
  rolling: { fr: 'six mois glissants', en: 'rolling six months' },
};

/** The rules of sittings by video as the page of the rules names them. */
export const videoRuleWords: {
  readonly [Name in VideoRule]: {
    readonly title: Said;
    readonly value: (value: ProfileRules[Name]['value']) => Said;
  };
} = {
  videoSittings: {
    title: { fr: 'Siéger en visioconférence', en: 'Meeting by video' },
    value: (value) =>
      value === 'yes' ? { fr: 'permis', en: 'allowed' } : { fr: 'non permis', en: 'not allowed' },
  },
  liveBroadcast: {
    title: { fr: 'Diffusion en direct', en: 'Live broadcast' },
    value: (value) =>
      value === 'by_video'
        ? { fr: 'obligatoire en visioconférence', en: 'required for video meetings' }
        : { fr: 'facultative', en: 'optional' },
  },
  recording: {
    title: { fr: 'Enregistrement', en: 'Recording' },
    value: (value) =>
      value === 'kept' ? { fr: 'conservé', en: 'kept' } : { fr: 'non exigé', en: 'not required' },
  },
  semester: {
    title: { fr: 'Se réunir en un seul lieu', en: 'Meeting in one place' },
    value: (value) =>
      value === 'not_asked'
        ? { fr: 'pas de fréquence minimale', en: 'no minimum frequency' }
        : semesterNames[value],
  },
};

export const videoRuleSection: { readonly title: Said; readonly rules: readonly VideoRule[] } = {
  title: { fr: 'Siéger à distance', en: 'Remote attendance' },
  rules: ['videoSittings', 'liveBroadcast', 'recording', 'semester'],
};

export type RuleName = keyof ProfileRules;
type RuleWords = {
  readonly [Name in RuleName]: {
    readonly title: Said;
    readonly value: (value: ProfileRules[Name]['value']) => Said;
  };
};

const notAdopted = (): Said => ({ fr: 'non adopté', en: 'not adopted' });
const yesNo = (value: 'yes' | 'no'): Said =>
  value === 'yes' ? { fr: 'oui', en: 'yes' } : { fr: 'non', en: 'no' };
const members = (count: number): Said => ({
  fr: `${count} membre${count > 1 ? 's' : ''}`,
  en: `${count} member${count === 1 ? '' : 's'}`,
});
const oneIn = (count: number): Said => ({
  fr: `1 membre présent sur ${count}, arrondi à l’entier supérieur`,
  en: `1 in ${count} members present, rounded up`,
});

const shares: Readonly<Record<ProfileRules['quorum']['value'], Said>> = {
  more_than_half: { fr: 'plus de la moitié', en: 'more than half' },
  half: { fr: 'la moitié', en: 'half' },
  third: { fr: 'un tiers', en: 'a third' },
  quarter: { fr: 'un quart', en: 'a quarter' },
  none: { fr: 'aucun', en: 'none' },
};

/** Each rule of a profile: its name, and its value as people read it. */
export const ruleWords: RuleWords = {
  quorum: { title: { fr: 'Quorum', en: 'Quorum' }, value: (share) => shares[share] },
  secondConvocation: {
    title: { fr: 'Séance convoquée de nouveau', en: 'Reconvened meeting' },
    value: () => ({ fr: 'sans quorum', en: 'no quorum required' }),
  },
  interestedHalf: {
    title: {
      fr: 'Si la moitié des membres sont intéressés à l’affaire',
      en: 'If half of the members have a conflict of interest',
    },
    value: (value) =>
      value === 'quorum'
        ? { fr: 'le quorum reste exigé', en: 'the quorum is still required' }
        : { fr: 'sans quorum', en: 'no quorum required' },
  },
  proxiesPerHolder: {
    title: { fr: 'Nombre de pouvoirs par membre', en: 'Proxies per member' },
    value: (count) => ({ fr: `${count}`, en: `${count}` }),
  },
  proxySittings: {
    title: { fr: 'Durée d’un pouvoir', en: 'Proxy duration' },
    value: (count) => ({
      fr: `${count} séances de suite`,
      en: `${count} meetings in a row`,
    }),
  },
  substitutes: {
    title: { fr: 'Suppléants', en: 'Substitutes' },
    value: (value) =>
      value === 'single_seats'
        ? { fr: 'pour les communes à un seul siège', en: 'for communes with one seat' }
        : { fr: 'aucun', en: 'none' },
  },
  substituteQuorum: {
    title: { fr: 'Rôle du suppléant en séance', en: 'Substitute’s role at a meeting' },
    value: (value) =>
      value === 'counts'
        ? { fr: 'compte pour le quorum et vote', en: 'votes and counts towards the quorum' }
        : { fr: 'sans objet', en: 'not applicable' },
  },
  closedSessionMembers: {
    title: { fr: 'Demander le huis clos', en: 'Requesting a closed session' },
    value: members,
  },
  publicShare: {
    title: { fr: 'Demander le scrutin public', en: 'Requesting a roll-call vote' },
    value: oneIn,
  },
  secretShare: {
    title: { fr: 'Demander le scrutin secret', en: 'Requesting a secret ballot' },
    value: oneIn,
  },
  nominationSecret: {
    title: { fr: 'Nomination au scrutin secret', en: 'Appointment by secret ballot' },
    value: yesNo,
  },
  majority: {
    title: { fr: 'Majorité', en: 'Majority' },
    value: (of) =>
      of === 'all'
        ? { fr: 'des suffrages exprimés', en: 'of the votes cast' }
        : { fr: 'de l’ensemble des membres et de chaque collège', en: 'overall and in each member category' },
  },
  castingVote: { title: { fr: 'Voix prépondérante', en: 'Casting vote' }, value: yesNo },
  secretTie: { title: { fr: 'Égalité au scrutin secret', en: 'Tie in a secret ballot' }, value: notAdopted },
  accountsTie: {
    title: { fr: 'Égalité des voix sur les comptes', en: 'Tied vote on the accounts' },
    value: (value) =>
      value === 'adopted'
        ? { fr: 'adoptés', en: 'adopted' }
        : { fr: 'comme tout autre vote', en: 'like any other vote' },
  },
  silentChairTie: {
    title: { fr: 'Égalité quand le président n’a pas voté', en: 'Tie when the chair did not vote' },
    value: notAdopted,
  },
  noVoteCast: { title: { fr: 'Aucun suffrage exprimé', en: 'No vote cast' }, value: notAdopted },
  fragileMargin: { title: { fr: 'Alerte de quorum', en: 'Quorum warning' }, value: members },
  blanksInScdl: {
    title: {
      fr: 'Votes blancs et nuls dans les données ouvertes',
      en: 'Blank and spoilt ballots in open data',
    },
    value: (value) =>
      value === 'left_out'
        ? {
            fr: 'non comptés parmi les votants (colonne VOTE_REEL)',
            en: 'not counted as voters (VOTE_REEL column)',
          }
        : { fr: 'rien n’est publié', en: 'nothing is published' },
  },
  legalityControl: {
    title: { fr: 'Contrôle de légalité', en: 'Legality review' },
    value: (value) =>
      value === 'prefect'
        ? { fr: 'transmission au préfet', en: 'sent to the préfet' }
        : { fr: 'aucun', en: 'none' },
  },
  ...videoRuleWords,
};

export const noticeTitles: Readonly<Record<NoticeType, Said>> = {
  first: { fr: 'Première convocation', en: 'First meeting notice' },
  urgent: { fr: 'Convocation d’urgence', en: 'Urgent meeting notice' },
  second: { fr: 'Seconde convocation', en: 'Second meeting notice' },
};

/** The rules as the page groups them; each is in one section, a test says so. */
export const ruleSections: readonly { readonly title: Said; readonly rules: readonly RuleName[] }[] = [
  {
    title: { fr: 'Se réunir', en: 'Holding a meeting' },
    rules: [
      'quorum',
      'secondConvocation',
      'interestedHalf',
      'fragileMargin',
      'proxiesPerHolder',
      'proxySittings',
      'substitutes',
      'substituteQuorum',
      'closedSessionMembers',
    ],
  },
  {
    title: { fr: 'Mettre aux voix', en: 'Calling a vote' },
    rules: ['publicShare', 'secretShare', 'nominationSecret'],
  },
  {
    title: { fr: 'Décider', en: 'Taking decisions' },
    rules: ['majority', 'castingVote', 'silentChairTie', 'secretTie', 'accountsTie', 'noVoteCast'],
  },
  { title: { fr: 'Publier', en: 'Publishing' }, rules: ['legalityControl', 'blanksInScdl'] },
  videoRuleSection,
];

export const markWords: Readonly<Record<LawMark, Said>> = {
  L: { fr: 'vérifié dans le texte de loi', en: 'checked in the legal text' },
  S: { fr: 'source secondaire', en: 'secondary source' },
  D: { fr: 'saisi d’après les statuts', en: 'entered from the articles of association' },
  I: { fr: 'déduit, à confirmer', en: 'inferred, to be confirmed' },
};

/** What the page of the rules and the form that chooses them say. */
export const profileWords = {
  title: { fr: 'Règles appliquées', en: 'Rules applied' },
  lead: {
    fr: (assembly: string) =>
      `Les règles que Totem applique aux séances ${de(assembly)}, avec leur valeur, leur article et leur source.`,
    en: (assembly: string) =>
      `The rules Totem applies to meetings of ${assembly}, each with its value, legal reference and source.`,
  },
  description: {
    fr: 'Quorum, convocation, pouvoirs, scrutins, majorité : chaque règle avec son article.',
    en: 'Quorum, meeting notice, proxies, ballots, majority: each rule with its article.',
  },
  cardHint: {
    fr: 'Quorum, convocation, pouvoirs, scrutins, majorité : les règles appliquées, leurs articles et celles qui restent à confirmer.',
    en: 'Quorum, notice, proxies, ballots and majority: the rules applied, their legal references and those still to be confirmed.',
  },
  regime: { fr: 'Régime', en: 'Legal framework' },
  noAssembly: {
    fr: 'Aucune assemblée n’est enregistrée : voici le droit commun des métropoles et communautés.',
    en: 'No assembly has been set up. These are the general rules for métropoles and other intermunicipal bodies.',
  },
  theCommonLaw: { fr: 'une métropole ou une communauté', en: 'a métropole or other intermunicipal body' },
  inferred: {
    fr: (count: number) =>
      count > 1
        ? `${count} de ces règles sont des interprétations : les textes consultés ne les précisent pas. Elles sont signalées, avec leur justification.`
        : `${count} de ces règles est une interprétation : les textes consultés ne la précisent pas. Elle est signalée, avec sa justification.`,
    en: (count: number) =>
      `${count} of these rules ${count === 1 ? 'is an interpretation' : 'are interpretations'}: the laws we consulted do not cover ${count === 1 ? 'it' : 'them'}. ${count === 1 ? 'It is' : 'They are'} marked and explained.`,
  },
  convene: { fr: 'Convoquer', en: 'Calling a meeting' },
  recall: { fr: 'Rappel que le quorum n’est plus exigé', en: 'Reminder that no quorum is required' },
  must: { fr: 'obligatoire', en: 'mandatory' },
  notAsked: { fr: 'non exigé', en: 'not required' },
  clearDays: {
    fr: (days: number) => (days === 0 ? 'la veille' : `${days} jour${days > 1 ? 's francs' : ' franc'}`),
    en: (days: number) => (days === 0 ? 'the day before' : `${days} clear day${days === 1 ? '' : 's'}`),
  },
  noArticle: { fr: 'aucun texte', en: 'no legal reference' },
  why: { fr: 'Pourquoi', en: 'Why' },
  check: {
    fr: 'La commande « totem council check » applique toujours le droit commun des EPCI : chacun peut l’utiliser pour vérifier les calculs.',
    en: 'The command “totem council check” always applies the general rules for an EPCI. Anyone can use it to check the calculations.',
  },
  statutes: {
    fr: 'Association : règles fixées par les statuts',
    en: 'Association: rules from the articles of association',
  },
  statutesHint: {
    fr: 'Pour une association seulement. Si vous ne renseignez pas une règle, Totem applique une règle par défaut, signalée sur la page des règles. Créez ensuite un groupe pour chaque collège.',
    en: 'For associations only. If you leave a rule blank, Totem applies a default and marks it on the rules page. Then create a group for each category of members (collège).',
  },
  undeclared: { fr: 'Non renseigné', en: 'Not provided' },
  statutesArticle: { fr: 'Articles des statuts', en: 'Relevant articles of association' },
  statutesArticleHint: {
    fr: 'Par exemple : articles 9 et 11 des statuts. Ils sont cités à côté de chaque décision.',
    en: 'For example: articles 9 and 11. They are cited beside each decision.',
  },
} as const;
