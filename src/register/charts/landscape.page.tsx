import { Fragment } from 'preact';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { facetNames } from '../actors/subdomains.queries.ts';
import { registerTexts } from '../core/territory.page.ts';
import { actorLogos } from '../logos/queries.ts';
import { monogramOf, pngAddress, type StoredLogo } from '../logos/rules.ts';
import { type FacetNames, facetLabel, inReadingOrder, mainSectors } from '../model/facet-label.rules.ts';
import { type ActorFilters, addressOf } from '../model/filters.rules.ts';
import { domainOfOwn, isOwnSector } from '../model/subdomain.rules.ts';
import { FillLayersLink } from '../settings/layers.component.tsx';
import type { Drawing, Href, Sketch } from './drawing.component.tsx';
import { type LandscapeCell, type LandscapeCells, landscapeCells } from './landscape.queries.ts';
import { landscapeWords, lookingWords } from './messages.ts';
import { fitted } from './placement.rules.ts';

const width = 1120;
const labels = 176;
const head = 44;
const gap = 6;
const lineHeight = 18;
const iconSide = 15;
const countHeight = 28;
const nameSize = 11;

interface SketchProps {
  readonly layers: readonly string[];
  readonly domains: readonly string[];
  readonly cellAt: (layer: string, domain: string) => LandscapeCell | null;
  readonly logos?: ReadonlyMap<string, StoredLogo>;
  /** Of the territory's own sectors. */
  readonly names?: FacetNames;
  readonly filters: ActorFilters;
  readonly lang: Lang;
  readonly href: Href;
}

/** The landscape for a wall: layers across, domains down, the first names of each crossing written in it. */
export function landscapeSketch(props: SketchProps): Sketch | null {
  const { layers, domains, cellAt, logos, names, lang } = props;
  if (layers.length === 0) return null;
  const wide = (width - labels) / layers.length;
  let y = head;
  const rows = domains.map((domain) => {
    const most = Math.max(...layers.map((layer) => linesOf(cellAt(layer, domain), lang).length));
    const row = { domain, y, height: countHeight + most * lineHeight + 10 };
    y += row.height + gap;
    return row;
  });
  const height = y;
  const node = (
    <svg
      class="picture"
      data-wide="yes"
      viewBox={`0 0 ${width} ${height}`}
      aria-label={landscapeWords.caption[lang]}
    >
      <svg aria-hidden="true">
        {layers.map((layer, rank) => (
          <text key={layer} class="p-head" x={labels + rank * wide + 10} y={26}>
            {facetLabel('layer', layer)[lang]}
          </text>
        ))}
        {rows.map((row) => (
          <text key={row.domain} class="p-head" x={0} y={row.y + 22} font-size="13">
            {fitted(rowLabel(row.domain, names, lang), 15, labels)}
          </text>
        ))}
      </svg>
      {rows.map((row) =>
        layers.map((layer, rank) => (
          <Cell
            key={`${layer} ${row.domain}`}
            cell={cellAt(layer, row.domain)}
            box={{ x: labels + rank * wide, y: row.y, width: wide - gap, height: row.height }}
            {...props}
          />
        )),
      )}
      {/* Outside the links, whose name must be the text that they show. */}
      <svg aria-hidden="true" pointer-events="none">
        {rows.map((row) =>
          layers.map((layer, column) =>
            cellAt(layer, row.domain)?.names.map(({ slug, name }, line) => (
              <Icon
                key={slug}
                name={name}
                logo={logos?.get(slug)}
                x={labels + column * wide + 10}
                y={row.y + countHeight + line * lineHeight + 2}
              />
            )),
          ),
        )}
      </svg>
    </svg>
  );
  return { width, height, node };
}

type CellProps = SketchProps & {
  readonly cell: LandscapeCell | null;
  readonly box: { x: number; y: number; width: number; height: number };
};

function Cell({ cell, box, filters, names, lang, href }: CellProps) {
  if (cell === null) return <rect class="p-cell" {...box} rx={3} />;
  const number = formatNumber(cell.count, lang);
  const lines = linesOf(cell, lang).map((line) => fitted(line, nameSize, box.width - 20 - iconSide));
  const place = `${facetLabel('layer', cell.layer)[lang]}, ${domainLabel(cell.domain, names)[lang]}`;
  const target = { ...filters, layer: [cell.layer], domain: [cell.domain] };
  return (
    <a
      href={href(addressOf('/acteurs', { filters: target }))}
      aria-label={`${place}, ${number} ${lines.join(' ')}`}
    >
      <rect class="p-cell-held" {...box} rx={3} />
      <text class="p-count" x={box.x + 10} y={box.y + 20}>
        {number}
      </text>
      {lines.map((line, rank) => (
        <Fragment key={line}>
          {/* Read one after the other, words must not touch. */}{' '}
          <text
            class="p-small"
            x={box.x + 15 + iconSide}
            y={box.y + countHeight + (rank + 1) * lineHeight - 4}
          >
            {line}
          </text>
        </Fragment>
      ))}
    </a>
  );
}

type IconProps = { name: string; logo: StoredLogo | undefined; x: number; y: number };

/** The image is inlined, so that the downloaded file shows it too. */
function Icon({ name, logo, x, y }: IconProps) {
  return (
    <>
      <rect x={x} y={y} width={iconSide} height={iconSide} rx={3} fill={logo ? '#ffffff' : '#1c4450'} />
      {logo ? (
        <image x={x + 1} y={y + 1} width={iconSide - 2} height={iconSide - 2} href={pngAddress(logo.icon)} />
      ) : (
        <text
          x={x + iconSide / 2}
          y={y + 11}
          text-anchor="middle"
          style="font-size:9px;font-weight:700;fill:#ffffff"
        >
          {[...monogramOf(name).letters][0]}
        </text>
      )}
    </>
  );
}

