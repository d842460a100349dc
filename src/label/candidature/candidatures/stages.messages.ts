import { counted } from '#kit/base/grammar.ts';

export const stageWords = {
  filing: { fr: 'Dépôt', en: 'Submission' },
  completeness: { fr: 'Vérification du dossier', en: 'Application check' },
  review: { fr: 'Instruction', en: 'Review' },
  committee: { fr: 'Experts et comité', en: 'Experts and committee' },
  decision: { fr: 'Décision', en: 'Decision' },
  awaits: {
    fr: {
      carrier: 'attend l’équipe',
      mission: 'attend le programme',
      committee: 'attend le comité',
      state: 'attend l’autorité',
      clock: '',
    },
    en: {
      carrier: 'with the team',
      mission: 'with the office',
      committee: 'with the committee',
      state: 'with the authority',
      clock: '',
    },
  },
  due: { fr: (day: string): string => `d’ici le ${day}`, en: (day: string): string => `by ${day}` },
  late: {
    fr: (days: number): string => `${counted(days, 'fr', 'jour')} de retard`,
    en: (days: number): string => `${counted(days, 'en', 'day')} late`,
  },
} as const;
