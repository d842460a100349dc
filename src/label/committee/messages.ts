import type { Said } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Hearing } from '../model/advice.rules.ts';

/** What the office reads when it prepares the committee's sitting. */
export const committeeWords = {
  title: { fr: 'Séance du comité', en: 'Sitting of the committee' },
  lead: {
    fr: 'Les dossiers de la session, dans l’ordre où le comité les entend ; qui se retire, quand, et si le quorum peut être atteint.',
    en: 'The dossiers of the session, in the order in which the committee hears them; who leaves, when, and whether the quorum can be reached.',
  },
  rehearsal: {
    fr: 'Répétition : les personnes qui siègent sont fictives et numérotées.',
    en: 'Rehearsal: those who sit are fictitious and numbered.',
  },
  noJury: { fr: 'Aucun comité sur cette instance', en: 'No committee on this instance' },
  noJuryHint: {
    fr: 'Un administrateur ajoute d’abord l’organisation dont les experts sont membres, de la sorte « jury ».',
    en: 'An administrator first adds the organisation that the experts belong to, of the kind "jury".',
  },
  // The committee.
  otherCommittee: { fr: 'Choisir un autre comité :', en: 'Choose another committee:' },
  chairKeptOut: {
    fr: (title: string) =>
      `La présidence est écartée de « ${title} » : désignez un autre expert avant que le point soit appelé.`,
    en: (title: string) =>
      `The chair is kept out of "${title}": name another expert before the item is called.`,
  },
  committee: { fr: 'Le comité', en: 'The committee' },
  group: { fr: 'Experts', en: 'Experts' },
  notYet: {
    fr: 'Ce comité n’a pas encore siégé ici. Ces experts en seront les membres ; ses séances ne sont pas publiques.',
    en: 'This committee has not sat here yet. These experts will be its members; its sittings are not public.',
  },
  accepted: {
    fr: (n: number) => (n === 1 ? '1 expert a accepté' : `${n} experts ont accepté`),
    en: (n: number) => (n === 1 ? '1 expert accepted' : `${n} experts accepted`),
  },
  // Nobody was invited to the session: nobody accepted anything.
  everybody: {
    fr: (n: number) => `personne n’est invité à cette session, les experts du comité sont proposés (${n})`,
    en: (n: number) => `nobody is invited to this session, the experts of the committee are proposed (${n})`,
  },
  president: { fr: 'Présidence', en: 'Chair' },
  presidentHint: {
    fr: 'Un expert qu’aucun dossier de la session n’écarte : il tient la séance et proclame chaque résultat.',
    en: 'An expert whom no dossier of the session keeps out: they conduct the sitting and proclaim each result.',
  },
  seats: { fr: 'Nombre de sièges', en: 'Number of seats' },
  quorum: { fr: 'Quorum', en: 'Quorum' },
  castingVote: { fr: 'À égalité des voix', en: 'At a tie' },
  article: { fr: 'Articles qui le disent', en: 'Articles that say so' },
  articleHint: {
    fr: 'Du règlement du comité : « articles 4 et 6 ». Ils sont cités à côté de ce qu’ils décident.',
    en: 'Of the committee’s own rules: "articles 4 and 6". They are cited beside what they decide.',
  },
  source: { fr: 'Règlement du comité', en: 'Rules of the committee' },
  sourceUrl: { fr: 'Adresse de ce règlement', en: 'Address of these rules' },
  constitute: { fr: 'Constituer le comité', en: 'Constitute the committee' },
  members: { fr: 'Membres', en: 'Members' },
  membersUnit: { fr: 'en exercice', en: 'in office' },
  quorumUnit: { fr: 'présents au moins, à chaque dossier', en: 'present at least, for each dossier' },
  noPresident: { fr: 'personne', en: 'nobody' },
  change: {
    fr: 'Changer la présidence, installer les nouveaux experts',
    en: 'Change the chair, seat new experts',
  },
  newcomers: {
    fr: (n: number) =>
      n === 1 ? '1 expert n’a pas encore de siège.' : `${n} experts n’ont pas encore de siège.`,
    en: (n: number) => (n === 1 ? '1 expert has no seat yet.' : `${n} experts have no seat yet.`),
  },
  keep: { fr: 'Mettre à jour le comité', en: 'Update the committee' },
  // The sitting.
  sitting: { fr: 'La séance', en: 'The sitting' },
  preparing: {
    fr: 'En préparation : il reste à convoquer les membres.',
    en: 'Being prepared: the members remain to be convened.',
  },
  asSecretariat: {
    fr: 'La convocation, les présences, les votes et le procès-verbal se tiennent au secrétariat du comité, sous son propre mandat.',
    en: 'Convening, presence, votes and minutes are kept by the committee’s secretariat, under a mandate of its own.',
  },
  toConvocation: { fr: 'Préparer et convoquer', en: 'Prepare and convene' },
  toSecretariat: { fr: 'Tenir la séance', en: 'Keep the sitting' },
  toMinutes: { fr: 'Lire le procès-verbal', en: 'Read the minutes' },
  minutesHold: {
    fr: 'Le procès-verbal dit l’ordre du jour, les arrivées, les départs et les déports avec leurs heures.',
    en: 'The minutes tell the agenda, the arrivals, the departures and who was kept out, with their times.',
  },
  otherSecretariat: {
    fr: 'Vous n’en tenez pas le secrétariat : un administrateur peut vous en donner le mandat.',
    en: 'You do not keep its secretariat: an administrator can give you that mandate.',
  },
  unnoted: {
    fr: (n: number) =>
      n === 1
        ? 'Un conflit d’intérêts connu n’est pas encore noté à la séance'
        : `${n} conflits d’intérêts connus ne sont pas encore notés à la séance`,
    en: (n: number) =>
      n === 1
        ? 'A known conflict of interest is not noted at the sitting yet'
        : `${n} known conflicts of interest are not noted at the sitting yet`,
  },
  noteThem: { fr: 'Écarter ces membres', en: 'Keep these members out' },
  keptOutOf: {
    fr: (name: string, title: string) => `${name}, pour « ${title} »`,
    en: (name: string, title: string) => `${name}, for "${title}"`,
  },
  // The order.
  order: { fr: 'L’ordre proposé', en: 'The order proposed' },
  otherOrder: {
    fr: 'L’ordre du jour en préparation en suit un autre : le récrire le remplace.',
    en: 'The agenda being prepared follows another one: writing it again replaces it.',
  },
  orderNone: { fr: 'Aucun dossier à inscrire', en: 'No dossier to put on a sitting' },
  orderNoneHint: {
    fr: 'Un dossier s’inscrit quand la Mission l’a proposé au comité, ou quand une séance l’a reporté.',
    en: 'A dossier is put on a sitting once the Mission proposed it to the committee, or when a sitting postponed it.',
  },
  why: {
    fr: (changes: number, alphabetical: number) =>
      alphabetical === changes
        ? `${moves(changes)} entre deux dossiers, comme dans l’ordre alphabétique.`
        : `${moves(changes)} entre deux dossiers, au lieu de ${alphabetical} dans l’ordre alphabétique.`,
    en: (changes: number, alphabetical: number) =>
      alphabetical === changes
        ? `${movesEn(changes)} between dossiers, as in alphabetical order.`
        : `${movesEn(changes)} between dossiers, instead of ${alphabetical} in alphabetical order.`,
  },
  exact: { fr: 'Aucun ordre n’en a moins.', en: 'No order has fewer.' },
  searched: {
    fr: 'Au-delà de dix dossiers, les ordres sont trop nombreux pour tous les essayer : celui-ci est le meilleur trouvé.',
    en: 'Beyond ten dossiers there are too many orders to try them all: this is the best found.',
  },
  nobodyOut: { fr: 'Personne ne se retire.', en: 'Nobody leaves.' },
  out: { fr: 'Se retirent', en: 'Kept out' },
  leaving: {
    fr: (names: string) => `Sortent avant : ${names}`,
    en: (names: string) => `Leave before: ${names}`,
  },
  returning: { fr: (names: string) => `Reviennent : ${names}`, en: (names: string) => `Come back: ${names}` },
  takePart: { fr: 'Peuvent siéger', en: 'May take part' },
  ofRequired: {
    fr: (n: number, required: number) => `${n}, pour un quorum de ${required}`,
    en: (n: number, required: number) => `${n}, for a quorum of ${required}`,
  },
  pins: { fr: 'Imposer des positions', en: 'Impose positions' },
  pinsHint: {
    fr: 'De 1 au nombre de dossiers ; une case vide laisse le programme choisir.',
    en: 'From 1 to the number of dossiers; an empty box lets the program choose.',
  },
  whenWhere: { fr: 'Quand et où', en: 'When and where' },
  reorder: { fr: 'Recalculer l’ordre', en: 'Work the order out again' },
  day: { fr: 'Jour de la séance', en: 'Day of the sitting' },
  hour: { fr: 'Heure', en: 'Time' },
  hourHint: { fr: 'Par exemple 14:30.', en: 'For example 14:30.' },
  venue: { fr: 'Où l’on siège', en: 'Where members sit' },
  hall: { fr: 'dans une salle', en: 'in a room' },
  video: { fr: 'par visioconférence', en: 'by video' },
  place: { fr: 'Lieu, ou comment rejoindre', en: 'Place, or how to join' },
  put: { fr: 'Inscrire à la séance', en: 'Put on the sitting' },
  putAgain: { fr: 'Récrire l’ordre du jour', en: 'Write the agenda again' },
  // The dossiers.
  dossiers: { fr: 'Les dossiers de la session', en: 'The dossiers of the session' },
  dossiersNone: { fr: 'La session n’a pas encore de dossier.', en: 'The session has no dossier yet.' },
  dossier: { fr: 'Dossier', en: 'Dossier' },
  standing: { fr: 'Où il en est', en: 'Where it stands' },
  hearing: { fr: 'Devant le comité', en: 'Before the committee' },
  advice: { fr: 'Avis', en: 'Advice' },
  writeAdvice: { fr: 'Écrire l’avis', en: 'Write the advice' },
  noAdvice: { fr: 'pas encore', en: 'not yet' },
  readAdvice: { fr: 'Lire l’avis', en: 'Read the advice' },
  on: { fr: (title: string) => ` sur ${title}`, en: (title: string) => ` on ${title}` },
} as const;

