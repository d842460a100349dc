import { slugOf } from '#kit/base/slug-of.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { isSameCity } from '#label/public.ts';
import { writeAct } from '../core/actions.ts';
import { readPartialDate, readPlace, readSource } from '../core/fields.rules.ts';
import type { Refusal } from '../core/messages.ts';
import { hubsOn } from '../core/model.rules.ts';
import { readHubActs } from './queries.ts';

/** Gives the provisional status « projet » (F4.4), or ends it. */
export async function recordHubStatus(hand: ActionContext, sent: Sent) {
  const read = new FormReader<Refusal>(sent.form);
  const place = readPlace(read);
  const status = read.choice('status', ['project', 'ended']);
  const [since, until] = [
    read.day('since', hand.today),
    status === 'ended' ? null : read.optional('day', 'until'),
  ];
  if (read.sound('since') && until !== null && until < since)
    read.object('until', 'TOO_EARLY', { day: since });
  if (status === 'ended' && read.sound('place', 'since')) {
    const hub = hubsOn([], await readHubActs(hand.ctx), since).find((one) => isSameCity(one, place));
    if (hub?.status !== 'project') read.object('status', 'NOT_A_PROJECT', { day: since });
  }
  const data = { ...place, status, since, until, source: JSON.stringify(readSource(read)) };
  const deed = { event: 'hub.recorded', slug: slugOf(`${place.country} ${place.city}`), data };
  return writeAct(hand, sent, read, deed, (tx) => tx.insertInto('outreach.hub_act').values(data).execute());
}

/** Records a label that a source reports and the registry does not hold. It needs a term: no act here ends it. */
export function recordReportedLabel(hand: ActionContext, sent: Sent): ReturnType<typeof writeAct> {
  const read = new FormReader<Refusal>(sent.form);
  const place = readPlace(read);
  const [since, until] = [readPartialDate(read, 'since', hand.today), readPartialDate(read, 'until')];
  if (read.sound('since') && until < since) read.object('until', 'TOO_EARLY', { day: since });
  const data = {
    ...place,
    status: 'reported' as const,
    since,
    until,
    source: JSON.stringify(readSource(read)),
  };
  const event = { event: 'hub.recorded', slug: slugOf(`${place.country} ${place.city}`), data };
  return writeAct(hand, sent, read, event, (tx) => tx.insertInto('outreach.hub_act').values(data).execute());
}

/** Records how many hubs a source counts. */
export function recordHubCount(hand: ActionContext, sent: Sent): ReturnType<typeof writeAct> {
  const read = new FormReader<Refusal>(sent.form);
  const data = {
    what: JSON.stringify(read.said('what')),
    value: read.count('value'),
    as_of: readPartialDate(read, 'asOf', hand.today),
    source: JSON.stringify(readSource(read)),
  };
  return writeAct(hand, sent, read, { event: 'hub.counted', slug: 'all', data }, (tx) =>
    tx.insertInto('outreach.hub_count').values(data).execute(),
  );
}
