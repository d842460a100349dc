import { inLang } from '#kit/base/i18n.ts';
import { json } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { ProofLimits } from './checkpoints/limits.component.tsx';
import { checkpointWords } from './checkpoints/messages.ts';
import { EntryTable, idsToName, type NamedRecord, type Names, recordIdOf } from './entries.component.tsx';
import { listEntries } from './entries.queries.ts';
import { journalWords } from './messages.ts';
import { VerificationResult, verificationFor } from './verification.component.tsx';
import { fullVerification, isIntact, verdictAsData } from './verification.queries.ts';

const pageSize = 50;

/** GET /journal?sujet=…&avant=…: who did what, newest first. It is public, so `namesFor` and `recordsFor` say what this reader may see named. */
export async function showJournal(
  visit: Visit,
  namesFor: (visit: Visit, ids: readonly string[]) => Promise<Names>,
  recordsFor: (visit: Visit, ids: readonly string[]) => Promise<NamedRecord[]>,
): Promise<Response> {
  const w = inLang(journalWords, visit.lang);
  const subject = visit.url.searchParams.get('sujet') ?? undefined;
  const beforeText = visit.url.searchParams.get('avant') ?? '';
  const before = /^\d{1,18}$/.test(beforeText) ? BigInt(beforeText) : undefined;
  const rows = await listEntries(visit.ctx, {
    limit: pageSize,
    ...(subject ? { subject, withoutPrivate: true } : {}),
    ...(before !== undefined ? { before } : {}),
  });
  const names = await namesFor(
    visit,
    rows.flatMap((row) => Object.values(idsToName(row))),
  );
  const records = await recordsFor(
    visit,
    rows.flatMap((row) => recordIdOf(row) ?? []),
  );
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
          <EntryTable visit={visit} rows={rows} names={names} records={records} />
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
}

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
