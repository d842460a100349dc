import { inLang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { refusals } from '../core/messages.ts';
import { loadRuleSet, ruleSetCrumbs } from '../rule-sets/forms.page.ts';
import { chooseSirenHolder } from './actions.ts';
import { findSharedSiren } from './queries.ts';
import { holdersText } from './shared-sirens.component.tsx';
import { sharedSirenWords } from './shared-sirens.messages.ts';

/** /champions/selections/:id/siren/:siren */
export const sirenChoiceForm: ActScreens = fieldScreens({
  load: async (visit: Visit) => {
    const ruleSet = await loadRuleSet(visit);
    const shared = await findSharedSiren(visit.ctx, ruleSet.owner, visit.params['siren'] ?? '');
    return { ruleSet, shared: found(shared) };
  },
  fields: (_, { shared: { holders, among } }) => {
    const names = among.map((id): [string, string] => [
      id,
      holdersText(holders.filter((one) => one.territoryId === id)),
    ]);
    return ask
      .group({
        territory: ask.choice<string>(sharedSirenWords.question, {
          ...Object.fromEntries(names),
          all: sharedSirenWords.all,
        }),
        among: ask.hidden(),
      })
      .check((answers) => answers.among !== among.join() && 'HOLDERS_CHANGED');
  },
  page: (visit, { ruleSet, shared: { siren, holders, among, counted, isSettled } }) => {
    const { lang } = visit;
    const w = inLang(sharedSirenWords, lang);
    return {
      kicker: `SIREN ${siren}`,
      title: w.choose,
      lead: w.chooseLead,
      crumbs: ruleSetCrumbs(ruleSet, lang),
      before: (
        <DataTable
          caption={`SIREN ${siren}`}
          hideCaption
          rows={holders}
          columns={[
            { head: w.company, cell: (one) => <a href={visit.href(`/acteurs/${one.slug}`)}>{one.name}</a> },
            { head: w.territory, cell: (one) => one.territoryName },
            { head: w.since, cell: (one) => (one.since ? formatDay(one.since, lang) : w.unknown) },
            { head: w.counted, cell: (one) => (counted.includes(one.territoryId) ? w.yes : w.no) },
          ]}
        />
      ),
      saved: { territory: isSettled ? (counted.length > 1 ? 'all' : counted[0]) : '' },
      hidden: { among: among.join() },
      button: w.save,
    };
  },
  act: (visit, { ruleSet, shared }, sent) => chooseSirenHolder(visit.ctx, ruleSet.owner, shared, sent),
  refusals,
});
