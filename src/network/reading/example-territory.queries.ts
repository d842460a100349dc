// The example's own territory in its fictitious network.

import { exampleId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { isFictitiousName } from '#kit/formats/fictitious.ts';
import { mainOrganisation } from '#people/public.ts';
import type { Member } from '../model/member.rules.ts';
import { withListedChampions } from '../model/totals.rules.ts';
import { type Reading, readTerritory } from './reading.queries.ts';
import { ReadError } from './site-client.queries.ts';

export const exampleTerritoryId = exampleId('network/own-territory');

const reach = { publicUrl: 'http://localhost', example: true } as const;

/**
 * Its fictitious companies alone, so that no real one is added to invented totals. It has neither the territory's name nor its id,
 * which stay free for the day when it really joins.
 */
export async function readExampleTerritory(
  ctx: Ctx,
  { name, version }: Pick<Member, 'name' | 'version'>,
): Promise<Reading | 'unchanged' | ReadError> {
  const territoryId = (await mainOrganisation(ctx, 'territory'))?.id ?? null;
  const target = { kind: 'hosted', url: '', territoryId, publicKey: null, remoteId: null, version } as const;
  const whole = await readTerritory(ctx, target, reach);
  if (whole === 'unchanged' || whole instanceof ReadError) return whole;
  const { outline, entries, champions } = whole;
  const directory = withListedChampions({
    outline: { ...outline, territory: { ...outline.territory, id: null, name }, calls: [] },
    entries: entries.filter((one) => isFictitiousName(one.name)),
  });
  const bySlug = new Map([...champions.bySlug].map(([slug, one]) => [slug, { ...one, credential: null }]));
  return {
    ...whole,
    ...directory,
    parts: { perimeter: whole.parts?.perimeter },
    issuer: null,
    champions: { ...champions, bySlug },
  };
}
