// The office's calls and awards, from a territory's last good reading. Links start with the address that its lead gave.
import { applicationPath, type PublicAward } from '#funding/public.ts';
import type { CallListing, ListedCall } from '#intake/public.ts';
import { cached } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { phaseAt } from '../national/calls.rules.ts';
import { findOffice } from '../territory/queries.ts';
import type { Office } from '../territory/rules.ts';

type Reader = Pick<Ctx, 'db'>;

export const followedOffice: (ctx: Reader, territoryId: string | undefined) => Promise<Office | undefined> =
  cached({
    dependsOn: ['network'],
    load: findOffice,
  });

/** The open and upcoming calls of the office that this territory follows. */
export async function nationalCalls(ctx: Ctx): Promise<(ListedCall & { readonly kindKey: string })[]> {
  const office = await followedOffice(ctx, ctx.territory?.id);
  if (!office) return [];
  return (office.content.parts?.calls ?? [])
    .map((call) => ({
      ...call,
      kindKey: call.kind,
      path: office.url + call.path,
      organiser: call.organiser ?? office.content.name,
      territoryId: office.territoryId,
      phase: phaseAt(call, ctx.now()),
      text: null,
      publishedAt: call.publishedAt ? new Date(call.publishedAt) : office.readAt,
      updatedAt: call.updatedAt ? new Date(call.updatedAt) : undefined,
    }))
    .filter((one) => one.phase !== 'closed');
}

export const nationalListing: CallListing = {
  key: 'nationaux',
  name: { fr: 'Appel national', en: 'National call' },
  published: nationalCalls,
};

type ToldAward = Omit<PublicAward, 'url'> & { readonly label: string | null };

export function officeAwards({ url, content }: Office, keeps: (award: ToldAward) => boolean): PublicAward[] {
  return (content.parts?.awards?.list ?? [])
    .filter(keeps)
    .map((one) => ({ ...one, url: url + applicationPath(one.id) }));
}

export interface NationalAwards {
  readonly officeName: string;
  readonly officeUrl: string;
  readonly readAt: Date;
  readonly awards: readonly PublicAward[];
}

/** Those that the office counts under this territory's labels, ended or not. Null when they are not all known. */
export async function nationalAwards(ctx: Reader, territoryId: string): Promise<NationalAwards | null> {
  const office = await followedOffice(ctx, territoryId);
  if (!office) return null;
  const { awards: told, applications = [], earlierLabels = [] } = office.content.parts ?? {};
  const given = applications.filter(
    (one) => one.territoryId === territoryId && one.steps.some(({ event }) => event === 'labelled'),
  );
  const slugs = [office.content.label, ...given].flatMap((one) => one?.slug ?? []);
  slugs.push(...earlierLabels.filter((one) => slugs.includes(one.label)).map((one) => one.slug));
  if (!told || slugs.length === 0 || slugs.some((slug) => told.incompleteLabels.includes(slug))) return null;
  return {
    officeName: office.content.name,
    officeUrl: office.url,
    readAt: office.readAt,
    awards: officeAwards(office, (one) => slugs.includes(one.label ?? '')),
  };
}
