import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { BlockDrawing } from '#kit/ui/block.tsx';
import { DataTable } from '#kit/ui/data-table.tsx';
import { EmptyState } from '#kit/ui/empty-state.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { settingsWords } from '#register/actors/core/settings.messages.ts';
import { perimeterCodes } from '#register/actors/places/perimeter.queries.ts';
import { findTerritory } from '#register/actors/places/territory-codes.rules.ts';
import { findingsPath } from '../findings/kept.rules.ts';
import { findingWords } from '../findings/messages.ts';
import { isWeakness, sentenceOf } from '../findings/model/finding.rules.ts';
import { noteText, pictureContent } from '../findings/model/shown.rules.ts';
import { type Area, type Comparison, comparisonPath } from './comparison.rules.ts';
import { findingsOf } from './findings.rules.ts';
import { type Measure, measuresOf, rankedBars, shareText } from './measures.rules.ts';
import { listName, noteOf, perimeterCaveat, sumCaveat } from './notes.rules.ts';
import { comparisonWords } from './page.messages.ts';
import { peersForm } from './peers.page.ts';
import { peersOf } from './peers.rules.ts';
import { chosenPeers, readComparisons } from './queries.ts';
import { specialitiesOf, tagShares } from './specialities.rules.ts';
import { noSpecialityText, standingText } from './standing.component.ts';
import { tagName } from './tags.rules.ts';
import { numberText } from './words.rules.ts';

/** GET /acteurs/comparaison: for each national list, the territory's ranks, its peers, and its weaknesses. */
export const showComparison: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(comparisonWords, lang);
  const [comparisons, chosen] = await Promise.all([readComparisons(ctx), chosenPeers(ctx)]);
  const real = comparisons.find(({ list }) => !list.counts.invented);
  const keepHref = visit.href(`${findingsPath}#points-faibles`);
  return page(visit, {
    title: w.title,
    crumbs: [],
    heading: { lead: w.lead },
    actions: [real !== undefined && { path: `${comparisonPath}#choice`, label: w.choosePeers }],
    body: (
      <>
        {comparisons.length === 0 && (await nothingYet(visit))}
        {comparisons.map((one) => (
          <List
            key={one.list.key}
            comparison={one}
            peers={peersOf(one, chosen)}
            lang={lang}
            keepHref={keepHref}
          />
        ))}
        {real && (
          <section class="stack" aria-labelledby="choice">
            <h2 id="choice">{w.choosePeers}</h2>
            <peersForm.Form visit={visit} thing={{ comparison: real, chosen }} />
          </section>
        )}
      </>
    ),
  });
};

async function nothingYet({ ctx, lang, href }: Visit): Promise<VNode> {
  const w = inLang(comparisonWords, lang);
  const [text, path, label] = (await perimeterCodes(ctx)).some(findTerritory)
    ? [w.noList, '/acteurs/imports/nouveau', w.importList]
    : [w.noPerimeter, '/territoire/perimetre/modifier', settingsWords.editPerimeter[lang]];
  return <EmptyState title={w.none} text={text} action={{ href: href(path), label }} />;
}

interface ListProps {
  readonly comparison: Comparison;
  readonly peers: readonly Area[];
  readonly lang: Lang;
  readonly keepHref: string;
}

function List(props: ListProps): VNode {
  const { comparison, lang } = props;
  const { list } = comparison;
  const w = inLang(comparisonWords, lang);
  const [caveat, weaknesses] = [perimeterCaveat(comparison), findingsOf(comparison).filter(isWeakness)];
  return (
    <section class="stack" aria-labelledby={`list-${list.key}`}>
      <h2 id={`list-${list.key}`}>{list.source.title}</h2>
      {!list.isPublic && <Notice kind="info" text={w.isPrivate} />}
      {list.needsRecount && <Notice kind="info" text={w.needsRecount} />}
      {caveat && <p>{caveat[lang]}</p>}
      <div class="block-cards">
        {measuresOf(comparison).map((measure) => (
          <MeasureCard key={measure.key} {...props} measure={measure} />
        ))}
      </div>
      <h3>{findingWords.weaknesses[lang]}</h3>
      {weaknesses.length === 0 && <p>{findingWords.noWeakness[lang]}</p>}
      {weaknesses.map((one) => (
        <p key={one.key}>
          {sentenceOf(one, lang)}. <a href={props.keepHref}>{w.keepWeakness}</a>
        </p>
      ))}
      {list.counts.tags.length > 0 && <Sectors {...props} />}
      <p class="block-note">{noteText({ note: noteOf(comparison, null) }, lang)}</p>
    </section>
  );
}

function MeasureCard({ comparison, peers, lang, measure }: ListProps & { measure: Measure }): VNode {
  const { own, list } = comparison;
  const areas = [own, ...peers];
  const caveat = sumCaveat(comparison, areas, measure);
  return (
    <div class="block block-card">
      <h3 class="block-title">{measure.name[lang]}</h3>
      <p>{standingText(comparison, measure, lang)}</p>
      <BlockDrawing
        block={pictureContent({ kind: 'bars', items: rankedBars(comparison, areas, measure) }, lang)}
        lang={lang}
      />
      {caveat && <p class="block-caveat">{caveat[lang]}</p>}
      {list.isPublic && list.hiddenPeriods.includes(measure.period ?? '') && (
        <p class="block-caveat">{comparisonWords.hasHidden[lang]}</p>
      )}
    </div>
  );
}

const sectorsShown = 8;

function Sectors({ comparison, lang }: ListProps): VNode {
  const { own, country, list } = comparison;
  const w = inLang(comparisonWords, lang);
  const special = new Set(specialitiesOf(list.counts.tags, own.tally, country.tally).map(({ at }) => at));
  const rows = tagShares(list.counts.tags, own.tally, country.tally).filter(
    ({ at, count }, position) => count > 0 && (position < sectorsShown || special.has(at)),
  );
  return (
    <>
      <h3>{w.sectors}</h3>
      {special.size === 0 && <p>{noSpecialityText([comparison], lang)}</p>}
      <DataTable
        caption={w.sectorsOf(listName(comparison)[lang])}
        hideCaption
        dense
        rows={rows}
        columns={[
          {
            head: w.sector,
            cell: ({ tag, at }) => `${tagName(tag)[lang]}${special.has(at) ? ` (${w.speciality})` : ''}`,
          },
          { head: w.here, num: true, cell: ({ count }) => numberText(count)[lang] },
          { head: w.inFrance, num: true, cell: ({ total }) => numberText(total)[lang] },
          { head: w.shareHere, num: true, cell: ({ count }) => shareText(count / own.tally.companies)[lang] },
          {
            head: w.shareInFrance,
            num: true,
            cell: ({ total }) => shareText(total / country.tally.companies)[lang],
          },
        ]}
      />
    </>
  );
}
