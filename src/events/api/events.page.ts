import { z } from 'zod';
import { apiFields } from '#kit/api/fields.ts';
import { pageOf, passes } from '#kit/api/paging.ts';
import { faultsFrom } from '#kit/api/problem.ts';
import {
  type ApiRequest,
  declareResource,
  type Resource,
  type WriteRequest,
  type Written,
} from '#kit/api/resource.ts';
import { isId } from '#kit/base/ids.ts';
import { ok, present, refuse } from '#kit/base/result.ts';
import { type Scope, scopedPath } from '#kit/context/scope.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { civilDayIn, type OwnZone } from '#kit/dates/instant.ts';
import type { Changes } from '#kit/fields/record.ts';
import { everybody, those } from '#kit/http/route-line.ts';
import { hasPublicLink, seatsLeft } from '../agenda/rules.ts';
import { type EventValues, eventFields } from '../core/fields.rules.ts';
import { eventPermissions } from '../core/permissions.ts';
import { findEventAnywhere, lockEvent, publicEvents, readEvents } from '../core/queries.ts';
import { givesSeats, picturePath, publicEventPath, type TerritoryEvent } from '../core/rules.ts';
import { firstDayOf, isMidnight, startOfDay } from '../core/schedule.rules.ts';
import { type Editor, saveEvent, takeStep } from '../editing/actions.ts';
import { editRefusals } from '../editing/messages.ts';
import { removalRefusals, resourceWords, stateRefusals } from './messages.ts';

const api = apiFields(eventFields, 'everybody');
const state = z.enum(['draft', 'published', 'cancelled']);
const eventRecord = z.object({
  id: z.uuid(),
  territory: z.string(),
  state,
  ...api.record,
  seatsLeft: z.int().nullable(),
  registrations: z
    .object({ registered: z.int(), waiting: z.int(), attended: z.int().nullable() })
    .optional()
    .describe('For the team'),
  url: z.string(),
  pictureUrl: z.string().nullable(),
  readableUrl: z
    .string()
    .describe('Made from the title. After a rename, the former one still leads to the event'),
});
const eventPatch = z.strictObject({
  state: state.optional(),
  ...api.patch,
  notify: z
    .boolean()
    .optional()
    .describe('With false, no registrant is mailed about this change. Not stored'),
  notifyGuests: z
    .boolean()
    .optional()
    .describe('With true, guests who have not answered are told of a move or a cancellation. Not stored'),
});
type EventRecord = z.output<typeof eventRecord>;
type EventInput = z.output<typeof eventPatch>;

export function isTeamOf({ viewer }: ApiRequest, territory: Scope): boolean {
  return mayWithAny(viewer, eventPermissions, 'event.manage', territory.id);
}

function recordOf(request: ApiRequest, territory: Scope, event: TerritoryEvent): EventRecord {
  const { id, venue, takesRegistrations, registered, waiting, attended } = event;
  const isTeam = isTeamOf(request, territory);
  const showsPlace = isTeam || venue !== 'online' || hasPublicLink(event);
  return {
    id,
    territory: territory.slug,
    state: event.state,
    ...api.valuesOf(showsPlace ? event : { ...event, place: '' }, isTeam),
    seatsLeft: takesRegistrations && givesSeats(event, request.ctx.now()) ? seatsLeft(event) : null,
    ...(isTeam && { registrations: { registered, waiting, attended } }),
    url: request.publicUrl + scopedPath('territory', territory, `/agenda/${id}`),
    pictureUrl: event.picture && request.publicUrl + scopedPath('territory', territory, picturePath(event)),
    readableUrl: request.publicUrl + scopedPath('territory', territory, publicEventPath(event)),
  };
}

/** A start given with `"allDay": true` loses its hour. An end at another hour than midnight, given alone, makes an event timed again. */
function changesOf({ notify: _, ...input }: EventInput, heldZone: OwnZone): Changes<EventValues> {
  const { values, faults } = api.changesOf(input);
  const { startsAt, endsAt, allDay, timeZone = heldZone } = values;
  if (allDay && startsAt)
    return { values: { ...values, startsAt: startOfDay(civilDayIn(startsAt, timeZone), timeZone) }, faults };
  const isTimed = allDay === undefined && endsAt && !isMidnight(endsAt, timeZone);
  return { values: isTimed ? { ...values, allDay: false } : values, faults };
}

