import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { preparationWords } from '../agenda/messages.ts';
import type { ConvocationCode } from './checks.rules.ts';

/** What the pages of a convocation say: before the sending, after it, and to the member. Refusals are apart. */
export const convocationWords = {
  sittings: { fr: 'Séances', en: 'Meetings' },
  title: { fr: 'Convocation', en: 'Meeting notice' },
  checkLead: {
    fr: 'Vérifiez le délai, l’ordre du jour et les destinataires. Après l’envoi, rien n’est modifiable et la séance devient publique.',
    en: 'Check the notice period, the agenda and the recipients. Once the notice is sent, nothing can be edited and the meeting becomes public.',
  },
  committeeCheckLead: {
    fr: 'Vérifiez le délai, l’ordre du jour et les destinataires. Après l’envoi, rien n’est modifiable. Le comité siège à huis clos.',
    en: 'Check the notice period, the agenda and the recipients. Once the notice is sent, nothing can be edited. The committee meets in private.',
  },
  noticeTitle: { fr: 'Délai', en: 'Notice period' },
  sentToday: { fr: 'Date d’envoi (aujourd’hui)', en: 'Date of sending (today)' },
  sittingOn: { fr: 'Séance', en: 'Meeting' },
  clearDays: { fr: 'Jours francs', en: 'Clear days' },
  daysOf: {
    fr: (days: number, required: number) =>
      `${days} (minimum exigé : ${required} jour${required > 1 ? 's' : ''})`,
    en: (days: number, required: number) => `${days} (${required} required)`,
  },
  lastSending: { fr: 'Dernier jour d’envoi', en: 'Last day to send' },
  article: { fr: 'Base légale', en: 'Legal basis' },
  inferred: { fr: 'déduit, à confirmer', en: 'inferred, to be confirmed' },
  profile: { fr: 'Règles applicables', en: 'Applicable rules' },
  howCounted: {
    fr: 'Ni le jour de l’envoi ni celui de la séance ne comptent ; samedis, dimanches et jours fériés comptent.',
    en: 'The day the notice is sent and the day of the meeting do not count. Weekends and public holidays do.',
  },
  lacksTitle: { fr: 'Éléments manquants', en: 'Missing information' },
  lacksNone: {
    fr: 'Rien ne manque : la convocation peut partir aujourd’hui.',
    en: 'Nothing is missing. You can send the meeting notice today.',
  },
  items: {
    fr: (ranks: readonly number[]) =>
      ranks.length === 0 ? '' : ` ${ranks.length > 1 ? 'Points' : 'Point'} ${ranks.join(', ')}.`,
    en: (ranks: readonly number[]) =>
      ranks.length === 0 ? '' : ` Item${ranks.length > 1 ? 's' : ''} ${ranks.join(', ')}.`,
  },
  ways: { fr: 'Solutions possibles', en: 'What you can do' },
  wayLater: {
    fr: (day: string) => `Envoyer la convocation aujourd’hui pour une séance le ${day} ou après.`,
    en: (day: string) => `Send the notice today for a meeting on ${day} or later.`,
  },
  wayUrgent: {
    fr: 'Convoquer en urgence pour la date prévue, avec un motif écrit et un délai d’au moins un jour franc. À l’ouverture, le président rend compte de l’urgence et le conseil se prononce',
    en: 'Send an urgent notice for the planned date, with a written reason and at least one clear day. The chair explains the urgency when the meeting opens and the council decides whether to accept it',
  },
  wayUrgentLater: {
    fr: (day: string) => `Convoquer en urgence, avec un motif écrit, pour le ${day} au plus tôt`,
    en: (day: string) => `Send an urgent notice, with a written reason, for a meeting on ${day} or later`,
  },
  changePlan: { fr: 'Changer la date ou la convocation', en: 'Change the date or the meeting notice' },
  toMembers: { fr: 'Destinataires', en: 'Recipients' },
  membersCount: {
    fr: (members: number) => `${members} membre${members > 1 ? 's' : ''} en exercice`,
    en: (members: number) => `${members} member${members === 1 ? '' : 's'} in office`,
  },
  byEmail: {
    fr: (count: number) => `${count} par courriel, avec un lien personnel`,
    en: (count: number) => `${count} by e-mail, with a personal link`,
  },
  notByEmail: {
    fr: (count: number) => `${count} avec une adresse, à qui transmettre vous-même la convocation`,
    en: (count: number) => `${count} with an address, to whom you must send the notice yourself`,
  },
  byHand: {
    fr: (count: number) =>
      count === 0
        ? ''
        : `${count} sans adresse connue : remettez la convocation sur papier, puis enregistrez la remise ici`,
    en: (count: number) =>
      count === 0 ? '' : `${count} without a known address: deliver on paper, then record it here`,
  },
  agenda: { fr: 'Ordre du jour à envoyer', en: 'Agenda to be sent' },
  fingerprint: { fr: 'Code de contrôle', en: 'Check code' },
  fingerprintHint: {
    fr: 'Ce code (SHA-256) permet de vérifier que la date, le lieu, l’ordre du jour, les notes et les pièces n’ont pas changé.',
    en: 'This code (SHA-256) lets anyone check that the date, place, agenda, notes and attachments have not changed.',
  },
  send: { fr: 'Convoquer le conseil', en: 'Send the meeting notice' },
  sendToCommittee: { fr: 'Convoquer le comité', en: 'Send the meeting notice' },
  sendHint: {
    fr: 'L’envoi est définitif.',
    en: 'You cannot undo this.',
  },
  sendBlocked: {
    fr: 'Complétez d’abord ce qui manque, indiqué en haut de la page.',
    en: 'First add the missing information listed at the top of the page.',
  },
  withheldNames: {
    fr: (rank: number, names: string) =>
      `La note du point ${rank} cite des soutiens qui n’acceptent plus d’être nommés : ${names}. Elle sera publique dès l’envoi de la convocation.`,
    en: (rank: number, names: string) =>
      `The note for item ${rank} names supporters who no longer agree to be named: ${names}. It becomes public when the notice is sent.`,
  },
  correctNote: { fr: 'Corriger la note', en: 'Correct the note' },
  backToDraft: { fr: 'Revenir à la préparation', en: 'Back to the draft' },
  followTitle: { fr: 'Suivi de la convocation', en: 'Meeting notice tracking' },
  followLead: {
    fr: 'Réception, lecture et réponse de chaque membre. Seul le secrétariat voit ce tableau.',
    en: 'Delivery, read confirmation and reply for each member. Only the secretariat can see this table.',
  },
  followTotals: {
    fr: 'Total des réponses. Seul le secrétariat voit qui a lu ou répondu.',
    en: 'Reply totals. Only the secretariat can see who read or replied.',
  },
  seat: { fr: 'Siège', en: 'Seat' },
  member: { fr: 'Membre', en: 'Member' },
  erased: { fr: 'nom effacé', en: 'name erased' },
  sending: { fr: 'Envoi', en: 'Sent' },
  delivery: { fr: 'Remise', en: 'Delivery' },
  reading: { fr: 'Confirmation de lecture', en: 'Read confirmation' },
  reply: { fr: 'Réponse', en: 'Reply' },
  email: { fr: 'courriel', en: 'e-mail' },
  writing: { fr: 'à remettre par écrit', en: 'to deliver on paper' },
  waiting: { fr: 'En attente d’envoi', en: 'Waiting to be sent' },
  sendingNow: {
    fr: 'Envoi non confirmé : remettez aussi le document sur papier',
    en: 'Sending not confirmed: also deliver a paper copy',
  },
  sent: {
    fr: (at: string) => `Accepté par le serveur de courriel le ${at}`,
    en: (at: string) => `Accepted by the mail server on ${at}`,
  },
  sentLate: {
    fr: 'envoyé après le délai légal',
    en: 'sent after the legal deadline',
  },
  retrying: {
    fr: 'Échec de l’envoi, un nouvel essai est prévu : remettez aussi le document sur papier',
    en: 'Sending failed and will be retried: also deliver it on paper',
  },
  undelivered: {
    fr: (count: number) => `${count} courriel${count > 1 ? 's' : ''} non remis`,
    en: (count: number) => `${count} e-mail${count > 1 ? 's' : ''} not delivered`,
  },
  undeliveredHint: {
    fr: 'Remettez le document par écrit, puis notez la remise. L’administrateur du site peut aussi renvoyer le courriel.',
    en: 'Deliver the document on paper, then record the delivery. The site’s administrator can also resend the e-mail.',
  },
  givenUp: {
    fr: 'Non remis : à remettre par écrit',
    en: 'Not delivered: deliver it on paper',
  },
  handedOn: {
    fr: (day: string) => `Remise par écrit le ${day}`,
    en: (day: string) => `Delivered on paper on ${day}`,
  },
  notHanded: { fr: 'Pas encore remise', en: 'Not delivered yet' },
  notRead: { fr: 'Non confirmée', en: 'Not confirmed' },
  noReply: { fr: 'Sans réponse', en: 'No reply' },
  handDay: { fr: 'Remise le', en: 'Delivered on' },
  hand: { fr: 'Enregistrer la remise', en: 'Record the delivery' },
  ofSeat: { fr: (number: number) => `siège ${number}`, en: (number: number) => `seat ${number}` },
  expectedTitle: { fr: 'Présence attendue', en: 'Expected attendance' },
  expected: {
    fr: (expected: number, inOffice: number) =>
      `${expected} présent${expected > 1 ? 's' : ''} attendu${expected > 1 ? 's' : ''} sur ${counted(inOffice, 'fr', 'membre')}`,
    en: (expected: number, inOffice: number) =>
      `${expected} of ${counted(inOffice, 'en', 'member')} expected`,
  },
  expectedQuorum: {
    fr: (required: number) => `Quorum : ${required}.`,
    en: (required: number) => `Quorum: ${required}.`,
  },
  expectedYes: {
    fr: 'D’après les réponses, il serait atteint.',
    en: 'Based on the replies, it would be reached.',
  },
  expectedNo: {
    fr: 'D’après les réponses, il ne serait pas atteint.',
    en: 'Based on the replies, it would not be reached.',
  },
  onTheSpot: {
    fr: 'Ces réponses sont indicatives. Le quorum est constaté en séance, sans compter les pouvoirs (L2121-17 CGCT).',
    en: 'These replies are only a guide. The quorum is checked at the meeting, and proxies do not count towards it (L2121-17 CGCT).',
  },
  present: { fr: 'Présent', en: 'Present' },
  late: { fr: 'En retard', en: 'Late' },
  absent: { fr: 'Absent', en: 'Absent' },
  represented: { fr: 'Représenté', en: 'Represented' },
  representedBy: {
    fr: (number: number) => `Représenté par le membre du siège n° ${number}`,
    en: (number: number) => `Represented by the member in seat ${number}`,
  },
  ownTitle: { fr: 'Votre convocation', en: 'Your meeting notice' },
  ownKicker: { fr: (number: number) => `Siège ${number}`, en: (number: number) => `Seat ${number}` },
  ownAgenda: { fr: 'Ordre du jour, notes et pièces', en: 'Agenda, notes and attachments' },
  ownSent: { fr: (at: string) => `Envoyée le ${at}.`, en: (at: string) => `Sent on ${at}.` },
  readButton: { fr: 'J’ai lu la convocation', en: 'I have read the meeting notice' },
  readHint: {
    fr: 'Confirmez que vous avez lu la convocation. Seuls vous et le secrétariat voyez cette confirmation.',
    en: 'Confirm that you have read the meeting notice. Only you and the secretariat can see this.',
  },
  readAt: {
    fr: (at: string) => `Lecture confirmée le ${at}.`,
    en: (at: string) => `Confirmed as read on ${at}.`,
  },
  replyTitle: { fr: 'Serez-vous présent ?', en: 'Will you attend?' },
  replyHint: {
    fr: 'Vous pouvez modifier votre réponse jusqu’à l’ouverture de la séance. Répondre « Représenté » ne suffit pas : vous devez aussi donner un pouvoir écrit (L2121-20 CGCT).',
    en: 'You can change your reply until the meeting opens. Replying "Represented" is not enough: you must also give a written proxy (L2121-20 CGCT).',
  },
  committeeReplyHint: {
    fr: 'Vous pouvez modifier votre réponse jusqu’à l’ouverture de la séance.',
    en: 'You can change your reply until the meeting opens.',
  },
  holder: { fr: 'Représenté par', en: 'Represented by' },
  answer: { fr: 'Votre réponse', en: 'Your reply' },
  replyButton: { fr: 'Répondre', en: 'Reply' },
  changeButton: { fr: 'Changer ma réponse', en: 'Change my reply' },
  replied: {
    fr: (answer: string, at: string) => `${answer} (réponse du ${at}).`,
    en: (answer: string, at: string) => `${answer} (reply sent on ${at}).`,
  },
  repliesBefore: { fr: 'Réponses précédentes', en: 'Earlier replies' },
  replyOver: {
    fr: 'La séance a commencé : les réponses ne sont plus modifiables.',
    en: 'The meeting has started, so replies can no longer be changed.',
  },
  convenedTitle: { fr: 'Convocation', en: 'Meeting notice' },
  convened: {
    fr: (notice: string, at: string) => `${notice}, envoyée le ${at}`,
    en: (notice: string, at: string) => `${notice}, sent on ${at}`,
  },
  first: { fr: 'Première convocation', en: 'First notice' },
  urgent: { fr: 'Convocation en urgence', en: 'Urgent notice' },
  second: { fr: 'Seconde convocation', en: 'Second notice' },
  register: { fr: 'Registre', en: 'Register' },
  registerNumber: { fr: (number: number) => `n° ${number}`, en: (number: number) => `no. ${number}` },
  members: { fr: 'Membres convoqués', en: 'Members notified' },
  place: { fr: 'Lieu', en: 'Place' },
  byVideo: { fr: 'en visioconférence', en: 'by video' },
  when: { fr: 'Date', en: 'Date' },
  reason: { fr: 'Motif de l’urgence', en: 'Reason for the urgency' },
  follows: { fr: 'Fait suite à', en: 'Follow-up to' },
  followsLink: { fr: 'la séance où le quorum n’a pas été atteint', en: 'the meeting that had no quorum' },
  ruling: { fr: 'Décision sur l’urgence', en: 'Decision on the urgency' },
  accepted: { fr: 'Urgence acceptée', en: 'Urgency accepted' },
  postponed_in_part: { fr: 'Discussion renvoyée en partie', en: 'Some items postponed' },
  postponed: { fr: 'Discussion renvoyée en entier', en: 'All items postponed' },
  to_rule: {
    fr: 'Le conseil se prononce à l’ouverture (L2121-12 al. 3 CGCT).',
    en: 'The council decides whether to accept the urgency when the meeting opens (L2121-12 para. 3 CGCT).',
  },
  agendaJson: { fr: 'Contenu de la convocation (JSON)', en: 'Content of the notice (JSON)' },
  calendar: { fr: 'Ajouter à l’agenda (iCalendar)', en: 'Add to a calendar (iCalendar)' },
  calendarAll: { fr: 'Séances à venir (iCalendar)', en: 'Upcoming meetings (iCalendar)' },
  feed: { fr: 'Séances et délibérations (Atom)', en: 'Meetings and resolutions (Atom)' },
  note: { fr: 'Note explicative', en: 'Explanatory note' },
  carriedFrom: { fr: 'Repris du point', en: 'Carried over from item' },
  fictitious: { fr: 'membres fictifs', en: 'fictitious members' },
  registerTitle: { fr: 'Registre des convocations', en: 'Register of meeting notices' },
  registerLead: {
    fr: 'Toutes les convocations envoyées, avec leur délai et leur ordre du jour (L2121-10 CGCT).',
    en: 'All meeting notices sent, with their notice period and agenda (L2121-10 CGCT).',
  },
  registerNone: { fr: 'Aucune convocation', en: 'No meeting notices' },
  registerNoneHint: {
    fr: 'Les convocations apparaissent ici dès leur envoi, sauf celles des séances d’essai.',
    en: 'Meeting notices appear here once they are sent. Test meetings are not listed.',
  },
  number: { fr: 'N°', en: 'No.' },
  sentOn: { fr: 'Envoyée', en: 'Sent' },
  secondLink: { fr: 'Préparer la seconde convocation', en: 'Prepare the second notice' },
  secondHint: {
    fr: (items: number) =>
      `${items} point${items > 1 ? 's n’ont' : ' n’a'} pas pu faire l’objet d’une délibération, faute de quorum. Après une seconde convocation, avec un délai d’au moins trois jours francs, aucun quorum n’est exigé pour ${items > 1 ? 'ces points' : 'ce point'} (L2121-17 CGCT).`,
    en: (items: number) =>
      `${items} item${items === 1 ? ' was' : 's were'} not decided for lack of a quorum. With a second notice of at least three clear days, no quorum is needed for ${items === 1 ? 'it' : 'them'} (L2121-17 CGCT).`,
  },
  notNeeded: {
    fr: 'Seconde convocation : aucun quorum n’est exigé pour les points repris (L2121-17 al. 2 CGCT). Il reste exigé pour tout point nouveau.',
    en: 'Second notice: items carried over need no quorum (L2121-17 para. 2 CGCT). New items still need one.',
  },
} as const;

