import type { VNode } from 'preact';
import { eventIn, firstDayOf, nextEvents, publicEventPath, publicPlace, whenText } from '#events/public.ts';
import { MethodLink } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { hasArea } from '#kit/context/areas.ts';
import { formatMonthOfDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { comingMissions } from '#outreach/parts.tsx';
import { headlineFigures, LargeFigures, mapOverview, pictureSection } from '#register/parts.tsx';
import { noteText } from '#register/public.ts';
import type { HighlightKind, Section } from '../core/page.rules.ts';
import { hrefOf, langOf, PageText, TextLink } from '../core/text.component.tsx';
import { PostList } from '../posts/list.component.tsx';
import { listPosts, openingLength } from '../posts/queries.ts';
import { chain, findings, NoteMark, type PageCase } from './case.component.tsx';
import { champions, type Highlight, rounds } from './companies.component.tsx';
import { highlightWords } from './highlights.messages.ts';
import { PageImg } from './image.component.tsx';

/** Null while there is nothing to show. */
type Draw = (visit: Visit, section: Section, shown: PageCase) => Promise<Highlight | null>;

const totals: Draw = async (visit) => {
  const figures = await headlineFigures(visit);
  if (figures.length === 0) return null;
  return {
    title: highlightWords.totals[visit.lang],
    body: (
      <>
        <LargeFigures lang={visit.lang} figures={figures} />
        <MethodLink visit={visit} section="territory" />
      </>
    ),
  };
};

const map: Draw = async (visit) => {
  const w = inLang(highlightWords, visit.lang);
  const body = visit.site.emptyPaths?.includes('/acteurs') ? null : await mapOverview(visit);
  return body && { title: w.map, body, more: { path: '/acteurs/carte', label: w.openMap } };
};

function picture(id: 'landscape' | 'links', path: string): Draw {
  return async (visit) => {
    const shown = visit.site.emptyPaths?.includes('/acteurs') ? null : await pictureSection(visit, id);
    return shown && { ...shown, more: { path, label: highlightWords.explore[visit.lang] } };
  };
}

const events: Draw = async (visit) => {
  const { lang } = visit;
  const w = inLang(highlightWords, lang);
  const hasAgenda = hasArea(visit.ctx, 'events') && Boolean(visit.ctx.territory);
  const own = (hasAgenda ? await nextEvents(visit.ctx, 4) : []).map((event) => ({
    path: publicEventPath(event),
    title: eventIn(event, lang).title,
    lang: lang === 'fr' || event.titleEn ? undefined : 'fr',
    day: firstDayOf(event),
    detail: [whenText(event, lang), publicPlace(event, lang)].filter(Boolean).join(' · '),
  }));
  const next = [...own, ...(await comingMissions(visit)).slice(0, 3)].sort((a, b) =>
    a.day.localeCompare(b.day),
  );
  if (next.length === 0) return null;
  const body = (
    <ol class="home-rows">
      {next.map((event) => (
        <li key={event.path}>
          <p class="home-day" aria-hidden="true">
            <strong>{Number(event.day.slice(8))}</strong> {formatMonthOfDay(event.day, lang)}
          </p>
          <div>
            <a href={visit.href(event.path)} lang={event.lang}>
              {event.title}
            </a>
            <p>{event.detail}</p>
          </div>
        </li>
      ))}
    </ol>
  );
  return { title: w.events, body, ...(hasAgenda && { more: { path: '/agenda', label: w.agenda } }) };
};

const posts: Draw = async (visit) => {
  const w = inLang(highlightWords, visit.lang);
  const latest = await listPosts(visit.ctx, { limit: 3, textMax: openingLength });
  if (latest.length === 0) return null;
  const body = <PostList visit={visit} posts={latest} level="h3" />;
  return { title: w.news, body, more: { path: '/actualites', label: w.allNews } };
};

const partners: Draw = async (visit, { images = [] }) => {
  if (images.length === 0) return null;
  const body = (
    <ul class="home-partners">
      {images.map((image) => (
        <li key={image.id}>
          <TextLink visit={visit} address={image.address}>
            <PageImg visit={visit} image={image} />
          </TextLink>
        </li>
      ))}
    </ul>
  );
  return { title: highlightWords.partners[visit.lang], body };
};

const join: Draw = async (visit, { text }) => {
  const w = inLang(highlightWords, visit.lang);
  const { joinPath } = visit.site;
  if (!joinPath) return null;
  const body = (
    <>
      {!text && <p>{w.joinText}</p>}
      <a class="button" href={visit.href(`${joinPath}?souhait=listing`)}>
        {w.addMine}
      </a>
    </>
  );
  return { title: w.join, body };
};

const highlights: Readonly<Record<HighlightKind, Draw>> = {
  totals,
  findings,
  chain,
  champions: (visit, _section, { isOpening, leading }) => champions(visit, isOpening, leading),
  map,
  landscape: picture('landscape', '/acteurs/paysage'),
  links: picture('links', '/acteurs/graphe'),
  rounds,
  events,
  posts,
  partners,
  join,
  invitation: async () => ({ title: '', body: <></> }),
};

/** One of the sections that present a territory; null while it has nothing to show. `footer` has its sources. */
export async function drawHighlight(
  visit: Visit,
  kind: HighlightKind,
  section: Section,
  footer: VNode,
  pageCase: PageCase,
): Promise<VNode | null> {
  const { id, title, text } = section;
  const shown = await highlights[kind](visit, section, pageCase);
  if (!shown) return null;
  const links = section.links?.filter((one) => one.address !== shown.more?.path);
  const isPlain = (kind === 'totals' || kind === 'findings') && !title && !text;
  return (
    <section
      class="page-section home-section"
      data-kind={kind === 'invitation' ? 'join' : kind}
      data-section={id}
      aria-labelledby={id}
    >
      <header class={isPlain ? 'visually-hidden' : undefined}>
        <h2 id={id} lang={langOf(title, visit)}>
          {title?.[visit.lang] ?? shown.title}
        </h2>
        {shown.more && <a href={visit.href(shown.more.path)}>{shown.more.label}</a>}
      </header>
      {shown.finding?.statement?.[visit.lang] && (
        <p class="block-subtitle">{shown.finding.statement[visit.lang]}</p>
      )}
      {text && <PageText visit={visit} text={text} topHeading={3} />}
      {shown.body}
      {shown.finding && (
        <p class="case-caption">
          {shown.isCut && `${highlightWords.firstTen[visit.lang]} `}
          {shown.finding.caption[visit.lang]}. {shown.finding.caveat?.[visit.lang]}
          <NoteMark pageCase={pageCase} note={noteText(shown.finding, visit.lang)} />
        </p>
      )}
      {links?.map(({ label, address }, at) => (
        <a
          key={address}
          class="button"
          data-kind={kind === 'invitation' && at === 0 ? undefined : 'secondary'}
          href={hrefOf(visit, address)}
          lang={langOf(label, visit)}
        >
          {label[visit.lang]}
        </a>
      ))}
      {footer}
    </section>
  );
}
