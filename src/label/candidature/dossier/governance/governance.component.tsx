import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { type CardRow, CardRows } from '#kit/ui/record/card.tsx';
import { ProgressBar } from '#kit/ui/record/parts-bar.tsx';
import { callWords } from '../../../call/calls/messages.ts';
import { measureSaid, needSaid } from '../../../call/calls/terms.component.tsx';
import { Cited } from '../../../core/citation.component.tsx';
import { activeValue, measureKeys, measures, type RuleAnswer } from '../../../model/call-content.rules.ts';
import { colleges, type GovernanceContent, holders } from '../../../model/governance.rules.ts';
import { rulesSummary, VerdictBadge } from './label-request.component.tsx';
import { governanceWords } from './messages.ts';

type GovernanceAnswersProps = { readonly visit: Visit; readonly answers: readonly RuleAnswer[] };

/** Rule by rule: the answer, what was declared, what is needed and its source. A list and not a table: it is read on a phone. */
export function GovernanceAnswers({ visit, answers }: GovernanceAnswersProps) {
  return (
    <section aria-labelledby="answers">
      <h2 id="answers">{rulesSummary(answers, visit.lang)}</h2>
      <ul class="stack">
        {answers.map((answer) => (
          <Answer key={answer.rule.key} visit={visit} answer={answer} />
        ))}
      </ul>
    </section>
  );
}

function Answer({ visit, answer }: { readonly visit: Visit; readonly answer: RuleAnswer }) {
  const { lang } = visit;
  const w = inLang(callWords, lang);
  const { rule, declared, verdict, otherwise } = answer;
  const colon = lang === 'fr' ? '\u00a0: ' : ': ';
  return (
    <li>
      <p>
        <VerdictBadge lang={lang} verdict={verdict} /> <strong>{rule.says[lang]}</strong>
      </p>
      <p>
        {w.declared}
        {colon}
        {declared === null ? (
          <span class="unknown">{w.unknown}</span>
        ) : (
          measureSaid(rule.measure, declared, lang)
        )}
        {lang === 'fr' ? '\u00a0; ' : '; '}
        {w.needed}
        {colon}
        {needSaid(rule, activeValue(rule), lang)}.
      </p>
      <Cited visit={visit} sources={rule.values.flatMap((one) => (one.active ? one.sources : []))} />
      {otherwise.map((one) => (
        <div key={String(one.value)}>
          <p>{w.otherwise(needSaid(rule, one.value, lang))}</p>
          <Cited visit={visit} sources={one.sources} />
        </div>
      ))}
    </li>
  );
}

type GovernanceSeatsProps = { readonly visit: Visit; readonly content: GovernanceContent };

/** A steering body: each college's share of the seats as a bar, with its groups of seats. */
export function GovernanceSeats({ visit: { lang }, content }: GovernanceSeatsProps): VNode {
  const w = inLang(governanceWords, lang);
  const all = content.seats.reduce((sum, one) => sum + one.seats, 0);
  if (all === 0) return <p>{w.noSeat}</p>;
  const rows = colleges(content.seats).map(({ college, seats }): CardRow => {
    const groups = content.seats.filter((one) => one.college === college);
    const said = groups.map((one) => [
      groups.length > 1 && w.seatsOf(one.seats),
      one.name,
      one.capacity,
      holders[one.holder][lang].toLowerCase(),
      one.presides && w.presides.toLowerCase(),
      one.byRight && w.byRight.toLowerCase(),
    ]);
    return {
      text: college,
      detail: said.map((words) => words.filter(Boolean).join(', ')).join(' · '),
      end: (
        <>
          <b>{w.seatsOf(seats)}</b>
          <ProgressBar done={seats} total={all} text={null} />
        </>
      ),
    };
  });
  return (
    <>
      <p>
        <strong>{w.seatsOf(all)}</strong>
      </p>
      <CardRows rows={rows} />
    </>
  );
}

/** The seats, then the figures that were declared beside them. */
export function DeclaredGovernance({ visit, content }: GovernanceSeatsProps): VNode {
  const { lang } = visit;
  const figures = measureKeys.flatMap((key) => {
    const value = content.means[key];
    if (value === undefined) return [];
    return (
      <Fact key={key} term={measures[key].name[lang]}>
        {measureSaid(key, value, lang)}
      </Fact>
    );
  });
  return (
    <>
      <GovernanceSeats visit={visit} content={content} />
      {figures.length > 0 && <dl class="facts">{figures}</dl>}
    </>
  );
}

/** The steering body that a deposit froze; nothing where it holds none. */
export function FrozenGovernance({
  visit,
  content,
}: {
  readonly visit: Visit;
  readonly content?: GovernanceContent | undefined;
}) {
  if (content === undefined) return null;
  return (
    <section aria-labelledby="frozen-governance">
      <h2 id="frozen-governance">{governanceWords.frozen[visit.lang]}</h2>
      <DeclaredGovernance visit={visit} content={content} />
    </section>
  );
}