/** What pages say of a cancelled sitting: before the act, after it, and to prepare another date. */
export const cancellationWords = {
  sittings: { fr: 'Séances', en: 'Meetings' },
  cancelled: preparationWords.cancelled,
  hallCancelled: { fr: 'La séance est annulée.', en: 'The meeting is cancelled.' },
  since: {
    fr: (at: string) => `Annulée le ${at}. Sa convocation reste consultable.`,
    en: (at: string) => `Cancelled on ${at}. You can still read its meeting notice.`,
  },
  reason: { fr: 'Motif', en: 'Reason' },
  title: { fr: 'Annuler la séance', en: 'Cancel the meeting' },
  lead: {
    fr: 'Chaque membre convoqué sera prévenu par le même moyen que pour la convocation. La convocation, l’ordre du jour et les preuves d’envoi restent consultables.',
    en: 'Each member will be informed the same way they received the notice. The notice, agenda and proof of sending stay available.',
  },
  told: {
    fr: (members: number, when: string) =>
      `${members} membre${members > 1 ? 's' : ''} convoqué${members > 1 ? 's' : ''} pour le ${when}.`,
    en: (members: number, when: string) =>
      `${members} member${members === 1 ? '' : 's'} notified of the meeting on ${when}.`,
  },
  law: {
    fr: 'À notre connaissance, aucun texte n’encadre l’annulation. L’auteur de la convocation peut annuler la séance avant son ouverture, en prévenant les membres de la même façon (L2121-10 CGCT). Une autre date demande une nouvelle convocation et un nouveau délai.',
    en: 'As far as we know, no law covers cancellation. Whoever called the meeting can cancel it before it opens, and must inform members in the same way as for the notice (L2121-10 CGCT). A new date needs a new notice and a new notice period.',
  },
  inferred: { fr: 'déduit, à confirmer', en: 'inferred, to be confirmed' },
  reasonField: { fr: 'Motif de l’annulation', en: 'Reason for cancelling' },
  reasonHint: {
    fr: 'Ce motif est public. N’y citez aucun nom.',
    en: 'This reason is public. Do not name anyone.',
  },
  submit: { fr: 'Annuler la séance', en: 'Cancel the meeting' },
  noUndo: { fr: 'L’annulation est définitive.', en: 'You cannot undo this.' },
  keep: { fr: 'Maintenir la séance', en: 'Keep the meeting' },
  link: { fr: 'Annuler la séance…', en: 'Cancel the meeting…' },
  anewTitle: { fr: 'Convoquer à une autre date', en: 'Reschedule the meeting' },
  anewLead: {
    fr: 'Crée un brouillon modifiable avec les mêmes points, notes et pièces. Le délai repart de l’envoi de la nouvelle convocation (L2121-12 CGCT).',
    en: 'This creates an editable draft with the same items, notes and attachments. The notice period starts again when the new notice is sent (L2121-12 CGCT).',
  },
  anewItems: { fr: 'Points repris', en: 'Items carried over' },
  item: { fr: (rank: number) => `Point ${rank}`, en: (rank: number) => `Item ${rank}` },
  anewDraft: {
    fr: 'Une séance de remplacement est en préparation',
    en: 'A replacement meeting is being prepared',
  },
  anewConvened: {
    fr: (at: string) => `Le conseil est convoqué à une autre date : ${at}`,
    en: (at: string) => `The meeting is rescheduled for ${at}`,
  },
  replaces: { fr: 'À la place de', en: 'Replaces' },
  replacesLink: { fr: 'la séance annulée', en: 'the cancelled meeting' },
  column: { fr: 'Annulation', en: 'Cancellation' },
  registered: { fr: (at: string) => `Annulée le ${at}`, en: (at: string) => `Cancelled on ${at}` },
  replyOver: {
    fr: 'La séance est annulée : aucune réponse n’est attendue.',
    en: 'The meeting is cancelled: no reply is expected.',
  },
  notice: { fr: 'annulation, ', en: 'cancellation, ' },
} as const;

