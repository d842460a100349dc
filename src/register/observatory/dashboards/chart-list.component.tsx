import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { BlockView } from '#kit/ui/block.tsx';
import { addressWith, picturePaths } from '#register/actors/model/pictures.rules.ts';
import { blocksSketch, type Sketch } from '../charts/drawing.component.tsx';
import { lookingWords } from '../charts/messages.ts';
import { type Chart, dashboardBlock } from './charts.component.ts';
import type { Board } from './dashboard.queries.ts';
import { dashboardWords } from './messages.ts';

interface Props {
  readonly visit: Visit;
  readonly board: Board;
  readonly charts: readonly Chart[];
}

export const chartParameter = 'graphique';

/** Each chart with its own downloads. */
export function ChartList({ visit, board, charts }: Props): VNode | null {
  if (charts.length === 0) return null;
  const { download } = inLang(dashboardWords, visit.lang);
  const failed = lookingWords.pngFailed[visit.lang];
  return (
    <div class="chart-list">
      {charts.map((chart) => {
        const file = visit.href(
          addressWith(`${picturePaths.dashboard}.svg`, board.asked, [
            ...board.extra,
            [chartParameter, chart.key],
          ]),
        );
        return (
          <BlockView
            key={chart.key}
            block={dashboardBlock(chart, visit.lang)}
            lang={visit.lang}
            level={2}
            href={(path) => path}
            isCard
          >
            <p class="no-print">
              {download}
              <span hidden>
                <button
                  class="button"
                  data-kind="quiet"
                  type="button"
                  data-png={file}
                  data-name={chart.key}
                  data-failed={failed}
                  aria-label={`PNG, ${chart.title}`}
                >
                  PNG
                </button>
              </span>
              <a href={file} data-turbo="false" rel="nofollow" aria-label={`SVG, ${chart.title}`}>
                SVG
              </a>
            </p>
          </BlockView>
        );
      })}
    </div>
  );
}

/** The charts as one picture for a file, two in a row. */
export function chartsSketch(charts: readonly Chart[], lang: Lang): Sketch {
  // With its margins and its sources, the file of one chart has about the shape of a slide.
  const width = charts.length === 1 ? 760 : 1280;
  const blocks = charts.map((one) => dashboardBlock(one, lang));
  return blocksSketch(blocks, dashboardWords.caption[lang], lang, { width, perRow: 2 });
}
