import type { Said } from '#kit/base/i18n.ts';
import { preparationWords } from '../agenda/messages.ts';
import type { ConvocationCode } from './checks.rules.ts';

/** What the pages of a convocation say: before the sending, after it, and to the member. Refusals are apart. */
export const convocationWords = {
  sittings: { fr: 'Séances', en: 'Sittings' },
  title: { fr: 'Convocation', en: 'Convocation' },
  checkLead: {
    fr: 'Avant l’envoi : le délai, l’ordre du jour, qui est convoqué. À l’envoi, tout est figé et la séance devient publique.',
    en: 'Before the sending: the notice, the agenda, who is convened. At the sending all is frozen and the sitting becomes public.',
  },
  noticeTitle: { fr: 'Délai', en: 'Notice' },
  sentToday: { fr: 'Envoyée aujourd’hui', en: 'Sent today' },
  sittingOn: { fr: 'Séance', en: 'Sitting' },
  clearDays: { fr: 'Jours francs', en: 'Clear days' },
  daysOf: {
    fr: (days: number, required: number) => `${days} pour ${required} exigé${required > 1 ? 's' : ''}`,
    en: (days: number, required: number) => `${days} for ${required} required`,
  },
  lastSending: { fr: 'Dernier jour d’envoi', en: 'Last day to send' },
  article: { fr: 'Texte', en: 'Text of law' },
  inferred: { fr: 'déduit, à confirmer', en: 'inferred, to be confirmed' },
  profile: { fr: 'Régime', en: 'Regime' },
  howCounted: {
    fr: 'Ni le jour de l’envoi ni celui de la séance ne comptent ; samedis, dimanches et jours fériés comptent.',
    en: 'Neither the day of sending nor that of the sitting counts; Saturdays, Sundays and holidays do.',
  },
  lacksTitle: { fr: 'Ce qui manque', en: 'What is missing' },
  lacksNone: {
    fr: 'Rien ne manque : la convocation peut partir aujourd’hui.',
    en: 'Nothing is missing: the convocation can leave today.',
  },
  refusedTitle: { fr: 'l’acte n’a pas été accompli', en: 'the act was not carried out' },
  refusedKind: { fr: 'Refusé :', en: 'Refused:' },
  items: {
    fr: (ranks: readonly number[]) =>
      ranks.length === 0 ? '' : ` ${ranks.length > 1 ? 'Points' : 'Point'} ${ranks.join(', ')}.`,
    en: (ranks: readonly number[]) =>
      ranks.length === 0 ? '' : ` Item${ranks.length > 1 ? 's' : ''} ${ranks.join(', ')}.`,
  },
  ways: { fr: 'Ce qui est permis', en: 'What is allowed' },
  wayLater: {
    fr: (day: string) => `Siéger le ${day} ou après, la convocation partant aujourd’hui.`,
    en: (day: string) => `Sit on ${day} or later, the convocation leaving today.`,
  },
  wayUrgent: {
    fr: 'Convoquer en urgence pour la date prévue, avec un motif écrit : un jour franc au moins, le président en rend compte à l’ouverture et le conseil se prononce (L2121-12 al. 3 CGCT).',
    en: 'Convene urgently for the planned date, with a written reason: at least one clear day, the president accounts for it at the opening and the council rules (L2121-12 al. 3 CGCT).',
  },
  wayUrgentLater: {
    fr: (day: string) =>
      `Convoquer en urgence, avec un motif écrit, pour le ${day} au plus tôt (L2121-12 al. 3 CGCT).`,
    en: (day: string) =>
      `Convene urgently, with a written reason, for ${day} at the earliest (L2121-12 al. 3 CGCT).`,
  },
  changePlan: { fr: 'Changer la date ou la convocation', en: 'Change the date or the convocation' },
  toMembers: { fr: 'Qui est convoqué', en: 'Who is convened' },
  membersCount: {
    fr: (members: number) => `${members} membre${members > 1 ? 's' : ''} en exercice`,
    en: (members: number) => `${members} member${members === 1 ? '' : 's'} in office`,
  },
  byEmail: {
    fr: (count: number) => `${count} par courriel, avec un lien personnel`,
    en: (count: number) => `${count} by e-mail, with a personal link`,
  },
  byHand: {
    fr: (count: number) =>
      count === 0 ? '' : `${count} sans adresse connue : à remettre par écrit, et à noter ici`,
    en: (count: number) =>
      count === 0 ? '' : `${count} without a known address: to be handed over in writing, and noted here`,
  },
  agenda: { fr: 'Ordre du jour qui sera figé', en: 'Agenda to be frozen' },
  fingerprint: { fr: 'Empreinte', en: 'Fingerprint' },
  fingerprintHint: {
    fr: 'SHA-256 de la date, du lieu, de l’ordre du jour, des notes et des empreintes des pièces.',
    en: 'SHA-256 of the date, the place, the agenda, the notes and the fingerprints of the papers.',
  },
  send: { fr: 'Convoquer le conseil', en: 'Convene the council' },
  sendHint: {
    fr: 'L’envoi ne se défait pas.',
    en: 'The sending cannot be undone.',
  },
  sendBlocked: {
    fr: 'Pas encore : ce qui manque est dit en haut de la page.',
    en: 'Not yet: what is missing is said at the top of the page.',
  },
  backToDraft: { fr: 'Revenir à la préparation', en: 'Back to the preparation' },
  followTitle: { fr: 'Suivi de la convocation', en: 'Follow-up of the convocation' },
  followLead: {
    fr: 'Qui a reçu, qui a dit avoir lu, qui pense venir. Au secrétariat seul : chaque membre ne voit que le sien, et le public rien.',
    en: 'Who received it, who said having read it, who expects to come. For the secretariat alone: each member sees only their own, the public nothing.',
  },
  followTotals: {
    fr: 'Ce que les réponses annoncent, en nombres : qui a lu ou répondu n’est su que du secrétariat.',
    en: 'What the replies announce, in numbers: only the secretariat knows who read or replied.',
  },
  seat: { fr: 'Siège', en: 'Seat' },
  member: { fr: 'Membre', en: 'Member' },
  erased: { fr: 'nom effacé', en: 'name erased' },
  sending: { fr: 'Envoi', en: 'Sending' },
  delivery: { fr: 'Remise', en: 'Delivery' },
  reading: { fr: 'Première lecture', en: 'First reading' },
  reply: { fr: 'Réponse', en: 'Reply' },
  email: { fr: 'courriel', en: 'e-mail' },
  writing: { fr: 'à remettre par écrit', en: 'to be handed over in writing' },
  waiting: { fr: 'En attente de départ', en: 'Waiting to leave' },
  sendingNow: {
    fr: 'Départ non confirmé : remettez-la aussi par écrit',
    en: 'Departure not confirmed: hand it over in writing too',
  },
  sent: {
    fr: (at: string) => `Pris par le serveur de courriel le ${at}`,
    en: (at: string) => `Taken by the mail server on ${at}`,
  },
  sentLate: {
    fr: 'parti après le dernier jour licite',
    en: 'left after the last lawful day',
  },
  retrying: {
    fr: 'Échec de l’envoi, qui sera réessayé : remettez-la aussi par écrit',
    en: 'Sending failed and will be retried: hand it over in writing too',
  },
  undelivered: {
    fr: (count: number) => `${count} courriel${count > 1 ? 's' : ''} non remis`,
    en: (count: number) => `${count} e-mail${count > 1 ? 's' : ''} not delivered`,
  },
  undeliveredHint: {
    fr: 'Remettez le document par écrit, puis notez la remise. L’administrateur du site peut aussi renvoyer le courriel.',
    en: 'Hand the document over in writing, then note the handover. The site’s administrator can also send the e-mail again.',
  },
  givenUp: {
    fr: 'Non remis : à remettre par écrit',
    en: 'Not delivered: to be handed over in writing',
  },
  handedOn: {
    fr: (day: string) => `Remise par écrit le ${day}`,
    en: (day: string) => `Handed over on ${day}`,
  },
  notHanded: { fr: 'Pas encore remise', en: 'Not handed over yet' },
  notRead: { fr: 'Non dite', en: 'Not said' },
  noReply: { fr: 'Sans réponse', en: 'No reply' },
  handDay: { fr: 'Remise le', en: 'Handed over on' },
  hand: { fr: 'Noter la remise', en: 'Note the handing over' },
  ofSeat: { fr: (number: number) => `siège ${number}`, en: (number: number) => `seat ${number}` },
  expectedTitle: { fr: 'Présence attendue', en: 'Expected presence' },
  expected: {
    fr: (expected: number, inOffice: number) =>
      `${expected} annoncé${expected > 1 ? 's' : ''} sur ${inOffice} membres`,
    en: (expected: number, inOffice: number) => `${expected} announced of ${inOffice} members`,
  },
  expectedQuorum: {
    fr: (required: number) => `Quorum : ${required}.`,
    en: (required: number) => `Quorum: ${required}.`,
  },
  expectedYes: { fr: 'Il serait atteint.', en: 'It would be reached.' },
  expectedNo: { fr: 'Il ne serait pas atteint.', en: 'It would not be reached.' },
  onTheSpot: {
    fr: 'Une réponse n’est pas une présence : le quorum se compte dans la salle seulement, et les pouvoirs n’y comptent pas (L2121-17 CGCT).',
    en: 'A reply is not a presence: the quorum is counted in the hall only, and proxies do not count in it (L2121-17 CGCT).',
  },
  present: { fr: 'Présent', en: 'Present' },
  late: { fr: 'En retard', en: 'Late' },
  absent: { fr: 'Absent', en: 'Absent' },
  represented: { fr: 'Représenté', en: 'Represented' },
  representedBy: {
    fr: (number: number) => `Représenté, par le siège ${number}`,
    en: (number: number) => `Represented, by seat ${number}`,
  },
  ownTitle: { fr: 'Votre convocation', en: 'Your convocation' },
  ownKicker: { fr: (number: number) => `Siège ${number}`, en: (number: number) => `Seat ${number}` },
  ownAgenda: { fr: 'Ordre du jour, notes et pièces', en: 'Agenda, notes and papers' },
  ownSent: { fr: (at: string) => `Envoyée le ${at}.`, en: (at: string) => `Sent on ${at}.` },
  readButton: { fr: 'J’ai lu la convocation', en: 'I have read the convocation' },
  readHint: {
    fr: 'Ouvrir cette page ne suffit pas : votre lecture n’est notée que si vous le dites. Seuls vous et le secrétariat le savez.',
    en: 'Opening this page is not enough: your reading is noted only if you say so. Only you and the secretariat know.',
  },
  readAt: { fr: (at: string) => `Lecture notée le ${at}.`, en: (at: string) => `Reading noted on ${at}.` },
  replyTitle: { fr: 'Serez-vous là ?', en: 'Will you be there?' },
  replyHint: {
    fr: 'Une intention, que vous pouvez changer jusqu’à l’ouverture. « Représenté » ne vaut pas pouvoir : le pouvoir est un écrit à part (L2121-20 CGCT).',
    en: 'An intention, which you may change until the opening. "Represented" is not a proxy: the proxy is a separate writing (L2121-20 CGCT).',
  },
  holder: { fr: 'Par qui (numéro du siège)', en: 'By whom (seat number)' },
  holderHint: { fr: 'Seulement si vous serez représenté.', en: 'Only if you will be represented.' },
  answer: { fr: 'Votre réponse', en: 'Your reply' },
  choose: { fr: 'Choisir', en: 'Choose' },
  replyButton: { fr: 'Répondre', en: 'Reply' },
  changeButton: { fr: 'Changer ma réponse', en: 'Change my reply' },
  replied: {
    fr: (answer: string, at: string) => `${answer}, répondu le ${at}.`,
    en: (answer: string, at: string) => `${answer}, replied on ${at}.`,
  },
  repliesBefore: { fr: 'Réponses précédentes', en: 'Earlier replies' },
  replyOver: {
    fr: 'La séance a commencé : les réponses ne changent plus.',
    en: 'The sitting has begun: replies no longer change.',
  },
  convenedTitle: { fr: 'Convocation', en: 'Convocation' },
  convened: {
    fr: (notice: string, at: string) => `${notice}, envoyée le ${at}`,
    en: (notice: string, at: string) => `${notice}, sent on ${at}`,
  },
  first: { fr: 'Première convocation', en: 'First convocation' },
  urgent: { fr: 'Convocation en urgence', en: 'Urgent convocation' },
  second: { fr: 'Seconde convocation', en: 'Second convocation' },
  register: { fr: 'Registre', en: 'Register' },
  registerNumber: { fr: (number: number) => `n° ${number}`, en: (number: number) => `no. ${number}` },
  members: { fr: 'Membres convoqués', en: 'Members convened' },
  place: { fr: 'Lieu', en: 'Place' },
  byVideo: { fr: 'en visioconférence', en: 'by video' },
  when: { fr: 'Date', en: 'Date' },
  reason: { fr: 'Motif de l’urgence', en: 'Reason for the urgency' },
  follows: { fr: 'Fait suite à', en: 'Follows' },
  followsLink: { fr: 'la séance restée sans quorum', en: 'the sitting left without quorum' },
  ruling: { fr: 'Décision sur l’urgence', en: 'Ruling on the urgency' },
  accepted: { fr: 'Urgence acceptée', en: 'Urgency accepted' },
  postponed_in_part: { fr: 'Discussion renvoyée en partie', en: 'Discussion put off in part' },
  postponed: { fr: 'Discussion renvoyée en entier', en: 'Discussion put off wholly' },
  to_rule: {
    fr: 'Le conseil se prononce à l’ouverture (L2121-12 al. 3 CGCT).',
    en: 'The council rules at the opening (L2121-12 al. 3 CGCT).',
  },
  agendaJson: { fr: 'Ce qui a été figé (JSON)', en: 'What was frozen (JSON)' },
  calendar: { fr: 'Ajouter à l’agenda (iCalendar)', en: 'Add to a calendar (iCalendar)' },
  calendarAll: { fr: 'Séances à venir (iCalendar)', en: 'Coming sittings (iCalendar)' },
  feed: { fr: 'Séances et délibérations (Atom)', en: 'Sittings and deliberations (Atom)' },
  note: { fr: 'Note explicative', en: 'Explanatory note' },
  carriedFrom: { fr: 'Repris du point', en: 'Taken up from item' },
  fictitious: { fr: 'membres fictifs', en: 'fictitious members' },
  registerTitle: { fr: 'Registre des convocations', en: 'Register of convocations' },
  registerLead: {
    fr: 'Chaque convocation y est mentionnée (L2121-10 CGCT) : son délai, ce qu’elle a figé.',
    en: 'Each convocation is entered in it (L2121-10 CGCT): its notice, what it froze.',
  },
  registerNone: { fr: 'Aucune convocation', en: 'No convocation' },
  registerNoneHint: {
    fr: 'Le registre commence avec la première séance convoquée ici ; les répétitions n’y entrent pas.',
    en: 'The register begins with the first sitting convened here; rehearsals do not enter it.',
  },
  number: { fr: 'N°', en: 'No.' },
  sentOn: { fr: 'Envoyée', en: 'Sent' },
  secondLink: { fr: 'Préparer la seconde convocation', en: 'Prepare the second convocation' },
  secondHint: {
    fr: (items: number) =>
      `${items} point${items > 1 ? 's sont restés' : ' est resté'} sans quorum : le conseil peut être convoqué de nouveau, à trois jours francs au moins, sans condition de quorum pour ${items > 1 ? 'eux' : 'lui'} (L2121-17 CGCT).`,
    en: (items: number) =>
      `${items} item${items === 1 ? ' was' : 's were'} left without quorum: the council may be convened again, with at least three clear days, without a quorum for ${items === 1 ? 'it' : 'them'} (L2121-17 CGCT).`,
  },
  notNeeded: {
    fr: 'Seconde convocation : aucun quorum n’est exigé pour les points repris (L2121-17 al. 2 CGCT). Il l’est pour tout point nouveau.',
    en: 'Second convocation: no quorum is required for the items taken up (L2121-17 al. 2 CGCT). It is for any new item.',
  },
} as const;

