import type { VNode } from 'preact';
import { MethodLink } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { ActorLink } from '#register/actors/core/actor-link.component.tsx';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import { byName, countIn, type ListedRow, listedRows } from '#register/actors/core/listed.queries.ts';
import { publicReader } from '#register/actors/core/visibility.queries.ts';
import { perimeterName } from '#register/actors/figures/territory-totals.rules.ts';
import { picturePaths } from '#register/actors/model/pictures.rules.ts';
import { inPlaces } from '#register/actors/places/local-rows.queries.ts';
import { readLooking } from '#register/actors/search/filters.queries.ts';
import { lookingWords } from '../../charts/messages.ts';
import { askedPlaces } from '../asked-places.page.ts';
import { readBoard } from '../dashboard.queries.ts';
import { behindWords } from '../messages.ts';
import { territoryToken } from '../request.rules.ts';
import { observatoryAnswers } from './answers.component.ts';
import { figureNames, observatoryWords } from './messages.ts';
import { readObservatory } from './queries.ts';
import {
  type FigureKey,
  figureKeys,
  fundingKeys,
  type Observatory,
  originKeys,
  outcomeKeys,
} from './rules.ts';
import { askedSince } from './section.component.tsx';

interface Line {
  readonly id: string;
  readonly linked?: ReadonlySet<string>;
  readonly cents?: bigint | null;
  readonly ages?: readonly number[];
}

type Topic = keyof ReturnType<typeof observatoryAnswers>;

function linesOf({ origins, outcomes, funding }: Observatory, key: FigureKey): [Topic, readonly Line[]] {
  const origin = originKeys.find((one) => one === key);
  if (origin) return ['origins', [...origins[origin]].map(([id, linked]) => ({ id, linked }))];
  if (key === 'concentration') return ['funding', funding.companies.slice(0, funding.topCount)];
  if (fundingKeys.some((one) => one === key))
    return ['funding', funding.companies.filter((one) => key === 'financees' || one.hasFirstRound)];
  const ids = outcomeKeys.flatMap((one) => (key === one || key === 'creees' ? outcomes[one] : []));
  return ['outcomes', ids.map((id) => ({ id }))];
}

async function tables(visit: Visit, topic: Topic, lines: readonly Line[]): Promise<VNode> {
  const { lang } = visit;
  const w = inLang(observatoryWords, lang);
  const unknown = <span class="unknown">{behindWords.notKnown[lang]}</span>;
  const actors = new Map((await listedRows(publicReader(visit.ctx))).map((row) => [row.id, row]));
  const named = (ids: Iterable<string> = []): ListedRow[] =>
    [...ids].flatMap((id) => actors.get(id) ?? []).sort(byName);
  const rows = lines.flatMap((line) => named([line.id]).map((actor) => ({ ...line, actor })));
  if (topic !== 'funding') rows.sort((a, b) => byName(a.actor, b.actor));
  const counts = new Map<string, number>();
  for (const { linked = [] } of lines) for (const id of linked) countIn(counts, id);
  const countOf = ({ id }: ListedRow): number => counts.get(id) ?? 0;
  return (
    <>
      <PagedTable
        visit={visit}
        id="entreprises"
        caption={w.companies}
        size={100}
        dense
        rows={rows}
        columns={[
          { head: w.company, cell: ({ actor }) => <ActorLink visit={visit} actor={actor} /> },
          { head: w.founded, cell: ({ actor }) => actor.activeFrom?.slice(0, 4) ?? unknown },
          topic === 'origins' && {
            head: w.linkedTo,
            text: true,
            cell: ({ linked }) =>
              named(linked)
                .map(({ name }) => name)
                .join(' · '),
          },
          topic === 'funding' && {
            head: w.raised,
            num: true,
            cell: ({ cents }) => formatAmount(cents ?? null, lang),
          },
          topic === 'funding' && { head: w.ages, cell: ({ ages }) => ages?.join(' · ') || unknown },
        ]}
      />
      {counts.size > 0 && (
        <PagedTable
          visit={visit}
          id="organisations"
          caption={w.byOrganisation}
          dense
          rows={named(counts.keys()).sort((a, b) => countOf(b) - countOf(a))}
          columns={[
            { head: w.linkedTo, cell: (actor) => <ActorLink visit={visit} actor={actor} /> },
            { head: w.companies, num: true, cell: (actor) => formatNumber(countOf(actor), lang) },
          ]}
        />
      )}
    </>
  );
}

/** GET /acteurs/tableau/parcours/:figure: a figure, its definition and the companies behind it. */
export const showObservatoryList: Screen = async (visit) => {
  const { ctx, lang, url } = visit;
  const w = inLang(observatoryWords, lang);
  const key = found(figureKeys.find((one) => one === visit.params['figure']));
  const today = civilDay(ctx.now());
  const { request } = await readLooking(ctx, url.searchParams);
  const { filters, measured } = await readBoard(
    ctx,
    url.searchParams,
    request.filters,
    today,
    territoryToken,
  );
  const day = measured?.day ?? today;
  const reader = await inPlaces(ctx, askedPlaces(url));
  const observatory = await readObservatory(reader, day, { filters, since: askedSince(visit, day) });
  const [topic, lines] = linesOf(observatory, key);
  const { title, figures, coverage, definition } = observatoryAnswers(observatory, lang)[topic];
  const figure = figures.find((one) => one.key === key);
  return page(visit, {
    title: figure?.label ?? figureNames[key][lang],
    crumbs: [...directoryCrumbs(lang), { path: picturePaths.dashboard, label: lookingWords.dashboard[lang] }],
    heading: {
      kicker: title,
      lead: figure ? figure.text + (figure.note && ` (${figure.note})`) : w.unknown,
      details: <p>{coverage}</p>,
    },
    body: (
      <>
        {figure && lines.length > 0 && (await tables(visit, topic, lines))}
        <p>{definition}</p>
        <p class="muted">
          {w.source(perimeterName(observatory.perimeter)[lang], formatPartialDate(day, lang))}
        </p>
        <MethodLink visit={visit} section="origins" />
      </>
    ),
  });
};
