// /acteurs/constats: the team keeps, orders and titles the findings that Totem proposes.
import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Button } from '#kit/forms/form-spec.ts';
import type { Visit } from '#kit/http/visit.ts';
import { EmptyState } from '#kit/ui/empty-state.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { type Comparison, comparisonPath } from '../benchmark/comparison.rules.ts';
import { readComparisons } from '../benchmark/queries.ts';
import { noSpecialityText } from '../benchmark/standing.component.ts';
import { arrangeForm, keepForm, type TeamFindings, titleForm } from './forms.page.ts';
import {
  bestThree,
  isShownTo,
  type KeptFinding,
  pictureFilePath,
  publicFindingPath,
  saysOtherwise,
} from './kept.rules.ts';
import { findingWords, withdrawalText } from './messages.ts';
import { FindingCard } from './model/card.component.tsx';
import { type Finding, isWeakness, sentenceOf } from './model/finding.rules.ts';
import { drawOffers, type FindingsOffer, offerCards } from './offers.component.tsx';

interface Props {
  readonly visit: Visit;
  readonly all: TeamFindings;
}

function KeptCard({ visit, all, kept }: Props & { readonly kept: KeptFinding }): VNode {
  const { lang, href } = visit;
  const w = inLang(findingWords, lang);
  const { key, finding, withdrawal, lastRead, isTitleStale } = kept;
  const about = finding ? sentenceOf(finding, lang) : lastRead[lang];
  const form = { visit, thing: { ...all, key }, about };
  const shown = all.kept.filter((one) => !one.withdrawal);
  const moves = (['up', 'down'] as const)
    .filter((way) => !withdrawal && kept !== shown.at(way === 'up' ? 0 : -1))
    .map((way): Button => ({ label: w[way], icon: way, kind: 'secondary', name: 'way', value: way }));
  const isWeak = !withdrawal && finding !== null && isWeakness(finding);
  const publication = kept.isPublished ? 'unpublish' : 'publish';
  const hasChanged = !withdrawal && !kept.title && finding !== null && saysOtherwise(finding, lastRead, lang);
  const others = ([hasChanged && 'seen', isWeak && publication, 'remove'] as const)
    .filter((way) => way !== false)
    .map((way): Button => ({ label: w[way], kind: 'secondary', name: 'way', value: way }));
  const tools = (
    <div class="finding-tools">
      {withdrawal && <Notice kind="warning" text={withdrawalText(withdrawal, finding)[lang]} />}
      {hasChanged && <Notice kind="warning" text={w.changed(lastRead[lang])} />}
      {isWeak && <Notice kind="info" text={kept.isPublished ? w.publishedWeakness : w.unpublishedWeakness} />}
      {isShownTo('public', kept) && (
        <p class="row">
          <a href={href(publicFindingPath(key))}>{w.publicPage}</a>
          <a href={href(pictureFilePath(key))} download>
            {w.picture}
          </a>
        </p>
      )}
      {!withdrawal && (
        <>
          {isTitleStale && <Notice kind="warning" text={w.staleTitle} />}
          <titleForm.Form {...form} {...(!isTitleStale && { folded: w.writeTitle })} />
        </>
      )}
      <arrangeForm.Form {...form} button={[...moves, ...others]} />
    </div>
  );
  return finding ? (
    <FindingCard finding={finding} lang={lang} foldsNote>
      {tools}
    </FindingCard>
  ) : (
    <div class="block block-card">
      <h3 class="block-title">{about}</h3>
      {tools}
    </div>
  );
}

function ProposedCard({ visit, all, finding }: Props & { readonly finding: Finding }): VNode {
  const { lang } = visit;
  return (
    <FindingCard finding={finding} lang={lang} foldsNote>
      <div class="finding-tools">
        {finding.isPublishable ? (
          <keepForm.Form
            visit={visit}
            thing={{ ...all, key: finding.key }}
            about={sentenceOf(finding, lang)}
          />
        ) : (
          <Notice kind="info" text={withdrawalText('private', finding)[lang]} />
        )}
      </div>
    </FindingCard>
  );
}

