import type { Ctx } from '#kit/context/ctx.ts';
import type { ZipEntry } from '#kit/files/zip-stream.ts';
import { jsonText } from '#kit/http/answers.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { letterFile } from '../letters/files/rules.ts';
import { readModel } from '../letters/model/queries.ts';
import { lettersInForce } from '../letters/queries.ts';
import { findAnnouncement } from './queries.ts';

/** A candidature's letters and public page, for the territory's download. */
export async function* campaignFiles(ctx: Ctx, candidature: Candidature): AsyncGenerator<ZipEntry> {
  const folder = ['candidatures', candidature.slug];
  const letters = await lettersInForce(ctx, candidature.id);
  const page = await findAnnouncement(ctx, candidature.id);
  const model = await readModel(ctx, candidature);
  yield { path: [...folder, 'soutiens.json'], content: jsonText({ model, letters, page }) };
  for (const [rank, letter] of letters.entries()) {
    const file = letterFile(letter);
    if (file)
      yield {
        path: [...folder, 'lettres', `${rank + 1}-${file.filename}`],
        content: await ctx.files.get(file.sha256),
      };
  }
  const picture = page?.draft.picture;
  if (picture) yield { path: [...folder, 'page-publique.jpg'], content: await ctx.files.get(picture.sha256) };
}