/** What is said where the council rules on the urgency of its convocation. */
export const urgencyWords = {
  urgencyTitle: { fr: 'Décision sur l’urgence', en: 'Decision on the urgency' },
  urgencyLead: {
    fr: 'Le président rend compte de l’urgence dès l’ouverture. Le conseil se prononce et peut renvoyer la discussion, en tout ou partie, à une séance ultérieure (L2121-12 al. 3 CGCT). Aucun point ne peut être ouvert avant cette décision.',
    en: 'The chair explains the urgency when the meeting opens. The council then decides whether to accept it, and may postpone some or all items to a later meeting (L2121-12 para. 3 CGCT). No item can be opened before that.',
  },
  urgencyLink: { fr: 'Enregistrer la décision sur l’urgence', en: 'Record the decision on the urgency' },
  outcome: { fr: 'Décision du conseil', en: 'Council’s decision' },
  account: { fr: 'Explications du président', en: 'Chair’s explanation' },
  ranks: { fr: 'Points renvoyés', en: 'Items postponed' },
  rule: { fr: 'Enregistrer la décision', en: 'Record the decision' },
} as const;

/** What each refusal says, and what to do. */
export const convocationRefusals: Readonly<Record<ConvocationCode, Said>> = {
  NOTICE_TOO_SHORT: {
    fr: 'Le délai de convocation est trop court.',
    en: 'The notice period is too short.',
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
    fr: 'Le motif de l’urgence manque.',
    en: 'The reason for the urgency is missing.',
  },
  NOTHING_CARRIED: {
    fr: 'Une seconde convocation doit reprendre au moins un point de la séance où le quorum n’a pas été atteint. Sinon, modifiez la séance pour en faire une première convocation.',
    en: 'A second notice must include at least one agenda item from the meeting that did not reach a quorum. Otherwise, edit the meeting to make it a first notice.',
  },
  VIDEO_NOT_OPEN: {
    fr: 'Un conseil municipal ne siège pas en visioconférence : choisissez un lieu.',
    en: 'A municipal council cannot meet by video. Choose a place.',
  },
  AGENDA_CHANGED: {
    fr: 'L’ordre du jour a changé depuis que vous l’avez lu : relisez-le, puis envoyez la convocation.',
    en: 'The agenda has changed since you read it. Check it again, then send the notice.',
  },
  ALREADY_CONVENED: {
    fr: 'Cette séance est déjà convoquée.',
    en: 'The notice for this meeting has already been sent.',
  },
  ALREADY_DONE: { fr: 'C’est déjà fait.', en: 'This is already done.' },
  ALREADY_HANDED_OVER: { fr: 'Cette remise est déjà enregistrée.', en: 'This delivery is already recorded.' },
  HANDED_ON_INVALID: {
    fr: 'Saisissez une date comprise entre l’envoi et aujourd’hui.',
    en: 'Enter a date between the day the notice was sent and today.',
  },
  ALREADY_READ: { fr: 'Vous avez déjà confirmé la lecture.', en: 'You have already confirmed reading it.' },
  ANSWER_MISSING: { fr: 'Choisissez une réponse.', en: 'Choose a reply.' },
  HOLDER_MISSING: {
    fr: 'Choisissez le membre qui vous représentera.',
    en: 'Choose the member who will represent you.',
  },
  HOLDER_IS_SELF: {
    fr: 'Choisissez un autre membre que vous.',
    en: 'Choose a member other than yourself.',
  },
  SITTING_BEGAN: {
    fr: 'La séance a commencé : votre réponse n’est plus modifiable.',
    en: 'The meeting has started, so you can no longer change your reply.',
  },
  SITTING_CANCELLED: {
    fr: 'La séance est annulée : votre réponse n’est plus modifiable.',
    en: 'The meeting is cancelled, so you can no longer change your reply.',
  },
  CANCEL_NOT_CONVENED: {
    fr: 'Cette séance est en préparation : personne n’est convoqué, il n’y a rien à annuler.',
    en: 'This meeting is still a draft. No notice was sent, so there is nothing to cancel.',
  },
  CANCEL_OPENED: {
    fr: 'Cette séance est ouverte : elle ne peut plus être annulée. Le président peut la suspendre, la lever ou reporter un point.',
    en: 'This meeting is open and can no longer be cancelled. The chair can suspend it, close it or postpone an item.',
  },
  CANCEL_CLOSED: {
    fr: 'Cette séance est levée : elle ne peut plus être annulée. Consultez son procès-verbal.',
    en: 'This meeting is closed and can no longer be cancelled. See its minutes.',
  },
  ALREADY_CANCELLED: { fr: 'Cette séance est déjà annulée.', en: 'This meeting is already cancelled.' },
  REASON_MISSING: {
    fr: 'Saisissez le motif de l’annulation. Il sera public.',
    en: 'Enter the reason for cancelling. It will be public.',
  },
  REASON_TOO_LONG: {
    fr: 'Ce motif est trop long : 2 000 caractères au plus.',
    en: 'This reason is too long: 2,000 characters at most.',
  },
  RULING_MISSING: { fr: 'Choisissez la décision du conseil.', en: 'Choose the council’s decision.' },
  ACCOUNT_MISSING: {
    fr: 'Résumez les explications du président.',
    en: 'Summarise the chair’s explanation.',
  },
  ITEMS_MISSING: { fr: 'Cochez les points renvoyés.', en: 'Tick the items that are postponed.' },
  ITEMS_ALL: {
    fr: 'Tous les points sont renvoyés : choisissez le renvoi en entier.',
    en: 'You ticked every item. Choose "All items postponed" instead.',
  },
  NOT_URGENT: {
    fr: 'Cette séance n’a pas été convoquée en urgence.',
    en: 'This meeting was not called with an urgent notice.',
  },
  SITTING_NOT_OPEN: { fr: 'La séance n’est pas ouverte.', en: 'The meeting is not open.' },
  QUORUM_NOT_REACHED: {
    fr: 'Le quorum n’est pas atteint : le conseil ne peut pas se prononcer.',
    en: 'There is no quorum, so the council cannot decide.',
  },
  ALREADY_RULED: {
    fr: 'Le conseil s’est déjà prononcé sur l’urgence.',
    en: 'The council has already decided on the urgency.',
  },
  ROLE_NOT_ALLOWED: {
    fr: 'Votre rôle ne permet pas cette action.',
    en: 'Your role does not allow this action.',
  },
};
