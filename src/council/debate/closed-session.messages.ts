import { counted } from '#kit/base/grammar.ts';
import { formatHour } from '#kit/dates/instant.ts';
import { numberWords } from '../core/number-words.rules.ts';

/** What is said of a closed session. */
export const closedSessionWords = {
  title: { fr: 'Huis clos', en: 'Closed session' },
  publicSentence: { fr: 'La séance se tient à huis clos.', en: 'The meeting is held in closed session.' },
  publicHint: {
    fr: 'Le conseil a voté le huis clos (L2121-18, L5211-11 CGCT). Le résultat des votes sera public. Cette page se mettra à jour à la fin du huis clos.',
    en: 'The council voted for a closed session (L2121-18, L5211-11 CGCT). Vote results will be public. This page will update when the closed session ends.',
  },
  deskNotice: {
    fr: (at: Date) =>
      `La séance se tient à huis clos depuis ${formatHour(at, 'fr')}. La page publique et l’écran de salle n’affichent plus les débats.`,
    en: (at: Date) =>
      `The meeting has been in closed session since ${formatHour(at, 'en')}. The public page and the hall screen do not show the debate.`,
  },
  lead: {
    fr: (members: number, article: string) =>
      `Le président ou ${numberWords(members, 'masculine')} membres peuvent demander le huis clos. Il est décidé sans débat, à la majorité absolue des membres présents ou représentés. Une abstention a le même effet qu’un vote contre (${article}).`,
    en: (members: number, article: string) =>
      `The chair or ${members} members can request a closed session. It is decided without debate, by an absolute majority of members present or represented. An abstention counts as a vote against (${article}).`,
  },
  propose: { fr: 'Décider du huis clos', en: 'Decide on a closed session' },
  end: { fr: 'Mettre fin au huis clos', en: 'End the closed session' },
  endHint: {
    fr: 'La page publique et l’écran de salle afficheront de nouveau la séance. Un nouveau huis clos demandera un nouveau vote.',
    en: 'The public page and the hall screen will show the meeting again. Another closed session will need a new vote.',
  },
  endNow: { fr: 'Oui, rouvrir la séance au public', en: 'Yes, open the meeting to the public again' },
  whoAsks: { fr: 'Qui demande le huis clos ?', en: 'Who is requesting the closed session?' },
  president: { fr: 'Le président', en: 'The chair' },
  members: {
    fr: (members: number) => `Des membres du conseil, ${numberWords(members, 'masculine')} au moins`,
    en: (members: number) => `At least ${members} council members`,
  },
  seats: { fr: 'Membres demandeurs', en: 'Requesting members' },
  counted: { fr: 'Voix comptées à main levée', en: 'Votes counted by show of hands' },
  base: {
    fr: (present: number, represented: number, required: number) =>
      `${counted(present, 'fr', 'présent')} et ${counted(represented, 'fr', 'représenté')} : il faut ${required} voix pour.`,
    en: (present: number, represented: number, required: number) =>
      `${present} present and ${represented} represented: ${counted(required, 'en', 'vote in favour is', 'votes in favour are')} needed.`,
  },
  for: { fr: 'Pour', en: 'For' },
  against: { fr: 'Contre', en: 'Against' },
  abstain: { fr: 'Abstentions', en: 'Abstentions' },
  confirm: {
    fr: 'Les membres non comptés n’ont pas pris part au vote',
    en: 'The members not counted did not take part in the vote',
  },
  record: { fr: 'Enregistrer la décision', en: 'Record the decision' },
  history: { fr: 'Demandes de huis clos', en: 'Requests for a closed session' },
  granted: { fr: 'accordé', en: 'granted' },
  refused: { fr: 'refusé', en: 'refused' },
  askedByNames: {
    fr: (names: string) => `demandé par ${names}`,
    en: (names: string) => `requested by ${names}`,
  },
  askedBy: {
    fr: (seats: readonly number[]) =>
      seats.length === 0
        ? 'demandé par le président'
        : `demandé par les membres des sièges ${seats.join(', ')}`,
    en: (seats: readonly number[]) =>
      seats.length === 0
        ? 'requested by the president'
        : `requested by the members in seats ${seats.join(', ')}`,
  },
  voices: {
    fr: (votes: { for: number; against: number; abstain: number; required: number }) =>
      `pour : ${votes.for}, contre : ${votes.against}, abstentions : ${votes.abstain} ; voix requises : ${votes.required}`,
    en: (votes: { for: number; against: number; abstain: number; required: number }) =>
      `for: ${votes.for}, against: ${votes.against}, abstentions: ${votes.abstain}; votes needed: ${votes.required}`,
  },
  fromTo: {
    fr: (from: Date, to: Date | null) =>
      to ? `de ${formatHour(from, 'fr')} à ${formatHour(to, 'fr')}` : `à ${formatHour(from, 'fr')}`,
    en: (from: Date, to: Date | null) =>
      to ? `from ${formatHour(from, 'en')} to ${formatHour(to, 'en')}` : `at ${formatHour(from, 'en')}`,
  },
} as const;
