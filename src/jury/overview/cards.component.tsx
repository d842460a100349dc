import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatDecimal } from '#kit/base/numbers.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Card, CardColumns, type CardRow, CardRows } from '#kit/ui/record/card.tsx';
import { ProgressBar } from '#kit/ui/record/parts-bar.tsx';
import { rankingWords } from '../ranking/messages.ts';
import { scoreText } from '../ranking/reviews.component.tsx';
import { roundWords } from './messages.ts';
import { ScoreRange } from './range.component.tsx';
import { awaitedReviewers, type JuryOverview } from './rules.ts';

const shownRows = 7;

interface Props {
  readonly visit: Visit;
  readonly jury: JuryOverview;
  /** Under the reviewers: the forms that remind them. */
  readonly children?: ComponentChildren;
}

/** Who still owes reviews, beside the scores. */
export function JuryCards(props: Props): VNode {
  return (
    <CardColumns>
      <Reviewers {...props} />
      <Scores {...props} />
    </CardColumns>
  );
}

function Reviewers({ visit, jury, children }: Props): VNode {
  const { lang } = visit;
  const w = inLang(roundWords, lang);
  const outOf = rankingWords.outOf[lang];
  const awaited = awaitedReviewers(jury);
  const isLate = jury.dueOn !== null && jury.dueOn < civilDay(visit.ctx.now());
  const sum = (key: 'given' | 'assigned'): number => jury.reviewers.reduce((all, one) => all + one[key], 0);
  const rows = awaited.slice(0, shownRows).map(
    ({ name, given, assigned }): CardRow => ({
      text: name,
      end: (
        <>
          {isLate && (
            <span class="badge" data-tone="warning">
              {w.lateBadge}
            </span>
          )}{' '}
          <ProgressBar done={given} total={assigned} text={outOf(given, assigned)} />
        </>
      ),
    }),
  );
  const who = w[jury.people](awaited.length);
  const due = awaited.length > 0 && jury.dueOn && w.dueOn(formatPartialDate(jury.dueOn, lang));
  const note = [jury.title, due].filter(Boolean).join(' · ');
  return (
    <Card
      title={awaited.length === 0 ? w.nobodyAwaited : w[isLate ? 'late' : 'waitingFor'](who)}
      link={{ href: visit.href(jury.reviewersPath), label: w.follow }}
    >
      {note && <p class="muted">{note}</p>}
      {sum('assigned') > 0 && (
        <ProgressBar
          done={sum('given')}
          total={sum('assigned')}
          text={w.given(outOf(sum('given'), sum('assigned')))}
        />
      )}
      <CardRows rows={rows} />
      {awaited.length > rows.length && <p class="muted">{w.others(awaited.length - rows.length)}</p>}
      {children}
    </Card>
  );
}

function Scores({ visit, jury: { applications, scale, rankingPath } }: Props): VNode {
  const { lang } = visit;
  const w = inLang(roundWords, lang);
  const range = (low: number, high: number): string => w.range(scoreText(low, lang), scoreText(high, lang));
  const scored = applications
    .flatMap((one) => (one.mean === null ? [] : [{ ...one, mean: one.mean }]))
    .sort((a, b) => (a.rank ?? 0) - (b.rank ?? 0));
  const rows = scored.slice(0, shownRows).map(({ rank, title, path, group, mean, ...one }): CardRow => {
    const points = [one.lowest ?? mean, mean, one.highest ?? mean] as const;
    const partial = one.given < one.assigned && w.given(rankingWords.outOf[lang](one.given, one.assigned));
    return {
      picture: <span class="muted">{rank} </span>,
      text: title,
      href: visit.href(path),
      detail: [group, partial].filter(Boolean).join(' · '),
      end: (
        <>
          <b>{formatDecimal(mean.toFixed(2), lang)}</b>{' '}
          <ScoreRange label={range(points[0], points[2])} scale={scale} points={points} width={160} />
        </>
      ),
    };
  });
  const rest = scored.slice(shownRows).map((one) => one.mean);
  if (rest.length > 0)
    rows.push({ text: w.others(rest.length), end: range(Math.min(...rest), Math.max(...rest)) });
  const unscored = applications.length - scored.length;
  return (
    <Card
      title={w.scores(scoreText(scale.max, lang))}
      link={scored.length > 0 && { href: visit.href(rankingPath), label: w.toRanking }}
    >
      <CardRows rows={rows} />
      <p class="muted">
        {scored.length === 0 ? (
          w.noScore
        ) : (
          <small>{`${unscored > 0 ? w.unscored(unscored) : ''} ${w.legend}`}</small>
        )}
      </p>
    </Card>
  );
}