/** What pages say of a cancelled sitting: before the act, after it, and to prepare another date. */
export const cancellationWords = {
  sittings: { fr: 'Séances', en: 'Sittings' },
  cancelled: preparationWords.cancelled,
  hallCancelled: { fr: 'La séance est annulée.', en: 'The sitting is cancelled.' },
  since: {
    fr: (at: string) => `Annulée le ${at}. Elle ne se tiendra pas ; sa convocation reste lisible.`,
    en: (at: string) => `Cancelled on ${at}. It will not be held; its convocation stays readable.`,
  },
  reason: { fr: 'Motif', en: 'Reason' },
  title: { fr: 'Annuler la séance', en: 'Cancel the sitting' },
  lead: {
    fr: 'Chaque membre convoqué en est averti, comme il l’a été de la convocation. La convocation, son ordre du jour et ses preuves d’envoi restent lisibles.',
    en: 'Each member convened is told, as they were of the convocation. The convocation, its agenda and its proofs of sending stay readable.',
  },
  told: {
    fr: (members: number, when: string) =>
      `${members} membre${members > 1 ? 's' : ''} convoqué${members > 1 ? 's' : ''} pour le ${when}.`,
    en: (members: number, when: string) =>
      `${members} member${members === 1 ? '' : 's'} convened for ${when}.`,
  },
  law: {
    fr: 'Aucun texte lu n’organise l’annulation : qui convoque peut y renoncer avant l’ouverture, en l’annonçant de la même façon (L2121-10 CGCT). La loi ne connaît pas de séance reportée : une autre date demande une nouvelle convocation, avec un délai recompté.',
    en: 'No text we read organises the cancelling: who convenes may give it up before the opening, announcing it in the same way (L2121-10 CGCT). The law knows no postponed sitting: another date takes a new convocation, with the notice counted again.',
  },
  inferred: { fr: 'inférence, à confirmer', en: 'inference, to be confirmed' },
  reasonField: { fr: 'Motif de l’annulation', en: 'Reason for cancelling' },
  reasonHint: {
    fr: 'Public : les membres et le public le lisent. N’y nommez personne.',
    en: 'Public: the members and the public read it. Name nobody in it.',
  },
  submit: { fr: 'Annuler la séance', en: 'Cancel the sitting' },
  noUndo: { fr: 'L’annulation ne se défait pas.', en: 'Cancelling cannot be undone.' },
  keep: { fr: 'Garder la séance', en: 'Keep the sitting' },
  link: { fr: 'Annuler la séance…', en: 'Cancel the sitting…' },
  anewTitle: { fr: 'Convoquer à une autre date', en: 'Convene for another date' },
  anewLead: {
    fr: 'Un nouveau brouillon, avec les mêmes points, notes et pièces, que vous pouvez encore changer. Sa convocation partira avec un délai recompté depuis son propre envoi (L2121-12 CGCT).',
    en: 'A new draft, with the same items, notes and papers, which you may still change. Its convocation will leave with a notice counted from its own sending (L2121-12 CGCT).',
  },
  anewItems: { fr: 'Ce qui est repris', en: 'What is taken up' },
  item: { fr: (rank: number) => `Point ${rank}`, en: (rank: number) => `Item ${rank}` },
  anewDraft: { fr: 'Une autre date est en préparation', en: 'Another date is being prepared' },
  anewConvened: {
    fr: (at: string) => `Le conseil est convoqué à une autre date : ${at}`,
    en: (at: string) => `The council is convened for another date: ${at}`,
  },
  replaces: { fr: 'À la place de', en: 'In the place of' },
  replacesLink: { fr: 'la séance annulée', en: 'the cancelled sitting' },
  column: { fr: 'Annulation', en: 'Cancelling' },
  registered: { fr: (at: string) => `Annulée le ${at}`, en: (at: string) => `Cancelled on ${at}` },
  replyOver: {
    fr: 'La séance est annulée : aucune réponse n’est attendue.',
    en: 'The sitting is cancelled: no reply is expected.',
  },
  notice: { fr: 'annulation, ', en: 'cancellation, ' },
} as const;

