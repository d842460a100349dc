import { setTimeout as sleep } from 'node:timers/promises';
import { shareNext } from '#kit/base/shared-reads.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ReadDb } from '#kit/db/database.ts';
import type { FileStore } from '#kit/files/file-store.ts';
import { type JournalVerdict, verifyJournal } from './chain.queries.ts';
import { journalPosition } from './changes.queries.ts';
import { verifyDefinitions } from './definitions.queries.ts';
import type { DefinitionsVerdict } from './definitions.rules.ts';
import { declaredSeals, forgedSeals, sealedAsFound, verifyBatches, verifyTable } from './seals.queries.ts';
import type { RecordsVerdict } from './seals.rules.ts';
import { verifyFiles } from './stored-files.queries.ts';

/** `files` is null where the store cannot be reached. */
type Reader = Pick<Ctx, 'db' | 'data'> & { readonly files: FileStore | null };

/** Compares every sealed row and stored file with the journal, whose chain is verified apart. */
export async function verifyRecords({ db, files, data }: Reader): Promise<RecordsVerdict> {
  const findings = [];
  for (const seal of await declaredSeals())
    findings.push({ seal, ...(await pausingIfLong(() => verifyTable({ db }, seal))) });
  const isReadable = findings.every((one) => one.faults[0]?.fault !== 'TABLE_UNREADABLE');
  const stored = files && isReadable ? await verifyFiles({ db, files, data }) : null;
  const all = [
    await verifyBatches({ db }),
    await forgedSeals({ db }),
    ...findings,
    ...(stored ? [stored] : []),
  ];
  const faultCount = all.reduce((sum, one) => sum + one.faultCount, 0);
  return {
    intact: faultCount === 0,
    rows: findings.reduce((sum, { seal, checked }) => sum + (seal.name === seal.table ? checked : 0), 0),
    files: stored?.checked ?? null,
    sealedAsFound: await sealedAsFound({ db }),
    faultCount,
    faults: all.flatMap((one) => one.faults),
  };
}

const longStatementMs = 25;
const longestPauseMs = 100;

/** The embedded database has one connection. After a long statement, the pages that waited for it finish before the next begins. */
async function pausingIfLong<T>(statement: () => Promise<T>): Promise<T> {
  const began = performance.now();
  const result = await statement();
  const took = performance.now() - began;
  if (took > longStatementMs) await sleep(Math.min(took, longestPauseMs));
  return result;
}

export interface FullVerdict {
  readonly chain: JournalVerdict;
  /** Absent when the chain is broken: the seals would prove nothing. */
  readonly records: RecordsVerdict | undefined;
  /** Absent with `records`. */
  readonly definitions: DefinitionsVerdict | undefined;
}

export async function verifyAll(ctx: Reader): Promise<FullVerdict> {
  const chain = await verifyJournal(ctx);
  if (!chain.intact) return { chain, records: undefined, definitions: undefined };
  return { chain, records: await verifyRecords(ctx), definitions: await verifyDefinitions(ctx) };
}

export function isIntact({ chain, records, definitions }: FullVerdict): boolean {
  return chain.intact && records?.intact !== false && definitions?.intact !== false;
}

/** A verdict and what it covers. */
export interface Verification<Verdict> {
  readonly verdict: Verdict;
  /** When it began, and the journal's last entry then. */
  readonly at: Date;
  readonly upTo: bigint;
}

type Asker = Pick<Ctx, 'db' | 'files' | 'now' | 'data'>;

export interface SharedVerification<Verdict> {
  /** One that begins after this call. */
  run(ctx: Asker): Promise<Verification<Verdict>>;
  /** This process's last one, or a new one if it has none from the past day. */
  last(ctx: Asker): Promise<Verification<Verdict>>;
}

const keptMs = 24 * 3_600_000;

/**
 * A verification that anybody may ask for. Those who wait share the next run, and each run is followed by a rest three times as
 * long, so that a crowd takes a quarter of one connection at most. The result stays in memory: in the database it could be forged.
 */
export function shareVerification<Verdict>(
  verify: (ctx: Asker) => Promise<Verdict>,
): SharedVerification<Verdict> {
  type Run = Promise<Verification<Verdict>>;
  const states = new WeakMap<ReadDb, { run: () => Run; first?: Run; last?: Verification<Verdict> }>();
  const stateOf = (ctx: Asker) => {
    const state = states.get(ctx.db) ?? {
      run: shareNext(
        withRests(async (): Run => {
          const [at, { seq: upTo }] = [ctx.now(), await journalPosition(ctx)];
          state.last = { at, upTo, verdict: await verify(ctx) };
          return state.last;
        }),
      ),
    };
    states.set(ctx.db, state);
    return state;
  };
  return {
    run: (ctx) => stateOf(ctx).run(),
    last: async (ctx) => {
      const state = stateOf(ctx);
      if (state.last && ctx.now().getTime() - state.last.at.getTime() < keptMs) return state.last;
      state.first ??= state.run().finally(() => delete state.first);
      return state.first;
    },
  };
}

function withRests<T>(work: () => Promise<T>): () => Promise<T> {
  let rested = 0;
  return async () => {
    await sleep(Math.max(0, rested - performance.now()));
    const began = performance.now();
    return work().finally(() => {
      rested = began + 4 * (performance.now() - began);
    });
  };
}

export const fullVerification: SharedVerification<FullVerdict> = shareVerification(verifyAll);

/** The verdict as the command and the page give it in JSON: the chain's fields, and `intact` for the whole. */
export function verdictAsData(verdict: FullVerdict): object {
  const { chain, records, definitions } = verdict;
  return { ...chain, intact: isIntact(verdict), records, definitions };
}
