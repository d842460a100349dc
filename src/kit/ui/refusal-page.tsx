import { inLang, type Said } from '../base/i18n.ts';
import { frameWords, stopTitles } from '../http/messages.ts';
import { type StopPage, type StopReason, statusOf } from '../http/stop.ts';
import type { Visit } from '../http/visit.ts';
import { page } from './page.tsx';

/** The plain page of a refusal: what happened, what was not lost, where to go. `reference` finds the log line of a failure. */
export function refusalPage(
  visit: Visit,
  reason: StopReason,
  reference?: string,
  explanation?: Said,
  own?: StopPage,
): Response {
  const w = inLang(frameWords, visit.lang);
  const title = (own?.title ?? stopTitles[reason])[visit.lang];
  return page(visit, {
    title,
    status: statusOf[reason],
    body: (
      <div class="notice" data-kind="error" role="alert">
        <h1>{title}</h1>
        <p>{explanation?.[visit.lang] ?? w[reason]}</p>
        {reference && (
          <p>
            {w.reference} <code>{reference}</code>
          </p>
        )}
        <p>
          <a href={visit.href(own?.back.path ?? '/')}>{own?.back.label[visit.lang] ?? w.backHome}</a>
        </p>
      </div>
    ),
  });
}
