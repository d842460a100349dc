import { inLang } from '#kit/base/i18n.ts';
import { formatBytes, formatNumber } from '#kit/base/numbers.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import { outcomes } from '#register/actors/model/import-plan.rules.ts';
import { importWords } from '#register/actors/sources/messages.ts';
import { earlierImports } from './facts.page.tsx';
import { importsPath } from './layout.page.tsx';
import { type ImportNow, listImports } from './queries.ts';

/** GET /acteurs/imports: the lists that the team brought in, and what an import is where there is none. */
export const showImports: Screen = async (visit) => {
  const w = inLang(importWords, visit.lang);
  const imports = await listImports(visit.ctx.db, visit.viewer.acting?.organisationId ?? '');
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    crumbs: directoryCrumbs(visit.lang),
    actions: [{ path: `${importsPath}/nouveau`, label: w.new, main: true }],
    body: (
      <>
        {imports.length === 0 ? <NoImport visit={visit} /> : <ImportTable visit={visit} imports={imports} />}
        {await earlierImports(visit)}
      </>
    ),
  });
};

function NoImport({ visit }: { visit: Visit }) {
  const w = inLang(importWords, visit.lang);
  return (
    <div class="empty">
      <h2>{w.emptyTitle}</h2>
      <p>{w.emptyWhy}</p>
      <p>{w.emptySteps}</p>
      <ul>
        <li>{w.emptyFile}</li>
        <li>{w.emptySource}</li>
      </ul>
    </div>
  );
}

function ImportTable({ visit, imports }: { visit: Visit; imports: readonly ImportNow[] }) {
  const { lang } = visit;
  const w = inLang(importWords, lang);
  return (
    <DataTable
      id="imports"
      caption={w.caption}
      dense
      rows={imports}
      columns={[
        {
          head: w.colNumber,
          cell: (one) => (
            <a href={visit.href(`${importsPath}/${one.id}${one.judged === null ? '/colonnes' : ''}`)}>
              {w.number(one.number)}
            </a>
          ),
        },
        {
          head: w.colSource,
          cell: (one) => (
            <>
              <bdi>{one.source.title}</bdi>
              <br />
              <small class="muted">
                <bdi>{one.source.publisher}</bdi>
              </small>
            </>
          ),
        },
        {
          head: w.colFile,
          cell: (one) => (
            <>
              <bdi>{one.fileName}</bdi> <small class="muted">{formatBytes(one.fileBytes, lang)}</small>
            </>
          ),
        },
        {
          head: w.colState,
          cell: (one) => {
            const at = one.undoneAt ?? one.appliedAt ?? one.startedAt;
            return (
              <>
                <span class="badge" data-tone={tones[one.state]}>
                  {w[one.state]}
                </span>{' '}
                <small>{w.on(formatDay(at, lang))}</small>
              </>
            );
          },
        },
        {
          head: w.colRows,
          cell: (one) => {
            const rows =
              one.judged === null
                ? null
                : outcomes.reduce((sum, each) => sum + (one.judged?.counts[each] ?? 0), 0);
            return rows === null ? w.notJudged : formatNumber(rows, lang);
          },
        },
      ]}
    />
  );
}

const tones = { draft: 'todo', applied: 'success', undone: undefined, abandoned: undefined } as const;
