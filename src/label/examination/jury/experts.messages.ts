import { formWords } from '#kit/forms/messages.ts';

/** What an expert reads on their own page. Nothing here counts what they do not see. */
export const expertiseWords = {
  title: { fr: 'Mes évaluations', en: 'My reviews' },
  lead: {
    fr: 'Vos invitations et les dossiers que la direction du programme vous a confiés. Cette page est personnelle.',
    en: 'Your invitations and the applications assigned to you. Only you can see this page.',
  },
  profile: { fr: 'Mon profil', en: 'My profile' },
  profileFirst: {
    fr: 'Remplissez d’abord votre profil : il sert à repérer d’éventuels conflits d’intérêts.',
    en: 'Complete your profile first. It is used to check for conflicts of interest.',
  },
  invitations: { fr: 'Invitations', en: 'Invitations' },
  noInvitation: { fr: 'Aucune invitation en cours.', en: 'No current invitations.' },
  noDay: { fr: 'Date à fixer.', en: 'Date not set.' },
  on: { fr: (day: string) => `Le ${day}.`, en: (day: string) => `On ${day}.` },
  youSaidYes: {
    fr: (day: string) => `Vous avez accepté le ${day}.`,
    en: (day: string) => `You accepted on ${day}.`,
  },
  promiseTitle: { fr: 'Engagement de confidentialité', en: 'Confidentiality agreement' },
  promise: {
    fr: 'Je m’engage à ne pas divulguer les candidatures, les avis et les débats, à ne pas contacter les candidats, et à déclarer tout lien qui pourrait faire douter de mon impartialité.',
    en: 'I will keep the applications, reviews and discussions confidential. I will not contact applicants. I will declare any connection that could cast doubt on my impartiality.',
  },
  promiseTick: { fr: 'Je m’y engage', en: 'I agree' },
  promised: {
    fr: (day: string) => `Engagement de confidentialité pris le ${day}.`,
    en: (day: string) => `Confidentiality agreement accepted on ${day}.`,
  },
  yes: { fr: 'Accepter l’invitation', en: 'Accept the invitation' },
  no: { fr: 'Décliner l’invitation', en: 'Decline the invitation' },
  entrusted: { fr: 'Vos dossiers à évaluer', en: 'Applications to review' },
  nothing: {
    fr: 'Aucun dossier ne vous est confié pour l’instant.',
    en: 'No applications are assigned to you yet.',
  },
  since: {
    fr: (session: string, day: string) => `${session}. Confié le ${day}.`,
    en: (session: string, day: string) => `${session}. Assigned on ${day}.`,
  },
  aside: { fr: 'Me déporter', en: 'Recuse myself' },
  asideNow: { fr: 'Me déporter de ce dossier', en: 'Recuse myself from this application' },
  asideMeans: {
    fr: 'Vous n’aurez plus accès à ce dossier. Votre motif est transmis à la direction du programme.',
    en: 'You will lose access to this application. Your reason is sent to the programme office.',
  },
} as const;

export const invitationRefusals = {
  PROMISE_REQUIRED: {
    fr: 'Cochez l’engagement de confidentialité pour accepter l’invitation.',
    en: 'Tick the box to accept the confidentiality agreement before you accept the invitation.',
  },
  ALREADY_ANSWERED: {
    fr: 'Vous ne pouvez plus répondre à cette invitation.',
    en: 'You can no longer reply to this invitation.',
  },
} as const;

/** The form of an expert's profile. Each answer says what it is for (LBL-25). */
export const profileWords = {
  title: { fr: 'Mon profil d’expert', en: 'My expert profile' },
  titleOf: { fr: (name: string) => `Profil : ${name}`, en: (name: string) => `Profile: ${name}` },
  lead: {
    fr: 'La direction du programme utilise ce profil pour repérer d’éventuels conflits d’intérêts et vous confier des dossiers dans vos domaines. Il n’est pas publié et les candidats n’y ont pas accès.',
    en: 'The programme office uses this profile to check for conflicts of interest and to assign you applications in your field. It is not published and applicants cannot see it.',
  },
  version: {
    fr: (n: number) =>
      n === 0 ? 'Aucune version enregistrée.' : `Version ${n} enregistrée ; les précédentes sont gardées.`,
    en: (n: number) => (n === 0 ? 'No version saved.' : `Version ${n} saved; earlier ones are kept.`),
  },
  organisation: { fr: 'Organisation où vous travaillez', en: 'Organisation you work for' },
  organisationWhy: {
    fr: 'Vous n’évaluerez ni la candidature de cette organisation, ni celles pour lesquelles elle a écrit une lettre de soutien.',
    en: 'You will not review this organisation’s application, or any application for which it wrote a letter of support.',
  },
  siren: { fr: 'SIREN de l’organisation', en: 'Organisation’s SIREN' },
  sirenWhy: {
    fr: 'Neuf chiffres. Il permet d’identifier l’organisation même sous un autre nom.',
    en: 'Nine digits. Used to identify the organisation even under another name.',
  },
  territories: { fr: 'Territoires où vous vivez ou travaillez', en: 'Territories where you live or work' },
  territoriesWhy: {
    fr: 'Vous n’évaluerez pas votre propre territoire. Codes INSEE séparés par des virgules : département (38), commune (38185) ou intercommunalité (200040715).',
    en: 'You will not review your own territory. Enter INSEE codes separated by commas: French département (38), municipality (38185) or group of municipalities (200040715).',
  },
  expertises: { fr: 'Vos compétences', en: 'Your skills' },
  expertisesWhy: {
    fr: 'Vos compétences servent à choisir les dossiers qui vous sont confiés.',
    en: 'Used to choose which applications are assigned to you.',
  },
  mandates: { fr: 'Anciens mandats', en: 'Past positions' },
  mandatesWhy: {
    fr: 'Les organisations où vous avez siégé. Une par ligne : nom ; SIREN ; date de fin. Seul le nom est obligatoire.',
    en: 'Organisations where you held a position. One per line: name ; SIREN ; end date. Only the name is required.',
  },
  funders: { fr: 'Financeurs', en: 'Funders' },
  fundersWhy: {
    fr: 'Les organisations qui financent vos travaux. Vous n’évaluerez pas les candidatures qu’elles portent ou soutiennent. Une par ligne : nom ; SIREN ; date de fin.',
    en: 'Organisations that fund your work. You will not review applications that they submit or support. One per line: name ; SIREN ; end date.',
  },
  others: { fr: 'Autres liens', en: 'Other interests' },
  othersWhy: {
    fr: 'Tout lien qui pourrait faire douter de votre impartialité : parts dans une société, famille, association. Un par ligne : nom ; SIREN ; date de fin.',
    en: 'Any connection that could cast doubt on your impartiality, such as shareholdings, family ties or memberships. One per line: name ; SIREN ; end date.',
  },
  save: { fr: 'Enregistrer le profil', en: 'Save the profile' },
  saved: { fr: 'Profil enregistré.', en: 'Profile saved.' },
} as const;

export const profileRefusals = {
  ORGANISATION_REQUIRED: {
    fr: 'Saisissez le nom de l’organisation, ou « indépendant ».',
    en: 'Enter the name of the organisation, or “independent”.',
  },
  TIE_INVALID: {
    fr: 'Saisissez « nom ; SIREN ; date de fin » sur chaque ligne, avec un SIREN valide et une année ou une date (2019 ou 30/06/2019).',
    en: 'Enter “name ; SIREN ; end date” on each line, with a valid SIREN and a year or a date (2019 or 2019-06-30).',
  },
  PROFILE_CHANGED: formWords.changedSinceOpened,
} as const;
