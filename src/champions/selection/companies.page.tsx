// The companies of a selection as a working list, and the form that decides on some of them by hand.

import { counted } from '#kit/base/grammar.ts';
import { inLang } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { bulkFieldForm } from '#kit/lists/bulk-form.tsx';
import { exportFormats, exportList } from '#kit/lists/export.ts';
import type { List, ListColumn } from '#kit/lists/list.ts';
import { selectedRows } from '#kit/lists/rows.ts';
import { stateChoices } from '#kit/lists/states.ts';
import { unstatedReason } from '../core/cohort.rules.ts';
import { refusals } from '../core/messages.ts';
import { handDecisionPath, ruleSetPath, tabParameter } from '../core/paths.rules.ts';
import type { Decision } from '../evaluator/select.rules.ts';
import { loadRuleSet } from '../rule-sets/forms.page.ts';
import { testableFields } from '../rule-sets/queries.ts';
import type { RuleSet } from '../rule-sets/rule-set.rules.ts';
import { decideByHand, type HandChoice } from './actions.ts';
import { companyExportNames } from './export-names.rules.ts';
import { handNames, reasonText, selectionWords, verdictNames } from './messages.ts';
import { missingFactLabel } from './missing-facts.component.tsx';
import { missingWords } from './missing-facts.messages.ts';
import { missingFactsOf } from './missing-facts.rules.ts';
import { type CurrentRun, runFor } from './queries.ts';
import { handOf, withVerdict } from './run.rules.ts';
import { traceOf } from './trace.rules.ts';

export const verdicts = ['in', 'undecided', 'out'] as const;

interface CompanyList extends List<Decision> {
  readonly ruleSet: RuleSet;
  readonly run: CurrentRun;
}

function actorOf(
  { actors }: CurrentRun,
  { company }: Decision,
): { slug: string; name: string; siren: string | null } {
  return present(actors.get(company.id), 'a run has the actor of each decision');
}

export async function companyList(visit: Visit, given?: RuleSet): Promise<CompanyList> {
  const { ctx, lang } = visit;
  const w = inLang(selectionWords, lang);
  const ruleSet = given ?? (await loadRuleSet(visit));
  const [run, fields] = [await runFor(visit, ruleSet), await testableFields(ctx, ruleSet.owner)];
  const missing = missingFactsOf(run);
  const lacking = {
    id: 'manque',
    filter: true,
    label: missingWords.fact[lang],
    choicesFromRows: true,
    choices: missing.map((one) => ({
      value: one.key,
      label: missingFactLabel(one, ruleSet, fields, lang),
    })),
    values: ({ company }: Decision): string[] =>
      missing.filter((one) => one.companies.has(company.id)).map((one) => one.key),
  };
  return {
    ruleSet,
    run,
    path: ruleSetPath(ruleSet),
    title: w.companies,
    fileName: 'selection',
    exportNames: companyExportNames,
    count: (count) =>
      lang === 'fr' ? counted(count, lang, 'entreprise') : counted(count, lang, 'company', 'companies'),
    rows: verdicts.flatMap((verdict) => withVerdict(run, verdict)),
    key: (one) => actorOf(run, one).slug,
    name: (one) => actorOf(run, one).name,
    columns: columnsOf(visit, ruleSet, run),
    filters: [lacking],
    keptParameters: [tabParameter],
    keptValues: { [tabParameter]: { label: w.companies, accepts: () => true, implied: 'entreprises' } },
    opensWhole: true,
    empty: { title: w.noCompany, text: w.companiesNote },
    actions: [{ path: handDecisionPath(ruleSet), label: w.decide }],
  };
}

function columnsOf(visit: Visit, ruleSet: RuleSet, run: CurrentRun): ListColumn<Decision>[] {
  const { lang } = visit;
  const w = inLang(selectionWords, lang);
  return [
    {
      type: 'text',
      id: 'entreprise',
      head: w.company,
      value: (one) => actorOf(run, one).name,
      cell: (one) => {
        const { slug, name } = actorOf(run, one);
        return <a href={visit.href(`${ruleSetPath(ruleSet)}/entreprises/${slug}`)}>{name}</a>;
      },
    },
    {
      type: 'choice',
      id: 'resultat',
      head: w.result,
      value: (one) => one.verdict,
      choices: stateChoices(
        inLang(verdictNames, lang),
        { in: 'good', undecided: 'waiting', out: 'failed' },
        verdicts,
      ),
      filter: true,
      searchable: false,
    },
    {
      type: 'text',
      id: 'motif',
      head: w.reason,
      value: (one) => reasonText(traceOf(run, one), lang),
      sortable: false,
      searchable: false,
    },
    {
      type: 'choice',
      id: 'decision',
      head: w.decidedBy,
      value: (one) => handOf(run, one)?.verdict ?? 'rules',
      choices: stateChoices(
        { in: handNames.in[lang], out: handNames.out[lang], rules: w.byRules },
        { in: 'good', out: 'failed', rules: 'neutral' },
      ),
      filter: true,
      searchable: false,
      exportOnly: true,
    },
    { type: 'text', id: 'siren', head: 'SIREN', value: (one) => actorOf(run, one).siren, exportOnly: true },
  ];
}

/** The list's path ends with a parameter, so its exports, `<id>.csv` and `<id>.xlsx`, come to the page's own route. */
export function withExports(show: Screen): Screen {
  return async (visit) => {
    const asked = visit.params['id'] ?? '';
    const format = exportFormats.find((one) => asked.endsWith(`.${one}`));
    if (!format) return show(visit);
    const params = { id: asked.slice(0, -format.length - 1) };
    return exportList(visit, await companyList({ ...visit, params }), format);
  };
}

/** /champions/selections/:id/decision?selection=… */
export const handDecisionForm: ActScreens = bulkFieldForm<Decision, HandChoice>({
  load: async (visit) => {
    const w = inLang(selectionWords, visit.lang);
    const list = await companyList(visit);
    const earlier = (await selectedRows(visit, list)).map(
      (one) => list.run.measured.get(one.company.id)?.hand,
    );
    const [first] = earlier;
    const isShared = earlier.every((one) => one?.verdict === first?.verdict && one?.reason === first?.reason);
    const reason = ask.text(w.reason, { max: 500 });
    const choices = {
      in: { label: w.pick, hint: w.pickHint },
      out: { label: w.setAside, hint: w.setAsideHint },
      rules: { label: w.followRules, hint: w.followRulesHint },
    };
    return {
      list,
      applies: () => true,
      fields: ask.group<HandChoice>({
        decision: ask.one(
          w.decidedBy,
          ['in', 'out', 'rules'] as const,
          (value) => ({ value, ...choices[value] }),
          { kind: 'radio' },
        ),
        reason: (list.ruleSet.content.isPicked ? reason.or(unstatedReason) : reason).when('decision', [
          'in',
          'out',
        ]),
      }),
      page: {
        kicker: list.ruleSet.content.title[visit.lang],
        title: w.decide,
        lead: w.decideLead,
        saved: isShared ? { decision: first?.verdict, reason: first?.reason } : {},
        button: w.save,
      },
      act: ({ ctx }, rows, sent) =>
        decideByHand(
          ctx,
          list.ruleSet.id,
          rows.map((one) => one.company.id),
          sent,
        ),
    };
  },
  refusals,
});
