/** The steering body that a team composes, and what the rules of a call say of it. */
export const governanceWords = {
  title: { fr: 'Composer la gouvernance', en: 'Compose the steering body' },
  lead: {
    fr: 'Décrivez les sièges par collège. Les règles de l’appel sont vérifiées à chaque enregistrement ; aucune n’empêche de déposer.',
    en: 'Describe the seats by college. The rules of the call are checked at each save; none prevents filing.',
  },
  seatsOf: {
    fr: (sum: string, all: number) => `${sum} = ${all} sièges`,
    en: (sum: string, all: number) => `${sum} = ${all} seats`,
  },
  noSeat: { fr: 'Aucun siège n’est encore décrit.', en: 'No seat is described yet.' },
  group: { fr: (rank: number) => `Sièges, groupe ${rank}`, en: (rank: number) => `Seats, group ${rank}` },
  empty: { fr: 'Ajouter un groupe de sièges', en: 'Add a group of seats' },
  college: { fr: 'Collège', en: 'College' },
  more: { fr: 'Qualité, nom public, présidence', en: 'Capacity, public name, president' },
  capacity: { fr: 'En quelle qualité', en: 'In which capacity' },
  capacityHint: { fr: 'Par exemple « dirigeante d’une start-up ».', en: 'For instance “head of a startup”.' },
  holder: { fr: 'Qui y siège', en: 'Who sits there' },
  seats: { fr: 'Nombre de sièges', en: 'Number of seats' },
  name: { fr: 'Nom, s’il est déjà public', en: 'Name, if it is public already' },
  nameHint: {
    fr: 'Sert à montrer qui dirige, rien d’autre. Laissez vide dans le doute : la qualité suffit.',
    en: 'Serves to show who leads, nothing else. Leave blank when in doubt: the capacity is enough.',
  },
  laureates: { fr: 'Dont lauréats du programme', en: 'Of whom programme laureates' },
  presides: { fr: 'Préside', en: 'Presides' },
  byRight: { fr: 'Membre de droit', en: 'Member by right' },
  means: { fr: 'Les moyens', en: 'The means' },
  meansLead: { fr: 'Laissez vide ce qui n’est pas connu.', en: 'Leave blank what is not known.' },
  notKnown: { fr: 'Non connu', en: 'Not known' },
  yes: { fr: 'Oui', en: 'Yes' },
  no: { fr: 'Non', en: 'No' },
  save: { fr: 'Enregistrer et vérifier', en: 'Save and check' },
  moreRows: {
    fr: 'Enregistrez pour obtenir d’autres groupes vides ; videz un groupe pour le retirer.',
    en: 'Save to get more empty groups; empty a group to remove it.',
  },
  rulesOf: {
    fr: (call: string) => `Ce qu’en disent les règles : ${call}`,
    en: (call: string) => `What the rules say: ${call}`,
  },
  noRule: {
    fr: 'Cet appel ne chiffre aucune règle de gouvernance : le jugement est qualitatif.',
    en: 'This call sets no figure for governance: the judgement is qualitative.',
  },
  otherRules: { fr: 'À titre d’information, selon un autre appel', en: 'For information, by another call' },
  asInformation: {
    fr: 'Ces règles ne s’appliquent pas à votre candidature : elles sont montrées à titre d’information.',
    en: 'These rules do not apply to your candidature: they are shown for information.',
  },
  colleague: { fr: 'Un collègue', en: 'A colleague' },
  frozen: { fr: 'Gouvernance', en: 'Steering body' },
  COLLEGE_REQUIRED: { fr: 'Nommez le collège.', en: 'Name the college.' },
  SEATS_REQUIRED: {
    fr: 'Écrivez un nombre de sièges, de 1 à 500.',
    en: 'Write a number of seats, from 1 to 500.',
  },
  LAUREATES_TOO_MANY: {
    fr: 'Pas plus de lauréats que de sièges dans le groupe.',
    en: 'No more laureates than seats in the group.',
  },
  NAME_FOR_ONE_SEAT: {
    fr: 'Un nom vaut pour un seul siège : faites-en un groupe à part.',
    en: 'A name holds for one seat: make it a group of its own.',
  },
  ONE_PRESIDENT: {
    fr: 'Une seule présidence : gardez une case cochée.',
    en: 'One president: keep one box ticked.',
  },
  TOO_LONG: { fr: '150 caractères au plus.', en: '150 characters at most.' },
  NUMBER_INVALID: { fr: 'Écrivez un nombre, ou laissez vide.', en: 'Write a number, or leave blank.' },
  VERSION_REQUIRED: { fr: 'Rechargez la page avant d’enregistrer.', en: 'Reload the page before saving.' },
  DRAFT_CLOSED: {
    fr: 'Le dossier ne peut plus être modifié dans l’état actuel de la candidature.',
    en: 'The file can no longer be changed in the present state of the candidature.',
  },
  STALE: {
    fr: (name: string) =>
      `${name} a modifié la gouvernance entre-temps. Sa version est affichée et la vôtre est dans le formulaire. Enregistrez pour garder la vôtre.`,
    en: (name: string) =>
      `${name} changed the steering body in the meantime. Their version is shown and yours is in the form. Save to keep yours.`,
  },
} as const;
