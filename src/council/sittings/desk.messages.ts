import { counted } from '#kit/base/grammar.ts';

/** What the desks say: the chair's, the secretariat's, the member's. */
export const deskWords = {
  chairTitle: { fr: 'Bureau du président', en: 'Chair’s desk' },
  chairLead: {
    fr: 'Ouvrez les points, donnez la parole et proclamez les résultats. Totem compte les voix.',
    en: 'Open items, call speakers and announce results. Totem counts the votes.',
  },
  secretariatTitle: { fr: 'Secrétariat de séance', en: 'Clerk’s desk' },
  sittingPanel: { fr: 'Séance', en: 'Meeting' },
  votePanel: { fr: 'Scrutin', en: 'Ballot' },
  noItem: {
    fr: 'Aucun point n’est en discussion. Ouvrez-en un dans l’ordre du jour.',
    en: 'No item is under discussion. Open one in the agenda.',
  },
  fragile: {
    fr: (spare: number) =>
      spare === 0
        ? 'Attention : le quorum est tout juste atteint. Si un membre part, vous ne pourrez plus ouvrir de point.'
        : `Attention : il n’y a que ${spare} membre${spare > 1 ? 's' : ''} de plus que le quorum. Ouvrez le point avant un départ, ou suspendez la séance.`,
    en: (spare: number) =>
      spare === 0
        ? 'Warning: the quorum is only just met. If one member leaves, you cannot open another item.'
        : `Warning: there ${spare === 1 ? 'is' : 'are'} only ${spare} more member${spare === 1 ? '' : 's'} present than the quorum requires. Open the item before anyone leaves, or suspend the meeting.`,
  },
  missing: {
    fr: (missing: number) =>
      `Il manque ${missing} membre${missing > 1 ? 's' : ''} pour le quorum : aucun point ne peut être ouvert (L2121-17 CGCT).`,
    en: (missing: number) =>
      `${missing} more member${missing === 1 ? ' is' : 's are'} needed for the quorum: no item can be opened (L2121-17 CGCT).`,
  },
  open: { fr: (rank: number) => `Ouvrir le point ${rank}`, en: (rank: number) => `Open item ${rank}` },
  find_lack: {
    fr: (rank: number) => `Constater le défaut de quorum au point ${rank}`,
    en: (rank: number) => `Record the lack of quorum on item ${rank}`,
  },
  reopen: { fr: (rank: number) => `Rouvrir le point ${rank}`, en: (rank: number) => `Reopen item ${rank}` },
  call_vote: {
    fr: (rank: number) => `Mettre aux voix le point ${rank}`,
    en: (rank: number) => `Put item ${rank} to the vote`,
  },
  annul_vote: {
    fr: (rank: number) => `Annuler le scrutin du point ${rank}`,
    en: (rank: number) => `Cancel the ballot on item ${rank}`,
  },
  close_vote: {
    fr: (rank: number) => `Clore le scrutin du point ${rank}`,
    en: (rank: number) => `Close the ballot on item ${rank}`,
  },
  proclaim: {
    fr: (rank: number) => `Proclamer le résultat du point ${rank}`,
    en: (rank: number) => `Announce the result of item ${rank}`,
  },
  proclaim_round: {
    fr: (rank: number) => `Proclamer le résultat du tour (point ${rank})`,
    en: (rank: number) => `Announce the round result for item ${rank}`,
  },
  appoint: {
    fr: (rank: number) => `Donner lecture de la nomination du point ${rank}`,
    en: (rank: number) => `Read out the appointment for item ${rank}`,
  },
  leave_vacant: {
    fr: (rank: number) => `Reporter les postes restants du point ${rank}`,
    en: (rank: number) => `Postpone the remaining posts of item ${rank}`,
  },
  endWithoutVote: {
    fr: (rank: number) => `Clore le point ${rank} sans vote`,
    en: (rank: number) => `Close item ${rank} without a vote`,
  },
  take_note: {
    fr: (rank: number) => `Prendre acte du point ${rank}`,
    en: (rank: number) => `Take note of item ${rank}`,
  },
  withdraw: {
    fr: (rank: number) => `Retirer le point ${rank}`,
    en: (rank: number) => `Withdraw item ${rank}`,
  },
  postpone: {
    fr: (rank: number) => `Reporter le point ${rank}`,
    en: (rank: number) => `Postpone item ${rank}`,
  },
  proposed: { fr: 'Résultat proposé', en: 'Proposed result' },
  proposedNote: {
    fr: 'Ce résultat est calculé automatiquement. Il ne prend effet qu’une fois proclamé par le président.',
    en: 'This result is calculated automatically. It takes effect only when the chair announces it.',
  },
  start: { fr: 'Donner la parole', en: 'Give the floor' },
  pause: { fr: 'Mettre en pause', en: 'Pause' },
  resume: { fr: 'Reprendre', en: 'Resume' },
  end: { fr: 'Terminer', en: 'End' },
  to: { fr: (speaker: string) => ` : ${speaker}`, en: (speaker: string) => `: ${speaker}` },
  addSpeaker: { fr: 'Inscrire un orateur', en: 'Add a speaker' },
  speaker: { fr: 'Nom de l’orateur', en: 'Speaker’s name' },
  memberList: { fr: 'Liste des membres', en: 'List of members' },
  itemActions: {
    fr: (rank: number): string => `Actions sur le point ${rank}`,
    en: (rank: number): string => `Actions on item ${rank}`,
  },
  searchName: { fr: 'Rechercher un nom', en: 'Search for a name' },
  choose: { fr: 'Choisissez…', en: 'Choose…' },
  minutes: { fr: 'Durée en minutes', en: 'Time in minutes' },
  optional: { fr: '(facultatif)', en: '(optional)' },
  presents: {
    fr: 'Présente le rapport, hors du temps de son groupe',
    en: 'Presents the report, outside their group’s time',
  },
  ofOrder: {
    fr: 'Rappel au règlement (non décompté du temps des groupes)',
    en: 'Point of order (not counted in group time)',
  },
  add: { fr: 'Inscrire', en: 'Add' },
  missingBallots: {
    fr: (count: number) =>
      `${count} membre${count > 1 ? 's' : ''} n’${count > 1 ? 'ont' : 'a'} pas encore voté. À la clôture, les membres présents qui n’ont pas voté sont comptés comme ne prenant pas part au vote.`,
    en: (count: number) =>
      `${count} member${count === 1 ? ' has' : 's have'} not voted yet. When voting closes, members present who have not voted are counted as not taking part.`,
  },
  simulateTitle: {
    fr: 'Essai : simuler les autres votes',
    en: 'Test: simulate the other votes',
  },
  simulateHint: {
    fr: 'Un vote simulé est enregistré pour chaque siège fictif présent qui n’a pas voté. Cette fonction n’existe pas en séance réelle.',
    en: 'A simulated vote is recorded for each fictitious member who is present and has not voted. This is not available in a real meeting.',
  },
  howManyAgainst: { fr: 'Contre', en: 'Against' },
  howManyAbstain: { fr: 'Abstentions', en: 'Abstentions' },
  simulate: { fr: 'Simuler les bulletins restants', en: 'Simulate the remaining ballots' },
  presence: { fr: 'Présences', en: 'Attendance' },
  bulkTitle: { fr: 'Essai : simuler les arrivées', en: 'Test: simulate arrivals' },
  bulkHint: { fr: 'Pour vous entraîner sans les autres membres.', en: 'Use this to practise on your own.' },
  tickedArrive: { fr: 'Noter l’arrivée des membres cochés', en: 'Mark ticked members present' },
  othersArrive: {
    fr: 'Noter l’arrivée de tous les membres, sauf ceux cochés',
    en: 'Mark all present except those ticked',
  },
  tickedLeave: { fr: 'Noter le départ des membres cochés', en: 'Mark ticked members as having left' },
  tickedExcused: { fr: 'Excuser les membres cochés', en: 'Record apologies for ticked members' },
  tickedUnexcused: { fr: 'Ne plus excuser les membres cochés', en: 'Remove apologies for ticked members' },
  excused: { fr: 'Absence excusée', en: 'Apologies' },
  amendmentsFirst: {
    fr: 'Ce point a des amendements. Ils sont votés avant le texte, une fois le point ouvert.',
    en: 'This item has amendments. They are voted on before the text, once the item is open.',
  },
  toAmendments: {
    fr: (rank: number) => `Passer aux amendements du point ${rank}`,
    en: (rank: number) => `Go on to the amendments to item ${rank}`,
  },
  byGroup: { fr: 'Noter la présence d’un groupe entier', en: 'Record attendance for a whole group' },
  proxyTo: { fr: (name: string) => `Pouvoir : ${name}`, en: (name: string) => `Proxy: ${name}` },
  everybodyArrives: { fr: 'Noter l’arrivée de tous les membres', en: 'Mark everyone present' },
  everybodyLeaves: { fr: 'Noter le départ de tous les membres', en: 'Mark everyone as having left' },
  firstSeat: { fr: 'Du siège', en: 'From seat' },
  lastSeat: { fr: 'au siège', en: 'to seat' },
  rangeArrives: { fr: 'Noter l’arrivée de ces membres', en: 'Mark these members present' },
  rangeLeaves: { fr: 'Noter le départ de ces membres', en: 'Mark these members as having left' },
  groupArrives: {
    fr: (name: string) => `Noter l’arrivée du ${groupCalled(name)}`,
    en: (name: string) => `Mark ${name} present`,
  },
  groupLeaves: {
    fr: (name: string) => `Noter le départ du ${groupCalled(name)}`,
    en: (name: string) => `Mark ${name} as having left`,
  },
  allGroups: { fr: 'Tous les groupes', en: 'All groups' },
  filter: { fr: 'Filtrer par groupe', en: 'Filter by group' },
  member: { fr: 'Membre', en: 'Member' },
  state: { fr: 'État', en: 'Status' },
  note: { fr: 'Noter', en: 'Record' },
  present: { fr: 'Présent', en: 'Present' },
  absent: { fr: 'Absent', en: 'Absent' },
  gone: { fr: 'Parti', en: 'Left' },
  arrival: { fr: 'Arrivée', en: 'Arrival' },
  departure: { fr: 'Départ', en: 'Departure' },
  ofSeat: {
    fr: (number: number) => ` du siège ${number}`,
    en: (number: number) => ` of the member in seat ${number}`,
  },
  seatsCaption: {
    fr: (present: number, seats: number) =>
      `${counted(present, 'fr', 'présent')} sur ${counted(seats, 'fr', 'siège')}`,
    en: (present: number, seats: number) => `${present} of ${counted(seats, 'en', 'member')} present`,
  },
  recountNote: {
    fr: 'Résultat provisoire. Avant que le point soit proclamé adopté, les voix sont recomptées sur l’ensemble des membres nommés. Chaque bulletin manquant compte comme un vote contre.',
    en: 'Provisional result. Before the item is declared adopted, the result is recalculated based on all appointed members. Each missing vote counts as a vote against.',
  },
  newRehearsal: { fr: 'Lancer une nouvelle séance d’essai', en: 'Start a new test meeting' },
  newRehearsalHint: {
    fr: 'Crée une séance avec le même ordre du jour, sans aucune présence enregistrée.',
    en: 'Creates a meeting with the same agenda and no attendance recorded.',
  },
} as const;

