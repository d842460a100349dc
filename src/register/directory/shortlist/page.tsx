import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { CopyLink } from '#kit/ui/copy-link.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { publicFacts } from '#register/actors/company-facts/facts.queries.ts';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import { actorLogos } from '#register/actors/logos/queries.ts';
import { publicNeeds } from '#register/actors/needs/queries.ts';
import { actorStages, listedActors } from '#register/actors/search/list.queries.ts';
import { carrying, shortlistData } from '#register/community/shortlist-links/links.component.tsx';
import { shortlistWords } from '#register/community/shortlist-links/messages.ts';
import { readShortlist, type Shortlist } from '#register/community/shortlist-links/queries.ts';
import {
  bookletPath,
  changedList,
  companiesIn,
  shortlistMax,
  shortlistPath,
  visitorGuidePath,
  withCompanies,
} from '#register/community/shortlist-links/rules.ts';
import { introductionWords } from '#register/for-companies/introductions/messages.ts';
import { requestWords } from '#register/for-companies/introductions/request.messages.ts';
import { requestPath } from '#register/for-companies/introductions/rules.ts';
import { ActorCard } from '../directory/card.component.tsx';
import { readCardMarks } from '../directory/marks.queries.ts';
import type { FindCohorts } from '../directory/marks.rules.ts';
import { shortlistPageWords } from './messages.ts';

/** GET /territoire/ma-liste?company=<slug>&company=<slug> */
export async function showShortlist(asked: Visit, findCohorts: FindCohorts): Promise<Response> {
  const { ctx, lang, url } = asked;
  found(ctx.territory);
  const shortlist = await readShortlist(ctx, companiesIn(url.searchParams));
  const slugs = shortlist.companies.map((one) => one.slug);
  const visit = carrying(asked, slugs);
  return page(visit, {
    title: shortlistWords.title[lang],
    crumbs: directoryCrumbs(lang),
    headers: { 'x-robots-tag': 'noindex' },
    heading: {},
    actions: slugs.length === 0 ? [] : actionsOf(visit, shortlist, slugs),
    body: (
      <div class="stack" {...shortlistData(visit)}>
        <Removed visit={visit} slugs={slugs} />
        <LeftOut visit={visit} shortlist={shortlist} />
        {slugs.length === 0 ? <Empty visit={visit} /> : await companiesSection(visit, slugs, findCohorts)}
        {slugs.length > 0 && <Address visit={visit} slugs={slugs} />}
        <p>
          <a href={visit.href(visitorGuidePath)}>{shortlistWords.guide[lang]}</a>
        </p>
      </div>
    ),
  });
}

function actionsOf(visit: Visit, { companies }: Shortlist, slugs: readonly string[]): PageAction[] {
  const w = inLang(shortlistPageWords, visit.lang);
  return [
    companies.some((one) => one.obstacle === null) && {
      path: withCompanies(requestPath, slugs),
      label: slugs.length === 1 ? introductionWords.ask[visit.lang] : w.request,
      main: true,
    },
    <a
      key="booklet"
      class="button"
      data-kind="secondary"
      href={visit.href(withCompanies(bookletPath, slugs))}
      rel="nofollow"
      data-turbo="false"
    >
      {w.booklet}
    </a>,
  ];
}

interface Props {
  readonly visit: Visit;
  readonly slugs: readonly string[];
}

/** After a removal on this page, where the company has no card left to add it from. */
function Removed({ visit, slugs }: Props): VNode | null {
  const w = inLang(shortlistPageWords, visit.lang);
  const removed = [...new Set(visit.url.searchParams.getAll('removed'))]
    .filter((slug) => /^[a-z0-9-]{1,200}$/.test(slug) && !slugs.includes(slug))
    .slice(0, shortlistMax);
  if (removed.length === 0) return null;
  return (
    <Notice kind="info" role="status">
      <p>
        {w.removed(removed.length)}{' '}
        <a
          href={visit.href(withCompanies(shortlistPath, changedList(slugs, { add: removed })))}
          data-shortlist-add={removed.join(' ')}
          data-turbo-action="replace"
        >
          {w.undo}
        </a>
      </p>
    </Notice>
  );
}

function LeftOut({ visit: { lang }, shortlist }: { visit: Visit; shortlist: Shortlist }): VNode | null {
  const sentences = [
    shortlist.unknownCount > 0 && requestWords.unknown[lang](shortlist.unknownCount),
    shortlist.isCut && shortlistPageWords.cut[lang],
  ].filter(Boolean);
  return sentences.length === 0 ? null : <Notice kind="warning" text={sentences.join(' ')} />;
}

function Empty({ visit }: { visit: Visit }): VNode {
  const w = inLang(shortlistPageWords, visit.lang);
  return (
    <div class="empty">
      <h2>{shortlistWords.empty[visit.lang]}</h2>
      <p>{w.emptyHint}</p>
      <p>
        <a class="button" href={visit.href('/acteurs')}>
          {w.browse}
        </a>
      </p>
    </div>
  );
}

async function companiesSection(
  visit: Visit,
  slugs: readonly string[],
  findCohorts: FindCohorts,
): Promise<VNode> {
  const { ctx, lang } = visit;
  const w = inLang(shortlistPageWords, lang);
  const actors = await listedActors(ctx, slugs);
  const [logos, facts] = [await actorLogos(ctx, slugs), await publicFacts(ctx, slugs)];
  const [needs, stages] = [await publicNeeds(ctx, slugs, civilDay(ctx.now())), await actorStages(ctx, slugs)];
  const marks = await readCardMarks(ctx, slugs, findCohorts);
  const cleared = new URLSearchParams(slugs.map((slug) => ['removed', slug]));
  return (
    <section class="stack" data-gap="small" aria-labelledby="shortlist-count">
      <h2 id="shortlist-count">{shortlistWords.count[lang](slugs.length)}</h2>
      <ul class="cards shortlist-cards">
        {actors
          .toSorted((a, b) => slugs.indexOf(a.slug) - slugs.indexOf(b.slug))
          .map((actor) => (
            <ActorCard
              key={actor.slug}
              visit={visit}
              actor={actor}
              logo={logos.get(actor.slug)}
              facts={facts.get(actor.slug)}
              needs={needs.get(actor.slug)}
              marks={marks}
              stage={stages.get(actor.slug)}
            />
          ))}
      </ul>
      <p class="row no-print">
        <a href={visit.href('/acteurs')}>{w.addMore}</a>
        <a
          href={visit.href(`${shortlistPath}?${cleared}`)}
          data-shortlist-remove={slugs.join(' ')}
          data-turbo-action="replace"
        >
          {w.clear}
        </a>
      </p>
    </section>
  );
}

function Address({ visit, slugs }: Props): VNode {
  const w = inLang(shortlistPageWords, visit.lang);
  const address = visit.site.publicUrl + visit.href(withCompanies(shortlistPath, slugs));
  return (
    <CopyLink
      lang={visit.lang}
      id="shortlist-address"
      label={w.address}
      hint={w.addressHint}
      address={address}
    />
  );
}
