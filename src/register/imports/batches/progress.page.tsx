import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import type { ImportProgress } from '../../core/progress.actions.ts';
import { importWords } from '../../sources/messages.ts';
import { importCrumbs, importsPath } from '../layout.page.tsx';
import type { ImportNow } from '../queries.ts';
import { importStepsWords } from '../steps.messages.ts';

/** An import that is being previewed or saved. The page loads itself again, without scripts too, unless its reader stops that. */
export function progressPage(visit: Visit, one: ImportNow, { phase, done, total }: ImportProgress): Response {
  const w = inLang(importStepsWords, visit.lang);
  const path = visit.href(`${importsPath}/${one.id}`);
  const manualPath = `${path}?manuel=1`;
  const isManual = visit.url.searchParams.has('manuel');
  const percent = total ? Math.floor((100 * done) / total) : undefined;
  const step = phase === 'writing' ? w.writing(percent ?? 0) : w.judging;
  return page(visit, {
    title: importWords.number[visit.lang](one.number),
    heading: { kicker: one.source.title, lead: w.goesOn },
    crumbs: importCrumbs(visit),
    reloadSeconds: isManual ? undefined : 1,
    body: (
      <>
        <div class="progress">
          <p id="progress" class="progress-text" role="status">
            {`${w.working} ${step}`}
          </p>
          <progress max={100} value={percent} aria-labelledby="progress" />
        </div>
        <p class="row">
          <a href={isManual ? manualPath : path} data-turbo="false">
            {w.refresh}
          </a>
          {!isManual && (
            <a href={manualPath} data-turbo="false">
              {w.stopRefreshing}
            </a>
          )}
        </p>
      </>
    ),
  });
}
