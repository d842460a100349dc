// Short hashes of a list's records, by which `changedSince` and webhooks tell which ones changed.
import { sha256 } from '../base/ids.ts';
import type { Page } from './paging.ts';
import type { ApiRecord, ApiRequest, RecordVersion, Resource } from './resource.ts';

const batchSize = 5000;

/** The hash of the API's own answer, so that a change that the reader cannot see is no change. */
export function versionOf(record: ApiRecord): RecordVersion {
  return { id: record.id, version: sha256(JSON.stringify(record)).slice(0, 16) };
}

export async function* versionBatches(
  resource: Resource,
  request: ApiRequest,
  filters: object,
): AsyncGenerator<readonly RecordVersion[]> {
  if (resource.versions && Object.keys(filters).length === 0) {
    const all = await resource.versions(request);
    for (let from = 0; from < all.length; from += batchSize) yield all.slice(from, from + batchSize);
    return;
  }
  let after: string | null = null;
  do {
    const page: Page<ApiRecord> = await resource.list(request, filters, { after, limit: batchSize });
    yield page.items.map(versionOf);
    after = page.last;
  } while (after !== null);
}
