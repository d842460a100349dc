import { piecesOf } from '#evidence/public.ts';
import { runAction } from '#journal/action.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { those } from '#kit/http/route-line.ts';
import { recordPermissions } from '../core/permissions.ts';
import { lockRegister } from '../deliberations/numbering.queries.ts';
import { readDeliberation } from '../deliberations/queries.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import { deliberationSlugOf } from '../model/sitting.rules.ts';
import { type HeldRecord, readHeldRecord } from './extract.queries.ts';
import { extractSlot, extractSubject } from './publicity.rules.ts';
import { addFile, keepFiles, type PreparedExtract, storeContent } from './publish.actions.ts';
import { findPublicity, readPublishedExtract } from './queries.ts';

/**
 * Stores a corrected extract beside each published one of this sitting that was corrected since. It runs after the
 * correction's transaction, because drawing is slow; running it again issues only what is missing.
 */
export async function storeCorrectedExtracts(
  ctx: Ctx,
  viewer: Viewer,
  sittingSlug: string,
  prepare: (act: Deliberation, held: HeldRecord) => Promise<PreparedExtract>,
): Promise<void> {
  const held = await readHeldRecord(ctx, sittingSlug);
  for (const slug of held?.record.sitting.items.flatMap((item) => deliberationSlugOf(item) ?? []) ?? []) {
    const act = await readDeliberation(ctx, slug);
    const last = act?.corrections?.at(-1);
    if (!held || !act || !last?.published?.includes(slug)) continue;
    if (await readPublishedExtract(ctx, act.id, 'fr', last.number)) continue;
    const { details, content, draw } = await prepare(act, held);
    // A correction that came meanwhile issues its own extracts.
    if (details?.corrections !== act.corrections?.length) continue;
    const files = await keepFiles(ctx, await findPublicity(ctx, act.id), draw);
    const subject = extractSubject(act.id);
    await runAction<null, 'ISSUED'>(ctx, {
      allowed: those(recordPermissions, 'act.transmit'),
      once: null,
      work: async (tx) => {
        await lockRegister(tx, act.assembly.id);
        const pieces = await piecesOf({ db: tx }, subject);
        if (pieces.some((one) => one.slot === extractSlot('fr', last.number))) return refuse('ISSUED');
        const signed = { at: ctx.now(), addedBy: `person/${viewer.personId}` };
        await storeContent(tx, act, content);
        for (const file of files) await addFile(tx, act, file, signed, last.number);
        return ok(null);
      },
      events: {
        event: 'deliberation.corrected_extract_issued',
        subject,
        data: {
          correction: last.number,
          sha256: Object.fromEntries(files.map((file) => [file.lang, file.sha256])),
        },
      },
    });
  }
}
