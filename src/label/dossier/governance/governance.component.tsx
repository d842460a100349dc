import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { callWords } from '../../calls/messages.ts';
import { measureSaid, needSaid } from '../../calls/terms.component.tsx';
import { Cited } from '../../core/citation.component.tsx';
import { activeValue, measureKeys, measures, type RuleAnswer } from '../../model/call-content.rules.ts';
import { colleges, type GovernanceContent, holders } from '../../model/governance.rules.ts';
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

/** A steering body in words: the sum by college, then each group of seats. */
export function GovernanceSeats({ visit, content }: GovernanceSeatsProps) {
  const { lang } = visit;
  const w = inLang(governanceWords, lang);
  const sums = colleges(content.seats).map((one) => one.seats);
  if (sums.length === 0) return <p>{w.noSeat}</p>;
  const all = sums.reduce((sum, one) => sum + one, 0);
  return (
    <>
      <p>
        <strong>{w.seatsOf(sums.length > 1 ? sums.join(' + ') : '', all)}</strong>
      </p>
      <ul>
        {content.seats.map((one) => (
          <li key={`${one.college} ${one.capacity} ${one.name}`}>
            {one.college}
            {lang === 'fr' ? '\u00a0: ' : ': '}
            {[
              String(one.seats),
              one.name,
              one.capacity,
              holders[one.holder][lang].toLowerCase(),
              one.presides ? w.presides.toLowerCase() : null,
              one.byRight ? w.byRight.toLowerCase() : null,
            ]
              .filter((said) => said !== null && said !== '')
              .join(', ')}
          </li>
        ))}
      </ul>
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
