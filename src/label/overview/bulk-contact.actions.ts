import { type EachResult, type Repeated, runForEach } from '#journal/action.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { FileNow } from '../candidature/candidatures/progress.queries.ts';
import { type ChangeContactRefusal, changeContact } from '../examination/examination/contact.actions.ts';

/** Names this contact for those of these candidatures that have another. */
export function changeEachContact<Row extends FileNow>(
  ctx: Ctx,
  viewer: Viewer,
  files: readonly Row[],
  input: { readonly contactId: string; readonly once: string; readonly linkTo: (path: string) => string },
): Promise<EachResult<Row, ChangeContactRefusal | Repeated>> {
  const { contactId, once } = input;
  const others = files.filter((file) => file.contactId !== contactId);
  return runForEach(ctx, others, (joined, { slug }) =>
    changeContact(joined, viewer, { ...input, slug, once: sha256(`${once} ${slug} ${contactId}`) }),
  );
}
