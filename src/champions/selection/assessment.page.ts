import { inLang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { refusals } from '../core/messages.ts';
import { ruleSetPath } from '../core/paths.rules.ts';
import type { Decision } from '../evaluator/select.rules.ts';
import { type FactName, metricKeys, metricOf } from '../metrics/catalogue.rules.ts';
import { factText } from '../metrics/messages.ts';
import { loadRuleSet, ruleSetCrumbs } from '../rule-sets/forms.page.ts';
import { factsNamed, type RuleSet } from '../rule-sets/rule-set.rules.ts';
import { type Assessment, assessCompany } from './actions.ts';
import { measureText, selectionWords } from './messages.ts';
import { type CurrentRun, runFor } from './queries.ts';

interface Examined {
  readonly ruleSet: RuleSet;
  readonly run: CurrentRun;
  readonly decision: Decision;
  readonly name: string;
  readonly path: string;
  /** The criteria of the rule set that its owner answers. */
  readonly assessed: readonly FactName[];
}

export async function loadExamined(visit: Visit): Promise<Examined> {
  const [ruleSet, slug] = [await loadRuleSet(visit), visit.params['slug']];
  const run = await runFor(visit, ruleSet);
  const decision = found(run.decisions.find((one) => run.actors.get(one.company.id)?.slug === slug));
  return {
    ruleSet,
    run,
    decision,
    name: found(run.actors.get(decision.company.id)).name,
    path: `${ruleSetPath(ruleSet)}/entreprises/${slug}`,
    assessed: factsNamed(ruleSet.content).filter((fact) => metricOf(fact).assessed),
  };
}

function assessmentFields({ lang }: Visit, { run, decision, assessed }: Examined): FormField<Assessment> {
  const w = inLang(selectionWords, lang);
  const measures = run.measured.get(decision.company.id)?.measures;
  const criteria = [...new Set([...assessed, ...metricKeys.filter((key) => metricOf(key).assessed)])];
  const answers = ask.each(criteria, (fact) => {
    const prompt = `${w.keep} (${measureText({ fact, measure: measures?.[fact] ?? { value: null } }, lang)})`;
    return ask
      .choice(factText(fact, lang), { yes: w.yes, no: w.no, unknown: w.unknown }, { prompt })
      .map((answer) => ({ criterion: fact, answer }))
      .named(fact)
      .ifBlank(null)
      .askedIf(assessed.includes(fact));
  });
  return ask.group<Assessment>({
    answers: answers
      .map((all) => all.filter((one) => one !== null))
      .check((given) => given.length === 0 && 'NO_ANSWER'),
    basis: ask.text(w.basis, { hint: w.basisHint, max: 500 }),
  });
}

export const assessmentForm: ActScreens = fieldScreens({
  load: loadExamined,
  fields: assessmentFields,
  page: ({ lang }, { ruleSet, name, path, assessed }) => {
    const w = inLang(selectionWords, lang);
    return {
      kicker: name,
      title: w.assess,
      lead: w.assessLead,
      crumbs: [...ruleSetCrumbs(ruleSet, lang), { path, label: name }],
      closed: assessed.length === 0 ? w.nothingToAssess : null,
      button: w.save,
    };
  },
  act: (visit, { ruleSet, decision }, sent) =>
    assessCompany(visit.ctx, ruleSet.owner, decision.company.id, sent),
  refusals,
});
