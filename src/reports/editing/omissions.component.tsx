import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { Omission } from '../content/assembly.rules.ts';
import { headlineChoices } from '../content/headline-choices.component.ts';
import { headlines } from '../content/headlines.rules.ts';
import { lacksOutcomes } from '../content/introductions.component.ts';
import { sectionTitles } from '../core/messages.ts';
import { type Content, type DataSection, entriesOf, teamPath } from '../core/rules.ts';
import { readingWords } from '../reading/messages.ts';
import { editWords } from './messages.ts';

type Remedy = readonly [label: keyof typeof editWords.remedies.fr, path: string];

const emptyCells = (column: string): Remedy => [
  'table',
  `/territoire/acteurs?colonne=name&colonne=${column}&${column}-vide=oui`,
];

function remediesFor({ section, measure }: Omission, year: number, reportKey: number): readonly Remedy[] {
  if (measure?.key === 'created') return [emptyCells('active_from')];
  if (measure?.key === 'sectors') return [emptyCells('domains')];
  const figures: readonly Remedy[] = [
    ['importFigures', '/acteurs/faits-entreprises/import'],
    ['survey', `/territoire/enquetes/nouvelle?annee=${year}`],
  ];
  const bySection: Readonly<Record<DataSection, readonly Remedy[]>> = {
    companies: [['importList', '/acteurs/imports/nouveau']],
    map: [emptyCells('commune')],
    jobs: figures,
    funding: figures,
    members: [['members', `/territoire/adherents?annee=${year}`]],
    events: [['events', '/territoire/evenements']],
    missions: [['missions', '/territoire/missions']],
    survey: [['surveys', '/territoire/enquetes']],
    cohort: [
      ['champions', '/champions/selections'],
      ['pickCohort', `${teamPath}/${reportKey}/modifier?partie=sections`],
    ],
    plan: [],
    results: [],
    goals: [['champions', '/champions/selections']],
  };
  return bySection[section];
}

interface Props {
  readonly visit: Visit;
  readonly reportKey: number;
  readonly content: Content;
  readonly omissions: readonly Omission[];
}

/** Tells the team what the report leaves out, and where to enter it. */
export function Omissions({ visit, reportKey, content, omissions }: Props): VNode | null {
  const { lang } = visit;
  const w = inLang(editWords, lang);
  // Entering more figures does not bring back a total that differs from a published one.
  const remedies = (one: Omission): Remedy[] =>
    remediesFor(one, content.year, reportKey).filter(
      ([, path]) => one.withheld !== 'changed' && isOffered(visit.ctx, { path }),
    );
  // A remedy may belong to an area that this instance switched off. A ticked section is named all the same.
  const named = omissions.filter((one) => !one.measure || one.withheld || remedies(one).length > 0);
  const shown = headlines(content).map((one) => one.key);
  const missing = (content.headlines ?? []).filter((key) => !shown.includes(key));
  const printed = entriesOf(content).map((one) => one.key);
  const notShown = [
    { say: w.missingHeadlines, keys: missing.filter((key) => !printed.includes(key)) },
    { say: w.sparseHeadlines, keys: missing.filter((key) => printed.includes(key)) },
  ].filter(({ keys }) => keys.length > 0);
  const isOutcomeLeftOut = lacksOutcomes(content);
  if (named.length === 0 && missing.length === 0 && !isOutcomeLeftOut) return null;
  const colon = readingWords.colon[lang];
  const cause = ({ section, measure, withheld, isPartial }: Omission): string => {
    if (withheld === 'changed') return w.confidentialChanged;
    if (withheld === 'unsafe') return isPartial ? w.confidentialTooFew : w.onlyConfidential;
    if (content.period && (measure || section !== 'cohort')) return w.noPeriodData;
    return measure ? w.noData : w.whyLeftOut[section];
  };
  const why = (one: Omission): string =>
    (one.measure?.label ?? sectionTitles[one.section])[lang] + colon + cause(one);
  return (
    <Notice kind="info" title={w.leftOut}>
      <ul>
        {named.map((one) => (
          <li key={one.measure?.key ?? one.section}>
            {why(one)}
            {remedies(one).map(([label, path], rank) => (
              <span key={path}>
                {rank === 0 ? ' ' : ' · '}
                <a href={visit.href(path)}>{w.remedies[label]}</a>
              </span>
            ))}
          </li>
        ))}
        {isOutcomeLeftOut && <li>{w.outcomesTooFew}</li>}
        {notShown.map(({ say, keys }) => (
          <li key={keys[0]}>
            {say(keys.map((key) => headlineChoices.get(key)?.[lang] ?? key).join(', '))}{' '}
            <a href={visit.href(`${teamPath}/${reportKey}/modifier?partie=headlines`)}>{w.chooseOthers}</a>
          </li>
        ))}
      </ul>
    </Notice>
  );
}
