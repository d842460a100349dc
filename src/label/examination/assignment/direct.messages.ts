import { counted } from '#kit/base/grammar.ts';

export const directWords = {
  title: { fr: 'Choisir les experts', en: 'Choose the experts' },
  dossiers: { fr: 'Dossiers à confier', en: 'Applications to assign' },
  experts: { fr: 'À qui les confier', en: 'Who reviews them' },
  assign: { fr: 'Confier aux experts cochés', en: 'Assign to the ticked experts' },
  notAccepted: { fr: 'N’a pas encore accepté l’invitation.', en: 'Has not accepted the invitation yet.' },
  declined: { fr: 'A décliné l’invitation.', en: 'Declined the invitation.' },
  conflicts: {
    fr: (titles: string) => `Conflit d’intérêts : ${titles}.`,
    en: (titles: string) => `Conflict of interest: ${titles}.`,
  },
  load: {
    fr: (count: number) => `A déjà ${counted(count, 'fr', 'dossier')}.`,
    en: (count: number) => `Already has ${counted(count, 'en', 'application')}.`,
  },
  given: {
    fr: (count: number) => `Déjà confié à ${counted(count, 'fr', 'expert')}.`,
    en: (count: number) => `Already assigned to ${counted(count, 'en', 'expert')}.`,
  },
  why: { fr: 'Choisi par la direction du programme.', en: 'Chosen by the programme office.' },
} as const;

export const directRefusals = {
  NOT_AVAILABLE: {
    fr: 'Un expert coché n’a pas accepté l’invitation, ou un dossier a quitté la séance. Rien n’a été confié.',
    en: 'A ticked expert has not accepted the invitation, or an application has left the meeting. Nothing was assigned.',
  },
  IN_CONFLICT: {
    fr: 'Conflit d’intérêts : {text}. Rien n’a été confié.',
    en: 'Conflict of interest: {text}. Nothing was assigned.',
  },
  BARRED: {
    fr: 'Vous avez exclu cet expert de ce dossier : {text}. Annulez d’abord ce choix, en bas de la page.',
    en: 'You excluded this expert from this application: {text}. Undo that choice first, at the bottom of the page.',
  },
  ALL_ASSIGNED: {
    fr: 'Ces experts ont déjà ces dossiers.',
    en: 'These experts already have these applications.',
  },
} as const;
