import { sha256 } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { BackupHost } from '#kit/context/hosting.ts';
import { journalPosition, readObligations } from '../restore/queries.ts';
import { type ObligationRecord, recordName, recordRefreshMs } from '../restore/record.rules.ts';
import { openDestination, readBackupStatus } from './queries.ts';

/** Some writes have no journal entry. */
const rereadMs = 60_000;
const rewriteMs = 86_400_000;
/** After reading, it waits this many times as long, so that pages keep the database. */
const restRatio = 30;

/** Keeps the record of obligations up to date, beside the backups. */
export class ObligationRecorder {
  readonly #host: BackupHost;
  #read = { seq: -1, at: 0, restMs: 0 };
  #written = { seq: -1, at: 0, hash: '' };

  constructor(host: BackupHost) {
    this.#host = host;
  }

  async update(ctx: Ctx, signal: AbortSignal): Promise<void> {
    const at = ctx.now().getTime();
    const { siteId, seq } = await journalPosition(ctx);
    if (Math.abs(at - this.#read.at) < (seq === this.#read.seq ? rereadMs : this.#read.restMs)) return;
    this.#read = { seq, at, restMs: 0 };
    const { settings, target, restore } = await readBackupStatus(ctx);
    if (!settings || !target) return;
    const started = performance.now();
    const content = await readObligations(ctx, restore);
    const hash = sha256(JSON.stringify([siteId, target, content]));
    this.#read.restMs = Math.min((performance.now() - started) * restRatio, rereadMs);
    const ageMax = seq === this.#written.seq ? rewriteMs : recordRefreshMs;
    if (hash === this.#written.hash && Math.abs(at - this.#written.at) < ageMax) return;
    const record: ObligationRecord = { at, seq, ...content };
    const destination = await openDestination(ctx, this.#host, settings, signal);
    await destination.writeText(recordName(siteId, record.since), JSON.stringify(record), target.publicKey);
    this.#written = { seq, at, hash };
  }
}
