import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { missionPath } from '../core/access.rules.ts';
import { whereAndWhen } from '../core/trip.messages.ts';
import { newsWords } from '../missions/news.messages.ts';
import { findTrip } from '../missions/withdrawn.queries.ts';
import type { PlaceCall } from './call.rules.ts';
import { callWords } from './messages.ts';

/** The mission in which a call gives a seat, with its place and dates. */
export async function seatLink(visit: Visit, call: PlaceCall): Promise<VNode | null> {
  const { lang } = visit;
  const trip = await findTrip(visit.ctx, call.mission);
  if (!trip) return null;
  const seat = callWords.seatIn[lang](trip.name[lang]);
  return (
    <>
      {trip.isWithdrawn && call.state === 'draft' ? seat : <a href={visit.href(missionPath(trip))}>{seat}</a>}{' '}
      · {whereAndWhen(trip, lang)}
      {trip.isCancelled && <strong> · {newsWords.cancelled[lang]}</strong>}
      {call.hasLostMission && !call.resultsAt && <strong> · {callWords.missionLost[lang]}</strong>}
    </>
  );
}
