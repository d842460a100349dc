import { de } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { SubstituteRefusal } from '../model/refusals.rules.ts';
import type { SubstituteEnding } from '../model/substitute.rules.ts';

/** What is wrong and what to do, for the acts about a substitute. */
export const substituteRefusalWords: Readonly<Record<SubstituteRefusal, Said>> = {
  SUBSTITUTES_NOT_KNOWN: {
    fr: 'Cette assemblée n’a pas de suppléants : le membre empêché donne pouvoir.',
    en: 'This assembly has no substitutes. A member who cannot attend can give a proxy.',
  },
  SUBSTITUTE_UNKNOWN: {
    fr: 'Ce siège n’a pas de suppléant ce jour-là : nommez-le d’abord sur la page des membres.',
    en: 'This seat has no substitute on that date. Appoint one first on the Members page.',
  },
  SUBSTITUTE_SITS: {
    fr: 'Le suppléant vote actuellement à la place du titulaire. Pour reprendre sa place, le titulaire doit faire enregistrer son arrivée.',
    en: 'The substitute is standing in for the member. To take their seat back, the member must have their arrival recorded.',
  },
  SUBSTITUTE_NOT_SITTING: {
    fr: 'Le suppléant ne siège pas en ce moment. Si le titulaire est absent, le secrétariat doit d’abord enregistrer que le suppléant le remplace.',
    en: 'The substitute is not standing in at the moment. If the member is absent, the secretariat must first record that the substitute is standing in.',
  },
  TITULAR_PRESENT: {
    fr: 'Le titulaire est présent : enregistrez d’abord son départ.',
    en: 'The member is present. Record their departure first.',
  },
  PROXY_OF_TITULAR: {
    fr: 'Ce pouvoir a été donné au titulaire : il est suspendu tant que le suppléant siège.',
    en: 'This proxy was given to the member. It is suspended while the substitute stands in.',
  },
  SUBSTITUTE_GIVES_NO_PROXY: {
    fr: 'Seul le titulaire peut donner ou révoquer un pouvoir.',
    en: 'Only the member can give or revoke a proxy.',
  },
};

/** Why a designation ended, in a word. */
export const substituteEndWords: Readonly<Record<SubstituteEnding, Said>> = {
  another_named: { fr: 'Un autre suppléant est désigné', en: 'Another substitute is appointed' },
  lost_mandate: { fr: 'Perte du mandat municipal', en: 'No longer a municipal councillor' },
  died: { fr: 'Décès', en: 'Death' },
  term_ended: { fr: 'Fin du mandat', en: 'End of term of office' },
  takes_seat: { fr: 'Devient titulaire', en: 'Becomes the full member' },
};

