import { type Mailed, mailConditions } from '#kit/forms/mailed.ts';

export const toCandidates: Mailed = {
  to: {
    fr: 'chaque équipe déjà candidate à cet appel',
    en: 'each team that is already applying to this call',
  },
  when: mailConditions.published,
};
