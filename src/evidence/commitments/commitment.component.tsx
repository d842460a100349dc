import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import type { CardRow } from '#kit/ui/record/card.tsx';
import { type Commitment, pledgedAmount, type Wording } from '../core/commitment.rules.ts';
import { evidenceWords } from '../core/messages.ts';
import { targetText } from '../core/target.rules.ts';
import { Mark, SourceLine } from '../sources/citation.component.tsx';
import { ReportedFact } from './reports.component.tsx';

interface Props {
  readonly visit: Pick<Visit, 'lang' | 'href'>;
  readonly commitment: Commitment;
  /** Level of the heading in its page; 3 by default. */
  readonly level?: 2 | 3 | 4;
  /** False where the title must not lead to the public page. A draft's commitment has no such page: it never links. */
  readonly linked?: boolean;
  /** Another heading than the wording, on a page that bears the wording already. */
  readonly heading?: string;
  /** Replaces the badge, for a caller that follows the commitment and knows more of where it stands. */
  readonly badge?: VNode;
  /** Folds its dates and source. An unknown amount stays in view. */
  readonly brief?: boolean;
  /** Shown at the end of the card. */
  readonly children?: ComponentChildren;
}

/** One commitment: what was said, by whom, for how much (unknown is said), for when, and where it stands. */
export function CommitmentCard({
  visit,
  commitment,
  level = 3,
  linked = true,
  heading,
  badge,
  brief = false,
  children,
}: Props) {
  const Heading = `h${level}` as const;
  return (
    <article
      class="commitment"
      data-kind={brief ? 'brief' : undefined}
      data-state={commitment.now.state === 'fulfilled' ? 'kept' : 'pledged'}
    >
      <div class="commitment-head">
        <Heading>{heading ?? <Title visit={visit} commitment={commitment} linked={linked} />}</Heading>
        {badge ?? <StateBadge visit={visit} commitment={commitment} />}
      </div>
      {(!brief || !isGoal(commitment)) && <Amount visit={visit} commitment={commitment} brief={brief} />}
      {commitment.target && <p>{targetText(commitment.target, visit.lang)}</p>}
      {brief ? (
        <Brief visit={visit} commitment={commitment} />
      ) : (
        <Facts visit={visit} commitment={commitment} />
      )}
      {children}
    </article>
  );
}

function StateBadge({ visit, commitment }: Props): VNode {
  const isKept = commitment.now.state === 'fulfilled';
  return (
    <span class="badge" data-tone={isKept ? 'success' : 'info'}>
      {evidenceWords[isKept ? 'fulfilled' : 'pledged'][visit.lang]}
    </span>
  );
}

/** A published commitment as a line of a card. What happened since is on its own page. */
export function commitmentRow(
  visit: Props['visit'],
  commitment: Commitment,
  warning: string | null,
): CardRow {
  const { lang } = visit;
  const { owner, target, kind, amountReason, source, due, dueWords } = commitment;
  const dueText = dueWords?.[lang] ?? (due && formatPartialDate(due, lang));
  const cents = pledgedAmount(commitment);
  const amount = cents === null ? evidenceWords.unknownAmount[lang] : formatAmount(cents, lang);
  const details = [
    owner,
    !isGoal(commitment) && amount,
    kind === 'in_kind' && evidenceWords.in_kind[lang],
    target && targetText(target, lang),
    dueText && evidenceWords.dueBy[lang](dueText),
  ];
  return {
    text: <Worded wording={commitment.wording} lang={lang} />,
    href: visit.href(`/engagements/${commitment.id}`),
    detail: (
      <>
        {details.filter(Boolean).join(' · ')} {warning && <strong>{warning}</strong>}
        {(source || amountReason) && <br />}
        {cents === null && amountReason && <em>{amountReason[lang]}. </em>}
        {source && <SourceLine visit={visit} source={source} />}
      </>
    ),
    end: <StateBadge visit={visit} commitment={commitment} />,
  };
}

function isGoal({ kind }: Commitment): boolean {
  return kind === 'result' || kind === 'trajectory';
}

