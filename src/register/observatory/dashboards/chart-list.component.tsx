import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { addressWith, picturePaths } from '#register/actors/model/pictures.rules.ts';
import { lookingWords } from '../charts/messages.ts';
import { type Chart, chartSketch, chartWidth } from './charts.component.tsx';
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
  const { download, chartOf } = inLang(dashboardWords, visit.lang);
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
          <div key={chart.key}>
            <section class="picture-frame" aria-label={chartOf(chart.title)} tabindex={0}>
              {chartSketch(chart, chartWidth).node}
            </section>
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
          </div>
        );
      })}
    </div>
  );
}