/** What the pages say of a substitute. */
export const substituteWords = {
  // The members.
  substitute: { fr: 'Suppléant', en: 'Substitute' },
  none: { fr: 'Aucun suppléant n’est nommé.', en: 'No substitute has been appointed.' },
  name: { fr: 'Nommer un suppléant', en: 'Appoint a substitute' },
  nameLead: {
    fr: 'Uniquement pour une commune qui n’a qu’un siège. Le suppléant reçoit les convocations. Il siège et vote quand le titulaire est absent et en a prévenu le président.',
    en: 'For a commune with only one seat. The substitute receives meeting notices, and attends and votes when the member is away and has told the president.',
  },
  unchecked: {
    fr: 'Le suppléant est désigné par la loi : c’est le candidat suivant sur la liste, ou le conseiller suivant dans l’ordre du tableau municipal (L273-10 et L273-12 du code électoral). Totem ne le vérifie pas.',
    en: 'By law, the substitute is the next person on the list of candidates, or the next councillor in the municipal council’s order of precedence (L273-10 and L273-12 of the French Electoral Code). Totem does not check this.',
  },
  nameGiven: {
    fr: (name: string) => `Dans un essai, le nom est attribué automatiquement : « ${name} ».`,
    en: (name: string) => `In a test, the name is set automatically: "${name}".`,
  },
  since: { fr: (day: string) => `depuis le ${day}`, en: (day: string) => `since ${day}` },
  starts: { fr: 'Suppléant à partir du', en: 'Substitute from' },
  startsHint: {
    fr: 'Le jour où le titulaire est installé, ou plus tard.',
    en: 'The day the member takes office, or later.',
  },
  end: { fr: 'Mettre fin à la suppléance', en: 'End the appointment' },
  endLead: {
    fr: 'Le siège n’a plus de suppléant à partir de cette date. Les votes passés du suppléant sont conservés.',
    en: 'The seat has no substitute from that date. The substitute’s past votes are kept.',
  },
  ends: { fr: 'N’est plus suppléant à partir du', en: 'No longer a substitute from' },
  history: { fr: 'Les suppléants de ce siège', en: 'Substitutes for this seat' },
  stillNamed: { fr: 'toujours suppléant', en: 'still the substitute' },
  mailSubject: { fr: 'Vous êtes nommé suppléant', en: 'You have been named as a substitute' },
  mailBody: {
    fr: (seat: number, assembly: string, from: string, href: string) =>
      [
        'Bonjour,',
        `Le secrétariat ${de(assembly)} vous a nommé suppléant au siège ${seat}, à partir du ${from}. Vous siégez et votez quand le titulaire est absent et en a prévenu le président.`,
        'Pour suivre une séance et voter, demandez un lien de connexion sur cette page, avec votre adresse électronique :',
        href,
      ].join('\n\n'),
    en: (seat: number, assembly: string, from: string, href: string) =>
      [
        'Hello,',
        `The secretariat of ${assembly} has appointed you as the substitute for seat ${seat}, from ${from}. You attend and vote when the member is away and has told the president.`,
        'To follow a meeting and vote, request a sign-in link on this page, using this e-mail address:',
        href,
      ].join('\n\n'),
  },
  // The convocation.
  copies: { fr: 'Copies aux suppléants', en: 'Copies to the substitutes' },
  copiesLead: {
    fr: 'Le suppléant reçoit la convocation et ses documents (L5211-6 CGCT) ; il n’est pas compté parmi les membres convoqués.',
    en: 'Substitutes receive the meeting notice and its documents (L5211-6 CGCT). They are not counted among the members notified.',
  },
  // The desks of a sitting.
  seatSubstitute: { fr: 'Le suppléant siège', en: 'Substitute stands in' },
  seatSubstituteHint: {
    fr: 'Si le titulaire est absent et en a prévenu le président (un courriel suffit), cliquez sur « Le suppléant siège ». Le suppléant compte pour le quorum et vote depuis son propre compte, jusqu’à l’arrivée du titulaire (L5211-6 CGCT).',
    en: 'If the member is away and has told the president (an e-mail is enough), select "Substitute stands in". The substitute counts towards the quorum and votes from their own account until the member arrives (L5211-6 CGCT).',
  },
  inSeat: {
    fr: (number: number) => ` au siège ${number}`,
    en: (number: number) => ` in seat ${number}`,
  },
  present: { fr: 'Suppléant', en: 'Substitute' },
  titularArrives: { fr: 'Arrivée du titulaire', en: 'Record the member’s arrival' },
  substituteLeaves: { fr: 'Départ du suppléant', en: 'Record the substitute’s departure' },
  // A member's own page.
  ownTitle: {
    fr: (number: number) => `Suppléant au siège ${number}`,
    en: (number: number) => `Substitute in seat ${number}`,
  },
  ownWaiting: {
    fr: 'Vous siégez quand le titulaire est absent et en a prévenu le président. Présentez-vous au secrétariat : vous pourrez ensuite voter sur cette page (L5211-6 CGCT).',
    en: 'You stand in when the member is away and has told the president. Check in with the secretariat, then you can vote on this page (L5211-6 CGCT).',
  },
  ownTitularSits: {
    fr: 'Le titulaire siège : c’est lui qui vote.',
    en: 'The member is present and casts their own vote.',
  },
  ownSitting: {
    fr: 'Vous siégez à la place du titulaire et votez depuis votre compte, jusqu’à son arrivée.',
    en: 'You are standing in for the member and vote from your own account until they arrive.',
  },
  ownSubstituteSits: {
    fr: (hour: string) =>
      `Votre suppléant siège depuis ${hour} et vote à votre place. Si vous êtes dans la salle, notez votre arrivée pour reprendre votre place.`,
    en: (hour: string) =>
      `Your substitute has been voting for you since ${hour}. If you are in the room, record your arrival to take your seat back.`,
  },
  seatReceipt: { fr: 'Le vote de ce siège est enregistré', en: 'The vote for this seat has been recorded' },
  castBefore: {
    fr: 'Ce vote a été exprimé avant votre arrivée. Vous pouvez le remplacer.',
    en: 'This vote was cast before you arrived. You can replace it.',
  },
  proxyHasSubstitute: {
    fr: 'Ce siège a un suppléant : le pouvoir ne s’applique que si le suppléant est absent.',
    en: 'This seat has a substitute. The proxy only applies if the substitute does not attend.',
  },
  proxyAsleep: { fr: 'Suspendu : le suppléant siège', en: 'Suspended: the substitute is standing in' },
  proxyWarning: {
    fr: 'Un membre qui a un suppléant peut donner pouvoir (réponse ministérielle n° 16075, JO Sénat, 2 mars 2017). Un siège n’a qu’une voix : tant que le suppléant siège, ce pouvoir est sans effet (déduit de L5211-6 CGCT).',
    en: 'A member who has a substitute may give a proxy (ministerial answer no. 16075, Senate, 2 March 2017). Each seat has only one vote, so the proxy has no effect while the substitute stands in (inferred from L5211-6 CGCT).',
  },
} as const;