export const committeeRefusals = {
  NO_EXPERT: {
    fr: 'Aucun expert n’a encore accepté : le comité n’a personne à faire siéger.',
    en: 'No expert accepted yet: the committee has nobody to seat.',
  },
  OFFICER_IN_TEAM: {
    fr: 'Conflit d’intérêts : une personne de l’équipe de cette candidature tient le secrétariat ou la présidence du comité. Confiez d’abord ce mandat à quelqu’un d’autre.',
    en: 'Conflict of interest: a member of this candidature’s team is the committee’s secretary or president. Give that mandate to somebody else first.',
  },
  PRESIDENT_REQUIRED: { fr: 'Dites quel expert préside.', en: 'Say which expert presides.' },
  SEATS_INVALID: {
    fr: 'Donnez un nombre de sièges, de 1 à 500.',
    en: 'Give a number of seats, from 1 to 500.',
  },
  SEATS_TOO_FEW: {
    fr: 'Il y a plus d’experts que de sièges.',
    en: 'There are more experts than seats.',
  },
  STATUTES_ARTICLE_REQUIRED: {
    fr: 'Citez les articles du règlement qui fixent le quorum et la majorité.',
    en: 'Cite the articles of the rules that set the quorum and the majority.',
  },
  SOURCE_TITLE_REQUIRED: { fr: 'Nommez le règlement du comité.', en: 'Name the committee’s rules.' },
  URL_INVALID: {
    fr: 'L’adresse du règlement commence par https://.',
    en: 'The address of the rules begins with https://.',
  },
  COMMITTEE_EXISTS: { fr: 'Ce comité est déjà constitué.', en: 'This committee is constituted already.' },
  NO_COMMITTEE: { fr: 'Constituez d’abord le comité.', en: 'Constitute the committee first.' },
  NOTHING_TO_PLACE: {
    fr: 'Aucun dossier n’attend d’être inscrit à une séance.',
    en: 'No dossier is waiting for a sitting.',
  },
  PIN_INVALID: {
    fr: 'Cette position n’existe pas, ou un autre dossier l’a déjà.',
    en: 'This position does not exist, or another dossier has it already.',
  },
  QUORUM_OUT_OF_REACH: {
    fr: 'Trop de membres se retirent : le quorum ne peut pas être atteint. Installez d’autres experts, ou retirez ce dossier de la session.',
    en: 'Too many members are kept out: the quorum cannot be reached. Seat other experts, or take this dossier off the session.',
  },
  CHAIR_KEPT_OUT: {
    fr: 'La présidence se retirerait pour ce dossier : un autre expert doit présider.',
    en: 'The chair would be kept out of this dossier: another expert must preside.',
  },
  DAY_REQUIRED: { fr: 'Donnez le jour de la séance.', en: 'Give the day of the sitting.' },
  DAY_INVALID: { fr: 'Ce jour n’existe pas à cette heure.', en: 'This day does not exist at that time.' },
  DAY_PAST: { fr: 'Ce jour est passé.', en: 'This day has passed.' },
  HOUR_INVALID: { fr: 'Écrivez l’heure ainsi : 14:30.', en: 'Write the time like this: 14:30.' },
  VENUE_REQUIRED: { fr: 'Dites où l’on siège.', en: 'Say where members sit.' },
  PLACE_REQUIRED: { fr: 'Donnez le lieu de la séance.', en: 'Give the place of the sitting.' },
  TOO_LONG: { fr: 'C’est trop long pour ce champ.', en: 'This is too long for this field.' },
  AGENDA_FROZEN: {
    fr: 'La convocation est partie entre-temps : l’ordre du jour ne change plus.',
    en: 'The convocation left meanwhile: the agenda does not change any more.',
  },
  MOVED_MEANWHILE: {
    fr: 'Ce dossier a changé d’état entre-temps.',
    en: 'This dossier changed state meanwhile.',
  },
} as const;

