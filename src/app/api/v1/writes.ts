// POST, PATCH, DELETE and batches. Each request is one transaction, which the forms' actions join.

import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { recordAsOne } from '#journal/record.ts';
import { isObject, issueFaults, parseIn, readJson, readJsonFields } from '#kit/api/input.ts';
import { apiLimits, problems } from '#kit/api/messages.ts';
import { type ApiFault, apiFault, Problem } from '#kit/api/problem.ts';
import type { ApiRecord, WriteRequest, Writes, Written } from '#kit/api/resource.ts';
import { present } from '#kit/base/result.ts';
import type { Scope } from '#kit/context/scope.ts';
import { eachMandate, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { namesTag } from '#kit/http/entity-tags.ts';
import { admits } from '#kit/http/route.ts';
import { Stop } from '#kit/http/stop.ts';
import {
  claimRequest,
  type KeyedRequest,
  lockBatches,
  type StoredAnswer,
  storeAnswer,
} from '#people/tokens/requests.actions.ts';
import {
  type Answer,
  addressOf,
  type Call,
  entityTag,
  parametersOf,
  territoryOf,
  territoryParameter,
} from './call.ts';
import { noteWritten, wholeList } from './compare-list.ts';
import { followList } from './followed-lists.ts';
import { readRequest } from './reads.ts';

/** One item of a batch, with these shapes for its data. */
export function changeShape(created: z.ZodType, patch: z.ZodType): z.ZodType<Change> {
  const target = { id: z.string().regex(/^[\w.-]{1,200}$/), ifMatch: z.string().optional() };
  return z.discriminatedUnion('action', [
    z.strictObject({ action: z.literal('create'), data: created }),
    z.strictObject({ action: z.literal('update'), ...target, data: patch }),
    z.strictObject({ action: z.literal('delete'), ...target }),
  ]);
}

export function batchShape<Item>(item: z.ZodType<Item>): z.ZodType<{ items: Item[] }> {
  return z.strictObject({ items: z.array(item).min(1).max(apiLimits.batchItems) });
}

type Change =
  | { readonly action: 'create'; readonly data: unknown }
  | { readonly action: 'update'; readonly id: string; readonly ifMatch?: string; readonly data: unknown }
  | { readonly action: 'delete'; readonly id: string; readonly ifMatch?: string };

const anyChange = changeShape(z.unknown(), z.unknown());
const anyBatch = batchShape(z.unknown());
const statuses = { create: 201, update: 200, delete: 204 } as const;

interface Writer {
  readonly call: Call;
  readonly writes: Writes;
  readonly request: WriteRequest;
  readonly tx: Tx;
}

export async function answerWrite(call: Call, writes: Writes, id: string | null): Promise<Answer> {
  const { parts, request, lang, hasLimitedToken } = call;
  const isPost = request.method === 'POST';
  parametersOf(call, isPost ? { territory: territoryParameter } : {});
  const { viewer, territory } = await chooseMandate(call, writes, isPost ? null : id);
  const body = request.method === 'DELETE' ? null : await readJson(request);
  const content = [request.method, call.resource.name, id, territory.id, body?.canonical].join(' ');
  const keyed = keyedRequest(call, content);
  const site = writes.sendsMail ? await parts.siteOf(request, territory) : null;
  const outer = { ...parts.contextOf(viewer), territory, requester: viewer };
  await followList(wholeList(call.resource, readRequest(call, territory), {}));
  const isBatch = isPost && id !== null;
  const answer = await recordAsOne(outer, async (ctx, tx): Promise<StoredAnswer> => {
    const first = keyed && (await claimRequest(tx, keyed, ctx.now()));
    if (first === 'KEY_REUSED') throw new Problem(first);
    if (first) return first;
    const writer = {
      call,
      writes,
      tx,
      request: { ctx, viewer, lang, site, publicUrl: parts.publicUrl, hasLimitedToken },
    };
    const done = await (isBatch ? writeBatch(writer, body?.value) : writeOne(writer, id, body?.value));
    if (keyed) await storeAnswer(tx, keyed, done, ctx.now());
    return done;
  });
  const headers: Record<string, string> = {};
  if (answer.location !== null && answer.body !== null) {
    headers[answer.status === 201 ? 'location' : 'content-location'] = answer.location;
    headers['etag'] = entityTag(answer.body);
  }
  return { status: answer.status, headers, body: answer.body };
}

/** The mandate that may write in the territory of this record, or in the one that the request names. */
async function chooseMandate(
  call: Call,
  { writers }: Writes,
  id: string | null,
): Promise<{ viewer: Viewer; territory: Scope }> {
  const admitted = eachMandate(call.viewer).filter((one) => admits(writers, one));
  const slugs = new Set(admitted.map((one) => one.acting?.organisationSlug));
  const [only] = slugs;
  let slug = only;
  if (id === null) slug = (await territoryOf(call))?.slug;
  else if (slugs.size > 1) {
    // A record that is gone has no territory; its idempotency key may still have an answer.
    const owner = (await call.resource.find(readRequest(call), id))?.territory;
    if (owner && slugs.has(owner)) slug = owner;
  }
  const viewer = admitted.find((one) => one.acting?.organisationSlug === slug);
  const territory = slug && (await call.parts.findScope('territory', slug));
  if (!viewer || !territory) throw new Problem('FORBIDDEN');
  return { viewer, territory };
}

function keyedRequest({ request, viewer }: Call, content: string): KeyedRequest | null {
  const key = request.headers.get('idempotency-key')?.replace(/^"(.*)"$/, '$1');
  if (key === undefined) return null;
  if (key === '' || key.length > 255) throw new Problem('BAD_IDEMPOTENCY_KEY');
  return { personId: present(viewer.personId, 'a token has an owner'), key, content };
}

async function writeOne(writer: Writer, id: string | null, data: unknown): Promise<StoredAnswer> {
  const { method, headers } = writer.call.request;
  const action = method === 'DELETE' ? 'delete' : 'update';
  const change: Change =
    id === null
      ? { action: 'create', data }
      : { action, id, data, ifMatch: headers.get('if-match') ?? undefined };
  const { record } = await applyChange(writer, change);
  return {
    status: statuses[change.action],
    location: record && addressOf(writer.call, record),
    body: record && JSON.stringify(record),
  };
}

async function writeBatch(writer: Writer, body: unknown): Promise<StoredAnswer> {
  const { lang } = writer.call;
  const batch = parseIn(lang, anyBatch, body);
  if (!batch.success) throw invalid(issueFaults(batch.error.issues, [], lang));
  await lockBatches(writer.tx);
  const items: object[] = [];
  const errors: ApiFault[] = [];
  for (const [index, item] of batch.data.items.entries()) {
    try {
      const change = parseIn(lang, anyChange, item);
      if (!change.success) throw invalid(issueFaults(change.error.issues, [], lang));
      const { id, record } = await applyChange(writer, change.data);
      const etag = record && entityTag(JSON.stringify(record));
      items.push({ status: statuses[change.data.action], id, etag, record });
    } catch (error) {
      const problem = error instanceof Stop ? new Problem('NOT_FOUND') : error;
      if (!(problem instanceof Problem)) throw error;
      const whole = { field: null, code: problem.code, detail: problems[problem.code].detail[lang] };
      errors.push(...(problem.particulars.errors ?? [whole]).map((fault) => ({ index, ...fault })));
    }
  }
  if (errors.length > 0) throw invalid(errors);
  return { status: 200, location: null, body: JSON.stringify({ items }) };
}

function invalid(errors: readonly ApiFault[]): Problem {
  return new Problem('INVALID_FIELDS', { errors });
}

/** Answers the record as it is afterwards; null once deleted. Throws a `Problem` when the change is refused. */
async function applyChange(
  writer: Writer,
  change: Change,
): Promise<{ id: string; record: ApiRecord | null }> {
  const { call, writes, request } = writer;
  const current = change.action === 'create' ? null : await lockRecord(writer, change.id, change.ifMatch);
  if (change.action === 'delete') {
    const id = accepted(await writes.remove(request, present(current, 'a deletion has its record')), []);
    return { id, record: null };
  }
  if (!isObject(change.data)) throw invalid([apiFault(null, 'NOT_AN_OBJECT', call.lang)]);
  // A client may send back the whole record that it read: what it left alone is neither checked nor written.
  const held = new Map<string, unknown>(Object.entries(current ?? {}));
  const given = Object.entries(change.data).filter(
    ([name, value]) => !isDeepStrictEqual(held.get(name), value),
  );
  if (current && given.length === 0) return { id: current.id, record: current };
  const { record: shape } = call.resource;
  const { values, faults } = readJsonFields(
    current ? writes.patch : writes.created,
    Object.fromEntries(given),
    shape instanceof z.ZodObject ? Object.keys(shape.shape) : [],
    call.lang,
  );
  const written = await (current ? writes.update(request, current, values) : writes.create(request, values));
  const id = accepted(written, faults);
  const record = present(await call.resource.find(request, id), 'a writer reads what they wrote');
  noteWritten(call.parts.contextOf(call.viewer), record);
  return { id, record };
}

async function lockRecord(
  { call, writes, request, tx }: Writer,
  id: string,
  ifMatch?: string,
): Promise<ApiRecord> {
  await writes.lock(tx, request, id);
  const record = await call.resource.find(request, id);
  if (record === null) throw new Problem('NOT_FOUND');
  if (record.territory !== request.ctx.territory?.slug) throw new Problem('FORBIDDEN');
  if (ifMatch !== undefined && !namesTag(ifMatch, entityTag(JSON.stringify(record)), 'strong'))
    throw new Problem('CHANGED_MEANWHILE');
  return record;
}

/** A field that failed its shape did not reach the action, whose own fault about it would mislead. */
function accepted(written: Written, faults: readonly ApiFault[]): string {
  if (written.ok && faults.length === 0) return written.value;
  const fieldOf = ({ field }: ApiFault): string | undefined => field?.split('.')[0];
  const named = new Set(faults.map(fieldOf));
  throw invalid([
    ...faults,
    ...(written.ok ? [] : written.refusals.filter((one) => !named.has(fieldOf(one)))),
  ]);
}
