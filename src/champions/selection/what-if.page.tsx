import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { ErrorSummary } from '#kit/forms/fields.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { fieldRefusals } from '#kit/forms/messages.ts';
import { Asked, type Question } from '#kit/forms/questions.tsx';
import { formOf } from '#kit/http/form.ts';
import { worded } from '#kit/http/objection.ts';
import type { Screen } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { type Refusal, refusals } from '../core/messages.ts';
import { ruleSetPath } from '../core/paths.rules.ts';
import { changesBetween } from '../evaluator/select.rules.ts';
import { withFieldLabels } from '../rule-sets/field-criteria.rules.ts';
import { loadRuleSet, ruleSetCrumbs } from '../rule-sets/forms.page.ts';
import { criterionText } from '../rule-sets/messages.ts';
import { testableFields } from '../rule-sets/queries.ts';
import type { Criteria, Criterion } from '../rule-sets/rule-set.rules.ts';
import { DecisionTable } from './decisions.component.tsx';
import { selectionWords } from './messages.ts';
import { currentRun } from './queries.ts';
import { runAgain } from './run.rules.ts';
import { SharedSirenNotice } from './shared-sirens.component.tsx';
import { conflictingSources, placesField, readWhatIf, thresholdField } from './what-if.rules.ts';

const groups = ['entrants', 'leavers', 'unchanged'] as const;
const sentences = { ...fieldRefusals, ...refusals };

/** GET /champions/selections/:id/simulation?seuil-…=…: a read, so nothing can be stored. */
export const showWhatIf: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(selectionWords, lang);
  const ruleSet = await loadRuleSet(visit);
  const form = formOf(visit.url.searchParams);
  const read = new FormReader<Refusal>(form);
  const criteria = withFieldLabels(ruleSet.content, await testableFields(visit.ctx, ruleSet.owner));
  const asked = read.result(readWhatIf(read, criteria, lang));
  const faults = asked.ok
    ? []
    : asked.refusals.map((one) => ({ ...one, code: worded(sentences[one.code], one, lang) }));
  const state = { values: form.values, faults };
  const before = asked.ok && visit.url.search !== '' ? await currentRun(visit.ctx, ruleSet) : null;
  const run = asked.ok && before && { ...before, ...runAgain(before, before.contenders, asked.value) };
  const changes = before && run && changesBetween(before.contenders, run.decisions);
  return page(visit, {
    title: w.whatIf,
    heading: { kicker: ruleSet.content.title[lang], lead: w.whatIfLead },
    crumbs: ruleSetCrumbs(ruleSet, lang),
    status: asked.ok ? 200 : 422,
    body: (
      <>
        <ErrorSummary lang={lang} state={state} sentences={{}} />
        {run && <SharedSirenNotice visit={visit} shared={run.sharedSirens} path={ruleSetPath(ruleSet)} />}
        {run && changes && (
          <section aria-labelledby="resultat">
            <h2 id="resultat">{w.result}</h2>
            <dl class="facts">
              {groups.map((group) => (
                <Fact key={group} term={w[group]}>
                  {formatNumber(changes[group].length, lang)}
                </Fact>
              ))}
            </dl>
            {groups.map((group) => (
              <DecisionTable
                key={group}
                {...{ visit, run }}
                id={group}
                caption={w[group]}
                rows={changes[group]}
              />
            ))}
          </section>
        )}
        <form class="form" method="get" action={visit.href(visit.path)}>
          {questionsOf(ruleSet.content, lang).map((one) => (
            <Asked key={one.name} lang={lang} state={state} question={one} />
          ))}
          <div class="form-actions">
            <button class="button" type="submit">
              {w.simulate}
            </button>
          </div>
        </form>
      </>
    ),
  });
};

function questionsOf(criteria: Criteria, lang: Lang): Question[] {
  const w = inLang(selectionWords, lang);
  const thresholds = (all: readonly Criterion[], trackId: string | null): Question[] =>
    all.flatMap((one, index): Question[] =>
      one.test
        ? []
        : [{ kind: 'text', name: thresholdField(trackId, index), label: criterionText(one, lang) }],
    );
  const sections = [
    { name: 'eligibility', label: w.eligibility, questions: thresholds(criteria.eligibility, null) },
    ...criteria.tracks.map(({ id, title, criteria: own, ranking }) => {
      const label = w.places + w.colon + (ranking?.places ?? w.unknown);
      const places: Question[] = ranking ? [{ kind: 'number', name: placesField(id), label }] : [];
      return { name: id, label: title[lang], questions: [...thresholds(own, id), ...places] };
    }),
  ];
  const choices = conflictingSources(criteria).map((label, index) => ({ value: String(index + 1), label }));
  const source: Question = { kind: 'choice', name: 'source', label: w.accordingTo, prompt: w.keep, choices };
  return [
    ...(choices.length > 0 ? [source] : []),
    ...sections.filter((one) => one.questions.length > 0).map((one): Question => ({ kind: 'group', ...one })),
  ];
}
