// What the page of a sitting's extracts, its forms and its archives read.
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { readDeliberation } from '../deliberations/queries.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import { deliberationSlugOf, type ItemNow, type SittingNow } from '../model/sitting.rules.ts';
import {
  type ActesContent,
  readActesContent,
  readActesSettings,
  suggestedDepartment,
} from './actes.queries.ts';
import { isToTransmit, type Transmission } from './actes.rules.ts';
import { type HeldRecord, readExtractDetails, readHeldRecord } from './extract.queries.ts';
import type { ExtractDetails } from './extract.rules.ts';
import type { ActPublicity } from './publicity.rules.ts';
import { findPublicity } from './queries.ts';
import { preparedSitting } from './text.page.tsx';

export interface Made {
  readonly item: ItemNow;
  readonly act: Deliberation;
  readonly details: ExtractDetails;
  readonly publicity: ActPublicity;
  readonly isPublished: boolean;
}

export interface Outgoing extends Made {
  readonly content: ActesContent;
}

export interface SittingExtracts {
  readonly sitting: SittingNow;
  readonly held: HeldRecord;
  readonly rows: readonly { readonly item: ItemNow; readonly made: Made | null }[];
  readonly all: readonly Made[];
  readonly unpublished: readonly Made[];
  /** The deliberations that go to the préfecture. */
  readonly outgoing: readonly Outgoing[];
  readonly settings: Transmission;
  /** The stored département, or else a suggestion. */
  readonly department: string;
  readonly siret: string | null;
}

export async function loadExtracts(visit: Visit): Promise<SittingExtracts> {
  const { ctx } = visit;
  const sitting = await preparedSitting(visit);
  if (sitting.state === 'drafted') throw new Stop('NOT_FOUND');
  const held = found(await readHeldRecord(ctx, sitting.slug));
  const rows = [];
  for (const item of sitting.items) rows.push({ item, made: await loadMade(visit, item, held) });
  const all = rows.flatMap((row) => row.made ?? []);
  const outgoing: Outgoing[] = [];
  if (sitting.rules.legalityControl.value !== 'none')
    for (const made of all.filter(({ act }) => isToTransmit(act)))
      outgoing.push({ ...made, content: await readActesContent(ctx.db, made.act) });
  const settings = await readActesSettings(ctx.db, sitting.assembly.id);
  const department = settings.department || (await suggestedDepartment(ctx, sitting.assembly));
  const unpublished = all.filter((one) => !one.isPublished);
  const siret = all[0]?.act.assembly.siret ?? null;
  return { sitting, held, rows, all, unpublished, outgoing, settings, department, siret };
}

async function loadMade({ ctx }: Visit, item: ItemNow, held: HeldRecord): Promise<Made | null> {
  const slug = deliberationSlugOf(item);
  const act = slug === null ? null : await readDeliberation(ctx, slug);
  const details = act && (await readExtractDetails(ctx, act, held));
  if (!act || !details) return null;
  const publicity = await findPublicity(ctx, act.id);
  return { item, act, details, publicity, isPublished: publicity.publishedAt !== null };
}

/** « 2026-003, Tarifs » */
export function actLabel({ act, item }: Made, { lang }: Visit): string {
  return `${act.number?.text ?? item.rank}, ${act.title[lang]}`;
}