interface GroupProps {
  readonly id: string;
  readonly title: string;
  readonly cards: readonly VNode[];
  /** Above the cards. */
  readonly children?: ComponentChildren;
}

function Group({ id, title, cards, children }: GroupProps): VNode | null {
  if (cards.length === 0) return null;
  return (
    <section class="finding-group" aria-labelledby={id}>
      <h2 id={id} tabIndex={-1}>
        {title}
      </h2>
      {children}
      <ol class="block-cards">
        {cards.map((card) => (
          <li key={card.key}>{card}</li>
        ))}
      </ol>
    </section>
  );
}

/** Says why no speciality is proposed. */
function NoSpeciality({
  visit,
  lists,
}: {
  readonly visit: Visit;
  readonly lists: readonly Comparison[];
}): VNode {
  const w = inLang(findingWords, visit.lang);
  const [text, path, label] = lists.some(({ list }) => list.counts.subject !== 'organisations')
    ? [noSpecialityText(lists, visit.lang), comparisonPath, w.counts]
    : [w.noList, '/acteurs/imports/nouveau', w.importList];
  return (
    <Notice kind="info">
      <p>
        {text} <a href={visit.href(path)}>{label}</a>
      </p>
    </Notice>
  );
}

export async function drawFindings(
  visit: Visit,
  all: TeamFindings,
  offers: readonly FindingsOffer[],
): Promise<Response> {
  const w = inLang(findingWords, visit.lang);
  const { kept, proposals } = all;
  const best = kept.length === 0 ? bestThree(proposals) : [];
  const open = [...new Set([...best, ...proposals])].filter(
    ({ key }) => !kept.some((one) => one.key === key),
  );
  const keptCards = (isWithdrawn: boolean): VNode[] =>
    kept
      .filter((one) => Boolean(one.withdrawal) === isWithdrawn)
      .map((one) => <KeptCard key={one.key} visit={visit} all={all} kept={one} />);
  const proposedCards = (areWeak: boolean): VNode[] =>
    open
      .filter((one) => isWeakness(one) === areWeak)
      .map((one) => <ProposedCard key={one.key} visit={visit} all={all} finding={one} />);
  const lists = await readComparisons(visit.ctx);
  const isFirst = (offer: FindingsOffer): boolean => kept.length > 0 && offer.isNextJob === true;
  const next = await offerCards(visit, offers.filter(isFirst));
  const shown = kept.filter((one) => !one.withdrawal).length;
  const state = proposals.length > 0 && (
    <span class="badge" data-tone={shown > 0 ? 'success' : 'todo'}>
      {w.keptCount(shown, proposals.length)}
    </span>
  );
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead, state },
    actions: [kept.length > 0 && { path: '/territoire', label: w.territory }],
    body: (
      <>
        {kept.length + proposals.length === 0 && <EmptyState title={w.none} text={w.noneText} />}
        {next.length > 0 && (
          <section class="finding-group" aria-labelledby="suite">
            <h2 id="suite">{w.next}</h2>
            {next}
          </section>
        )}
        <Group id="retires" title={w.withdrawn} cards={keptCards(true)} />
        <Group id="retenus" title={w.kept} cards={keptCards(false)}>
          <p class="muted">{w.keptHint}</p>
        </Group>
        <Group id="proposes" title={w.proposed} cards={proposedCards(false)}>
          {best.length === 3 && (
            <keepForm.Form
              visit={visit}
              thing={{ ...all, key: best.map((one) => one.key).join(' ') }}
              button={w.keepBest}
            />
          )}
          <p class="muted">{w.proposedHint}</p>
        </Group>
        <Group id="points-faibles" title={w.weaknesses} cards={proposedCards(true)}>
          <p class="muted">{w.weaknessesHint}</p>
        </Group>
        {lists.length > 0 && !proposals.some(isWeakness) && <Notice kind="info" text={w.noWeakness} />}
        {!proposals.some(({ kind }) => kind === 'speciality') && <NoSpeciality visit={visit} lists={lists} />}
        {
          await drawOffers(
            visit,
            offers.filter((one) => !isFirst(one)),
          )
        }
      </>
    ),
  });
}
