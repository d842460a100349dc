import { outsideFetch } from '../base/outside-fetch.ts';
import { ok, type Result, refuse } from '../base/result.ts';

export interface FetchFailure {
  readonly code: 'REMOTE_DOWN' | 'REMOTE_SLOW' | 'REMOTE_BUSY' | 'REMOTE_NONSENSE';
  /** The host that was asked. */
  readonly text: string;
}

const bytesMax = 60_000_000;

/** One GET to an outside service, never repeated and never redirected. `timeoutMs` covers the whole body. */
export async function fetchText(url: URL, timeoutMs: number): Promise<Result<string, FetchFailure>> {
  const failed = (code: FetchFailure['code']): Result<string, FetchFailure> =>
    refuse({ code, text: url.host });
  const signal = AbortSignal.timeout(timeoutMs);
  try {
    const headers = { 'user-agent': 'Totem', accept: 'application/json' };
    const response = await outsideFetch(url, { headers, signal, redirect: 'manual' });
    if (response.status !== 200) {
      await response.body?.cancel();
      return failed(
        response.status === 429 ? 'REMOTE_BUSY' : response.status >= 500 ? 'REMOTE_DOWN' : 'REMOTE_NONSENSE',
      );
    }
    const chunks: Uint8Array[] = [];
    let bytes = 0;
    for await (const chunk of (response.body ?? []) as AsyncIterable<Uint8Array>) {
      bytes += chunk.byteLength;
      if (bytes > bytesMax) return failed('REMOTE_NONSENSE');
      chunks.push(chunk);
    }
    return ok(Buffer.concat(chunks).toString('utf8'));
  } catch {
    return failed(signal.aborted ? 'REMOTE_SLOW' : 'REMOTE_DOWN');
  }
}
