import { z } from 'zod';
import { pageOf, passes } from '#kit/api/paging.ts';
import { faultsFrom, Problem } from '#kit/api/problem.ts';
import {
  type ApiRequest,
  declareResource,
  type Resource,
  type Writes,
  type Written,
} from '#kit/api/resource.ts';
import { memoize } from '#kit/base/memoize.ts';
import { bareAddress } from '#kit/base/pasted-address.ts';
import { ok, present, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { those } from '#kit/http/route-line.ts';
import {
  findScope,
  hashedAddress,
  type MailStatus,
  mailStatuses,
  mailStatusSources,
  withMailStatus,
} from '#people/public.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { addressFaults } from '#register/actors/updates/claims.rules.ts';
import { setMailStatus } from '../persons/actions.ts';
import { statusRefusals, statusApiWords as words } from '../persons/messages.ts';
import type { Registrants } from '../persons/queries.ts';
import type { StatusChange } from '../persons/rules.ts';
import { readStatuses, type StatusAddress, statusAddress } from '../persons/statuses.queries.ts';
import { isTeamOf } from './actor-reference.page.ts';

const statusRecord = z.object({
  id: z.uuid(),
  territory: z.string(),
  email: z.string().nullable(),
  status: z.enum(mailStatuses),
  since: z.iso.date(),
  source: z.enum(mailStatusSources),
});
const statusInput = z.strictObject({
  email: z.string().max(254),
  status: z.enum(['objected', 'dead']),
  since: z.iso
    .date()
    .refine((day) => day >= '1900')
    .optional(),
});
type StatusRecord = z.output<typeof statusRecord>;
type StatusInput = z.output<typeof statusInput>;

const team = those(registerPermissions, 'actor.edit');
const faultFields = { ADDRESS_INVALID: 'email', DAY_AHEAD: 'since' };

function recordOf({ id, territory, email, status, since, source }: StatusAddress & MailStatus): StatusRecord {
  return { id, territory: territory.slug, email, status, since, source };
}

/** An id does not give its address back, so a batch looks them up once. */
const addressesMet = memoize((_request: ApiRequest) => new Map<string, StatusAddress>());

async function find(request: ApiRequest, registrants: Registrants, id: string): Promise<StatusRecord | null> {
  const { db } = request.ctx;
  const met = addressesMet(request);
  for (const { organisationId } of request.viewer.mandates) {
    if (met.has(id) || !isTeamOf(request, organisationId)) continue;
    const territory = await findScope(request.ctx, 'territory', organisationId);
    for (const one of territory ? await readStatuses({ db, territory }, registrants) : [])
      met.set(one.id, one);
  }
  const address = met.get(id);
  const [held] = address ? await withMailStatus({ db, territory: address.territory }, [address]) : [];
  return held ? recordOf(held) : null;
}

async function write(
  request: ApiRequest,
  id: string,
  change: StatusChange,
  isCorrection = false,
): Promise<Written> {
  const { ctx, lang } = request;
  if ((change.since ?? '') > civilDay(ctx.now()))
    return refuse(...faultsFrom(['DAY_AHEAD'], statusRefusals, lang, faultFields));
  const address = present(addressesMet(request).get(id), 'a record is found before it is written');
  const done = await setMailStatus(ctx, [address], { ...change, source: 'api', isCorrection });
  return done.ok ? ok(id) : refuse(...faultsFrom(done.refusals, statusRefusals, lang));
}

function writes(registrants: Registrants): Writes<StatusRecord, StatusInput> {
  return {
    writers: team,
    created: statusInput,
    patch: statusInput.omit({ email: true }).partial(),
    removal: words.removal,
    lock: holdValues,
    create: async (request, { email: given = '', status = 'objected', since = null }) => {
      const email = bareAddress(given.trim()).toLowerCase();
      if (addressFaults(email, null).length > 0)
        return refuse(...faultsFrom(['ADDRESS_INVALID'], statusRefusals, request.lang, faultFields));
      const territory = present(request.ctx.territory, 'a write has a territory');
      const address = await statusAddress({ db: request.ctx.db, territory }, registrants, email);
      addressesMet(request).set(address.id, address);
      return write(request, address.id, { status, since });
    },
    update: (request, { id, status, since }, input) =>
      write(
        request,
        id,
        { status: input.status ?? (status === 'dead' ? status : 'objected'), since: input.since ?? since },
        true,
      ),
    remove: (request, { id }) => write(request, id, { status: 'allowed', since: null }),
  };
}

export function mailStatusResource(registrants: Registrants): Resource {
  return declareResource<StatusRecord, { email: string; status: MailStatus['status'] }, StatusInput>({
    name: 'mail-statuses',
    singular: 'MailStatus',
    title: words.title,
    description: words.description,
    byTerritory: true,
    needsFullToken: true,
    readers: team,
    record: statusRecord,
    filters: {
      email: { shape: z.string(), said: words.email },
      status: { shape: z.enum(mailStatuses), said: words.status },
    },
    list: async (request, { email, status }, page) => {
      const { db, territory } = request.ctx;
      if (!territory || !isTeamOf(request, territory.id)) throw new Problem('FORBIDDEN');
      const hash = email && hashedAddress(email.trim()).addressHash;
      const all = await readStatuses({ db, territory }, registrants);
      return pageOf(
        all.filter((one) => passes(hash, one.addressHash) && passes(status, one.status)),
        page,
        recordOf,
      );
    },
    find: (request, id) => find(request, registrants, id),
    writes: writes(registrants),
  });
}
