import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { csvChunks, inBatches } from '#kit/formats/csv-stream.ts';
import { countedApart } from '#kit/formats/fictitious.ts';
import { download, redirect } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import { streamOf } from '#kit/http/stream-of.ts';
import { pictureFile } from '#kit/http/svg-file.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { registerDate } from '#register/actors/core/last-change.queries.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { filtersSaid, namesIn } from '#register/actors/model/facet-label.rules.ts';
import { type ActorFilters, countFilters } from '#register/actors/model/filters.rules.ts';
import {
  addressWith,
  type Drawn,
  pictureOfFrame,
  picturePaths,
} from '#register/actors/model/pictures.rules.ts';
import { filtersInWords } from '#register/actors/search/directory-search.queries.ts';
import { EmptyList, ListNotices } from '#register/actors/search/filters.component.tsx';
import { readLooking } from '#register/actors/search/filters.queries.ts';
import { languageHint } from '#register/actors/search/language-hint.component.tsx';
import { countFictitious } from '#register/actors/search/passing-rows.queries.ts';
import type { Drawing, Href } from '#register/observatory/charts/drawing.component.tsx';
import { creditLines, PictureBody, PictureFoot } from '#register/observatory/charts/frame.component.tsx';
import { drawGraph } from '#register/observatory/charts/graph.page.tsx';
import { drawLandscape } from '#register/observatory/charts/landscape.page.tsx';
import { drawMap } from '#register/observatory/charts/map.page.tsx';
import { mapTableIds } from '#register/observatory/charts/map-tables.component.tsx';
import { lookingWords } from '#register/observatory/charts/messages.ts';
import { drawTimeline } from '#register/observatory/charts/timeline.page.tsx';
import { drawDashboard } from '#register/observatory/dashboards/dashboard.page.tsx';
import { type View, ViewTitle, viewPage } from './frame.page.tsx';

type Draw = (visit: Visit, filters: ActorFilters, href: Href) => Promise<Drawing>;

/** How each way of looking is drawn. */
export const draw: Readonly<Record<Drawn, Draw>> = {
  map: drawMap,
  landscape: drawLandscape,
  graph: drawGraph,
  timeline: drawTimeline,
  dashboard: drawDashboard,
};

/** GET /acteurs/paysage, /graphe, /tableau: the actors of the list, drawn, with their table and their files. */
export function showPicture(picture: Exclude<View, 'list'>): Screen {
  return async (visit) => {
    const { lang, ctx } = visit;
    const w = inLang(lookingWords, lang);
    const { request, counts, notices } = await readLooking(ctx, visit.url.searchParams, filtersInWords);
    const { filters } = request;
    const drawing = await draw[picture](visit, filters, visit.href);
    const fictitious = await countFictitious(ctx, filters);
    const said = countedApart(countFilters(filters) > 0 ? w.shown : w.all, counts.total, fictitious, lang);
    const isCountInTitle = picture === 'landscape' && countFilters(filters) === 0;
    return viewPage(visit, {
      ...{ view: picture, request, counts, extra: drawing.extra },
      title: drawing.title,
      description: drawing.lead,
      body: (
        <>
          <header class="view-head">
            <ViewTitle visit={visit} text={drawing.title} />
            {!isCountInTitle && <p class="results-count">{drawing.said ?? said}</p>}
            {counts.total > 0 && drawing.tools}
          </header>
          <ListNotices notices={notices} lang={lang} more={drawing.notices} />
          {counts.total === 0 ? (
            <EmptyList
              visit={visit}
              request={request}
              counts={counts}
              hint={await languageHint(visit, filters.q)}
            />
          ) : (
            <>
              {drawing.answer}
              <PictureBody visit={visit} drawing={drawing} />
              <p class="muted">{drawing.lead}</p>
              {drawing.controls}
              {drawing.table}
              <PictureFoot
                visit={visit}
                picture={picture}
                filters={filters}
                drawing={drawing}
                maySave={may(visit.viewer, registerPermissions, 'view.save')}
              />
            </>
          )}
          {await credits(visit, drawing)}
        </>
      ),
    });
  };
}

export async function credits(visit: Visit, drawing: Drawing): Promise<VNode> {
  return (
    <p class="muted">
      <small>
        {creditLines(visit, await registerDate(visit.ctx), drawing.credits).join(' ')}{' '}
        <a href={visit.href('/acteurs-lisezmoi.txt')}>{lookingWords.sources[visit.lang]}</a>
      </small>
    </p>
  );
}

