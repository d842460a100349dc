// Receives a dossier's pictures, and serves each to the readers of a text that shows it.
import { photoRefusals } from '#kit/fields/image.messages.ts';
import { receivePicture } from '#kit/fields/receive-picture.ts';
import { imageRefusals } from '#kit/files/images.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { dossierWords } from '../../../core/dossier.messages.ts';
import { filesOfAssets, filesOfBlock, type ShownFile, shownFile } from '../../../model/rich-answer.rules.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import { readLocalTeam } from '../../plan/team/queries.ts';
import { planPictures } from '../../plan/team/rules.ts';
import { embedsOf } from '../answers/rules.ts';
import { readAnswers } from '../draft.queries.ts';
import { findPreviewPicture } from '../word/queries.ts';
import { addPicture } from './actions.ts';
import { championsId } from './champions.queries.ts';
import { readOverview } from './overview.queries.ts';
import { readAssets } from './queries.ts';
import { findBlock } from './resolve.queries.ts';

export const pictureRefusals = {
  ...photoRefusals,
  ...imageRefusals,
  DRAFT_CLOSED: dossierWords.DRAFT_CLOSED,
};

/** The one of these files that the address names. */
export async function pictureResponse(
  { ctx, params }: Visit,
  files: readonly ShownFile[],
): Promise<Response> {
  const { sha256, format } = found(files.find(({ id }) => id === params['image']));
  return new Response(found(await ctx.files.get(sha256)), {
    headers: {
      'content-type': `image/${format}`,
      'cache-control': 'private, no-store',
      'x-robots-tag': 'noindex',
    },
  });
}

/** A guest gets what the draft shows now. Its writers also get the pictures of unsaved texts and of earlier versions. */
export async function draftPicture(
  visit: Visit,
  candidature: Candidature,
  reader: 'writer' | 'guest',
): Promise<Response> {
  const { ctx, params } = visit;
  const used = reader === 'guest' ? (await readAnswers(ctx, candidature.id)).flatMap(embedsOf) : null;
  const isShown = (kind: string, id: string): boolean =>
    used?.some((one) => one.kind === kind && one.id === id) ?? true;
  const assets = await readAssets(ctx, candidature.id);
  const files = filesOfAssets(
    assets.filter(({ kind, content }) => !('id' in content) || isShown(kind, content.id)),
  );
  files.push(...planPictures(await readLocalTeam(ctx, candidature.id)));
  if (files.some(({ id }) => id === params['image'])) return pictureResponse(visit, files);
  const champions = isShown('block', championsId) ? await findBlock(ctx, candidature, [], championsId) : null;
  const blocks = [...(champions ? [champions] : []), ...(await readOverview(ctx, candidature))];
  return pictureResponse(visit, blocks.flatMap(filesOfBlock));
}

export const showDraftPicture: Screen = async (visit) => {
  const { ctx, viewer, params } = visit;
  const candidature = await ownDossier(visit);
  const previewed = await findPreviewPicture(ctx, candidature.id, viewer.personId, params['image'] ?? '');
  return previewed
    ? pictureResponse(visit, [shownFile(previewed, 'jpeg')])
    : draftPicture(visit, candidature, 'writer');
};

/** For the editor, which gets `{id}` or `{message}`. */
export const postPicture: Screen = async (visit) => {
  const candidature = await ownDossier(visit);
  return receivePicture(visit, (file) => addPicture(visit.ctx, candidature, file), pictureRefusals);
};
