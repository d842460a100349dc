import { keyWithContent, runAction } from '#journal/action.ts';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { canonicalJson, type Json } from '#kit/formats/canonical-json.ts';
import type { Sent } from '#kit/forms/declare-form.tsx';
import { hidden } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { callPermissions } from '../../core/permissions.ts';
import type { JsonObject } from '../../model/draft-field.rules.ts';
import type { CallsTables } from '../../model/tables.ts';
import { checkCallFile, type PublishFault } from '../calls/call-file.queries.ts';
import type { ReadEdition } from '../calls/call-file.rules.ts';
import { lastEdition } from '../calls/queries.ts';
import { blankFile, erratumFile, nextEditionFile } from './draft-file.rules.ts';
import { addEdition } from './publish.actions.ts';
import { callTemplates, findEditionDraft } from './queries.ts';

/** `erratum` is the next version of a published edition; `edition` is another one, begun from a published one or from nothing. */
export type DraftAsked =
  | { readonly kind: 'erratum'; readonly of: string }
  | { readonly kind: 'edition'; readonly name: Said; readonly from: string | null };

export interface OpenDraftRefusal {
  readonly code: 'NAME_MISSING' | 'NAME_TAKEN' | 'UNKNOWN_EDITION' | 'ALREADY_OPEN';
  /** The address of the edition concerned: where to go instead. */
  readonly slug: string;
}

/** Opens a draft of an edition, and answers its address. */
export async function openEditionDraft(
  ctx: Ctx,
  viewer: Viewer,
  asked: DraftAsked,
): Promise<Result<string, OpenDraftRefusal>> {
  const begun = await begin(ctx, asked);
  if (!begun.ok) return begun;
  const { file, fromEditionId } = begun.value;
  const slug = String(file['slug']);
  const at = ctx.now();
  const id = newId(at);
  const personId = present(viewer.personId, 'who acts under a mandate is a person');
  const event = { event: 'edition_draft.opened', subject: `label/edition-draft/${id}` };
  return runAction<string, OpenDraftRefusal>(ctx, {
    allowed: hidden(callPermissions, 'call.publish'),
    once: null,
    events: event,
    work: async (tx) => {
      const db = tx.withTables<CallsTables>();
      await db
        .insertInto('label.edition_draft')
        .values({
          ...{ id, slug, from_edition_id: fromEditionId, version: 1 },
          ...{ started_at: at, started_by: personId, ended_at: null, ended_why: null },
        })
        .execute();
      await db
        .insertInto('label.edition_draft_text')
        .values({
          ...{ draft_id: id, version: 1, file: JSON.stringify(file) },
          ...{ edited_at: at, edited_by: personId },
        })
        .execute();
      return ok(slug);
    },
    constraints: { edition_draft_open: { code: 'ALREADY_OPEN', slug } },
  });
}

interface Begun {
  readonly file: JsonObject;
  readonly fromEditionId: string | null;
}

async function begin(ctx: Ctx, asked: DraftAsked): Promise<Result<Begun, OpenDraftRefusal>> {
  const source = asked.kind === 'erratum' ? asked.of : asked.from;
  const from = source === null ? null : await lastEdition(ctx, source);
  const refusals: OpenDraftRefusal[] = [];
  const templates = asked.kind === 'edition' ? await callTemplates() : [];
  const template = templates.find((one) => one.key === source);
  if (source !== null && from === null && !template) refusals.push({ code: 'UNKNOWN_EDITION', slug: source });
  if (asked.kind === 'erratum') {
    if (from === null) return refuse(...refusals);
    return ok({ file: erratumFile(from), fromEditionId: from.id });
  }
  const { name } = asked;
  const slug = slugOf(name.fr).slice(0, 60).replace(/-$/, '');
  if (name.fr === '') refusals.push({ code: 'NAME_MISSING', slug: '' });
  // Published editions are looked up: the constraint only knows the drafts, and `edition_version` guards at publication.
  else if (await lastEdition(ctx, slug)) refusals.push({ code: 'NAME_TAKEN', slug });
  if (refusals.length > 0) return refuse(...refusals);
  const started = { slug, name };
  const file =
    from === null
      ? { ...blankFile(started), ...template?.file, name: { ...name } }
      : nextEditionFile(from, started);
  return ok({ file, fromEditionId: from?.id ?? null });
}

export interface DraftChange {
  readonly slug: string;
  /** The version of the draft that the writer was shown. */
  readonly version: number;
  /** What the writer had under their eyes: if a colleague changed it since, nothing is written. */
  readonly looksAt: (file: JsonObject) => Json;
  readonly write: (file: JsonObject) => JsonObject;
  /** For a change that must not be made again when its form is sent twice. */
  readonly sent?: Sent;
}

export interface DraftSaved {
  readonly version: number;
  readonly savedAt: Date;
}

type Refused = { readonly code: 'STALE' } | { readonly code: 'SAME'; readonly version: number };

/**
 * Saves a part of a draft. Two people on two pages do not disturb each other; on the same one, the second is refused. The row of the
 * draft is locked first, so that versions follow each other. What is already there is not written again.
 */
