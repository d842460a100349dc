import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { parseBoundedJson } from '#kit/formats/bounded-json.ts';
import { those } from '#kit/http/route-line.ts';
import { callPermissions } from '../../core/permissions.ts';
import type { LabelTables } from '../../model/tables.ts';
import { checkCallFile, nextVersion, type PublishFault } from '../calls/call-file.queries.ts';
import { type ReadEdition, readCallFile } from '../calls/call-file.rules.ts';
import { announceEdition } from './announcement.actions.ts';

/** What a text says of a call, checked as it would be to publish it: every fault at once, `VERSION_NOT_NEXT` with the one wanted. */
export async function checkCall(
  ctx: Pick<Ctx, 'db'>,
  text: string,
): Promise<Result<ReadEdition, PublishFault>> {
  const value = readJson(text);
  return value.ok ? checkCallFile(ctx, value.value) : value;
}

function readJson(text: string): Result<unknown, PublishFault> {
  try {
    return ok(parseBoundedJson(text));
  } catch (error) {
    return refuse({ code: 'NOT_JSON', at: (error as Error).message });
  }
}

/** Publishes a version of a call: from then on nothing of it changes, and what a candidature answered to stays under it. */
export async function publishCall(
  ctx: Ctx,
  viewer: Viewer,
  { text, once, publicUrl }: { readonly text: string; readonly once: string; readonly publicUrl: string },
): Promise<Result<ReadEdition, PublishFault>> {
  if (!may(viewer, callPermissions, 'call.publish')) return refuse({ code: 'NOT_ALLOWED', at: '' });
  const value = readJson(text);
  const read = value.ok ? readCallFile(value.value) : value;
  // Sent twice, a version is no longer the next one: that is looked at after the key of the submission.
  if (!read.ok) return checkCall(ctx, text);
  const edition = read.value;
  const at = ctx.now();
  const id = newId(at);
  const event = {
    event: 'call.published',
    subject: `label/edition/${id}`,
    data: { slug: edition.slug, version: edition.version },
  };
  const done = await runAction<ReadEdition, PublishFault>(ctx, {
    allowed: those(callPermissions, 'call.publish'),
    once,
    work: (tx) => addEdition(tx, edition, { id, at, publicUrl }),
    events: event,
    constraints: { edition_version: { code: 'VERSION_NOT_NEXT', at: String(edition.version + 1) } },
  });
  return done.ok
    ? done
    : refuse(...done.refusals.map((one) => ('at' in one ? one : { code: one.code, at: edition.slug })));
}

/** Adds a version of a call inside an act; refuses one that does not follow the last. `edition_version` guards against a race. */
export async function addEdition(
  tx: Tx,
  edition: ReadEdition,
  { id, at, publicUrl }: { readonly id: string; readonly at: Date; readonly publicUrl?: string },
): Promise<Result<ReadEdition, PublishFault>> {
  const next = await nextVersion(tx, edition.slug);
  if (edition.version !== next) return refuse({ code: 'VERSION_NOT_NEXT', at: String(next) });
  await tx
    .withTables<LabelTables>()
    .insertInto('label.edition')
    .values({
      ...{ id, slug: edition.slug, version: edition.version, kind: edition.kind },
      ...{ name_fr: edition.name.fr, name_en: edition.name.en },
      ...{ opens: edition.opens, closes: edition.closes, numerus_clausus: edition.numerusClausus },
      ...{ content: JSON.stringify(edition.content), added_at: at },
    })
    .execute();
  if (publicUrl) await announceEdition(tx, at, edition, publicUrl);
  return ok(edition);
}