function moves(n: number): string {
  return n === 0
    ? 'Aucun membre ne sort ni ne revient'
    : n === 1
      ? '1 mouvement de membre'
      : `${n} mouvements de membres`;
}

function movesEn(n: number): string {
  return n === 0 ? 'No member leaves or comes back' : n === 1 ? '1 member moves' : `${n} moves of members`;
}

/** What the office writes on the committee's agenda, and in the history of the candidature, which everybody reads. */
export const agendaWords = {
  question: {
    fr: (title: string) => `Le comité est-il favorable à la labellisation de « ${title} » ?`,
    en: (title: string) => `Is the committee in favour of labelling "${title}"?`,
  },
  note: {
    fr: 'Le dossier déposé et les opinions des experts se lisent dans votre espace d’expertise. Cette note part à tous les membres : elle n’en dit rien.',
    en: 'The file and the opinions of the experts are read in your space of expertise. This note goes to every member: it says nothing of them.',
  },
  basis: {
    fr: (day: string) => `À l’ordre du jour du comité d’experts le ${formatPartialDate(day, 'fr')}.`,
    en: (day: string) => `On the agenda of the committee of experts on ${formatPartialDate(day, 'en')}.`,
  },
  heardOn: {
    fr: (day: string) => `Devant le comité d’experts le ${day}.`,
    en: (day: string) => `Before the committee of experts on ${day}.`,
  },
  adviceBasis: {
    fr: 'Le comité a rendu son avis à l’autorité qui décide. Il est notifié avec la décision.',
    en: 'The committee gave its advice to the authority that decides. It is notified with the decision.',
  } satisfies Said,
} as const;

