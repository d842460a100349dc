import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { registerTexts } from '#register/actors/core/territory.page.ts';
import { type ActorFilters, addressOf } from '#register/actors/model/filters.rules.ts';
import { FillLayersLink } from '../settings/layers.component.tsx';
import type { Drawing, Href } from './drawing.component.tsx';
import { type Landscape, readLandscape } from './landscape.queries.ts';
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
      rows: landscape.bands.flatMap((band) =>
        band.boxes.map((box) => [box.code, box.label.fr, band.key, band.label.fr, String(box.count)]),
      ),
    },
    credits: [],
    live: null,
    moreFiles: [],
  };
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
