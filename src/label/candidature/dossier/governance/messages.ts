import { counted } from '#kit/base/grammar.ts';

/** The steering body that a team composes, and what the rules of a call say of it. */
export const governanceWords = {
  title: { fr: 'Décrire la gouvernance', en: 'Describe the steering body' },
  lead: {
    fr: 'Décrivez les sièges par collège. Les règles de l’appel sont vérifiées à chaque enregistrement. Une règle non respectée n’empêche pas le dépôt.',
    en: 'List the seats by member category. The call’s rules are checked each time you save. You can submit even if a rule is not met.',
  },
  seatsOf: {
    fr: (count: number): string => counted(count, 'fr', 'siège'),
    en: (count: number): string => counted(count, 'en', 'seat'),
  },
  noSeat: { fr: 'Aucun siège n’est encore décrit.', en: 'No seats have been added yet.' },
  group: { fr: (rank: number) => `Groupe de sièges n° ${rank}`, en: (rank: number) => `Seat group ${rank}` },
  empty: { fr: 'Ajouter un groupe de sièges', en: 'Add a group of seats' },
  college: { fr: 'Collège', en: 'Member category' },
  more: { fr: 'Qualité, nom (s’il est public) et présidence', en: 'Position, name (if public) and chair' },
  capacity: { fr: 'Qualité', en: 'Position' },
  capacityHint: { fr: 'Par exemple « dirigeante d’une start-up ».', en: 'For example “head of a startup”.' },
  holder: { fr: 'Type de membre', en: 'Type of member' },
  seats: { fr: 'Nombre de sièges', en: 'Number of seats' },
  name: { fr: 'Nom, s’il est déjà public', en: 'Name, if already public' },
  nameHint: {
    fr: 'Le nom sert uniquement à identifier les dirigeants. En cas de doute, laissez vide.',
    en: 'The name is only used to show who is in charge. If in doubt, leave it blank.',
  },
  laureates: { fr: 'Dont lauréats du programme', en: 'Seats held by programme winners' },
  presides: { fr: 'Préside', en: 'Chair' },
  byRight: { fr: 'Membre de droit', en: 'Ex officio member' },
  means: { fr: 'Moyens', en: 'Resources' },
  meansLead: {
    fr: 'Laissez un champ vide si vous n’avez pas l’information.',
    en: 'Leave blank anything you do not know.',
  },
  notKnown: { fr: 'Non connu', en: 'Not known' },
  yes: { fr: 'Oui', en: 'Yes' },
  no: { fr: 'Non', en: 'No' },
  save: { fr: 'Enregistrer et vérifier', en: 'Save and check' },
  moreRows: {
    fr: 'Enregistrez pour ajouter d’autres groupes. Pour retirer un groupe, videz ses champs.',
    en: 'Save to add more groups. To remove a group, clear its fields.',
  },
  rulesOf: {
    fr: (call: string) => `Vérification des règles : ${call}`,
    en: (call: string) => `Check against the rules: ${call}`,
  },
  noRule: {
    fr: 'Cet appel ne fixe aucune règle chiffrée de gouvernance.',
    en: 'This call sets no numerical rules for governance.',
  },
  otherRules: { fr: 'Comparer avec les règles d’un autre appel', en: 'Compare with another call’s rules' },
  asInformation: {
    fr: 'Ces règles ne s’appliquent pas à votre candidature : elles sont montrées à titre d’information.',
    en: 'These rules do not apply to your application. They are shown for information only.',
  },
  colleague: { fr: 'Un collègue', en: 'A colleague' },
  frozen: { fr: 'Gouvernance', en: 'Steering body' },
  COLLEGE_REQUIRED: { fr: 'Saisissez le nom du collège.', en: 'Enter the member category.' },
  SEATS_REQUIRED: {
    fr: 'Saisissez un nombre de sièges, de 1 à 500.',
    en: 'Enter a number of seats, from 1 to 500.',
  },
  LAUREATES_TOO_MANY: {
    fr: 'Le nombre de lauréats ne peut pas dépasser le nombre de sièges.',
    en: 'The number of winners cannot exceed the number of seats.',
  },
  NAME_FOR_ONE_SEAT: {
    fr: 'Pour indiquer un nom, créez un groupe d’un seul siège.',
    en: 'To give a name, create a group with one seat.',
  },
  ONE_PRESIDENT: {
    fr: 'Cochez la présidence dans un seul groupe.',
    en: 'Tick “Chair” for one group only.',
  },
  TOO_LONG: { fr: '150 caractères au plus.', en: 'Maximum 150 characters.' },
  NUMBER_INVALID: {
    fr: 'Saisissez un nombre, par exemple 1200 ou 12,5, ou laissez vide.',
    en: 'Enter a number, for example 1200 or 12.5, or leave blank.',
  },
  VERSION_REQUIRED: { fr: 'Rechargez la page avant d’enregistrer.', en: 'Reload the page before saving.' },
  DRAFT_CLOSED: {
    fr: 'Le dossier ne peut plus être modifié dans l’état actuel de la candidature.',
    en: 'The application can no longer be edited at this stage.',
  },
  STALE: {
    fr: (name: string) =>
      `${name} a modifié la gouvernance entre-temps. Sa version est affichée et la vôtre est dans le formulaire. Enregistrez pour garder la vôtre.`,
    en: (name: string) =>
      `${name} changed the steering body in the meantime. Their version is shown on this page, and your changes are still in the form. Save to keep your version.`,
  },
} as const;
