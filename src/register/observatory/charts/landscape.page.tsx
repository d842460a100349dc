import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { facetNames } from '#register/actors/actors/subdomains.queries.ts';
import { registerTexts } from '#register/actors/core/territory.page.ts';
import { actorExportNames } from '#register/actors/model/export-names.rules.ts';
import { facetLabel, inReadingOrder } from '#register/actors/model/facet-label.rules.ts';
import { type ActorFilters, addressOf } from '#register/actors/model/filters.rules.ts';
import { domainOfOwn, isOwnSector } from '#register/actors/model/subdomain.rules.ts';
import { FillLayersLink } from '../settings/layers.component.tsx';
import type { Drawing, Href } from './drawing.component.tsx';
import { type Landscape, landscapeCells, readLandscape } from './landscape.queries.ts';
import { landscapeWords, lookingWords } from './messages.ts';
import { pageSketch, sketchAt } from './posters/canvas.component.tsx';
import { landscapeFacts, landscapePicture, landscapeTitle } from './posters/landscape.component.tsx';
import { PosterLinks } from './posters/poster-links.component.tsx';

/** The organisations asked for, in bands and boxes. */
export async function drawLandscape(visit: Visit, filters: ActorFilters, href: Href): Promise<Drawing> {
  const { ctx, lang } = visit;
  const landscape = await readLandscape(ctx, filters);
  const picture = landscapePicture(landscape);
  return {
    title: landscapeTitle(landscape, lang),
    lead: lookingWords.landscapeLead[lang]((await registerTexts(ctx, lang)).heading),
    notices: [],
    extra: [],
    controls: <FillLayersLink visit={visit} />,
    tools: <PosterLinks visit={visit} picture="landscape" filters={filters} extra={[]} />,
    sketch: landscape.total > 0 ? await pageSketch(visit, picture) : null,
    print: async () => ({
      sketch: await sketchAt(ctx, picture, 'print', lang, href),
      facts: landscapeFacts(landscape, 'print', lang),
    }),
    facts: landscapeFacts(landscape, 'wide', lang),
    legend: null,
    table: <BoxTable visit={visit} filters={filters} landscape={landscape} />,
    file: {
      columns: ['domain', 'domain_fr', 'layer', 'layer_fr', 'organisations'],
      rows: await fileRows(visit, filters),
    },
    credits: [],
    live: null,
    moreFiles: [],
  };
}

async function fileRows({ ctx }: Visit, filters: ActorFilters): Promise<string[][]> {
  const [{ layers, domains, cells }, names] = [await landscapeCells(ctx, filters), await facetNames(ctx)];
  const layerNames: Readonly<Record<string, Readonly<Record<Lang, string>>>> = actorExportNames.layer.values;
  return ordered('domain', domains)
    .filter((domain) => domainOfOwn(domain) === null && (!isOwnSector(domain) || names('domain', domain)))
    .flatMap((domain) =>
      ordered('layer', layers).map((layer) => [
        domain,
        facetLabel('domain', domain).fr,
        layer,
        (layerNames[layer] ?? facetLabel('layer', layer)).fr,
        String(cells.get(`${layer} ${domain}`) ?? 0),
      ]),
    );
}

function ordered(facet: 'layer' | 'domain', counts: ReadonlyMap<string, number>): string[] {
  const values = [...counts].map(([value, count]) => ({ value, count }));
  return inReadingOrder(facet, values).map((one) => one.value);
}

type TableProps = { visit: Visit; filters: ActorFilters; landscape: Landscape };

function BoxTable({ visit, filters, landscape }: TableProps): VNode {
  const { lang } = visit;
  const w = inLang(landscapeWords, lang);
  const rows = landscape.bands.flatMap((band) =>
    band.boxes.map((box) => ({
      band: band.label[lang],
      box: box.label[lang],
      count: box.count,
      filters: box.filters,
    })),
  );
  return (
    <DataTable
      caption={w.caption}
      dense
      scroll
      rows={rows}
      total={{ band: w.total, box: '', count: landscape.total, filters }}
      columns={[
        { head: w.band, cell: (row) => row.band },
        { head: w.box, cell: (row) => row.box },
        {
          head: w.count,
          num: true,
          cell: (row) => (
            <a
              href={visit.href(addressOf('/acteurs', { filters: row.filters }))}
              aria-label={`${formatNumber(row.count, lang)}, ${row.band} ${row.box}`}
            >
              {formatNumber(row.count, lang)}
            </a>
          ),
        },
      ]}
    />
  );
}
