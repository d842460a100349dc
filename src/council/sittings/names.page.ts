import type { Visit } from '#kit/http/visit.ts';
import { hiddenFromDemo, personCards } from '#people/public.ts';
import type { councilPermissions } from '../core/permissions.ts';
import type { InterventionNow, ItemNow, SittingNow } from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { readPresenceLog } from './history.queries.ts';
import { sitsAt } from './history.rules.ts';
import { amendmentName } from './item.rules.ts';
import { ownSittingOf } from './request.page.ts';

/** The sitting with the names of its members, speakers and authors of amendments. */
export async function withNames(visit: Visit, sitting: SittingNow): Promise<SittingNow> {
  const people = sitting.seats.flatMap((seat) => [seat.personId, seat.substitute?.personId ?? '']);
  const [cards, hidden] = await Promise.all([personCards(visit.ctx, people), hiddenFromDemo(visit)]);
  const nameOf = (personId: string): string | undefined => {
    const name = hidden.has(personId) ? null : cards.get(personId)?.name;
    // The fictitious members of a rehearsal are called by their seat, which pages say in the reader's language.
    return name && !/^Siège \d+\b/.test(name) ? name : undefined;
  };
  const seats = sitting.seats.map((seat) => ({
    ...seat,
    name: nameOf(seat.personId),
    substitute: seat.substitute && { ...seat.substitute, name: nameOf(seat.substitute.personId) },
  }));
  const presences = seats.some((seat) => seat.substitute)
    ? await readPresenceLog(visit.ctx.db.withTables<CouncilTables>(), sitting.id)
    : [];
  const speakerName = ({ seatId, events }: InterventionNow): string | undefined => {
    const seat = seats.find(({ id }) => id === seatId);
    if (!seat) return undefined;
    const sits = events[0] ? sitsAt(presences, seat.id, events[0].at) : seat.sits;
    return sits === 'substitute' ? seat.substitute?.name : seat.name;
  };
  const named = (item: ItemNow): ItemNow => {
    const { amends } = item;
    const author = seats.find((seat) => seat.number === amends?.authorSeatNumber)?.name;
    const title = amends && author && amendmentName(amends.parentRank, amends.number);
    return {
      ...item,
      title: title ? { fr: `${title.fr}, ${author}`, en: `${title.en}, ${author}` } : item.title,
      interventions: item.interventions.map((one) => ({
        ...one,
        speaker: speakerName(one) ?? one.speaker,
      })),
      amendments: item.amendments.map(named),
    };
  };
  return { ...sitting, seats, items: sitting.items.map(named) };
}

/** The same for the hall screen and public pages. A rehearsal keeps seat numbers, since its votes may be simulated. */
export async function withPublicNames(visit: Visit, sitting: SittingNow): Promise<SittingNow> {
  return sitting.standing === 'real' ? withNames(visit, sitting) : sitting;
}

/** The sitting of the address with its names, for somebody who may do this in its assembly. */
export async function namedSittingOf(
  visit: Visit,
  verb: keyof typeof councilPermissions,
): Promise<SittingNow> {
  return withNames(visit, await ownSittingOf(visit, verb));
}
