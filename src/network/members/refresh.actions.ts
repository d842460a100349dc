// Reads the members again. Each changed one is stored as soon as it is read, so only a few directories are in memory at a time.

import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly } from '#kit/db/database.ts';
import { readTerritories } from '#label/public.ts';
import { type Failure, isRead, type Member, nameKey, placeName } from '../model/member.rules.ts';
import { office } from '../model/permissions.ts';
import { exampleTerritoryId, readExampleTerritory } from '../reading/example-territory.queries.ts';
import { type Reading, readTerritory } from '../reading/reading.queries.ts';
import { type Reach, ReadError } from '../reading/site-client.queries.ts';
import { storeProgress } from './progress.actions.ts';
import { championsOfMember, givenLabels, lockMember } from './queries.ts';
import { territoryOfMember } from './sources.rules.ts';
import { directorySubject, storeReading } from './writes.ts';
import { freezeDueYears } from './years.actions.ts';

const readersAtOnce = 8;

export interface Outcome {
  readonly id: string;
  readonly result: 'read' | 'unchanged' | Failure;
  readonly offeredKey: string | null;
  readonly at: Date;
}

/** A territory may be renamed, but not to the name of a label that is not its own. */
async function takesLabelName(ctx: Ctx, member: Member, name: string): Promise<boolean> {
  if (nameKey(name) === nameKey(member.name)) return false;
  const own = territoryOfMember(member, await readTerritories(ctx));
  if (own?.names.some((one) => nameKey(one) === nameKey(name))) return false;
  const named = (await givenLabels(ctx)).filter(
    ({ title }) => nameKey(placeName(title.fr)) === nameKey(name),
  );
  return named.length > 0 && !named.some((one) => one.slug === member.labelSlug);
}

async function store(ctx: Ctx, member: Member, reading: Reading, at: Date): Promise<Outcome['result']> {
  if (await takesLabelName(ctx, member, reading.outline.territory.name)) return 'NAME_TAKEN';
  const done = await runAction<JournalEvent[], Outcome['result']>(ctx, {
    allowed: office,
    once: null,
    isLong: true,
    work: async (tx) => {
      const now = await lockMember({ db: readOnly(tx) }, member.id);
      // It was removed, given another key or read again meanwhile.
      const isOvertaken =
        now?.state !== 'active' ||
        now.publicKey !== member.publicKey ||
        (now.readAt !== null && now.readAt > at);
      if (isOvertaken) return refuse('unchanged');
      await storeReading(tx, member.id, reading, at);
      return ok(await storeProgress(tx, member.id, at));
    },
    events: (reported) => [
      ...reported,
      {
        event: 'territory.read',
        subject: directorySubject(member.id),
        data: { key: reading.publicKey },
      },
    ],
    constraints: { member_remote: 'ALREADY_MEMBER', member_name: 'NAME_TAKEN' },
  });
  return done.ok ? 'read' : (done.refusals[0] ?? 'unchanged');
}

async function refreshOne(ctx: Ctx, reach: Reach, member: Member): Promise<Outcome> {
  const { id } = member;
  const at = ctx.now();
  const kind = member.kind === 'hosted' ? 'hosted' : 'instance';
  // An earlier release kept less of the same summary.
  const version = member.content?.parts && member.content.territoryTotals ? member.version : null;
  const reading =
    id === exampleTerritoryId
      ? await readExampleTerritory(ctx, member)
      : await readTerritory(ctx, { ...member, kind, version, url: member.url ?? '' }, reach, () =>
          championsOfMember(ctx, id),
        );
  if (reading instanceof ReadError)
    return { id, at, result: reading.failure, offeredKey: reading.offeredKey };
  return {
    id,
    at,
    offeredKey: null,
    result: reading === 'unchanged' ? reading : await store(ctx, member, reading, at),
  };
}

/** One journal entry for all those that were unchanged or could not be read. */
export async function noteAttempts(ctx: Ctx, outcomes: readonly Outcome[]): Promise<void> {
  const rows = outcomes
    .filter((one) => one.result !== 'read')
    .map(({ result, ...one }) => ({ ...one, failure: result === 'unchanged' ? null : result }));
  if (rows.length === 0) return;
  const failed = Object.fromEntries(rows.flatMap(({ id, failure }) => (failure ? [[id, failure]] : [])));
  await runAction<null>(ctx, {
    allowed: office,
    once: null,
    work: async (tx) => {
      await sql`update network.member as m set tried_at = one.at, failure = one.failure, offered_key = one."offeredKey",
          read_at = case when one.failure is null then one.at else m.read_at end
        from jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) as one (id uuid, at timestamptz, failure text, "offeredKey" text)
        where m.id = one.id and m.tried_at <= one.at`.execute(tx);
      return ok(null);
    },
    events: {
      event: 'territories.checked',
      subject: 'network/attempts',
      data: { checked: rows.length, failed },
    },
  });
}

/** Reads those that have a site and stores the changed ones. Those that failed last time come last, so they delay no other. */
export async function readMembers(ctx: Ctx, reach: Reach, members: readonly Member[]): Promise<Outcome[]> {
  await freezeDueYears(ctx);
  const waiting = members
    .filter((one) => isRead(one) || one.id === exampleTerritoryId)
    .sort((a, b) => Number(a.failure !== null) - Number(b.failure !== null));
  const outcomes: Outcome[] = [];
  const errors: unknown[] = [];
  const readRest = async (): Promise<void> => {
    for (let member = waiting.shift(); member && !reach.stopped?.aborted; member = waiting.shift())
      await refreshOne(ctx, reach, member).then(
        (outcome) => outcomes.push(outcome),
        (error: unknown) => errors.push(error),
      );
  };
  await Promise.all(Array.from({ length: readersAtOnce }, readRest));
  // A request that the stop cut short is no failure of its site.
  if (reach.stopped?.aborted) return [];
  if (errors.length === 0) return outcomes;
  await noteAttempts(ctx, outcomes);
  throw errors[0];
}

export async function refreshMembers(ctx: Ctx, reach: Reach, members: readonly Member[]): Promise<Outcome[]> {
  const outcomes = await readMembers(ctx, reach, members);
  await noteAttempts(ctx, outcomes);
  return outcomes;
}
