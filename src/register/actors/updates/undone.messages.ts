import type { Said } from '#kit/base/i18n.ts';

/** To whoever was mailed an answer that the team then undid. */
export const decisionUndone: Said = {
  fr: 'L’équipe a annulé cette décision. La demande est de nouveau à l’étude.',
  en: 'The team has undone this decision. The request is being considered again.',
};
