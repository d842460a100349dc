// The missions abroad that an award funds: their links, and the figures that they propose to its report.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount, typedAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { isOffered } from '#kit/context/areas.ts';
import type { FundedMission } from '#kit/context/trade-show.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { plannedCosts } from '../applications/costs.rules.ts';
import { applicationWords } from '../applications/messages.ts';
import { type Application, isAward } from '../model/application.rules.ts';
import { stateOf } from '../model/application-state.rules.ts';
import { measures, measuresAsked } from '../model/results.rules.ts';
import { isApplicant, withAnyMandate } from '../model/rights.rules.ts';
import { lastTotal, type TotalName } from '../model/running-totals.rules.ts';
import { fundedMissionWords } from './missions.messages.ts';

const newMissionPath = '/international/nouvelle-mission';

/** `outreach` declares how to read them. */
export async function fundedMissions({ ctx }: Visit, award: Application): Promise<FundedMission[]> {
  if (!isAward(award) || !['event_abroad', 'competition'].includes(award.call.purpose)) return [];
  return (await ctx.data.find((one) => one.findFundedMissions)?.findFundedMissions?.(ctx, award.id)) ?? [];
}

function isAmount(name: TotalName): boolean {
  return name === 'spent' || measures[name].unit === null;
}

/** Each total that the report asks for and a mission knows, added up over the missions. */
function missionTotals({ call }: Application, missions: readonly FundedMission[]): [TotalName, number][] {
  return [...measuresAsked(call), 'spent' as const].flatMap((name): [TotalName, number][] => {
    const known = missions.flatMap((one) => one.results[name] ?? []);
    return known.length > 0 ? [[name, known.reduce((sum, one) => sum + one)]] : [];
  });
}

function otherFigures({ otherResults }: FundedMission, lang: Lang): string[] {
  return otherResults.map(({ name, count }) =>
    fundedMissionWords.figure[lang](name[lang], formatNumber(count, lang)),
  );
}

/**
 * Nothing is proposed below an accepted total, and one amount is not spread over a budget's lines. A result that has no field
 * starts the report's text.
 */
export function proposedFromMissions(
  award: Application,
  missions: readonly FundedMission[],
  lang: Lang,
): Record<string, string> {
  const proposed = missionTotals(award, missions)
    .filter(([name, value]) => value >= (lastTotal(award, name)?.value ?? 0))
    .filter(([name]) => name !== 'spent' || plannedCosts(award).length === 0);
  const said = missions.flatMap((one) =>
    otherFigures(one, lang).map((text) => `${one.name[lang]} · ${text}`),
  );
  return Object.fromEntries([
    ...proposed.map(([name, value]) => [
      name,
      isAmount(name) ? typedAmount(BigInt(value), lang) : `${value}`,
    ]),
    ['said', said.join('\n')],
  ]);
}

interface Props {
  readonly visit: Visit;
  readonly award: Application;
  readonly missions: readonly FundedMission[];
}

function MissionLines({ visit, award, missions }: Props): VNode {
  const { lang } = visit;
  const figure = ([name, value]: [TotalName, number]): string =>
    fundedMissionWords.figure[lang](
      (name === 'spent' ? applicationWords.spent : measures[name].name)[lang],
      isAmount(name) ? formatAmount(BigInt(value), lang) : formatNumber(value, lang),
    );
  return (
    <ul>
      {missions.map((one) => (
        <li key={one.path}>
          <a href={visit.href(one.path)}>{one.name[lang]}</a> ·{' '}
          {[
            one.whereAndWhen[lang],
            ...missionTotals(award, [one]).map(figure),
            ...otherFigures(one, lang),
          ].join(' · ')}
        </li>
      ))}
    </ul>
  );
}

/** Above a report's form. */
export function MissionFiguresNotice(props: Props): VNode | null {
  if (props.missions.length === 0) return null;
  const hasFigures =
    missionTotals(props.award, props.missions).length > 0 ||
    props.missions.some((one) => one.otherResults.length > 0);
  return (
    <Notice kind="info" text={fundedMissionWords[hasFigures ? 'proposed' : 'notPublished'][props.visit.lang]}>
      <MissionLines {...props} />
      <p>{fundedMissionWords.withheld[props.visit.lang]}</p>
    </Notice>
  );
}

/** On an award's page. Its holder is offered to announce the mission, if there is none yet. */
export async function missionsSection(visit: Visit, award: Application): Promise<VNode | null> {
  const w = inLang(fundedMissionWords, visit.lang);
  const missions = await fundedMissions(visit, award);
  if (missions.length > 0)
    return (
      <section aria-labelledby="missions">
        <h2 id="missions">{w.title}</h2>
        <MissionLines visit={visit} award={award} missions={missions} />
      </section>
    );
  const mayAnnounce =
    award.call.purpose === 'event_abroad' &&
    ['awarded', 'running'].includes(stateOf(award)) &&
    isOffered(visit.ctx, { path: '/international' }) &&
    withAnyMandate(actionContextOf(visit), (one) => isApplicant(one, award));
  if (!mayAnnounce) return null;
  return (
    <p class="no-print">
      <a href={visit.href(`${newMissionPath}?aide=${award.id}`)}>{w.announce}</a>
    </p>
  );
}
