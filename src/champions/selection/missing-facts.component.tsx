import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { isOffered } from '#kit/context/areas.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { type Campaign, campaignPath, type Field, readCampaigns, surveysPath } from '#register/public.ts';
import { companiesPath } from '../core/paths.rules.ts';
import { metrics } from '../metrics/catalogue.rules.ts';
import type { RuleSet } from '../rule-sets/rule-set.rules.ts';
import { missingFactName, missingWords } from './missing-facts.messages.ts';
import { type MissingFact, missingFactsOf, yearsNeeded } from './missing-facts.rules.ts';
import { tableKeys } from './queries.ts';
import type { Run } from './run.rules.ts';

const tablePath = '/territoire/acteurs';
/** More keys would make the address of a survey's selection too long. */
const invitedMax = 1000;

/** A criterion on a field is named by that field, if the owner may read it. */
export function missingFactLabel(
  fact: MissingFact,
  { content }: RuleSet,
  fields: readonly Field[],
  lang: Lang,
): string {
  return (
    fields.find((one) => one.key === fact.column)?.label[lang] ?? missingFactName(fact, content.year, lang)
  );
}

/** The column of the team's table where it is typed. The table has the headcount of the last three years. */
function columnOf({ metric, column }: MissingFact, year: number, thisYear: number): string | null {
  if (metric === 'headcount') return year >= thisYear - 2 && year <= thisYear ? `headcount_${year}` : null;
  if (metric === 'turnover') return year >= thisYear - 3 && year <= thisYear ? `turnover_${year}` : null;
  if (metric === 'counts_here') return 'commune';
  if (column === 'member') return null;
  return metric === 'founded' ? 'active_from' : column;
}

function isAskedInSurveys({ metric, column }: MissingFact): boolean {
  return column !== null || ['turnover', 'headcount', 'raised'].includes(metric);
}

type Remedy = readonly [label: string, path: string];

interface Surveys {
  /** The latest year first. */
  readonly campaigns: readonly Campaign[];
  readonly today: string;
  /** The rule set's last closed financial year. */
  readonly year: number;
  readonly fields: readonly Field[];
  /** By company, its key in the team's table. */
  readonly keys: ReadonlyMap<string, number>;
}

/** A survey asks for the figures of one year, and for an own column only if one of its questions fills it. */
function surveyRemedies(fact: MissingFact, surveys: Surveys, lang: Lang): Remedy[] {
  if (!isAskedInSurveys(fact)) return [];
  const { campaigns, today, year, fields, keys } = surveys;
  const w = inLang(missingWords, lang);
  const rows = [...fact.companies].map((id) => keys.get(id));
  const isOpen = (campaign: Campaign): boolean => campaign.closesOn >= today;
  const send = (campaign: Campaign): Remedy => [
    w.sendSurvey(campaign.year),
    rows.length <= invitedMax
      ? `${tablePath}/selection/enquete?selection=lignes&ligne=${rows.join('_')}&enquete=${campaign.id}`
      : campaignPath(campaign, 'invitations'),
  ];
  if (fact.column !== null) {
    const isOwn = fields.some((one) => one.key === fact.column && one.own);
    const asking = campaigns
      .filter(isOpen)
      .find(({ questions }) => !isOwn || questions.some((one) => one.column === fact.column));
    return [asking ? send(asking) : [w.notAsked, surveysPath]];
  }
  const years = yearsNeeded(fact, year);
  return (years.length > 0 ? years : [year]).map((wanted): Remedy => {
    const campaign = campaigns.find((one) => one.year === wanted);
    if (!campaign) return [w.createSurvey(wanted), `${surveysPath}/nouvelle?annee=${wanted}`];
    return isOpen(campaign) ? send(campaign) : [w.reopenSurvey(wanted), campaignPath(campaign, 'modifier')];
  });
}

function remediesFor(fact: MissingFact, surveys: Surveys, lang: Lang): Remedy[] {
  const w = inLang(missingWords, lang);
  const column = columnOf(fact, surveys.year, Number(surveys.today.slice(0, 4)));
  const isFigure = fact.column === null && !['founded', 'counts_here'].includes(fact.metric);
  const remedies: (Remedy | false)[] = [
    column !== null && [w.table, `${tablePath}?colonne=name&colonne=${column}&${column}-vide=oui`],
    ...surveyRemedies(fact, surveys, lang),
    [w.import, isFigure ? '/acteurs/faits-entreprises/import' : '/acteurs/imports/nouveau'],
  ];
  return remedies.filter((one) => one !== false);
}

/** What would decide the undecided companies, and where to enter it. Null when none lacks a fact. */
export async function missingFactsTable(
  visit: Visit,
  ruleSet: RuleSet,
  run: Run,
  fields: readonly Field[],
): Promise<VNode | null> {
  const { ctx, lang } = visit;
  const w = inLang(missingWords, lang);
  const facts = missingFactsOf(run);
  if (facts.length === 0) return null;
  const isTeam = ruleSet.owner.kind === 'territory';
  const invited = facts.filter((one) => isTeam && isAskedInSurveys(one) && one.companies.size <= invitedMax);
  const keys = await tableKeys(ctx, [...new Set(invited.flatMap((one) => [...one.companies]))]);
  const listPath = ({ key }: MissingFact): string => `${companiesPath(ruleSet)}&manque=${key}`;
  const campaigns = isTeam ? await readCampaigns(ctx) : [];
  const surveys = { campaigns, today: civilDay(ctx.now()), year: ruleSet.content.year, fields, keys };
  const name = (fact: MissingFact): string => missingFactLabel(fact, ruleSet, fields, lang);
  const remedies = (fact: MissingFact): Remedy[] => {
    if (metrics[fact.metric].assessed) return [[w.assess, listPath(fact)]];
    return isTeam ? remediesFor(fact, surveys, lang) : [];
  };
  const link = (fact: MissingFact, path: string, text: string): VNode => (
    <a href={visit.href(path)}>
      {text}
      <span class="visually-hidden">, {name(fact)}</span>
    </a>
  );
  const fill = (fact: MissingFact): VNode | string => {
    const all = remedies(fact).filter(([, path]) => isOffered(ctx, { path }));
    if (all.length === 0) return w.byTerritories;
    return <span class="row">{all.map(([label, path]) => link(fact, path, label))}</span>;
  };
  return (
    <DataTable<MissingFact>
      id="donnees-manquantes"
      caption={w.title}
      note={w.note}
      rows={facts}
      columns={[
        { head: w.fact, cell: name },
        {
          head: w.lacking,
          num: true,
          cell: (one) => link(one, listPath(one), formatNumber(one.companies.size, lang)),
        },
        { head: w.settles, num: true, cell: (one) => formatNumber(one.settles, lang) },
        { head: w.fill, text: true, cell: fill },
      ]}
    />
  );
}
