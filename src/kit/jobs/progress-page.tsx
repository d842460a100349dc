import type { VNode } from 'preact';
import { inLang, type Lang } from '../base/i18n.ts';
import { formatBytes, formatNumber } from '../base/numbers.ts';
import type { Visit } from '../http/visit.ts';
import { type PageOptions, page } from '../ui/page.tsx';
import type { Progress } from './job.ts';
import { progressField } from './job-request.ts';
import { jobWords, phaseWords } from './messages.ts';

function percentOf({ done, total }: Progress): number | undefined {
  return total ? Math.min(100, Math.floor((100 * done) / total)) : undefined;
}

function amountOf(progress: Progress, lang: Lang): string | null {
  const percent = percentOf(progress);
  if (percent !== undefined) return jobWords.percent[lang](percent);
  if (progress.done === 0) return null;
  if (progress.phase === 'exporting') return formatBytes(progress.done, lang);
  return jobWords.rows[lang](formatNumber(progress.done, lang));
}

interface BarProps {
  readonly lang: Lang;
  readonly progress: Progress;
  /** Replaces "In progress:". */
  readonly label?: string;
  /** Whether `progress.island.ts` keeps it up to date. */
  readonly isFollowed?: boolean;
}

export function ProgressBar({ lang, progress, label, isFollowed }: BarProps): VNode {
  const w = inLang(jobWords, lang);
  const { phase } = progress;
  const step = [phaseWords[phase][lang], amountOf(progress, lang)].filter(Boolean).join(', ');
  const note = phase === 'writing' || phase === 'undoing' ? ` ${w.visibleAtEnd}` : '';
  return (
    <div class="progress" data-followed={isFollowed ? '' : undefined}>
      <p id="progress" class="progress-text" role="status">
        {`${label ?? w.inProgress} ${step}.${note}`}
      </p>
      <progress max={100} value={percentOf(progress)} aria-labelledby="progress" />
    </div>
  );
}

/** Shown at the visit's own address. It follows the work, without scripts by loading again, unless its reader stops that. */
export function progressPage(
  visit: Visit,
  progress: Progress,
  options: Pick<PageOptions, 'title' | 'heading' | 'crumbs'>,
): Response {
  const w = inLang(jobWords, visit.lang);
  const { pathname, search, searchParams } = visit.url;
  const isManual = searchParams.has('manuel');
  const toggled = new URL(visit.url);
  if (isManual) toggled.searchParams.delete('manuel');
  else toggled.searchParams.set('manuel', '1');
  const toggle = {
    href: toggled.pathname + toggled.search,
    label: isManual ? w.resumeRefreshing : w.stopRefreshing,
  };
  return page(visit, {
    ...options,
    heading: { lead: w.goesOn, ...options.heading },
    reloadSeconds: isManual ? undefined : 1,
    firstLink: isManual ? undefined : toggle,
    headers: { 'cache-control': 'private, no-store', 'x-robots-tag': 'noindex' },
    body: (
      <>
        <ProgressBar lang={visit.lang} progress={progress} isFollowed={!isManual} />
        <p class="row">
          <a href={pathname + search} data-turbo="false">
            {w.refresh}
          </a>
          <a href={toggle.href} data-turbo="false">
            {toggle.label}
          </a>
        </p>
      </>
    ),
  });
}

/** `progressField`, for a form that is written as markup. */
export function ProgressField(): VNode {
  return <input type="hidden" name="_progress" value={progressField._progress} />;
}
