/** What an expert reads on their own page. Nothing here counts what they do not see. */
export const expertiseWords = {
  title: { fr: 'Mes expertises', en: 'My reviews' },
  lead: {
    fr: 'Ce que la Mission vous demande et vous confie. Personne d’autre ne lit cette page.',
    en: 'What the programme office asks of you and entrusts to you. Nobody else reads this page.',
  },
  profile: { fr: 'Mon profil', en: 'My profile' },
  profileFirst: {
    fr: 'Commencez par votre profil : il sert à chercher vos conflits d’intérêts.',
    en: 'Begin with your profile: it serves to look for your conflicts of interest.',
  },
  invitations: { fr: 'Invitations', en: 'Invitations' },
  noInvitation: { fr: 'Aucune invitation en cours.', en: 'No invitation at present.' },
  noDay: { fr: 'Jour non choisi.', en: 'Day not chosen.' },
  on: { fr: (day: string) => `Le ${day}.`, en: (day: string) => `On ${day}.` },
  youSaidYes: {
    fr: (day: string) => `Vous avez dit oui le ${day}.`,
    en: (day: string) => `You said yes on ${day}.`,
  },
  promiseTitle: { fr: 'Engagement de confidentialité', en: 'Promise of confidentiality' },
  promise: {
    fr: 'Je garde pour moi ce que je lis des candidatures, des avis et des débats. Je ne contacte pas les candidats. Je dis tout lien qui pourrait faire douter de mon avis.',
    en: 'I keep to myself what I read of candidatures, opinions and debates. I do not contact candidates. I tell of any tie that could cast doubt on my opinion.',
  },
  promiseTick: { fr: 'Je m’y engage', en: 'I promise this' },
  promised: {
    fr: (day: string) => `Engagement de confidentialité pris le ${day}.`,
    en: (day: string) => `Promise of confidentiality made on ${day}.`,
  },
  yes: { fr: 'Oui, je viens', en: 'Yes, I will come' },
  no: { fr: 'Non, je ne peux pas', en: 'No, I cannot' },
  entrusted: { fr: 'Ce qui vous est confié', en: 'What is entrusted to you' },
  nothing: { fr: 'Rien ne vous est confié pour l’instant.', en: 'Nothing is entrusted to you for now.' },
  since: {
    fr: (session: string, day: string) => `${session}. Confié le ${day}.`,
    en: (session: string, day: string) => `${session}. Entrusted on ${day}.`,
  },
  aside: { fr: 'Me déporter', en: 'Step aside' },
  asideNow: { fr: 'Me déporter de ce dossier', en: 'Step aside from this dossier' },
  asideMeans: {
    fr: 'Le dossier quitte cette page aussitôt. La Mission lit votre motif.',
    en: 'The dossier leaves this page at once. The programme office reads your reason.',
  },
} as const;

export const invitationRefusals = {
  PROMISE_REQUIRED: {
    fr: 'Prenez l’engagement de confidentialité pour dire oui.',
    en: 'Make the promise of confidentiality to say yes.',
  },
  ALREADY_ANSWERED: {
    fr: 'Cette invitation n’attend plus de réponse.',
    en: 'This invitation no longer waits for an answer.',
  },
} as const;

/** The form of an expert's profile. Each answer says what it is for (LBL-25). */
export const profileWords = {
  title: { fr: 'Mon profil d’expert', en: 'My expert profile' },
  titleOf: { fr: (name: string) => `Profil : ${name}`, en: (name: string) => `Profile: ${name}` },
  lead: {
    fr: 'La Mission s’en sert pour chercher vos conflits d’intérêts avant de vous inviter, et pour vous confier des dossiers que vous connaissez. Rien n’est publié ; les candidats ne le lisent pas.',
    en: 'The programme office uses it to look for your conflicts of interest before inviting you, and to entrust you with dossiers you know about. Nothing is published; candidates do not read it.',
  },
  version: {
    fr: (n: number) =>
      n === 0 ? 'Aucune version enregistrée.' : `Version ${n} enregistrée ; les précédentes sont gardées.`,
    en: (n: number) => (n === 0 ? 'No version saved.' : `Version ${n} saved; earlier ones are kept.`),
  },
  organisation: { fr: 'Organisation où vous travaillez', en: 'Organisation you work for' },
  organisationWhy: {
    fr: 'Pour ne pas vous confier sa candidature, ni une qu’elle soutient par lettre.',
    en: 'So as not to entrust you with its candidature, nor one it supports by letter.',
  },
  siren: { fr: 'Son SIREN', en: 'Its SIREN' },
  sirenWhy: {
    fr: 'Neuf chiffres. Il reconnaît l’organisation sous ses autres noms.',
    en: 'Nine digits. It recognises the organisation under its other names.',
  },
  territories: { fr: 'Territoires où vous vivez ou travaillez', en: 'Territories where you live or work' },
  territoriesWhy: {
    fr: 'Pour ne pas vous confier votre propre territoire. Codes INSEE séparés par des virgules : département (38), commune (38185) ou intercommunalité (200040715).',
    en: 'So as not to entrust you with your own territory. INSEE codes separated by commas: department (38), commune (38185) or group of communes (200040715).',
  },
  expertises: { fr: 'Ce que vous connaissez', en: 'What you know' },
  expertisesWhy: {
    fr: 'Chaque dossier demande certaines compétences à ses experts.',
    en: 'Each dossier asks its experts for some expertises.',
  },
  mandates: { fr: 'Anciens mandats', en: 'Past mandates' },
  mandatesWhy: {
    fr: 'Où vous avez siégé, pour vous écarter de leur candidature. Un par ligne : nom ; SIREN ; fin. Le nom suffit.',
    en: 'Where you sat, to keep you from their candidature. One a line: name ; SIREN ; end. The name is enough.',
  },
  funders: { fr: 'Financeurs', en: 'Funders' },
  fundersWhy: {
    fr: 'Qui finance vos travaux, pour vous écarter de ce qu’il porte ou soutient. Même écriture.',
    en: 'Who funds your work, to keep you from what they carry or support. Written the same way.',
  },
  others: { fr: 'Autres liens', en: 'Other ties' },
  othersWhy: {
    fr: 'Parts, famille, association : ce qui pourrait faire douter de votre avis. Même écriture.',
    en: 'Shares, family, associations: what could cast doubt on your opinion. Written the same way.',
  },
  save: { fr: 'Enregistrer le profil', en: 'Save the profile' },
  saved: { fr: 'Profil enregistré.', en: 'Profile saved.' },
} as const;

export const profileRefusals = {
  ORGANISATION_REQUIRED: {
    fr: 'Écrivez le nom de l’organisation ; « indépendant » si vous n’en avez pas.',
    en: 'Write the name of the organisation; « independent » if you have none.',
  },
  TIE_INVALID: {
    fr: 'Une ligne s’écrit « nom ; SIREN ; fin » : un SIREN juste, une année ou un jour (2019, 2019-06-30).',
    en: 'A line reads « name ; SIREN ; end »: a right SIREN, a year or a day (2019, 2019-06-30).',
  },
  PROFILE_CHANGED: {
    fr: 'Quelqu’un a enregistré une autre version entre-temps. Ce que vous avez écrit est gardé ici : comparez-le, puis enregistrez.',
    en: 'Somebody saved another version meanwhile. What you wrote is kept here: compare, then save.',
  },
} as const;
