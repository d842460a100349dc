import { counted } from '#kit/base/grammar.ts';

const lower = (name: string) => name.charAt(0).toLowerCase() + name.slice(1);

/** What the pages of the debate say: presence by code, list of speakers, time of groups, amendments, closed session. */
export const debateWords = {
  codeTitle: { fr: 'Code de présence', en: 'Attendance code' },
  codeHint: {
    fr: 'Ce code s’affiche sur l’écran de la salle. Les membres le saisissent pour confirmer leur présence.',
    en: 'This code is shown on the hall screen. Members enter it to confirm that they are present.',
  },
  codeNone: {
    fr: 'Aucun code n’est affiché. Enregistrez les arrivées sur cette page.',
    en: 'No code is shown. Record arrivals on this page.',
  },
  drawCode: { fr: 'Générer un nouveau code', en: 'Generate a new code' },
  drawCodeHint: {
    fr: 'L’ancien code ne sera plus valable. Les présences déjà enregistrées sont conservées.',
    en: 'The old code will stop working. Members who have already arrived remain marked as present.',
  },
  codeField: { fr: 'Code affiché dans la salle', en: 'Code shown in the hall' },
  codeFieldHint: { fr: 'Quatre lettres, sur le grand écran.', en: 'Four letters, on the big screen.' },
  hallCode: { fr: 'Code de présence', en: 'Attendance code' },

  ask: { fr: 'Demander la parole', en: 'Ask to speak' },
  askOrder: { fr: 'Demander un rappel au règlement', en: 'Raise a point of order' },
  askTitle: { fr: 'Prise de parole', en: 'Speaking' },
  askHint: {
    fr: 'Le président donne la parole et gère la liste des orateurs (L2121-16 CGCT).',
    en: 'The chair calls the speakers and manages the list (L2121-16 CGCT).',
  },
  place: {
    fr: (place: number) =>
      place === 1 ? 'Vous êtes le prochain sur la liste.' : `Vous êtes ${place}e sur la liste.`,
    en: (place: number) =>
      place === 1 ? 'You are next on the list.' : `You are number ${place} on the list.`,
  },
  takeOffOwn: { fr: 'Retirer ma demande', en: 'Withdraw my request' },
  speakingNow: { fr: 'Vous avez la parole.', en: 'You have the floor.' },
  speakingPaused: { fr: 'Votre intervention est en pause.', en: 'Your speech is paused.' },
  changeList: { fr: 'Déplacer ou retirer', en: 'Move or remove' },
  takeOff: { fr: 'Retirer de la liste', en: 'Remove from the list' },
  up: { fr: 'Monter', en: 'Move up' },
  down: { fr: 'Descendre', en: 'Move down' },
  orderNote: {
    fr: 'Pendant un rappel au règlement, le temps de l’orateur et celui de son groupe sont mis en pause.',
    en: 'During a point of order, the timers of the speaker and their group are paused.',
  },

  timesLink: { fr: 'Fixer le temps des groupes', en: 'Set group speaking times' },
  timesTitle: { fr: 'Temps de parole des groupes', en: 'Group speaking times' },
  timesLead: {
    fr: 'Le règlement intérieur organise le temps de parole (CE, 22 mai 1987, n° 70085). La présentation du rapport et les rappels au règlement ne sont pas décomptés du temps des groupes.',
    en: 'Speaking time is set by the rules of procedure (CE, 22 May 1987, n° 70085). Presenting the report and points of order do not count towards any group’s time.',
  },
  bySeats: { fr: 'Répartir selon les sièges', en: 'Divide by number of seats' },
  bySeatsHint: {
    fr: 'Le temps total est réparti par demi-minutes, selon la méthode du plus fort reste.',
    en: 'The total time is shared out in 30-second units, using the largest remainder method.',
  },
  total: { fr: 'Temps total, en minutes', en: 'Total time, in minutes' },
  byGroup: { fr: 'Fixer groupe par groupe', en: 'Set a time for each group' },
  byGroupHint: {
    fr: 'Saisissez une durée en minutes, par exemple 4 ou 4:30. Laissez vide pour ne pas fixer de limite.',
    en: 'Enter a time in minutes, for example 4 or 4:30. Leave blank for no limit.',
  },
  seatsOf: {
    fr: (seats: number) => `${counted(seats, 'fr', 'siège')}`,
    en: (seats: number) => `${counted(seats, 'en', 'seat')}`,
  },
  setTimes: { fr: 'Enregistrer ces durées', en: 'Save these times' },

  amendments: { fr: 'Amendements', en: 'Amendments' },
  amendmentsLink: { fr: 'Déposer un amendement', en: 'Add an amendment' },
  amendmentsFor: {
    fr: (rank: number) => `Amendements au point ${rank}`,
    en: (rank: number) => `Amendments to item ${rank}`,
  },
  amendmentsLead: {
    fr: 'Les amendements sont votés avant le texte, dans l’ordre prévu par le règlement intérieur (L2121-8 CGCT). Il est d’usage de les voter en premier, mais nous n’avons trouvé aucun texte qui l’impose.',
    en: 'Amendments are voted on before the main text, in the order set by the rules of procedure (L2121-8 CGCT). Voting on them first is customary: we found no law that requires it.',
  },
  amendmentsNone: { fr: 'Aucun amendement.', en: 'No amendments.' },
  amendmentText: { fr: 'Texte de l’amendement', en: 'Text of the amendment' },
  authorSeat: { fr: 'Déposé par le membre', en: 'Submitted by member' },
  authorGroup: { fr: 'ou par le groupe', en: 'or by group' },
  noGroup: { fr: 'aucun', en: 'none' },
  receive: { fr: 'Enregistrer l’amendement', en: 'Save the amendment' },
  receivedAt: { fr: (hour: string) => `Reçu à ${hour}.`, en: (hour: string) => `Received at ${hour}.` },
  readText: { fr: 'Lire le texte', en: 'Read the text' },
  moot: { fr: 'sans objet', en: 'no longer applicable' },
  confirmWithdrawal: {
    fr: 'Le retrait est définitif. Pour rétablir l’amendement, il faudra le déposer de nouveau.',
    en: 'You cannot undo this. To restore the amendment, you will need to submit it again.',
  },
  proclaimed: {
    fr: (name: string) => `Résultat proclamé, ${lower(name)}`,
    en: (name: string) => `Result announced, ${lower(name)}`,
  },
  counted: {
    fr: (name: string) => `Scrutin clos, ${lower(name)}`,
    en: (name: string) => `Ballot closed, ${lower(name)}`,
  },
  ballotOpen: {
    fr: (name: string) => `${name}, scrutin ouvert`,
    en: (name: string) => `${name}, ballot open`,
  },
  ballotClosed: {
    fr: (name: string) => `${name}, scrutin clos`,
    en: (name: string) => `${name}, ballot closed`,
  },
  call_vote: {
    fr: (number: number) => `Mettre aux voix l’amendement ${number}`,
    en: (number: number) => `Put amendment ${number} to the vote`,
  },
  annul_vote: {
    fr: (number: number) => `Annuler le scrutin de l’amendement ${number}`,
    en: (number: number) => `Cancel the ballot on amendment ${number}`,
  },
  close_vote: {
    fr: (number: number) => `Clore le scrutin de l’amendement ${number}`,
    en: (number: number) => `Close the ballot on amendment ${number}`,
  },
  proclaim: {
    fr: (number: number) => `Proclamer le résultat de l’amendement ${number}`,
    en: (number: number) => `Announce the result of amendment ${number}`,
  },
  withdraw: {
    fr: (number: number) => `Retirer l’amendement ${number}`,
    en: (number: number) => `Withdraw amendment ${number}`,
  },
} as const;