/** GET /acteurs/chronologie: the timeline is a part of the figures, which count the whole directory when asked to. */
export const toTimeline: Screen = (visit) => {
  const query = new URLSearchParams(visit.url.searchParams);
  query.set('perimetre', 'annuaire');
  return redirect(visit, `${picturePaths.dashboard}?${query}#chronologie`);
};

const nameOf = (picture: Drawn) => picturePaths[picture].slice('/acteurs/'.length);

/** GET …/carte.svg and the others: the drawing as a file that stands alone, with its filters, its date and its licence in it. */
export function showPictureSvg(picture: Drawn): Screen {
  return async (visit) => {
    const { lang, site } = visit;
    const w = inLang(lookingWords, lang);
    const { request, counts } = await readLooking(visit.ctx, visit.url.searchParams);
    const { filters } = request;
    const drawing = await draw[picture](visit, filters, (path) => site.publicUrl + visit.href(path));
    const { sketch, facts } = (drawing.sketch && (await drawing.print?.())) ?? {
      ...drawing,
      sketch: found(drawing.sketch),
    };
    const said = filtersSaid(filters, lang, namesIn(counts.facets), counts.own);
    const lines = [
      ...(drawing.said === undefined ? [] : [`${drawing.said}.`]),
      ...(said === '' && (drawing.fileName || drawing.print)
        ? []
        : [w.filtersSaid(said === '' ? w.noFilter : said)]),
      ...facts,
      ...creditLines(visit, await registerDate(visit.ctx), drawing.credits),
      `${site.publicUrl}${visit.href(picturePaths[picture])}`,
    ];
    const title = drawing.print ? `${site.identity.name} · ${drawing.title}` : drawing.title;
    return pictureFile(
      { lang, title, lines, width: sketch.width, height: sketch.height, picture: sketch.node },
      drawing.fileName ?? nameOf(picture),
      drawing.print ? visit.url.searchParams.get('format') : null,
    );
  };
}

/** GET …/carte.csv and the others: the table of the picture, whole. */
export function showPictureCsv(picture: Drawn): Screen {
  return async (visit) => {
    const { request } = await readLooking(visit.ctx, visit.url.searchParams);
    const { file } = await draw[picture](visit, request.filters, visit.href);
    const body = streamOf(csvChunks(file.columns, inBatches(file.rows), (cells) => cells));
    return download(body, `${nameOf(picture)}.csv`, 'text/csv; charset=utf-8');
  };
}

/** GET /integrer/:picture: a picture alone, for another site's page: its filters, its licence and the date of the data are said. */
export const showFrame: Screen = async (visit) => {
  const { lang } = visit;
  const picture = found(pictureOfFrame(visit.params['picture'] ?? ''));
  const w = inLang(lookingWords, lang);
  const { request, counts } = await readLooking(visit.ctx, visit.url.searchParams);
  const { filters } = request;
  const drawing = await draw[picture](visit, filters, visit.href);
  const said = filtersSaid(filters, lang, namesIn(counts.facets), counts.own);
  const lines = creditLines(visit, await registerDate(visit.ctx), drawing.credits);
  const fictitious = await countFictitious(visit.ctx, filters);
  const count = countedApart(said === '' ? w.all : w.shown, counts.total, fictitious, lang);
  return page(visit, {
    title: drawing.title,
    description: drawing.lead,
    frame: 'lent',
    body: (
      <>
        <header class="frame-head">
          <h1>{drawing.title}</h1>
          <p>
            {drawing.said ?? count}
            {said !== '' && `. ${w.filtersSaid(said)}`}
          </p>
        </header>
        <PictureBody visit={visit} drawing={drawing} />
        {drawing.table && (
          <details open={mapTableIds.some((id) => visit.url.searchParams.has(id))}>
            <summary>{w.table}</summary>
            {drawing.table}
          </details>
        )}
        <p class="muted">
          <small>
            {lines.join(' ')}{' '}
            <a href={visit.href(addressWith(picturePaths[picture], filters, drawing.extra))}>{w.whole}</a>{' '}
            <a href={visit.href('/acteurs-lisezmoi.txt')}>{w.sources}</a>
          </small>
        </p>
      </>
    ),
  });
};
