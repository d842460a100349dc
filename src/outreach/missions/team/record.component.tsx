// A mission as its team sees it: where it stands, its companies, its meetings and its results.
import type { ComponentChildren, VNode } from 'preact';
import { addressIn, inLang, untranslated } from '#kit/base/i18n.ts';
import { formatSiren } from '#kit/base/siren.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { CopyLink } from '#kit/ui/copy-link.tsx';
import type { PageOptions } from '#kit/ui/page.tsx';
import { Actions } from '#kit/ui/page-head.tsx';
import { Card, type CardRow, CardRows } from '#kit/ui/record/card.tsx';
import { FigureRow, type RowFigure } from '#kit/ui/record/figure-row.tsx';
import type { Stage } from '#kit/ui/record/stages.tsx';
import { ClosedTag, Logo, NeedTags } from '#register/parts.tsx';
import { summaryIn } from '#register/public.ts';
import { missionPath, missionPicturePath } from '../../core/access.rules.ts';
import { cohortLinks } from '../../core/display.component.tsx';
import { organiserName } from '../../core/model.rules.ts';
import { missionDates, whereAndWhen } from '../../core/trip.messages.ts';
import { type Delegation, meetingAddress } from '../delegation.component.tsx';
import { delegationWords, teamPageWords } from '../delegation.messages.ts';
import type { DelegateCard } from '../delegation.queries.ts';
import { FunderLine } from '../funded.component.tsx';
import type { Introductions } from '../introductions.component.tsx';
import { missionWords, pressWords } from '../messages.ts';
import { isComing } from '../news.component.ts';
import { resultFigures, resultMeasures } from '../result-figures.component.ts';

const all = { ...missionWords, ...delegationWords, ...teamPageWords };

function hasResults({ results }: Delegation['mission']): boolean {
  return results.some((one) => resultMeasures.includes(one.measure));
}

export function teamFrame(
  delegation: Delegation,
  mayMerge: boolean,
): Pick<PageOptions, 'heading' | 'actions' | 'stages'> {
  const { visit, mission, cards } = delegation;
  const w = inLang(all, visit.lang);
  const today = civilDay(visit.ctx.now());
  const hasBegun = mission.startsOn <= today;
  const forms = {
    ...(mission.endsOn <= today && cards.length > 0 && { 'resultats?saisie=entreprises': w.survey }),
    ...(hasBegun && cards.length > 0 && { resultats: w.record }),
    ajout: w.join,
    modification: w.change,
    ...(hasBegun && { resultats: w.record }),
    'modification?saisie=page': w.present,
    'resultats?saisie=budget': w.recordBudget,
    ...(cards.length > 0 && { retrait: w.leave }),
    ...(mayMerge && { fusion: w.merge }),
    annulation: w.withdraw,
  };
  const links = Object.entries(forms).map(([noun, label], rank) => ({
    path: `${visit.path}/${noun}`,
    label,
    main: rank === 0,
    destroys: noun === 'annulation',
    ...(noun === 'modification' && visit.site.menu && { icon: 'edit' as const }),
  }));
  const ledBy = w.ledBy(organiserName(mission) ?? visit.site.identity.name);
  return {
    heading: { lead: `${whereAndWhen(mission, visit.lang)} · ${ledBy}` },
    // The public frame, which an award's holder gets here, has no menu of its own.
    actions: visit.site.menu
      ? links
      : [<Actions key="all" visit={visit} shown={links} folded={links.slice(1)} />],
    stages: stagesOf(delegation, today),
  };
}

function stagesOf({ visit: { lang }, mission, cards }: Delegation, today: string): Stage[] {
  const w = inLang(all, lang);
  const [hasBegun, isOver] = [mission.startsOn <= today, mission.endsOn < today];
  const isCounted = hasResults(mission);
  return [
    { label: w.announced, detail: w.companies(cards.length), state: hasBegun ? 'done' : 'current' },
    {
      label: w.trip,
      detail: missionDates(mission, lang),
      state: isOver ? 'done' : hasBegun ? 'current' : 'to-come',
    },
    {
      label: w.outcome,
      detail: isOver && !isCounted ? w.awaited : null,
      state: isOver ? (isCounted ? 'done' : 'current') : 'to-come',
    },
  ];
}