/** Money and premises come before goals. */
export function meansFirst(a: Commitment, b: Commitment): number {
  return Number(isGoal(a)) - Number(isGoal(b));
}

function Brief({ visit, commitment }: Props): VNode {
  const { owner, amountReason } = commitment;
  return (
    <>
      <p class="card-meta">{owner}</p>
      <details class="figure-proof">
        <summary>{evidenceWords.datesAndSource[visit.lang]}</summary>
        {pledgedAmount(commitment) === null && amountReason && (
          <p class="unknown-reason">{amountReason[visit.lang]}</p>
        )}
        <Facts visit={visit} commitment={commitment} />
      </details>
    </>
  );
}

function Facts({ visit, commitment }: Props): VNode {
  const w = inLang(evidenceWords, visit.lang);
  return (
    <dl class="facts">
      <Fact term={w.by}>{commitment.owner}</Fact>
      <Fact term={w.kind}>{w[commitment.kind]}</Fact>
      <Due visit={visit} commitment={commitment} />
      {commitment.now.fulfilledAt && (
        <>
          <Fact term={w.fulfilledAt}>
            <time datetime={commitment.now.fulfilledAt}>
              {formatPartialDate(commitment.now.fulfilledAt, visit.lang)}
            </time>
          </Fact>
          <Fact term={w.slippage}>
            {commitment.now.slippageMonths === null ? (
              <span class="unknown">{w.unknownSlippage}</span>
            ) : (
              w.months(commitment.now.slippageMonths)
            )}
          </Fact>
        </>
      )}
      <ReportedFact
        lang={visit.lang}
        reported={commitment.reported}
        recordedCents={commitment.now.amountCents}
      />
      {commitment.source && (
        <Fact term={w.saidIn}>
          <SourceLine visit={visit} source={commitment.source} />{' '}
          <Mark visit={visit} mark={commitment.mark} />
        </Fact>
      )}
    </dl>
  );
}

function Title({ visit, commitment, linked }: Props) {
  const words = <Worded wording={commitment.wording} lang={visit.lang} />;
  return linked && commitment.publishedAt ? (
    <a href={visit.href(`/engagements/${commitment.id}`)}>{words}</a>
  ) : (
    words
  );
}

function Amount({ visit, commitment, brief }: Props) {
  const w = inLang(evidenceWords, visit.lang);
  const { amountReason } = commitment;
  const cents = pledgedAmount(commitment);
  if (isGoal(commitment)) {
    return <p class="muted">{amountReason ? amountReason[visit.lang] : w.noAmount}</p>;
  }
  if (cents !== null) {
    return (
      <p class="commitment-amount">
        {formatAmount(cents, visit.lang)}
        {brief && commitment.kind === 'in_kind' && <small> {w.in_kind}</small>}
      </p>
    );
  }
  return (
    <>
      <p class="commitment-amount">
        <span class="unknown">{w.unknownAmount}</span>
      </p>
      {!brief && amountReason && <p class="unknown-reason">{amountReason[visit.lang]}</p>}
    </>
  );
}

function Due({ visit, commitment }: Props) {
  const w = inLang(evidenceWords, visit.lang);
  const { due, dueWords, dueMark, now } = commitment;
  const words = dueWords?.[visit.lang] ?? (due === null ? null : formatPartialDate(due, visit.lang));
  return (
    <>
      <Fact term={w.due}>
        {words ?? <span class="unknown">{w.unknownDue}</span>}
        {words !== null && dueMark && (
          <>
            {' '}
            <Mark visit={visit} mark={dueMark} />
          </>
        )}
      </Fact>
      {now.due !== due && <Fact term={w.dueNow}>{formatPartialDate(now.due, visit.lang)}</Fact>}
    </>
  );
}

/** Words in the reader's language, or in French and marked as such when nobody translated them. */
export function Worded({ wording, lang }: { wording: Wording; lang: Visit['lang'] }) {
  if (lang === 'fr') return wording.fr;
  return wording.en === null ? <span lang="fr">{wording.fr}</span> : wording.en;
}
