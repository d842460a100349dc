// What an applied import brings to the territory's findings, even if that is nothing.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { publicReader } from '#register/actors/core/visibility.queries.ts';
import { findingsOf, rankObstacle } from '#register/observatory/benchmark/findings.rules.ts';
import { measuresOf } from '#register/observatory/benchmark/measures.rules.ts';
import { hasBenchmark, readComparisons } from '#register/observatory/benchmark/queries.ts';
import { standingText } from '#register/observatory/benchmark/standing.component.ts';
import { findingsPath } from '#register/observatory/findings/kept.rules.ts';
import { laureatesKey } from '#register/observatory/findings/laureates.rules.ts';
import { findingLabel } from '#register/observatory/findings/messages.ts';
import { strongestFirst } from '#register/observatory/findings/model/finding.rules.ts';
import { directoryFindings } from '#register/observatory/findings/proposals.queries.ts';
import { hasFewActors } from '#register/observatory/findings/queries.ts';
import type { ImportNow } from '../queries.ts';
import { listWords } from './words.rules.ts';

interface Applied {
  readonly id: string;
  readonly changesDirectory: boolean;
  readonly inclusion?: string | null | undefined;
}

async function rankLines({ ctx, lang }: Visit, id: string): Promise<string[]> {
  const w = inLang(listWords, lang);
  const comparison = (await readComparisons(ctx)).find(({ list }) => list.importIds?.includes(id));
  if (!comparison) return [w.notCompared];
  const findings = strongestFirst(findingsOf(comparison));
  const measures = measuresOf(comparison);
  const standings = measures
    .filter((measure) => findings.length === 0 || measure.isPerInhabitant)
    .filter(({ key }) => !findings.some((one) => one.key.endsWith(`-${key}-${comparison.list.key}`)))
    .map((measure) => {
      const obstacle = measure.of(comparison.own) > 0 && rankObstacle(comparison, measure);
      const standing = `${w.noFinding} ${measure.name[lang]}. ${standingText(comparison, measure, lang)}`;
      return obstacle ? `${standing} ${w[obstacle]}` : standing;
    });
  const isUnsummed = comparison.list.counts.column && !measures.some((one) => one.isColumn);
  return [
    ...findings.map((one) => findingLabel(one, lang)),
    ...standings,
    ...(isUnsummed ? [w.fewValues] : []),
    ...(standings.length > 0 ? [w.noRank] : []),
  ];
}

async function directoryLines(
  { ctx, lang }: Visit,
  { changesDirectory, inclusion }: Applied,
): Promise<string[]> {
  const w = inLang(listWords, lang);
  const key = laureatesKey(inclusion ?? '');
  if (!changesDirectory && !key) return [w.unchanged];
  // Counting a large directory again would hold up this page.
  if (!key || !(await hasFewActors(ctx))) return [w.changed];
  const findings = await directoryFindings(publicReader(ctx));
  const laureates = findings.find((one) => one.key === key);
  return [laureates ? findingLabel(laureates, lang) : w.noLaureate];
}

export async function importResult(visit: Visit, one: Applied): Promise<VNode | null> {
  const { ctx, lang, viewer } = visit;
  if (!ctx.territory || !may(viewer, registerPermissions, 'register.configure')) return null;
  // A national list's notice leads to the findings already.
  const isNational = await hasBenchmark(ctx.db, one.id);
  const ranks = isNational ? await rankLines(visit, one.id) : [listWords.notNational[lang]];
  const directory = await directoryLines(visit, one);
  return (
    <section class="panel stack" aria-labelledby="brought">
      <h2 id="brought">{listWords.brought[lang]}</h2>
      <ul>
        {(one.inclusion ? [...directory, ...ranks] : [...ranks, ...directory]).map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
      {!isNational && (
        <p>
          <a href={visit.href(findingsPath)}>{listWords.choose[lang]}</a>
        </p>
      )}
    </section>
  );
}

export function listResult(visit: Visit, { id, judged }: ImportNow): Promise<VNode | null> {
  const changesDirectory = judged !== null && judged.counts.created + judged.counts.updated > 0;
  return importResult(visit, { id, changesDirectory, inclusion: judged?.defaultInclusion });
}