/** Requests are counted for a territory's team, and are its own. Others get what is published. */
export function TeamFigures({
  visit,
  mission,
  cards,
  introductions,
}: Delegation & { introductions: Introductions }): VNode | null {
  const { lang } = visit;
  const w = inLang(all, lang);
  const { own, published } = introductions;
  const isAhead = civilDay(visit.ctx.now()) < mission.startsOn;
  const figures: RowFigure[] = [
    { label: w.delegates, value: cards.length },
    own.confirmed > 0 && own.accepted === published.accepted
      ? { label: w.requested, value: own.confirmed, note: w.accepted(own.accepted) }
      : { label: w.introduced, value: published.accepted },
    ...resultFigures(mission.results, lang, '#sources'),
  ];
  const awaited = {
    label: w.outcome,
    value: isAhead ? w.toCome : w.awaited,
    note: isAhead ? w.resultsLater(formatPartialDate(mission.startsOn, lang)) : null,
  };
  return <FigureRow label={w.results} figures={hasResults(mission) ? figures : [...figures, awaited]} />;
}

function companyRow({ visit }: Delegation, card: DelegateCard): CardRow {
  const { lang } = visit;
  const { actor, name, siren, logo, stand, needs, listing } = card;
  const pitch = actor && summaryIn(actor, lang);
  const profile = scopedPath('territory', listing?.territory, `/acteurs/${card.key}`);
  return {
    picture: <Logo name={name} logo={logo} size="medium" />,
    text: name,
    href: actor ? addressIn(lang, profile) : undefined,
    detail: (
      <>
        {pitch && <span lang={pitch.lang === lang ? undefined : pitch.lang}>{pitch.text}</span>}
        {actor ? <ClosedTag visit={visit} of={actor} /> : `SIREN ${formatSiren(siren ?? '')}`}
      </>
    ),
    end: (
      <>
        <NeedTags needs={needs} lang={lang} /> {stand && <b>{delegationWords.stand[lang](stand)}</b>}
      </>
    ),
  };
}

export function TeamCompanies({
  children,
  ...delegation
}: Delegation & { children: ComponentChildren }): VNode {
  const { visit, mission, cards } = delegation;
  const w = inLang(all, visit.lang);
  const cohorts = Map.groupBy(
    cards.flatMap((card) => card.cohorts),
    (one) => one.slug,
  );
  const preview = { href: visit.href(`/integrer/missions/${mission.slug}`), label: w.preview };
  return (
    <Card id="delegation" title={cards.length > 0 ? w.companies(cards.length) : w.announced} link={preview}>
      <CardRows rows={cards.map((card) => companyRow(delegation, card))} />
      {[...cohorts].map(([slug, held]) => (
        <p key={slug} class="muted">
          {cohortLinks(visit, held.slice(0, 1))} · {w.companies(held.length)}
        </p>
      ))}
      {children}
    </Card>
  );
}

/** What visitors are shown, and the ways to send it to them. */
export function TeamSide({ children, ...delegation }: Delegation & { children: ComponentChildren }): VNode {
  const { visit, mission, cards } = delegation;
  const { lang, href } = visit;
  const w = inLang(all, lang);
  const { picture, intro } = mission;
  const meeting = meetingAddress(delegation);
  return (
    <Card id="share" title={w.share}>
      {picture && <img src={missionPicturePath(mission, picture)} alt="" />}
      {intro && <p lang={untranslated(intro, lang)}>{intro[lang]}</p>}
      <FunderLine visit={visit} mission={mission} />
      <ul class="row">
        {cards.length > 0 && (
          <li>
            <a href={href(`${missionPath(mission)}/livret.pdf`)} data-turbo="false">
              {w.booklet}
            </a>
          </li>
        )}
        <li>
          <a href={href(`${missionPath(mission)}/presse`)}>{pressWords.title[lang]}</a>
        </li>
        {meeting && (
          <li>
            <a href={meeting}>{isComing(visit, mission) ? w.meet : w.meetAfter}</a>
          </li>
        )}
      </ul>
      <CopyLink
        lang={lang}
        id="english-link"
        label={w.englishLink}
        address={visit.site.publicUrl + addressIn('en', visit.path)}
      />
      {children}
    </Card>
  );
}