function linesOf(cell: LandscapeCell | null, lang: Lang): string[] {
  if (cell === null) return [];
  const w = inLang(landscapeWords, lang);
  const left = cell.count - cell.names.length;
  const names = cell.names.map((one) => one.name);
  if (left === 0) return names;
  return [...names, left === 1 ? w.other : w.others(formatNumber(left, lang))];
}

const rowsMax = 25;

/** The actors asked for, at the crossings of layers and domains. */
export async function drawLandscape(visit: Visit, filters: ActorFilters, href: Href): Promise<Drawing> {
  const { lang } = visit;
  const w = inLang(landscapeWords, lang);
  const found = await landscapeCells(visit.ctx, filters);
  const layers = ordered('layer', found.layers);
  const names = await facetNames(visit.ctx);
  const all = ordered('domain', found.domains).filter((one) => !isOwnSector(one) || names('domain', one));
  const counted = all.map((value) => ({ value, count: found.domains.get(value) ?? 0 }));
  const domains = mainSectors(counted, filters.domain, rowsMax).map((one) => one.value);
  const byPlace = new Map(found.cells.map((cell) => [`${cell.layer} ${cell.domain}`, cell]));
  const cellAt = (layer: string, domain: string) => byPlace.get(`${layer} ${domain}`) ?? null;
  const logos = await actorLogos(
    visit.ctx,
    found.cells.flatMap((cell) => cell.names.map((one) => one.slug)),
  );
  return {
    title: lookingWords.landscapeTitle[lang],
    lead: lookingWords.landscapeLead[lang]((await registerTexts(visit.ctx, lang)).heading),
    notices: [],
    extra: [],
    controls: <FillLayersLink visit={visit} />,
    sketch: landscapeSketch({ layers, domains, cellAt, logos, names, filters, lang, href }),
    facts: [`${w.several} ${w.order}`, ...(domains.length < all.length ? [w.largestSectors] : [])],
    legend: null,
    table: <LandscapeGrid {...{ visit, filters, found, layers, domains }} names={names} />,
    file: {
      columns: ['domain', 'domain_fr', 'layer', 'layer_fr', 'organisations'],
      rows: all
        .filter((domain) => domainOfOwn(domain) === null)
        .flatMap((domain) =>
          layers.map((layer) => [
            domain,
            facetLabel('domain', domain).fr,
            layer,
            facetLabel('layer', layer).fr,
            String(cellAt(layer, domain)?.count ?? 0),
          ]),
        ),
    },
    credits: [],
    live: null,
    moreFiles: [],
  };
}

function domainLabel(domain: string, names?: FacetNames): Said {
  return facetLabel('domain', domain, names?.('domain', domain));
}

/** An own sector is marked as a part of the domain above it. */
function rowLabel(domain: string, names: FacetNames | undefined, lang: Lang): string {
  return `${domainOfOwn(domain) === null ? '' : '› '}${domainLabel(domain, names)[lang]}`;
}

function ordered(facet: 'layer' | 'domain', counts: ReadonlyMap<string, number>): string[] {
  const values = [...counts].map(([value, count]) => ({ value, count }));
  return inReadingOrder(facet, values).map((one) => one.value);
}

type GridProps = {
  visit: Visit;
  filters: ActorFilters;
  found: LandscapeCells;
  layers: readonly string[];
  domains: readonly string[];
  names: FacetNames;
};

function LandscapeGrid({ visit, filters, found, layers, domains, names }: GridProps) {
  const { lang } = visit;
  const w = inLang(landscapeWords, lang);
  const cell = (count: number, layer: string | null, domain: string | null) => {
    const asked = {
      layer: layer === null ? filters.layer : [layer],
      domain: domain === null ? filters.domain : [domain],
    };
    return (
      <CountLink
        href={visit.href(addressOf('/acteurs', { filters: { ...filters, ...asked } }))}
        count={formatNumber(count, lang)}
        said={w.cell(
          formatNumber(count, lang),
          layer === null ? w.total : facetLabel('layer', layer)[lang],
          domain === null ? w.total : domainLabel(domain, names)[lang],
        )}
      />
    );
  };
  const countAt = (layer: string, domain: string) =>
    found.cells.find((one) => one.layer === layer && one.domain === domain)?.count ?? 0;
  return (
    <section class="table-scroll" aria-labelledby="crossings" tabindex={0}>
      <table class="table" data-density="dense">
        <caption id="crossings">{w.caption}</caption>
        <thead>
          <tr>
            <th scope="col">{w.domain}</th>
            {layers.map((layer) => (
              <th key={layer} scope="col" class="num">
                {facetLabel('layer', layer)[lang]}
              </th>
            ))}
            <th scope="col" class="num">
              {w.total}
            </th>
          </tr>
        </thead>
        <tbody>
          {domains.map((domain) => (
            <tr key={domain}>
              <th scope="row">{rowLabel(domain, names, lang)}</th>
              {layers.map((layer) => cell(countAt(layer, domain), layer, domain))}
              {cell(found.domains.get(domain) ?? 0, null, domain)}
            </tr>
          ))}
        </tbody>
        <tfoot>
          <tr>
            <th scope="row">{w.total}</th>
            {layers.map((layer) => cell(found.layers.get(layer) ?? 0, layer, null))}
            {cell(found.total, null, null)}
          </tr>
        </tfoot>
      </table>
    </section>
  );
}

function CountLink({ href, count, said }: { href: string; count: string; said: string }) {
  if (count === '0') return <td class="num muted">0</td>;
  return (
    <td class="num">
      <a href={href} aria-label={said}>
        {count}
      </a>
    </td>
  );
}
