import { keyWithContent, runAction } from '#journal/action.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type ImageRefusal, resizeImage } from '#kit/files/images.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { FieldRefusal } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { directoryPermissions } from '../core/permissions.ts';
import { savedLetterhead } from './queries.ts';
import { readLetterheadTexts } from './rules.ts';
import type { LetterheadTables } from './tables.ts';

export type LetterheadRefusal = ImageRefusal | 'LOGO_BLANK' | 'TOO_MANY_LINES';
type Refusal = Objection<LetterheadRefusal | FieldRefusal | 'ALREADY_DONE'>;

/** Without a new file, the logo stays unless `removeLogo` is ticked. */
export async function saveLetterhead(
  ctx: Ctx,
  organisationId: string,
  sent: Sent,
): Promise<Result<null, Refusal>> {
  const texts = readLetterheadTexts(sent.form);
  if (!texts.ok) return texts;
  const [file] = sent.files;
  const uploaded = file ? await storeLogo(ctx, file) : ok(null);
  if (!uploaded.ok) return uploaded;
  return runAction<null, Refusal>(ctx, {
    allowed: those(directoryPermissions, 'letterhead.edit'),
    once: keyWithContent(sent),
    work: async (tx) => {
      const before = await savedLetterhead({ db: tx }, organisationId);
      const logo = uploaded.value ?? (sent.form.text('removeLogo') === '' ? before.logo : null);
      const content = JSON.stringify({ ...texts.value, logo });
      await tx
        .withTables<LetterheadTables>()
        .insertInto('people.letterhead')
        .values({ organisation_id: organisationId, content, at: ctx.now() })
        .execute();
      return ok(null);
    },
    events: { event: 'letterhead.saved', subject: `people/organisation/${organisationId}` },
  });
}

async function storeLogo(ctx: Ctx, file: IncomingFile): Promise<Result<string, Refusal>> {
  const image = await resizeImage(file, { width: 600, height: 300, format: 'png' });
  if (!image.ok) return refuse(...image.refusals.map((code) => ({ field: 'files', code })));
  if (image.value.isBlankOnWhite) return refuse({ field: 'files', code: 'LOGO_BLANK' });
  const hash = sha256(image.value.bytes);
  await ctx.files.put(hash, image.value.bytes, 'image/png');
  return ok(hash);
}
