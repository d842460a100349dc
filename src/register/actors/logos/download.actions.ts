import type { Repeated } from '#journal/action.ts';
import { type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { FileClient } from '#kit/http/file-client.ts';
import { jobOf } from '#kit/jobs/job.ts';
import { reportProgress } from '#kit/jobs/progress.ts';
import { storeLogoBytes } from './actions.ts';
import { type LogoAddresses, logoAddresses } from './addresses.queries.ts';
import { storeBatch } from './batch.actions.ts';
import type { BatchFile } from './batch.queries.ts';
import { downloadFaults } from './download.messages.ts';
import { logoRefusals } from './messages.ts';
import { downloadLimits, logoLimits } from './rules.ts';

interface Download {
  /** The columns that hold the addresses. */
  readonly keys: readonly string[];
  /** The private addresses that the operator allows. */
  readonly allowed: readonly string[];
  readonly idempotencyKey: string;
}

async function downloadFile(ctx: Ctx, client: FileClient, actorId: string, path: string): Promise<BatchFile> {
  const bytes = await client.download(path);
  if (!bytes.ok) return { actorId, path, fault: downloadFaults[bytes.refusals[0] ?? 'UNREACHABLE'] };
  const logo = await storeLogoBytes(ctx, bytes.value);
  if (!logo.ok) return { actorId, path, fault: logoRefusals[logo.refusals[0]?.code ?? 'IMAGE_BROKEN'] };
  return { actorId, path, logo: logo.value };
}

/** For each organisation, its first address that gives a logo, or else its last fault. */
async function downloadAll(
  ctx: Ctx,
  client: FileClient,
  wanted: readonly LogoAddresses[],
): Promise<BatchFile[]> {
  const files = new Map<string, BatchFile>();
  const waiting = wanted.values();
  const deadline = performance.now() + downloadLimits.totalMs;
  const downloadRest = async (): Promise<void> => {
    for (const { actorId, urls } of waiting) {
      reportProgress(ctx, 'downloading', files.size, wanted.length);
      for (const path of new Set(urls)) {
        const file: BatchFile =
          performance.now() < deadline
            ? await downloadFile(ctx, client, actorId, path)
            : { actorId, path, fault: downloadFaults.OUT_OF_TIME };
        files.set(actorId, file);
        if ('logo' in file) break;
      }
    }
  };
  await Promise.all(Array.from({ length: downloadLimits.atOnce }, downloadRest));
  return [...files.values()];
}

/** Downloads the logos of the organisations that have none, as a draft batch. Answers its id. */
export async function downloadLogos(
  ctx: Ctx,
  { keys, allowed, idempotencyKey }: Download,
): Promise<Result<string, 'NO_ADDRESS' | Repeated>> {
  const wanted = await logoAddresses(ctx, keys, downloadLimits.organisations);
  if (wanted.length === 0) return refuse('NO_ADDRESS');
  const client = new FileClient({
    allowed,
    stopped: jobOf(ctx)?.signal,
    timeoutMs: downloadLimits.requestMs,
    bytesMax: logoLimits.maxBytes,
    accept: 'image/png, image/jpeg, image/webp, image/gif, image/svg+xml',
  });
  return storeBatch(ctx, 'logos.downloaded', await downloadAll(ctx, client, wanted), idempotencyKey);
}
