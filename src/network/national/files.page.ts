import { signedDocument } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { json } from '#kit/http/answers.ts';
import { openToAll } from '#kit/http/open-route.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { exportList } from '#kit/lists/export.ts';
import { dayAsked } from '#label/parts.tsx';
import { labelHolder } from '#label/public.ts';
import { listOrganisations, mainOrganisation } from '#people/public.ts';
import { latestCredentials, publishedLists } from '#proof/public.ts';
import { nationalWords } from './messages.ts';
import type { Network } from './network.rules.ts';
import { networkFile } from './network-file.rules.ts';
import { officeParts } from './office-parts.queries.ts';
import { readNetwork } from './queries.ts';
import { territoryList } from './table.component.tsx';

/** Null when none is asked for, and false when it is no year. */
export function yearAsked({ url }: Visit): number | null | false {
  const text = url.searchParams.get('annee');
  return text === null ? null : /^[12]\d{3}$/.test(text) && Number(text);
}

function withNetwork(answer: (visit: Visit, network: Network) => Promise<Response>): Screen {
  return async (visit) => {
    const [day, year] = [dayAsked(visit), yearAsked(visit)];
    if (day === null || year === false)
      return json(
        { code: day === null ? 'DAY_INVALID' : 'YEAR_INVALID', why: nationalWords.badQuestion },
        400,
      );
    return answer(visit, await readNetwork(visit.ctx, { day, year }));
  };
}

/** A territory may set up an office for its own calls. Its site is then an office's only once it shows a network. */
async function isOffice(ctx: Ctx, { territories }: Network): Promise<boolean> {
  if (territories.length > 0) return true;
  const hasOffice = (await listOrganisations(ctx)).some((one) => one.kind === 'programme_office');
  return hasOffice && (await mainOrganisation(ctx, 'territory')) === null;
}

/** GET /reseau.json?au=2026-06-30&annee=2025 */
export const showNetworkJson: Screen = withNetwork(async ({ ctx, site }, network) => {
  const slugs = network.territories.flatMap((one) => one.label?.slug ?? []);
  const issued = await latestCredentials(ctx, slugs.map(labelHolder));
  const credentials = new Map(
    slugs.flatMap((slug) => {
      const credential = issued.get(labelHolder(slug));
      return credential ? [[slug, credential.number] as const] : [];
    }),
  );
  const publisher = {
    name: site.identity.name,
    url: site.publicUrl,
    example: site.example,
    isOffice: await isOffice(ctx, network),
    statusLists: await publishedLists(ctx),
    credentials,
  };
  const parts = await officeParts(ctx, network);
  return json(await signedDocument(ctx, { ...networkFile(network, publisher), ...parts }));
});

/** GET /reseau.csv: the page's table, in the same order. */
export const showNetworkCsv: Screen = withNetwork(async (visit, network) =>
  openToAll(await exportList(visit, territoryList(visit, network), 'csv')),
);