/** What a member reads at their own seat, on a phone. */
export const seatWords = {
  title: { fr: (number: number) => `Siège ${number}`, en: (number: number) => `Seat ${number}` },
  noSeat: {
    fr: 'Vous n’avez pas de siège dans cette assemblée',
    en: 'You do not have a seat in this assembly',
  },
  noSeatHint: {
    fr: 'Seuls les membres de l’assemblée peuvent voter. En cas d’erreur, contactez le secrétariat.',
    en: 'Only members of the assembly can vote. If this is a mistake, contact the secretariat.',
  },
  arrive: { fr: 'Je suis arrivé', en: 'I have arrived' },
  arriveHint: {
    fr: 'Votre heure d’arrivée est enregistrée. Vous comptez alors dans le quorum et pouvez voter.',
    en: 'Your arrival time is recorded. You then count towards the quorum and can vote.',
  },
  leave: { fr: 'Je quitte la séance', en: 'I am leaving' },
  leaveHint: {
    fr: 'Votre heure de départ est enregistrée. Vous ne comptez plus dans le quorum et ne pouvez plus voter.',
    en: 'Your departure time is recorded. You no longer count towards the quorum and cannot vote.',
  },
  leaveNow: { fr: 'Oui, noter mon départ', en: 'Yes, record my departure' },
  presentSince: {
    fr: (hour: string) => `Présent depuis ${hour}.`,
    en: (hour: string) => `Present since ${hour}.`,
  },
  goneSince: { fr: (hour: string) => `Parti à ${hour}.`, en: (hour: string) => `Left at ${hour}.` },
  neverCame: { fr: 'Vous n’êtes pas encore noté présent.', en: 'You are not marked as present yet.' },
  itemOpenBallot: {
    fr: (rank: number) => `Point ${rank}, scrutin ouvert`,
    en: (rank: number) => `Item ${rank}, ballot open`,
  },
  itemDiscussed: {
    fr: (rank: number) => `Point ${rank}, en discussion`,
    en: (rank: number) => `Item ${rank}, under discussion`,
  },
  itemClosedBallot: {
    fr: (rank: number) => `Point ${rank}, scrutin clos`,
    en: (rank: number) => `Item ${rank}, ballot closed`,
  },
  ballotLegend: { fr: 'Votre vote, en votre nom', en: 'Your vote, in your own name' },
  for: { fr: 'Pour', en: 'For' },
  against: { fr: 'Contre', en: 'Against' },
  abstain: { fr: 'Abstention', en: 'Abstention' },
  vote: { fr: 'Voter', en: 'Vote' },
  voteAgain: { fr: 'Remplacer mon vote', en: 'Replace my vote' },
  receipt: { fr: 'Votre vote est enregistré', en: 'Your vote is recorded' },
  recordedAt: { fr: (hour: string) => `Enregistré à ${hour}.`, en: (hour: string) => `Recorded at ${hour}.` },
  attempt: {
    fr: (attempt: number) => `C’est votre ${attempt}e bulletin ; seul le dernier compte.`,
    en: (attempt: number) => `You have voted ${attempt} times. Only your last vote counts.`,
  },
  simulated: {
    fr: 'Ce vote a été simulé pour l’essai. Vous pouvez le remplacer.',
    en: 'This vote was simulated for the test. You can replace it.',
  },
  change: { fr: 'Modifier ce vote', en: 'Change this vote' },
  untilClose: {
    fr: 'Vous pouvez le modifier jusqu’à la clôture du scrutin.',
    en: 'You can change it until voting closes.',
  },
  keep: { fr: 'Garder mon vote', en: 'Keep my vote' },
  didNotVote: { fr: 'Vous n’avez pas voté.', en: 'You did not vote.' },
  youVoted: {
    fr: (choice: string) => `Vous avez voté : ${choice}.`,
    en: (choice: string) => `You voted: ${choice}.`,
  },
  presentFirst: {
    fr: 'Pour voter, faites d’abord noter votre présence.',
    en: 'To vote, you must first be marked as present.',
  },
  waiting: { fr: 'Aucun vote en cours.', en: 'Nothing to vote on for now.' },
} as const;

/** Many groups have the word in their name already. */
function groupCalled(name: string): string {
  return `groupe ${name.replace(/^groupe\s+/i, '')}`;
}