const fieldNames = { ...api.names, STATE_CHANGED: 'state' };

export function senderOf(
  { ctx, site }: WriteRequest,
  { notify, notifyGuests }: Pick<EventInput, 'notify' | 'notifyGuests'> = {},
): Editor {
  return {
    ctx,
    site: present(site, 'a resource that sends mail gets the site'),
    isSilent: notify === false,
    tellsGuests: notifyGuests === true,
  };
}

async function saveValues(
  request: WriteRequest,
  current: EventRecord | null,
  input: EventInput,
): Promise<Written> {
  const held = current && (await findEventAnywhere(request.ctx, current.id));
  const done = await saveEvent(
    senderOf(request, input),
    current?.id ?? null,
    changesOf(input, held?.timeZone),
    crypto.randomUUID(),
  );
  return done.ok ? done : refuse(...faultsFrom(done.refusals, editRefusals, request.lang, fieldNames));
}

async function save(request: WriteRequest, current: EventRecord | null, input: EventInput): Promise<Written> {
  const { state: wanted, ...changes } = input;
  const saved =
    current && Object.keys(changes).every((key) => key === 'notify' || key === 'notifyGuests')
      ? ok(current.id)
      : await saveValues(request, current, changes);
  if (!saved.ok || wanted === undefined || wanted === (current?.state ?? 'draft')) return saved;
  const step = {
    step: wanted === 'published' ? 'publish' : 'cancel',
    note: '',
    once: crypto.randomUUID(),
  } as const;
  const isTaken = wanted !== 'draft' && (await takeStep(senderOf(request, input), saved.value, step)).ok;
  return isTaken ? saved : refuse(...faultsFrom(['STATE_CHANGED'], stateRefusals, request.lang, fieldNames));
}

interface Filters {
  state: EventRecord['state'][];
  from: string;
  until: string;
}

export const eventResource: Resource = declareResource<EventRecord, Filters, EventInput>({
  name: 'events',
  singular: 'Event',
  title: resourceWords.title,
  description: resourceWords.description,
  byTerritory: true,
  readers: everybody(),
  record: eventRecord,
  filters: {
    state: { shape: z.array(state), said: resourceWords.state },
    from: { shape: z.iso.date(), said: resourceWords.from },
    until: { shape: z.iso.date(), said: resourceWords.until },
  },
  list: async (request, { state: states, from = '', until = '9999-12-31' }, page) => {
    const { ctx } = request;
    const { territory } = ctx;
    if (!territory) return { items: [], total: 0, last: null };
    const events = (await (isTeamOf(request, territory) ? readEvents(ctx) : publicEvents(ctx))).filter(
      (one) => passes(states, one.state) && firstDayOf(one) >= from && firstDayOf(one) <= until,
    );
    return pageOf(events, page, (one) => recordOf(request, territory, one));
  },
  find: async (request, id) => {
    const event = await findEventAnywhere(request.ctx, id);
    return event && (event.state !== 'draft' || isTeamOf(request, event.territory))
      ? recordOf(request, event.territory, event)
      : null;
  },
  writes: {
    writers: those(eventPermissions, 'event.manage'),
    created: eventPatch.extend(api.created),
    patch: eventPatch,
    removal: resourceWords.removal,
    sendsMail: true,
    lock: async (_tx, { ctx }, id) => isId(id) && lockEvent(ctx, id),
    create: (request, input) => save(request, null, input),
    update: save,
    remove: async (request, { id }) => {
      const done = await takeStep(senderOf(request), id, {
        step: 'delete',
        note: '',
        once: crypto.randomUUID(),
      });
      return done.ok ? ok(id) : refuse(...faultsFrom(done.refusals, removalRefusals, request.lang));
    },
  },
});
