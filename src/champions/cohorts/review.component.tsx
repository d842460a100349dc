import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { companiesPath, handDecisionPath, ruleSetPath } from '../core/paths.rules.ts';
import type { RuleSet } from '../rule-sets/rule-set.rules.ts';
import { SameSirenNotice } from '../selection/decisions.component.tsx';
import { reasonText } from '../selection/messages.ts';
import type { CurrentRun } from '../selection/queries.ts';
import { withVerdict } from '../selection/run.rules.ts';
import { SharedSirenNotice } from '../selection/shared-sirens.component.tsx';
import { traceOf } from '../selection/trace.rules.ts';
import { type CheckedCompany, checkTable } from './checks.component.tsx';
import { cohortWords } from './messages.ts';

const tiedShown = 30;

/** What the owner reads before publishing: who is selected, what to check on each, and who is left undecided. */
export async function publicationReview(visit: Visit, ruleSet: RuleSet, run: CurrentRun): Promise<VNode> {
  const { lang } = visit;
  const w = inLang(cohortWords, lang);
  const selected = withVerdict(run, 'in').map((decision): CheckedCompany => {
    const { id } = decision.company;
    const { slug = '', name = '' } = run.actors.get(id) ?? {};
    return { id, slug, name, reason: () => reasonText(traceOf(run, decision), lang) };
  });
  const undecided = withVerdict(run, 'undecided');
  const tied = undecided
    .filter(({ standings }) => standings.some((one) => one.outcome === 'tied'))
    .flatMap(({ company }) => run.actors.get(company.id) ?? []);
  return (
    <>
      <SharedSirenNotice visit={visit} shared={run.sharedSirens} path={ruleSetPath(ruleSet)} />
      <SameSirenNotice run={run} lang={lang} />
      {tied.length > 0 && (
        <Notice kind="warning" text={w.tiedLeftOut(tied.length)}>
          <p class="row">
            {tied.slice(0, tiedShown).map(({ slug, name }) => (
              <a key={slug} href={visit.href(`${handDecisionPath(ruleSet)}?selection=lignes&ligne=${slug}`)}>
                {name}
              </a>
            ))}
          </p>
        </Notice>
      )}
      {
        await checkTable(
          visit,
          ruleSet.owner,
          selected,
          w.members + w.colon + formatNumber(selected.length, lang),
        )
      }
      <p>
        {undecided.length > 0 && `${w.undecidedLeftOut}${formatNumber(undecided.length, lang)}. `}
        <a href={visit.href(companiesPath(ruleSet))}>{w.editList}</a>
      </p>
    </>
  );
}
