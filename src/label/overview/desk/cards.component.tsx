import type { VNode } from 'preact';
import { CountBar, OutcomeBadge } from '#council/parts.tsx';
import { hasSides, referenceOf } from '#council/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Unknown } from '#kit/ui/fact.tsx';
import { Card, CardColumns, CardRows } from '#kit/ui/record/card.tsx';
import { FigureRow, type RowFigure } from '#kit/ui/record/figure-row.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { Logo } from '#register/parts.tsx';
import { figureText, precisionText } from '../../candidature/dossier/figures/figure.component.tsx';
import { letterAddress } from '../../candidature/dossier/pieces/slots.component.tsx';
import { laterVoteWords } from '../../candidature/filing/later-votes.messages.ts';
import { langOf, textIn } from '../../candidature/letters/model/rules.ts';
import { PlanView } from '../../candidature/plan/view.component.tsx';
import { AreaLink } from '../../core/area-link.component.tsx';
import { ScoresCard } from '../../examination/scoring/scores.component.tsx';
import type { DepositContent } from '../../model/deposit-content.rules.ts';
import { blocksOf, fileId } from '../../model/rich-answer.rules.ts';
import { caseWords } from '../case.messages.ts';
import { type ComparedFigure, sideOfMedian } from './figures.rules.ts';
import { overviewWords } from './messages.ts';
import type { Overview, ShownVote } from './queries.ts';

const figuresShown = 3;
const rowsShown = 4;

interface VersionProps {
  readonly visit: Visit;
  readonly content: DepositContent;
  /** The version's page. */
  readonly path: string;
}

export function OverviewCards({ visit, overview }: { visit: Visit; overview: Overview }): VNode | null {
  const { file, deposit, figures, votes, scores } = overview;
  if (!deposit) return null;
  const w = inLang(overviewWords, visit.lang);
  const { content } = deposit;
  const version = { visit, content, path: `/candidatures/${file.slug}/depots/${deposit.number}` };
  const href = visit.href(version.path);
  const letters = {
    label: w.letters,
    value: formatNumber(content.letters.length, visit.lang),
    note: content.commitments.length > 0 ? w.commitments(content.commitments.length) : null,
    href: `${href}#frozen-letters`,
  };
  const sizes = figures.slice(0, figuresShown).map((one) => rowFigure(one, href, visit.lang));
  return (
    <>
      <Project {...version} />
      <FigureRow label={w.figures} figures={[...sizes, letters]} />
      <CardColumns>
        <ScoresCard visit={visit} scores={scores} />
        <div class="stack">
          <Card title={w.vote}>
            {votes.length === 0 && <p class="muted">{w.noVote}</p>}
            {votes.map((one) => (
              <Vote key={one.vote.id} visit={visit} {...one} />
            ))}
          </Card>
          <Champions {...version} />
        </div>
      </CardColumns>
      <Supporters {...version} slug={file.slug} />
    </>
  );
}

function Project({ visit, content: { summary, plan, number }, path }: VersionProps): VNode {
  const { lang } = visit;
  const w = inLang(overviewWords, lang);
  return (
    <Card title={caseWords.project[lang]} link={{ href: visit.href(path), label: w.read(number) }}>
      {summary ? (
        <TypedText text={textIn(summary, lang)} lang={langOf(summary, lang)} />
      ) : (
        !plan && <p class="muted">{w.noSummary}</p>
      )}
      {plan && <PlanView plan={plan} lang={lang} names={['summary', 'timeline', 'funders']} />}
    </Card>
  );
}