export async function saveEditionDraft(
  ctx: Ctx,
  viewer: Viewer,
  { slug, version, looksAt, write, sent }: DraftChange,
): Promise<Result<DraftSaved, 'STALE'>> {
  const savedAt = ctx.now();
  const editedBy = present(viewer.personId, 'who acts under a mandate is a person');
  const done = await runAction<{ id: string; version: number }, Refused>(ctx, {
    allowed: hidden(callPermissions, 'call.publish'),
    once: sent ? keyWithContent(sent) : null,
    events: ({ id, version: saved }) => ({
      event: 'edition_draft.saved',
      subject: `label/edition-draft/${id}`,
      data: { version: saved },
    }),
    work: async (tx) => {
      const db = tx.withTables<CallsTables>();
      const draft = await db
        .selectFrom('label.edition_draft')
        .select(['id', 'version'])
        .where('slug', '=', slug)
        .where('ended_at', 'is', null)
        .forUpdate()
        .executeTakeFirst();
      if (!draft) throw new Stop('NOT_FOUND');
      const texts = await db
        .selectFrom('label.edition_draft_text')
        .select(['version', 'file'])
        .where('draft_id', '=', draft.id)
        .where('version', 'in', [version, draft.version])
        .execute();
      const seen = texts.find((one) => one.version === version)?.file;
      const now = present(texts.find((one) => one.version === draft.version)?.file, 'a draft has a text');
      const next = write(now);
      if (canonicalJson(next) === canonicalJson(now)) return refuse({ code: 'SAME', version: draft.version });
      if (!seen || canonicalJson(looksAt(seen)) !== canonicalJson(looksAt(now)))
        return refuse({ code: 'STALE' });
      const saved = draft.version + 1;
      await db
        .updateTable('label.edition_draft')
        .set({ version: saved })
        .where('id', '=', draft.id)
        .execute();
      await db
        .insertInto('label.edition_draft_text')
        .values({
          ...{ draft_id: draft.id, version: saved, file: JSON.stringify(next) },
          ...{ edited_at: savedAt, edited_by: editedBy },
        })
        .execute();
      return ok({ id: draft.id, version: saved });
    },
  });
  if (done.ok) return ok({ version: done.value.version, savedAt });
  if (done.refusals.some((one) => one.code === 'ALREADY_DONE')) return ok({ version, savedAt });
  const same = done.refusals.find((one) => one.code === 'SAME');
  return same ? ok({ version: same.version, savedAt }) : refuse('STALE');
}

/** A draft at the version that somebody read. */
export interface DraftRead {
  readonly slug: string;
  readonly version: number;
}

export type EndDraftRefusal = PublishFault | { readonly code: 'STALE'; readonly at: string };

/** Publishes a draft as it was read: every fault at once, and from then on nothing of the edition changes. */
export async function publishEditionDraft(
  ctx: Ctx,
  read: DraftRead,
  publicUrl: string,
): Promise<Result<ReadEdition, EndDraftRefusal>> {
  const draft = await findEditionDraft(ctx, read.slug);
  if (!draft) throw new Stop('NOT_FOUND');
  const checked = await checkCallFile(ctx, draft.file);
  if (!checked.ok) return checked;
  const edition = checked.value;
  const at = ctx.now();
  const id = newId(at);
  const event = {
    event: 'call.published',
    subject: `label/edition/${id}`,
    data: { slug: edition.slug, version: edition.version },
  };
  return runAction<ReadEdition, EndDraftRefusal>(ctx, {
    allowed: hidden(callPermissions, 'call.publish'),
    once: null,
    events: event,
    work: async (tx) => {
      // What was checked is what is published: the version that was read is the one looked at above, and still the last.
      const isLast = draft.version === read.version && (await end(tx, read, { at, why: 'published' }));
      return isLast
        ? addEdition(tx, edition, { id, at, publicUrl })
        : refuse({ code: 'STALE', at: read.slug });
    },
    constraints: { edition_version: { code: 'VERSION_NOT_NEXT', at: String(edition.version + 1) } },
  });
}

/** Gives a draft up; its texts are kept, and its address is free for another. */
export async function abandonEditionDraft(ctx: Ctx, read: DraftRead): Promise<Result<null, EndDraftRefusal>> {
  const draft = await findEditionDraft(ctx, read.slug);
  if (!draft) throw new Stop('NOT_FOUND');
  const event = { event: 'edition_draft.abandoned', subject: `label/edition-draft/${draft.id}` };
  return runAction<null, EndDraftRefusal>(ctx, {
    allowed: hidden(callPermissions, 'call.publish'),
    once: null,
    events: event,
    work: async (tx) =>
      (await end(tx, read, { at: ctx.now(), why: 'abandoned' }))
        ? ok(null)
        : refuse({ code: 'STALE', at: read.slug }),
  });
}

async function end(
  tx: Tx,
  { slug, version }: DraftRead,
  { at, why }: { readonly at: Date; readonly why: 'published' | 'abandoned' },
): Promise<boolean> {
  const ended = await tx
    .withTables<CallsTables>()
    .updateTable('label.edition_draft')
    .set({ ended_at: at, ended_why: why })
    .where('slug', '=', slug)
    .where('version', '=', version)
    .where('ended_at', 'is', null)
    .executeTakeFirst();
  return ended.numUpdatedRows === 1n;
}
