// The team's list, funnel and forms.
import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { contactWords } from '#register/community/contacts/messages.ts';
import type { HoldReason } from './rules.ts';

export const teamWords = {
  count: {
    fr: (count: number) => counted(count, 'fr', 'mise en relation', 'mises en relation'),
    en: (count: number) => counted(count, 'en', 'introduction'),
  },
  lead: {
    fr: 'Une demande apparaît ici une fois confirmée par son auteur. Les exports ne contiennent pas les demandes effacées.',
    en: 'A request appears here once its sender has confirmed it. Exports leave out erased requests.',
  },
  settings: { fr: 'Régler l’approbation', en: 'Approval setting' },
  toApprove: { fr: 'Voir les demandes à approuver', en: 'See the requests to approve' },
  funnel: { fr: 'Résultats par année de demande', en: 'Results by year of request' },
  howCounted: { fr: 'Comment lire ces chiffres', en: 'How these are counted' },
  funnelNote: {
    fr: 'Une demande à trois organisations compte pour trois. Elle est confirmée par le lien envoyé à son auteur, ou quand l’équipe la transmet. Une mise en relation acceptée compte pour une seule suite : celle que l’équipe a enregistrée, sinon la plus avancée des deux réponses. Sans réponse, la suite est inconnue.',
    en: 'A request to three organisations counts as three. It is confirmed by the link sent to its sender, or when the team forwards it. An accepted introduction counts under one outcome: the one that the team recorded, or else the furthest of the two answers. Without an answer, the outcome is unknown.',
  },
  year: { fr: 'Année', en: 'Year' },
  erased: { fr: 'Données effacées', en: 'Data erased' },
  stage: { fr: 'Étape', en: 'Stage' },
  outcome: { fr: 'Suite', en: 'Outcome' },
  unknown: { fr: 'Inconnue', en: 'Unknown' },
  mission: { fr: 'Mission', en: 'Mission' },
  noMission: { fr: 'Aucune', en: 'None' },
  origin: { fr: 'Origine', en: 'Origin' },
  byVisitor: { fr: 'Visiteur', en: 'Visitor' },
  byTeam: { fr: 'Équipe', en: 'Team' },
  visitorSays: { fr: 'Selon le demandeur', en: 'According to the requester' },
  companySays: { fr: 'Selon l’organisation', en: 'According to the organisation' },
  teamSays: { fr: 'Selon l’équipe', en: 'According to the team' },
  recordAnswer: { fr: 'Enregistrer la réponse', en: 'Record the answer' },
  answer: { fr: 'Réponse de l’organisation', en: 'The organisation’s answer' },
  answerLead: {
    fr: 'Pour une organisation qui vous a répondu autrement. Si le demandeur a confirmé son adresse, il est prévenu, et une acceptation échange son adresse avec celle du contact principal.',
    en: 'For an organisation that answered you by other means. A requester who confirmed their address is told, and an acceptance exchanges their address with the main contact’s.',
  },
  recordOutcome: { fr: 'Enregistrer la suite', en: 'Record the outcome' },
  outcomeLead: {
    fr: 'Pour les mises en relation acceptées. Ce que vous enregistrez prévaut sur les réponses des deux parties.',
    en: 'For accepted introductions. What you record prevails over both sides’ answers.',
  },
  useAnswers: { fr: 'S’en tenir aux réponses des parties', en: 'Go by both sides’ answers' },
  tie: { fr: 'Rattacher à une mission', en: 'Tie to a mission' },
  tieLead: {
    fr: 'La page publique de la mission compte ses mises en relation acceptées, sans nommer personne.',
    en: 'The mission’s public page counts its accepted introductions, without naming anybody.',
  },
  erase: { fr: 'Effacer les données du demandeur', en: 'Erase the requester’s data' },
  eraseLead: {
    fr: 'Le nom, l’adresse et les messages de ces personnes sont effacés de toutes leurs demandes, définitivement. Les totaux restent.',
    en: 'These people’s names, addresses and messages are permanently erased from all their requests. The totals remain.',
  },
  introduce: contactWords.introduce,
  introduceLead: {
    fr: 'La personne est prévenue, et chaque organisation accepte ou décline. Leurs adresses ne sont échangées qu’ensuite.',
    en: 'The person is told, and each organisation accepts or declines. Only then are their addresses exchanged.',
  },
  person: { fr: 'Nom de la personne à présenter', en: 'Name of the person to introduce' },
  personEmail: { fr: 'Son adresse électronique', en: 'Their email address' },
  personOrganisation: { fr: 'Son organisation', en: 'Their organisation' },
  personLang: { fr: 'Sa langue', en: 'Their language' },
  messageHint: {
    fr: 'Pourquoi vous les présentez. Les deux parties peuvent le lire.',
    en: 'Why you are introducing them. Both sides can read it.',
  },
  isAgreed: {
    fr: 'Les deux parties sont déjà d’accord : échanger leurs adresses maintenant',
    en: 'Both sides have already agreed: exchange their addresses now',
  },
  send: { fr: 'Envoyer la mise en relation', en: 'Send the introduction' },
  noneSelected: {
    fr: 'Aucune organisation de la sélection ne peut être mise en relation.',
    en: 'No organisation in the selection can be introduced.',
  },
  preference: contactWords.allowIntroductions,
  preferenceLead: {
    fr: 'La page d’une organisation qui refuse toutes les demandes n’a pas de bouton pour en envoyer.',
    en: 'The page of an organisation that refuses all requests has no button to send one.',
  },
  requests: { fr: 'Demandes de mise en relation', en: 'Requests for an introduction' },
  takes: { fr: 'Les recevoir', en: 'Take them' },
  refuses: { fr: 'Les refuser toutes', en: 'Refuse them all' },
  chaseTask: {
    fr: 'Relancer les mises en relation sans réponse',
    en: 'Follow up unanswered introductions',
  },
  outcomeTask: {
    fr: 'Enregistrer la suite des mises en relation',
    en: 'Record what came of introductions',
  },
  acceptedIn: {
    fr: (year: number) => `acceptées en ${year}`,
    en: (year: number) => `accepted in ${year}`,
  },
  approveLead: {
    fr: 'Chaque organisation reçoit le message, puis accepte ou décline. Les adresses ne sont échangées qu’ensuite.',
    en: 'Each organisation gets the message, then accepts or declines. Only then are addresses exchanged.',
  },
  forwardOnly: {
    fr: 'Transmettre seulement à',
    en: 'Forward only to',
  },
  othersWait: {
    fr: 'Les autres restent en attente : vous pourrez les refuser.',
    en: 'The others keep waiting, and you can then refuse them.',
  },
} as const;

