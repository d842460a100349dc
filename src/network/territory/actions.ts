import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Refusal } from '../model/messages.ts';
import { territoryLead } from '../model/permissions.ts';
import { readAddress } from '../reading/address.rules.ts';
import { attempt, type Reach, ReadError } from '../reading/site-client.queries.ts';
import { storeArrivals } from './arrivals.actions.ts';
import { type OfficeTarget, readOffice } from './queries.ts';
import type { Office } from './rules.ts';

type Done = Promise<Result<unknown, Refusal | Repeated>>;

const subjectOf = (territoryId: string): string => `network/office/${territoryId}`;

/** Reads an office's site, and pins its key: `publicKey` if one is given, or else the one that it shows. */
export async function followOffice(
  ctx: Ctx,
  reach: Reach,
  target: Omit<OfficeTarget, 'version'>,
  once: string,
): Done {
  const address = readAddress(target.url);
  if (!address.ok) return address;
  const [url, at] = [new URL(address.value).origin, ctx.now()];
  const reading = await attempt(readOffice({ ...target, url, version: null }, reach, at));
  if (reading instanceof ReadError) return refuse(reading.failure);
  if (reading === 'unchanged') return refuse('HTTP_ERROR');
  // An office that is already followed stays so when its last territory leaves.
  if (target.publicKey === null && !reading.isOffice) return refuse('NOT_AN_OFFICE');
  return runAction<JournalEvent[], Refusal>(ctx, {
    allowed: territoryLead,
    once,
    work: async (tx) => {
      await sql`insert into network.office (territory_id, url, public_key, content, read_at, tried_at, version)
        values (${target.territoryId}, ${url}, ${reading.publicKey}, ${JSON.stringify(reading.content)}::jsonb, ${at}, ${at},
          ${reading.version})
        on conflict (territory_id) do update set url = excluded.url, public_key = excluded.public_key, content = excluded.content,
          read_at = excluded.read_at, tried_at = excluded.tried_at, version = excluded.version, failure = null,
          offered_key = null`.execute(tx);
      return ok(await storeArrivals(tx, { ...target, url, content: reading.content, readAt: at }));
    },
    events: (arrivals) => [
      ...arrivals,
      {
        event: 'office.followed',
        subject: subjectOf(target.territoryId),
        data: { url, key: reading.publicKey },
      },
    ],
  });
}

/** A failure is stored beside the last good reading. */
export async function refreshOffice(ctx: Ctx, reach: Reach, office: Office): Done {
  const at = ctx.now();
  // An earlier release kept less of the same file.
  const version = office.content.parts ? office.version : null;
  const reading = await attempt(readOffice({ ...office, version }, reach, at));
  if (reach.stopped?.aborted) return ok(null);
  const error = reading instanceof ReadError ? reading : null;
  const kept = reading instanceof ReadError || reading === 'unchanged' ? office : reading;
  const failure = error?.failure ?? null;
  return runAction<JournalEvent[], Refusal>(ctx, {
    allowed: territoryLead,
    once: null,
    work: async (tx) => {
      const { numAffectedRows } =
        await sql`update network.office set public_key = ${kept.publicKey}, content = ${JSON.stringify(kept.content)}::jsonb,
          version = ${kept.version}, read_at = ${error ? office.readAt : at}, tried_at = ${at}, failure = ${failure},
          offered_key = ${error?.offeredKey ?? null}
        where territory_id = ${office.territoryId} and url = ${office.url} and public_key = ${office.publicKey}`.execute(
          tx,
        );
      if (error || !numAffectedRows) return ok([]);
      return ok(await storeArrivals(tx, { ...office, content: kept.content, readAt: at }));
    },
    events: (arrivals) => [
      ...arrivals,
      { event: 'office.checked', subject: subjectOf(office.territoryId), data: { failure } },
    ],
  });
}

export function leaveOffice(ctx: Ctx, territoryId: string): Done {
  return runAction<null, Repeated>(ctx, {
    allowed: territoryLead,
    once: null,
    work: async (tx) => {
      const { numAffectedRows } =
        await sql`delete from network.office where territory_id = ${territoryId}`.execute(tx);
      return numAffectedRows ? ok(null) : refuse({ field: null, code: 'ALREADY_DONE' });
    },
    events: { event: 'office.left', subject: subjectOf(territoryId) },
  });
}
