import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formContent } from '#kit/fields/field-form.ts';
import { readValues } from '#kit/fields/submitted.ts';
import { faultsOf } from '#kit/forms/faults.ts';
import { ErrorSummary } from '#kit/forms/fields.tsx';
import { Asked, fieldsOf } from '#kit/forms/questions.tsx';
import { formOf } from '#kit/http/form.ts';
import type { Screen } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { refusals } from '../core/messages.ts';
import { ruleSetPath } from '../core/paths.rules.ts';
import { changesBetween } from '../evaluator/select.rules.ts';
import { withFieldLabels } from '../rule-sets/field-criteria.rules.ts';
import { loadRuleSet, ruleSetCrumbs } from '../rule-sets/forms.page.ts';
import { testableFields } from '../rule-sets/queries.ts';
import { DecisionTable } from './decisions.component.tsx';
import { selectionWords } from './messages.ts';
import { runFor } from './queries.ts';
import { runAgain, withoutConfidential } from './run.rules.ts';
import { SharedSirenNotice } from './shared-sirens.component.tsx';
import { whatIfFields } from './what-if.component.ts';

const groups = ['entrants', 'leavers', 'unchanged'] as const;

/** GET /champions/selections/:id/simulation?seuil-…=…: a read, so nothing can be stored. */
export const showWhatIf: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(selectionWords, lang);
  const ruleSet = await loadRuleSet(visit);
  const criteria = withFieldLabels(ruleSet.content, await testableFields(visit.ctx, ruleSet.owner));
  const [fields, form] = [whatIfFields(criteria, lang), formOf(visit.url.searchParams)];
  const { questions } = formContent(fields, {}, lang);
  const asked = await readValues(fields, { form, lang, today: civilDay(visit.ctx.now()) });
  const { values } = form;
  const answered = { lang, fields: fieldsOf(questions, lang), values };
  const state = { values, faults: asked.ok ? [] : faultsOf(asked.refusals, refusals, answered) };
  const isOffice = ruleSet.owner.kind === 'programme';
  const current = asked.ok && visit.url.search !== '' ? await runFor(visit, ruleSet) : null;
  const before = current && isOffice ? { ...current, ...withoutConfidential(current) } : current;
  const run = asked.ok && before && { ...before, ...runAgain(before, before.contenders, asked.value) };
  const changes = before && run && changesBetween(before.contenders, run.decisions);
  return page(visit, {
    title: w.whatIf,
    heading: {
      kicker: ruleSet.content.title[lang],
      lead: isOffice ? `${w.whatIfLead} ${w.whatIfPublicOnly}` : w.whatIfLead,
    },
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
          {questions.map((one) => (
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
