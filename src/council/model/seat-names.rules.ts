import type { Lang } from '#kit/base/i18n.ts';
import type { SeatNow, SittingNow } from './sitting.rules.ts';
import { sitterOf } from './substitute.rules.ts';

type Seats = Pick<SittingNow, 'seats'>;

/** The member's name, else the number of the seat. While a substitute sits, both are named. */
export function seatName(seat: SeatNow, lang: Lang): string {
  const member = seat.name ?? `${lang === 'fr' ? 'Siège' : 'Seat'} ${seat.number}`;
  const substitute = sitterOf(seat) === 'substitute' && seat.substitute?.name;
  return substitute ? `${substitute} (${lang === 'fr' ? 'supplée' : 'substitute for'} ${member})` : member;
}

/** The same by seat id, for the middle of a sentence. */
export function nameOfSeat({ seats }: Seats, id: string | null, lang: Lang): string {
  const seat = seats.find((one) => one.id === id);
  if (!seat) return lang === 'fr' ? 'ancien membre' : 'former member';
  return seat.name ? seatName(seat, lang) : seatName(seat, lang).toLocaleLowerCase(lang);
}

/** The choices of a list of members. Forms send the number of the seat, which also tells namesakes apart. */
export function seatChoices(seats: readonly SeatNow[], lang: Lang): { value: string; label: string }[] {
  const names = seats.map((seat) => seatName(seat, lang));
  return seats.map((seat, index) => {
    const name = names[index] ?? '';
    const isShared = names.indexOf(name) !== names.lastIndexOf(name);
    return { value: String(seat.number), label: isShared ? `${name} (${seat.number})` : name };
  });
}

/** The names of these seats on one line; null on a page without names. */
export function namesOf({ seats }: Seats, numbers: readonly number[]): string | null {
  const chosen = seats.filter((seat) => numbers.includes(seat.number));
  return chosen.some((seat) => seat.name) ? chosen.map((seat) => seat.name ?? seat.number).join(', ') : null;
}