function rowFigure({ name, criterion, own, others }: ComparedFigure, version: string, lang: Lang): RowFigure {
  const w = inLang(overviewWords, lang);
  const figure = { label: name[lang], href: `${version}#frozen-${criterion ?? 'governance'}` };
  if (!own) return { ...figure, value: null, detail: <Unknown text={w.notGiven} /> };
  if (own.value === null) return { ...figure, value: null, detail: figureText(own, lang) };
  // The label says what is counted, unless it is money or a share.
  const unit = /[€%$]/.test(own.unit.fr) ? own.unit : { fr: '', en: '' };
  const exact = (value: number): string => figureText({ value, unit, precision: 'exact', text: null }, lang);
  const value = exact(own.value);
  const precision = precisionText(own, lang).trim();
  const side = others && sideOfMedian(own, others.median);
  const day = own.asOf && w.inYear(own.asOf.slice(0, 4));
  return {
    ...figure,
    value: (
      <>
        {precision && <small>{precision} </small>}
        {value}
      </>
    ),
    detail: (
      <>
        {day} {side && <span class="tag">{w[side]}</span>}
      </>
    ),
    note: others && w.median(exact(others.median), others.count),
  };
}

function Champions({ visit, content, path }: VersionProps): VNode {
  const w = inLang(overviewWords, visit.lang);
  const block = blocksOf(content).find(({ kind }) => kind === 'champions');
  const items = block?.[visit.lang].items ?? [];
  const rows = items.slice(0, rowsShown).map(({ label, text }, rank) => {
    const logo = block?.logos?.[rank];
    const src = logo ? visit.href(`${path}/images/${fileId(logo)}`) : null;
    return { picture: <Logo name={label} logo={null} src={src} />, text: <b>{label}</b>, detail: text };
  });
  return (
    <Card
      title={w.champions}
      link={items.length > rows.length && { href: visit.href(path), label: w.allChampions(items.length) }}
    >
      {rows.length === 0 ? <p class="muted">{w.noChampion}</p> : <CardRows rows={rows} />}
    </Card>
  );
}

function Supporters({
  visit,
  content: { letters },
  path,
  slug,
}: VersionProps & { readonly slug: string }): VNode {
  const w = inLang(overviewWords, visit.lang);
  const rows = letters
    .slice(0, rowsShown)
    .map(({ id, structure }) => ({ text: structure, href: visit.href(letterAddress(slug, id)) }));
  const all = { href: `${visit.href(path)}#frozen-letters`, label: w.allLetters(letters.length) };
  return (
    <Card title={w.supporters} link={letters.length > rows.length && all}>
      {rows.length === 0 ? <p class="muted">{w.noSupporter}</p> : <CardRows rows={rows} />}
    </Card>
  );
}

/** The bar is drawn only if its three counts are known, and they are then not said again. */
export function Vote({ visit, vote, change, at }: ShownVote & { readonly visit: Visit }): VNode {
  const { lang } = visit;
  const { counts, others } = vote;
  const counted = {
    for: counts.for.value ?? 0,
    against: counts.against.value ?? 0,
    abstain: counts.abstain.value ?? 0,
    blank: others?.blank ?? 0,
    null: others?.null ?? 0,
  };
  const isKnown = [counts.for, counts.against, counts.abstain].every(({ value }) => value !== null);
  const name = [vote.assembly.name, vote.date && formatPartialDate(vote.date, lang), referenceOf(vote, lang)]
    .filter(Boolean)
    .join(', ');
  const isInForce = change !== 'withdrawn';
  const isDrawn = isInForce && hasSides(vote) && isKnown;
  return (
    <div class="stack" data-gap="small">
      {isDrawn && <CountBar lang={lang} counted={counted} />}
      <p class="field-hint">
        {isInForce ? (
          <AreaLink visit={visit} path={`/conseil/deliberations/${vote.slug}`}>
            {name}
          </AreaLink>
        ) : (
          name
        )}
        {' – '}
        {isDrawn ? <OutcomeBadge lang={lang} outcome={vote.outcome} /> : `${vote.wording[lang]}.`}{' '}
        {change && at && <strong>{laterVoteWords[change][lang](formatDay(at, lang))}</strong>}
      </p>
    </div>
  );
}
