// Announces the rehearsal, with letters from fictitious companies.
import { readFile } from 'node:fs/promises';
import { record } from '#journal/record.ts';
import { assert, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { publishAnnouncement, saveAnnouncement } from '../candidature/campaign/actions.ts';
import { announcementOf } from '../candidature/campaign/queries.ts';
import type { AnnouncementDraft } from '../candidature/campaign/rules.ts';
import { findCandidature } from '../candidature/candidatures/queries.ts';
import { coverAmong, readAssets } from '../candidature/dossier/embeds/queries.ts';
import { storeListing } from '../candidature/letters/listing.actions.ts';
import { defaultModel } from '../candidature/letters/model/rules.ts';
import { invitationFor } from '../candidature/letters/requests/actions.ts';
import { addVersion } from '../candidature/letters/signing.actions.ts';

/** The shape of `example/announcement.json`. */
interface Content {
  readonly slug: string;
  readonly page: Omit<AnnouncementDraft, 'picture'>;
  readonly supporters: readonly string[];
}

/** Answers how many letters it added. */
export async function announceRehearsal(ctx: Ctx, lead: Viewer): Promise<number> {
  const file = new URL('../../../example/announcement.json', import.meta.url);
  const { slug, page, supporters }: Content = JSON.parse(await readFile(file, 'utf8'));
  const candidature = present(await findCandidature(ctx, slug), 'the example has its rehearsal');
  if (candidature.state !== 'draft') return 0;
  const { id } = candidature;
  for (const [rank, structureName] of supporters.entries()) {
    const letter = {
      candidatureId: id,
      structureName,
      signatoryName: `Signataire ${rank + 11} (fictive)`,
      capacity: 'Directrice générale',
      body: defaultModel(candidature).body.fr,
      promise: null,
      publication: 'published',
      lang: 'fr',
      signedAt: ctx.now(),
    } as const;
    const added = await record(ctx, { event: 'letter.added', subject: `label/draft/${id}` }, async (tx) => {
      const invitationId = await invitationFor(tx, lead, { ...letter, email: null, at: ctx.now() });
      await storeListing(tx, invitationId, 'signatory', true);
      return addVersion(tx, { ...letter, invitationId }, 0, null);
    });
    assert(added.ok, `example/announcement.json was refused: ${structureName}`);
  }
  const draft = { ...page, picture: coverAmong(await readAssets(ctx, id)) ?? null };
  await saveAnnouncement(ctx, id, draft);
  await publishAnnouncement(ctx, id, await announcementOf(ctx, candidature, draft));
  return supporters.length;
}
