import { type FollowUp, isFor } from '#register/community/contacts/follow-up.rules.ts';

export const followUpsPath = '/territoire/rappels';
export const homePath = '/mon-espace';

/** The lists of the home page, by their value of `?rappels=`. */
export const views = ['miens', 'equipe', 'a-venir'] as const;
export type View = (typeof views)[number];

export function viewOf(followUp: FollowUp, personId: string | null, today: string): View {
  if (followUp.dueOn > today) return 'a-venir';
  return isFor(followUp, personId) ? 'miens' : 'equipe';
}

/** The text on one line, cut where it is long. */
export function excerpt(text: string, length: number): string {
  const letters = [...text.replace(/\s+/g, ' ').trim()];
  return letters.length > length ? `${letters.slice(0, length - 1).join('')}…` : letters.join('');
}