export const funnelNames = {
  requested: { fr: 'Demandées', en: 'Requested' },
  confirmed: { fr: 'Confirmées', en: 'Confirmed' },
  accepted: { fr: 'Acceptées', en: 'Accepted' },
  answered: { fr: 'Suite connue', en: 'Outcome known' },
  meeting: { fr: 'Rendez-vous', en: 'Meetings' },
  contract: { fr: 'Contrats', en: 'Contracts' },
  investment: { fr: 'Investissements', en: 'Investments' },
  nothing: { fr: 'Sans suite', en: 'Nothing' },
  unknown: { fr: 'Suite inconnue', en: 'Unknown' },
} as const;

/** Why an organisation cannot be asked. */
export const obstacleNames = {
  teamOnly: { fr: 'Visible seulement par l’équipe', en: 'Visible to the team only' },
  closed: { fr: 'A cessé son activité', en: 'Has closed' },
  refusesAll: { fr: 'Refuse toutes les demandes', en: 'Refuses all requests' },
  noContact: { fr: 'Sans contact avec une adresse', en: 'No contact with an email address' },
} as const;

export const holdWarnings: Readonly<Partial<Record<HoldReason, Said>>> = {
  company_limit: {
    fr: 'A déjà reçu beaucoup de demandes en 24 heures',
    en: 'Has already had many requests in 24 hours',
  },
  repeated: {
    fr: 'Déjà sollicitée récemment par cette personne',
    en: 'Already asked by this person recently',
  },
  undelivered: {
    fr: 'Le courriel n’a pas été remis. Corrigez l’adresse du contact avant de transmettre à nouveau',
    en: 'The email was not delivered. Correct the contact’s address before you forward it again',
  },
};
