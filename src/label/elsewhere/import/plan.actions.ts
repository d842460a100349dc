// Writes an imported plan, after its commitments.
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { type ImageFile, storeImage } from '#kit/files/stored-image.ts';
import { logoBytes } from '#register/public.ts';
import { type PlanWriter, writePlan } from '../../candidature/plan/store.actions.ts';
import { storeLocalTeam } from '../../candidature/plan/team/actions.ts';
import { pictureSize } from '../../model/rich-answer.rules.ts';
import type { PlanImport } from './plan.queries.ts';
import type { Upload } from './queries.ts';

/** The picture of the plan's place, encoded anew like any upload. */
export async function importedPlacePicture(ctx: Ctx, { file }: Upload): Promise<ImageFile | null> {
  const picture = file.illustrations?.place;
  const bytes = picture && (await logoBytes(ctx, picture.sha256));
  const stored = bytes && (await storeImage(ctx.files, bytes, pictureSize));
  return stored?.ok ? stored.value : null;
}

/** False if the plan refuses the changes. */
export async function writeImportedPlan(
  tx: Tx,
  writer: PlanWriter,
  { changes, team }: PlanImport,
  image: ImageFile | null,
): Promise<boolean> {
  if (!(await writePlan(tx, writer, changes)).ok) return false;
  const { place } = team;
  const picture = image && place?.picture ? { ...image, alt: place.picture.alt } : null;
  await storeLocalTeam(tx, writer.candidatureId, { ...team, place: place && { ...place, picture } });
  return true;
}
