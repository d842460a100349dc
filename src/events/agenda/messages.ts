import { counted } from '#kit/base/grammar.ts';

export const agendaWords = {
  title: { fr: 'Agenda', en: 'Events' },
  description: {
    fr: (site: string): string => `${site} : prochains événements et inscriptions.`,
    en: (site: string): string => `${site}: upcoming events and registration.`,
  },
  whole: { fr: 'Ouvrir l’agenda complet', en: 'See all events' },
  upcoming: { fr: 'À venir', en: 'Upcoming' },
  past: { fr: 'Passés', en: 'Past' },
  noUpcoming: { fr: 'Aucun événement à venir.', en: 'No upcoming events.' },
  noPast: { fr: 'Aucun événement passé.', en: 'No past events.' },
  subscribe: { fr: 'S’abonner à l’agenda (iCalendar)', en: 'Subscribe to the calendar (iCalendar)' },
  cancelInCalendar: { fr: 'Marquer comme annulé dans mon agenda', en: 'Mark as cancelled in my calendar' },
  registerAt: { fr: (site: string) => `S’inscrire sur ${site}`, en: (site: string) => `Register on ${site}` },
  addToCalendar: { fr: 'Ajouter à mon agenda', en: 'Add to my calendar' },
  manage: { fr: 'Gérer l’événement', en: 'Manage the event' },
  draft: {
    fr: 'Brouillon : seule votre équipe voit cette page.',
    en: 'Draft: only your team can see this page.',
  },
  cancelled: { fr: 'Cet événement est annulé.', en: 'This event is cancelled.' },
  over: { fr: 'Cet événement est terminé.', en: 'This event is over.' },
  full: { fr: 'Complet', en: 'Full' },
  seatsLeft: {
    fr: (count: number) => counted(count, 'fr', 'place restante', 'places restantes'),
    en: (count: number) => `${counted(count, 'en', 'place')} left`,
  },
  fullHint: {
    fr: 'L’événement est complet. Vous pouvez vous inscrire sur la liste d’attente.',
    en: 'The event is full. You can join the waiting list.',
  },
  register: { fr: 'S’inscrire', en: 'Register' },
  wait: { fr: 'Rejoindre la liste d’attente', en: 'Join the waiting list' },
  somebodyElse: { fr: 'Inscrire une autre personne', en: 'Add somebody else' },
  registerThem: { fr: 'Inscrire cette personne', en: 'Add this person' },
  viewOwn: { fr: 'Voir mon inscription', en: 'View my registration' },
  correct: { fr: 'Modifier mon inscription', en: 'Edit my registration' },
  oneAddressEach: {
    fr: 'Une adresse différente pour chaque personne.',
    en: 'A different address for each person.',
  },
  memberAddress: {
    fr: 'Celle que nous connaissons pour votre adhésion ou celle de votre organisation. Une adresse différente pour chaque personne.',
    en: 'The one that we have for your membership or your organisation’s. A different address for each person.',
  },
  sentIfMember: {
    fr: 'Consultez vos courriels : nous vous indiquons si cette adresse est bien celle d’un adhérent, et si vous avez une place.',
    en: 'Check your e-mail: it tells you whether we know this address as a member’s, and whether you have a place.',
  },
  privacy: {
    fr: (years: number) =>
      `Seule l’équipe organisatrice voit vos coordonnées. Elles sont effacées ${years} ans après l’événement.`,
    en: (years: number) =>
      `Only the organising team sees your details. They are erased ${years} years after the event.`,
  },
  sent: {
    fr: 'Votre demande est enregistrée. Vous allez recevoir un courriel qui indique si vous avez une place, avec un lien pour annuler.',
    en: 'We have received your request. You will get an e-mail telling you whether you have a place, with a link to cancel.',
  },
  registrationOf: {
    fr: (name: string) => `Inscription : ${name}`,
    en: (name: string) => `Registration: ${name}`,
  },
  standings: {
    fr: {
      registered: 'Votre inscription est confirmée.',
      waiting: 'Vous êtes sur la liste d’attente.',
      cancelled: 'Votre inscription est annulée.',
    },
    en: {
      registered: 'Your registration is confirmed.',
      waiting: 'You are on the waiting list.',
      cancelled: 'Your registration is cancelled.',
    },
  },
  keepLink: {
    fr: 'Conservez ce lien personnel pour suivre ou annuler votre inscription :',
    en: 'Keep this personal link to check or cancel your registration:',
  },
  notYours: {
    fr: 'Si ce lien vous a été transféré, n’annulez pas cette inscription : inscrivez-vous sur la page de l’événement.',
    en: 'If this link was forwarded to you, do not cancel this registration: register on the event’s page.',
  },
  invitation: { fr: 'Votre invitation', en: 'Your invitation' },
  invitedAddress: {
    fr: 'La confirmation ira à l’adresse qui a reçu l’invitation.',
    en: 'The confirmation will go to the address that received the invitation.',
  },
  otherPerson: {
    fr: 'Ce lien vous a été transféré ? Inscrivez-vous avec votre adresse',
    en: 'Was this link forwarded to you? Register with your own address',
  },
  cancelByMail: {
    fr: 'Pour annuler, utilisez le lien du courriel de confirmation.',
    en: 'To cancel, use the link in the confirmation e-mail.',
  },
  eventPage: { fr: 'Voir l’événement', en: 'View the event' },
  cancel: { fr: 'Annuler mon inscription', en: 'Cancel my registration' },
  linkExpired: {
    fr: 'Ce lien a expiré : l’événement est terminé.',
    en: 'This link has expired: the event is over.',
  },
  linkUnknown: {
    fr: 'Ce lien est incomplet ou n’est plus valable. Vérifiez-le, ou contactez l’organisateur.',
    en: 'This link is incomplete or no longer valid. Check it, or contact the organiser.',
  },
} as const;
