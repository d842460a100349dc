import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { factText } from '../metrics/messages.ts';
import { criterionText } from '../rule-sets/messages.ts';
import {
  distanceText,
  measureText,
  outcomeNames,
  reasonText,
  selectionWords,
  verdictNames,
} from './messages.ts';
import type { Check, Trace, TrackTrace } from './trace.rules.ts';

const noticeKinds = { in: 'success', undecided: 'warning', out: 'info' } as const;

/** A company's whole evaluation, the same for the team and for the company. */
export function TraceView({ trace, lang }: { trace: Trace; lang: Lang }): VNode {
  const w = inLang(selectionWords, lang);
  return (
    <>
      <Notice kind={noticeKinds[trace.verdict]}>
        <p>
          <strong>{verdictNames[trace.verdict][lang]}.</strong> {reasonText(trace, lang)}
        </p>
      </Notice>
      {trace.eligibility.length > 0 && (
        <section>
          <h2>{w.eligibility}</h2>
          <Checks caption={w.eligibility} checks={trace.eligibility} lang={lang} />
        </section>
      )}
      {trace.tracks.map((one, index) => (
        <TrackView
          key={one.track.id}
          trace={one}
          title={`${w.track} ${index + 1}${w.colon}${one.track.title[lang]}`}
          lang={lang}
        />
      ))}
    </>
  );
}

function TrackView({ trace, title, lang }: { trace: TrackTrace; title: string; lang: Lang }): VNode {
  const w = inLang(selectionWords, lang);
  const { track, outcome, checks, rankedBy, rank, distance } = trace;
  const places = track.ranking?.places ?? null;
  return (
    <section>
      <h2>{title}</h2>
      <dl class="facts">
        <Fact term={w.result}>{outcomeNames[outcome][lang]}</Fact>
        {rankedBy && <Fact term={factText(rankedBy.fact, lang)}>{measureText(rankedBy, lang)}</Fact>}
        {rankedBy && <Fact term={w.places}>{places === null ? w.unknown : formatNumber(places, lang)}</Fact>}
        {rank !== null && <Fact term={w.rank}>{formatNumber(rank, lang)}</Fact>}
        {rankedBy && distance && distance !== '0' && (
          <Fact term={w.toLastPlace}>{distanceText(rankedBy.fact, distance, lang)}</Fact>
        )}
      </dl>
      {trace.isRankSecret && <p class="muted">{w.secretRank}</p>}
      <Checks caption={title} checks={checks} lang={lang} />
    </section>
  );
}

function Checks({ caption, checks, lang }: { caption: string; checks: readonly Check[]; lang: Lang }): VNode {
  const w = inLang(selectionWords, lang);
  return (
    <DataTable
      caption={caption}
      hideCaption
      rows={checks}
      columns={[
        { head: w.condition, cell: (one) => criterionText(one.criterion, lang) },
        checks.some((one) => one.criterion.alternative) && {
          head: w.alternative,
          cell: (one) => one.criterion.alternative ?? w.always,
        },
        { head: w.value, cell: (one) => measureText(one, lang) },
        { head: w.result, cell: ({ result }) => (result === null ? w.open : result ? w.met : w.unmet) },
        { head: w.distance, cell: (one) => distanceText(one.fact, one.distance, lang) ?? '—' },
        { head: w.source, cell: (one) => one.measure.sources?.join(', ') ?? '—' },
      ]}
    />
  );
}
