import { readFile } from 'node:fs/promises';
import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { documentsMax } from '../core/page.rules.ts';
import { sitePermissions } from '../core/permissions.ts';
import type { PageDocument } from '../core/tables.ts';
import { ownSlug } from '../posts/actions.ts';

type Editor = Pick<ActionContext, 'ctx' | 'viewer'>;
type Refusal = 'TOO_MANY_DOCUMENTS' | 'ALREADY_DONE';
type Outcome = Promise<Result<null, Refusal | Repeated>>;

interface Change {
  readonly pageId: string;
  readonly event: string;
  readonly once: string | null;
  readonly change: (held: readonly PageDocument[]) => Result<PageDocument[], Refusal>;
}

async function changeDocuments({ ctx, viewer }: Editor, { pageId, event, once, change }: Change): Outcome {
  await ownSlug(ctx, viewer, pageId);
  return runAction<null, Refusal>(ctx, {
    allowed: those(sitePermissions, 'post.write'),
    once,
    events: { event, subject: `site/post/${pageId}` },
    work: async (tx) => {
      const { rows } = await sql<{ documents: PageDocument[] | null }>`
        select documents from site.post where id = ${pageId} and kind = 'page' for update`.execute(tx);
      const changed = change(found(rows[0]).documents ?? []);
      if (!changed.ok) return changed;
      await sql`update site.post set documents = ${JSON.stringify(changed.value)}::jsonb where id = ${pageId}`.execute(
        tx,
      );
      return ok(null);
    },
  });
}

/** The same file, or one with the same title, is replaced and keeps its address. */
export async function addDocument(
  editor: Editor,
  pageId: string,
  { file, title, once }: { readonly file: IncomingFile; readonly title: Said; readonly once: string },
): Outcome {
  const { sha256, size: bytes } = file;
  await editor.ctx.files.put(sha256, await readFile(file.path), mediaTypes.pdf);
  const change: Change['change'] = (held) => {
    const replaced =
      held.find((one) => one.title.fr === title.fr) ?? held.find((one) => one.sha256 === sha256);
    const document = { id: replaced?.id ?? newId(editor.ctx.now()), sha256, title, bytes };
    if (replaced) return ok(held.map((one) => (one === replaced ? document : one)));
    return held.length < documentsMax ? ok([...held, document]) : refuse('TOO_MANY_DOCUMENTS');
  };
  return changeDocuments(editor, { pageId, event: 'post.document_added', once, change });
}

export function removeDocument(editor: Editor, pageId: string, id: string): Outcome {
  const change: Change['change'] = (held) =>
    held.some((one) => one.id === id) ? ok(held.filter((one) => one.id !== id)) : refuse('ALREADY_DONE');
  return changeDocuments(editor, { pageId, event: 'post.document_removed', once: null, change });
}
