import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount, sumCents } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Column } from '#kit/ui/data-table.tsx';
import { Fold } from '#kit/ui/fold.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { noted } from '../core/display.component.tsx';
import { words } from '../core/messages.ts';
import { acceleratorWords } from './messages.ts';
import type { NetworkListing, ReportedStartups } from './rules.ts';
import { outcomeWords } from './startups.messages.ts';

export function jobsText(jobs: NetworkListing['jobs'], lang: Lang): string {
  if (!jobs) return words.unknown[lang];
  const count = formatNumber(jobs.value, lang);
  return `${jobs.isLowerBound ? acceleratorWords.atLeast[lang](count) : count} (${jobs.year})`;
}

export function listingColumns(visit: Visit): Column<NetworkListing>[] {
  const w = inLang(acceleratorWords, visit.lang);
  return [
    {
      head: w.company,
      cell: ({ name, url, since }) =>
        noted(
          url ? <a href={visit.href(url)}>{name}</a> : name,
          since && w.since(formatPartialDate(since, visit.lang)),
        ),
    },
    {
      head: w.listedBy,
      text: true,
      cell: (one) => noted(one.territory, one.closedIn === null ? null : `${w.ended} (${one.closedIn})`),
    },
  ];
}

interface Tile {
  readonly key: 'named' | 'grown' | 'funded' | 'champions';
  readonly value: number;
  readonly coverage: string;
}

/** What no public figure tells has no tile. */
function tilesOf({ count, found }: ReportedStartups, lang: Lang): Tile[] {
  const w = inLang(outcomeWords, lang);
  const compared = found.flatMap((one) => one.outcome.hasGrown ?? []);
  const raised = found.flatMap((one) => one.outcome.raisedCents || []).map(BigInt);
  const coverage = w.ofListed(found.length);
  const tiles: Tile[] = [{ key: 'named', value: count, coverage: w.listed(found.length) }];
  if (compared.length > 0)
    tiles.push({
      key: 'grown',
      value: compared.filter(Boolean).length,
      coverage: w.ofCompared(compared.length),
    });
  if (raised.length > 0)
    tiles.push({
      key: 'funded',
      value: raised.length,
      coverage: `${coverage} · ${formatAmount(sumCents(raised), lang)}`,
    });
  if (found.length > 0)
    tiles.push({ key: 'champions', value: found.filter((one) => one.outcome.isChampion).length, coverage });
  return tiles;
}

export function StartupOutcomes({ visit, reported }: { visit: Visit; reported: ReportedStartups }): VNode {
  const { lang } = visit;
  const w = inLang(outcomeWords, lang);
  return (
    <>
      <h3>{w.title}</h3>
      {reported.isRehearsal && <p class="muted">{w.rehearsal}</p>}
      <ul class="figures" data-kind="amounts">
        {tilesOf(reported, lang).map(({ key, value, coverage }) => (
          <li key={key} class="figure" data-outcome={key}>
            <p class="figure-label">{w[key]}</p>
            <p class="figure-value">
              <span class="figure-number">{formatNumber(value, lang)}</span>
            </p>
            <p class="figure-perimeter">{coverage}</p>
          </li>
        ))}
      </ul>
      <Fold compact title={w.sourcesTitle}>
        <p>{worded(outcomeWords.sources, { day: civilDay(visit.ctx.now()) }, lang)}</p>
      </Fold>
      <PagedTable<ReportedStartups['found'][number]>
        visit={visit}
        id="start-up"
        caption={w.table}
        rows={reported.found}
        columns={[
          ...listingColumns(visit),
          { head: w.jobsBefore, num: true, cell: (one) => jobsText(one.outcome.jobsBefore, lang) },
          {
            head: acceleratorWords.headcount[lang],
            num: true,
            cell: ({ jobs, outcome }) =>
              jobs && jobs.year === outcome.jobsBefore?.year ? w.notMeasuredAgain : jobsText(jobs, lang),
          },
          {
            head: w.raisedSince,
            num: true,
            cell: ({ outcome: { raisedCents } }) =>
              formatAmount(raisedCents === null ? null : BigInt(raisedCents), lang),
          },
          { head: w.champion, cell: (one) => (one.outcome.isChampion ? w.champion : '–') },
        ]}
      />
    </>
  );
}
