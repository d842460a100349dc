import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { companyHistory, type HistorySource } from '#register/parts.tsx';
import {
  askedEntries,
  companyPath,
  companyVisit,
  type HistoryEntry,
  withOlderEntries,
} from '#register/public.ts';
import { companyPage } from '../core/frame.component.tsx';
import { companyWords } from '../core/messages.ts';
import { homeWords } from './messages.ts';

const firstEntries = 25;

/** GET /mon-entreprise/historique. `?historique=` says how many entries. */
export function showHistory(sources: readonly HistorySource[]): Screen {
  return async (request) => {
    const visit = await companyVisit(request);
    const w = inLang(homeWords, visit.lang);
    const title = companyWords.history[visit.lang];
    const count = Math.max(askedEntries(visit.url.searchParams.get('historique')), firstEntries);
    const entries = await companyHistory(visit, sources, count + 1);
    const older = companyPath(visit.company, '/historique', { historique: String(withOlderEntries(count)) });
    return companyPage(visit, {
      title,
      body: (
        <section aria-labelledby="company-history">
          <h2 id="company-history">{title}</h2>
          {entries.length === 0 ? (
            <p class="muted">{w.noHistory}</p>
          ) : (
            <ol class="company-rows">
              {entries.slice(0, count).map((entry, rank) => (
                <Entry key={rank} visit={visit} entry={entry} rank={rank} />
              ))}
            </ol>
          )}
          {entries.length > count && (
            <p>
              <a href={`${visit.href(older)}#entree-${count}`}>{w.older}</a>
            </p>
          )}
        </section>
      ),
    });
  };
}

function Entry({ visit, entry, rank }: { visit: Visit; entry: HistoryEntry; rank: number }): VNode {
  const { when, label, title, path, details = [] } = entry;
  const day = typeof when === 'string' ? when : civilDay(when);
  const facts = details.filter(Boolean).join(' · ');
  return (
    <li id={`entree-${rank}`}>
      <div>
        <p class="company-row-details">
          <time datetime={day}>{formatPartialDate(day, visit.lang)}</time> · {label}
        </p>
        {title && (
          <p class="company-row-title">
            {path ? <a href={visit.href(path)}>{title}</a> : <bdi>{title}</bdi>}
          </p>
        )}
        {facts && <p class="company-row-details">{facts}</p>}
      </div>
    </li>
  );
}
