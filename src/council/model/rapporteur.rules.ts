import { foldedText } from '#kit/base/text.ts';
import type { ItemNow, SeatNow, SittingNow } from './sitting.rules.ts';

const civilities = new Set(['m', 'mr', 'mme', 'monsieur', 'madame', 'dr']);

/** Whether a typed rapporteur, such as « Mme C. Martin, vice-présidente », names this member. */
export function namesMember(rapporteur: string, name: string): boolean {
  const own = foldedText(name).split(' ');
  const all = foldedText(rapporteur).split(' ');
  if (own.every((word) => all.includes(word))) return true;
  const typed = foldedText(rapporteur.split(/[,(]| [-–] /)[0] ?? '')
    .split(' ')
    .filter((word) => !civilities.has(word));
  const isInitial = (word: string): boolean => /^\p{L}$/u.test(word);
  const matches = (word: string): boolean =>
    own.some((one) => (isInitial(word) ? one.startsWith(word) : one === word));
  return typed.some((word) => word.length > 1) && typed.every(matches);
}

/** The members who must withdraw from an item that they present. The seats must have their names. */
export function withdrawingRapporteurs(
  { seats }: Pick<SittingNow, 'seats'>,
  item: Pick<ItemNow, 'recusals' | 'rapporteur' | 'interventions'>,
): SeatNow[] {
  const presents = (seat: SeatNow): boolean =>
    item.interventions.some(
      ({ kind, seatId, events }) =>
        kind === 'presentation' && seatId === seat.id && events.at(-1)?.kind !== 'withdrawn',
    ) || Boolean(item.rapporteur && seat.name && namesMember(item.rapporteur, seat.name));
  return seats.filter((seat) => item.recusals.some((one) => one.seatId === seat.id) && presents(seat));
}

export function isBeforeVote({ state }: Pick<ItemNow, 'state'>): boolean {
  return state === 'scheduled' || state === 'under_discussion';
}

/** The items still to be voted whose rapporteur must withdraw. */
export function itemsToReassign(sitting: Pick<SittingNow, 'seats' | 'items'>): ItemNow[] {
  return sitting.items.filter(
    (item) => isBeforeVote(item) && withdrawingRapporteurs(sitting, item).length > 0,
  );
}