const hearingNames: Readonly<Record<Hearing['kind'], Said>> = {
  not_on_agenda: { fr: 'sur aucune séance', en: 'on no sitting' },
  to_come: { fr: 'à l’ordre du jour', en: 'on the agenda' },
  withdrawn: { fr: 'retiré de l’ordre du jour', en: 'taken off the agenda' },
  postponed: { fr: 'reporté', en: 'postponed' },
  no_quorum: { fr: 'reporté, quorum non atteint', en: 'postponed, quorum not reached' },
  voted: { fr: 'voté', en: 'voted' },
  consensus: { fr: 'par consensus', en: 'by consensus' },
};

/** What became of a dossier before the committee, in a few words; a missing quorum with its count. */
export function hearingSaid(hearing: Hearing): Said {
  const name = hearingNames[hearing.kind];
  if (hearing.kind !== 'no_quorum') return name;
  const { present, required } = hearing.quorum;
  return {
    fr: `${name.fr} (${present} membre${present > 1 ? 's' : ''} pour ${required} exigés)`,
    en: `${name.en} (${present} member${present === 1 ? '' : 's'} for ${required} required)`,
  };
}

export const hearingTones: Readonly<Record<Hearing['kind'], 'todo' | 'info' | 'warning' | 'success'>> = {
  not_on_agenda: 'todo',
  to_come: 'info',
  withdrawn: 'warning',
  postponed: 'warning',
  no_quorum: 'warning',
  voted: 'success',
  consensus: 'success',
};
