import { listAssemblies } from '#council/public.ts';
import { latestEntry } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { scopedPath, scopeKindOf } from '#kit/context/scope.ts';
import { listOrganisations, mainOrganisation, type Organisation, ownSites } from '#people/public.ts';
import type { OpenDataset } from './datasets.rules.ts';

/** When something last happened to one of these subjects or below them, by the journal; null when nothing did. */
export async function lastChange(ctx: Pick<Ctx, 'db'>, subjects: readonly string[]): Promise<Date | null> {
  return (await latestEntry(ctx, subjects))?.at ?? null;
}

/** A dataset's file for a territory or an assembly other than the main one. */
export interface ScopedFile extends Pick<OpenDataset, 'address' | 'file' | 'lists'> {
  /** The address of the main one's file. */
  readonly dataset: string;
  readonly organisation: string;
}

export async function scopedFiles(
  ctx: Pick<Ctx, 'db' | 'now'>,
  datasets: readonly OpenDataset[],
): Promise<ScopedFile[]> {
  const [all, assemblies, ...main] = await Promise.all([
    publishers(ctx),
    listAssemblies(ctx),
    mainOrganisation(ctx, 'territory'),
    mainOrganisation(ctx, 'council'),
  ]);
  const closed = new Set(assemblies.filter((one) => one.openTo !== 'everybody').map((one) => one.id));
  const others = all.filter(({ id }) => !closed.has(id) && !main.some((one) => one?.id === id));
  return datasets.flatMap(({ address: dataset, file, lists }) => {
    const kind = scopeKindOf(dataset);
    if (kind === null) return [];
    return others
      .filter((one) => one.kind === kind)
      .map(({ slug, name }) => {
        const address = scopedPath(kind, { slug, main: false }, dataset);
        return {
          dataset,
          organisation: name,
          address,
          file: `${address.slice(1, -dataset.length)}/${file}`,
          lists,
        };
      });
  });
}

/** A territory that has its own site publishes its files there. */
async function publishers(ctx: Pick<Ctx, 'db'>): Promise<Organisation[]> {
  const elsewhere = await ownSites(ctx);
  return (await listOrganisations(ctx)).filter((one) => !elsewhere.has(one.id));
}
