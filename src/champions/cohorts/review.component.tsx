import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { companiesPath, handDecisionPath, ruleSetPath } from '../core/paths.rules.ts';
import { factText, knownText } from '../metrics/messages.ts';
import type { RuleSet } from '../rule-sets/rule-set.rules.ts';
import { SameSirenNotice } from '../selection/decisions.component.tsx';
import { reasonText, selectionWords } from '../selection/messages.ts';
import type { CurrentRun } from '../selection/queries.ts';
import { measureFor, trackResults } from '../selection/result.rules.ts';
import { withVerdict } from '../selection/run.rules.ts';
import { SharedSirenNotice } from '../selection/shared-sirens.component.tsx';
import { traceOf } from '../selection/trace.rules.ts';
import { type CheckedCompany, checkTable } from './checks.component.tsx';
import { checkWords } from './checks.messages.ts';
import { confidentialPlaces, type UsedFact } from './confidential-places.rules.ts';
import { cohortWords } from './messages.ts';

const namesShown = 30;

/** By company, in the order of the rankings: its rank and its figure. */
function rankTexts(run: CurrentRun, lang: Lang): Map<string, string> {
  const w = inLang(selectionWords, lang);
  // This page shows no confidential figure, even to the team.
  const audience = 'office';
  const texts = new Map<string, string>();
  for (const { track, selected } of trackResults(run, audience))
    for (const { decision, rank } of selected) {
      if (!track.ranking || rank === null) continue;
      const { id } = decision.company;
      const measure = measureFor(run, audience, id, track.ranking.by);
      const figure =
        measure.value === null && !measure.range ? '' : w.colon + knownText(track.ranking.by, measure, lang);
      texts.set(id, `${w.rank} ${rank} · ${track.title[lang]}${figure}`);
    }
  return texts;
}

function confidentialText(facts: readonly UsedFact[], lang: Lang): string {
  return checkWords.confidential[lang](
    facts.map(({ fact, label }) => label?.[lang] ?? factText(fact, lang)).join(', '),
  );
}

interface DecisionNoticeProps {
  readonly visit: Visit;
  readonly ruleSet: RuleSet;
  readonly text: string;
  readonly companies: readonly Pick<CheckedCompany, 'slug' | 'name'>[];
}

/** Each name leads to the form that picks the company or sets it aside. */
function DecisionNotice({ visit, ruleSet, text, companies }: DecisionNoticeProps): VNode | null {
  if (companies.length === 0) return null;
  return (
    <Notice kind="warning" text={text}>
      <p class="row">
        {companies.slice(0, namesShown).map(({ slug, name }) => (
          <a key={slug} href={visit.href(`${handDecisionPath(ruleSet)}?selection=lignes&ligne=${slug}`)}>
            {name}
          </a>
        ))}
      </p>
    </Notice>
  );
}

/** What the owner reads before publishing: who is selected, what to check on each, and who is left undecided. */
export async function publicationReview(visit: Visit, ruleSet: RuleSet, run: CurrentRun): Promise<VNode> {
  const { lang } = visit;
  const w = inLang(cohortWords, lang);
  const ranks = rankTexts(run, lang);
  const order = new Map([...ranks.keys()].map((id, place) => [id, place]));
  const confidential = confidentialPlaces(run);
  const selected = withVerdict(run, 'in').map((decision): CheckedCompany => {
    const { id } = decision.company;
    const { slug = '', name = '' } = run.actors.get(id) ?? {};
    const reason = (): string => {
      const trace = traceOf(run, decision);
      return (!trace.hand && ranks.get(id)) || reasonText(trace, lang);
    };
    const facts = confidential.get(id);
    return { id, slug, name, reason, warning: facts && confidentialText(facts, lang) };
  });
  selected.sort((a, b) => (order.get(a.id) ?? order.size) - (order.get(b.id) ?? order.size));
  const undecided = withVerdict(run, 'undecided');
  const tied = undecided
    .filter(({ standings }) => standings.some((one) => one.outcome === 'tied'))
    .flatMap(({ company }) => run.actors.get(company.id) ?? []);
  return (
    <>
      <SharedSirenNotice visit={visit} shared={run.sharedSirens} path={ruleSetPath(ruleSet)} />
      <SameSirenNotice run={run} lang={lang} />
      <DecisionNotice visit={visit} ruleSet={ruleSet} text={w.tiedLeftOut(tied.length)} companies={tied} />
      {
        await checkTable(
          visit,
          ruleSet.owner,
          selected,
          w.members + w.colon + formatNumber(selected.length, lang),
        )
      }
      <DecisionNotice
        visit={visit}
        ruleSet={ruleSet}
        text={w.confidentialPlaces(confidential.size)}
        companies={selected.filter(({ id }) => confidential.has(id))}
      />
      <p>
        {undecided.length > 0 && `${w.undecidedLeftOut}${formatNumber(undecided.length, lang)}. `}
        <a href={visit.href(companiesPath(ruleSet))}>{w.editList}</a>
      </p>
    </>
  );
}
