import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { json } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { withholdsAuthor } from './chain.rules.ts';
import { ProofLimits } from './checkpoints/limits.component.tsx';
import { checkpointWords } from './checkpoints/messages.ts';
import { type JournalRow, listEntries } from './entries.queries.ts';
import { journalWords } from './messages.ts';
import { VerificationResult, verificationFor } from './verification.component.tsx';
import { fullVerification, isIntact, verdictAsData } from './verification.queries.ts';

/** Rows of the journal as a table: rank, moment, author, mandate, act, subject, fingerprint. */
export function EntryTable({ visit, rows }: { visit: Visit; rows: readonly JournalRow[] }) {
  const w = inLang(journalWords, visit.lang);
  const authors = { system: w.system, link: w.link, person: w.person };
  return (
    <section class="table-scroll" tabindex={0} aria-label={w.title}>
      <table class="table journal" data-density="dense">
        <caption class="visually-hidden">{w.title}</caption>
        <thead>
          <tr>
            {[w.rank, w.when, w.author, w.mandate, w.act, w.subject, w.hash].map((label) => (
              <th key={label} scope="col">
                {label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.hash}>
              <th scope="row">{String(row.seq)}</th>
              <td>
                <time datetime={row.at.toISOString()}>{formatInstant(row.at, visit.lang)}</time>
              </td>
              {row.isPrivate || row.veiled || row.closedDebate || withholdsAuthor(row.subject) ? (
                <td colspan={2}>{w.withheld}</td>
              ) : (
                <>
                  <td>
                    {authors[row.authorKind]} <code>{row.authorId.slice(0, 8)}</code>
                  </td>
                  <td>{row.mandateId ? <code>{row.mandateId.slice(0, 8)}</code> : w.noMandate}</td>
                </>
              )}
              {row.isPrivate ? (
                <td colspan={2}>{w.privateAction}</td>
              ) : (
                <>
                  <td>{row.closedDebate ? w.closedDebate : <code>{row.event}</code>}</td>
                  <td>
                    <a href={visit.href(`/journal?sujet=${encodeURIComponent(row.subject)}`)}>
                      <code>{row.subject}</code>
                    </a>
                  </td>
                </>
              )}
              <td>
                <code class="hash" title={row.hash}>
                  {row.hash.slice(0, 12)}
                </code>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

const pageSize = 50;

/** GET /journal?sujet=…&avant=…: who did what, newest first. Public: it names people by id only. */
export const showJournal: Screen = async (visit) => {
  const w = inLang(journalWords, visit.lang);
  const subject = visit.url.searchParams.get('sujet') ?? undefined;
  const beforeText = visit.url.searchParams.get('avant') ?? '';
  const before = /^\d{1,18}$/.test(beforeText) ? BigInt(beforeText) : undefined;
  const rows = await listEntries(visit.ctx, {
    limit: pageSize,
    ...(subject ? { subject, withoutPrivate: true } : {}),
    ...(before !== undefined ? { before } : {}),
  });
  const last = rows.at(-1);
  const older = last && rows.length === pageSize ? last.seq : null;
  const query = subject ? `sujet=${encodeURIComponent(subject)}&` : '';
  return page(visit, {
    title: w.title,
    description: w.lead,
    heading: { text: subject ? w.only(subject) : w.title, lead: w.lead },
    actions: [
      { path: '/journal/verification', label: w.verify },
      { path: '/journal/point-de-controle', label: checkpointWords.title[visit.lang] },
    ],
    body: (
      <>
        {rows.length === 0 ? (
          <div class="empty">
            <h2>{w.none}</h2>
            <p>{w.noneHint}</p>
          </div>
        ) : (
          <EntryTable visit={visit} rows={rows} />
        )}
        <nav class="pagination" aria-label={w.older}>
          {before !== undefined && <a href={visit.href(`/journal?${query}`)}>{w.newest}</a>}
          {older !== null && (
            <a rel="next" href={visit.href(`/journal?${query}avant=${older}`)}>
              {w.older}
            </a>
          )}
        </nav>
      </>
    ),
  });
};

/** GET /journal/verification: the last full verification. `?format=json` runs one and answers its verdict as data. */
export const showVerification: Screen = async (visit) => {
  const verification = await verificationFor(visit, fullVerification);
  const { verdict } = verification;
  if (visit.url.searchParams.get('format') === 'json')
    return json(verdictAsData(verdict), isIntact(verdict) ? 200 : 409);
  const w = inLang(journalWords, visit.lang);
  return page(visit, {
    title: w.verify,
    crumbs: [{ path: '/journal', label: w.title }],
    heading: {},
    body: (
      <>
        <VerificationResult visit={visit} verification={verification} />
        <ProofLimits lang={visit.lang} />
      </>
    ),
  });
};