/** What is said where the council rules on the urgency of its convocation. */
export const urgencyWords = {
  urgencyTitle: { fr: 'Décision sur l’urgence', en: 'Ruling on the urgency' },
  urgencyLead: {
    fr: 'Le président rend compte de l’urgence dès l’ouverture ; le conseil se prononce sur elle et peut renvoyer la discussion, en tout ou partie, à une séance ultérieure (L2121-12 al. 3 CGCT). Aucun point ne s’ouvre avant.',
    en: 'The president accounts for the urgency at the opening; the council rules on it and may put the discussion off, wholly or in part, to a later sitting (L2121-12 al. 3 CGCT). No item opens before.',
  },
  urgencyLink: { fr: 'Enregistrer la décision sur l’urgence', en: 'Record the ruling on the urgency' },
  outcome: { fr: 'Le conseil', en: 'The council' },
  account: { fr: 'Ce dont le président a rendu compte', en: 'What the president accounted for' },
  ranks: { fr: 'Points renvoyés', en: 'Items put off' },
  ranksHint: {
    fr: 'Seulement pour un renvoi en partie.',
    en: 'Only when in part.',
  },
  rule: { fr: 'Enregistrer la décision', en: 'Record the ruling' },
} as const;

/** What each refusal says, and what to do. */
export const convocationRefusals: Readonly<Record<ConvocationCode, Said>> = {
  NOTICE_TOO_SHORT: {
    fr: 'Le délai de convocation est trop court.',
    en: 'The notice is too short.',
  },
  AGENDA_EMPTY: { fr: 'L’ordre du jour est vide.', en: 'The agenda is empty.' },
  NOTE_MISSING: {
    fr: 'La note explicative de synthèse manque.',
    en: 'The explanatory note is missing.',
  },
  NO_MEMBER: {
    fr: 'L’assemblée n’a aucun membre en exercice.',
    en: 'The assembly has no member in office.',
  },
  URGENCY_REASON_MISSING: {
    fr: 'Le motif de l’urgence n’est pas écrit.',
    en: 'The reason for the urgency is not written.',
  },
  NOTHING_CARRIED: {
    fr: 'Une seconde convocation reprend au moins un point de la séance sans quorum.',
    en: 'A second convocation takes up at least one item of the sitting without quorum.',
  },
  VIDEO_NOT_OPEN: {
    fr: 'Un conseil municipal ne siège pas en visioconférence : choisissez un lieu.',
    en: 'A municipal council does not sit by video: choose a place.',
  },
  AGENDA_CHANGED: {
    fr: 'L’ordre du jour a changé depuis que vous l’avez lu : relisez-le, puis convoquez.',
    en: 'The agenda has changed since you read it: read it again, then convene.',
  },
  ALREADY_CONVENED: { fr: 'Cette séance est déjà convoquée.', en: 'This sitting is already convened.' },
  ALREADY_DONE: { fr: 'C’est déjà fait.', en: 'This is already done.' },
  ALREADY_HANDED_OVER: { fr: 'Cette remise est déjà notée.', en: 'This handing over is already noted.' },
  HANDED_ON_INVALID: {
    fr: 'Ce jour n’est pas entre l’envoi et aujourd’hui.',
    en: 'This day is not between the sending and today.',
  },
  ALREADY_READ: { fr: 'Votre lecture est déjà notée.', en: 'Your reading is already noted.' },
  ANSWER_MISSING: { fr: 'Choisissez une réponse.', en: 'Choose a reply.' },
  HOLDER_MISSING: {
    fr: 'Dites par quel siège vous serez représenté : ce numéro n’existe pas dans l’assemblée.',
    en: 'Say by which seat you will be represented: this number does not exist in the assembly.',
  },
  HOLDER_IS_SELF: {
    fr: 'On ne se représente pas soi-même.',
    en: 'Nobody represents themselves.',
  },
  SITTING_BEGAN: {
    fr: 'La séance a commencé : votre réponse ne change plus.',
    en: 'The sitting has begun: your reply no longer changes.',
  },
  SITTING_CANCELLED: {
    fr: 'La séance est annulée : votre réponse ne change plus.',
    en: 'The sitting is cancelled: your reply no longer changes.',
  },
  CANCEL_NOT_CONVENED: {
    fr: 'Cette séance est en préparation : personne n’est convoqué, il n’y a rien à annuler.',
    en: 'This sitting is being prepared: nobody is convened, there is nothing to cancel.',
  },
  CANCEL_OPENED: {
    fr: 'Cette séance est ouverte : elle ne s’annule plus. Le président la suspend ou la lève ; un point se reporte.',
    en: 'This sitting is open: it can no longer be cancelled. The president suspends or closes it; an item is postponed.',
  },
  CANCEL_CLOSED: {
    fr: 'Cette séance est levée : elle a eu lieu, ou son défaut de quorum est constaté. Son procès-verbal le relate.',
    en: 'This sitting is closed: it took place, or its lack of quorum was recorded. Its minutes tell so.',
  },
  ALREADY_CANCELLED: { fr: 'Cette séance est déjà annulée.', en: 'This sitting is already cancelled.' },
  REASON_MISSING: {
    fr: 'Dites pourquoi la séance est annulée : les membres et le public le liront.',
    en: 'Say why the sitting is cancelled: the members and the public will read it.',
  },
  REASON_TOO_LONG: {
    fr: 'Ce motif est trop long : 2 000 caractères au plus.',
    en: 'This reason is too long: 2,000 characters at most.',
  },
  RULING_MISSING: { fr: 'Dites ce que le conseil a décidé.', en: 'Say what the council decided.' },
  ACCOUNT_MISSING: {
    fr: 'Dites en une phrase ce dont le président a rendu compte.',
    en: 'Say in a sentence what the president accounted for.',
  },
  ITEMS_MISSING: { fr: 'Dites quels points sont renvoyés.', en: 'Say which items are put off.' },
  ITEMS_ALL: {
    fr: 'Tous les points sont renvoyés : choisissez le renvoi en entier.',
    en: 'All the items are put off: choose the whole.',
  },
  NOT_URGENT: {
    fr: 'Cette séance n’a pas été convoquée en urgence.',
    en: 'This sitting was not convened urgently.',
  },
  SITTING_NOT_OPEN: { fr: 'La séance n’est pas ouverte.', en: 'The sitting is not open.' },
  QUORUM_NOT_REACHED: {
    fr: 'Le quorum n’est pas atteint : le conseil ne peut pas se prononcer.',
    en: 'The quorum is not reached: the council cannot rule.',
  },
  ALREADY_RULED: {
    fr: 'Le conseil s’est déjà prononcé sur l’urgence.',
    en: 'The council has already ruled on the urgency.',
  },
  ROLE_NOT_ALLOWED: {
    fr: 'Votre mandat ne permet pas cet acte.',
    en: 'Your mandate does not allow this act.',
  },
};
