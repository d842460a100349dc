import type { VNode } from 'preact';
import { inLang, type Said } from '#kit/base/i18n.ts';
import type { TradeShow } from '#kit/context/trade-show.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { privacyNote } from '#kit/fields/privacy-note.tsx';
import type { ActPage } from '#kit/forms/act-screens.tsx';
import { toOne } from '#kit/forms/mailed.ts';
import { postedForm } from '#kit/forms/uploaded-form.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { MailNotice } from '#people/parts.tsx';
import { introductionRetention } from '#people/public.ts';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import { type NamedCompany, namedCompanies } from '#register/community/shortlist-links/companies.queries.ts';
import { shortlistWords } from '#register/community/shortlist-links/messages.ts';
import { shortlistPath, withCompanies } from '#register/community/shortlist-links/rules.ts';
import { sentText } from '../submissions/form.page.tsx';
import { submissionRefusals, submissionWords } from '../submissions/messages.ts';
import {
  companiesField,
  emailField,
  messageField,
  nameField,
  organisationField,
} from './fields.component.ts';
import { introductionWords } from './messages.ts';
import { requestIntroductions, sentOnce } from './request.actions.ts';
import { requestRefusals, requestWords, showWords } from './request.messages.ts';
import { type FindMissions, limits, type MissionChoice, requestPath } from './rules.ts';
import { readShows } from './shows.queries.ts';

/** A longer shortlist is cut, so that the form stays readable. */
const slugsMax = 50;

interface Named {
  readonly offered: readonly NamedCompany[];
  /** Public ones that have closed, or refuse all requests. */
  readonly unavailable: readonly NamedCompany[];
  /** Unknown, archived and team-only slugs count alike. */
  readonly unknownCount: number;
  /** The delegation from whose page the visitor came. */
  readonly mission: MissionChoice | undefined;
  /** The mission that the link names, if it was cancelled. */
  readonly cancelled?: TradeShow;
  /** The companies that the link names, and that are not in the delegation of its coming show. */
  readonly absent?: { readonly show: Said; readonly companies: readonly NamedCompany[] };
}

/** A booklet may still name a mission that was merged into another. */
async function askedMission(
  { ctx, url }: Visit,
  findMissions: FindMissions,
): Promise<Pick<Named, 'mission' | 'cancelled'>> {
  const asked = { mission: url.searchParams.get('mission') };
  if (!asked.mission) return { mission: undefined };
  const missions = await findMissions(ctx);
  const named = missions.find((one) => one.slug === asked.mission);
  if (named) return { mission: named };
  const kept = (await readShows(ctx, [asked]))(asked);
  if (kept?.isCancelled) return { mission: undefined, cancelled: kept };
  return { mission: missions.find((one) => one.slug === kept?.slug) };
}

async function load(visit: Visit, findMissions: FindMissions): Promise<Named> {
  const posted = (await postedForm(visit))?.all('company') ?? [];
  const slugs = [...new Set([...visit.url.searchParams.getAll('company'), ...posted])].slice(0, slugsMax);
  const named = await namedCompanies({ db: visit.ctx.db, territory: found(visit.ctx.territory) }, slugs);
  return withoutAbsent(visit, {
    ...(await askedMission(visit, findMissions)),
    offered: named.filter((one) => one.obstacle === null),
    unavailable: named.filter((one) => one.obstacle !== null),
    unknownCount: slugs.length - named.flatMap((one) => one.asked).length,
  });
}

/** A printed link outlives a change of the delegation. If nobody is left to meet, the form asks for an ordinary introduction. */
async function withoutAbsent(visit: Visit, named: Named): Promise<Named> {
  const asked = { mission: visit.url.searchParams.get('mission') || null };
  const show = (await readShows(visit.ctx, [asked]))(asked);
  if (!show || show.isCancelled || isOver(visit, show)) return named;
  const companies = named.offered.filter(({ slug }) => !show.stands.has(slug));
  if (companies.length === 0) return named;
  const absent = { show: show.name, companies };
  const going = named.offered.filter((one) => !companies.includes(one));
  return going.length > 0 ? { ...named, absent, offered: going } : { ...named, absent, mission: undefined };
}

/** In the Americas, a show's last afternoon is already the next day here. */
function isOver({ ctx }: Pick<Visit, 'ctx'>, { endsOn }: MissionChoice): boolean {
  return addDays(endsOn, 1) < civilDay(ctx.now());
}

function ShowNotice({ visit, named }: { visit: Visit; named: Named }): VNode | null {
  const { lang } = visit;
  const { mission, cancelled, absent } = named;
  if (absent) {
    const names = absent.companies.map((one) => one.name);
    return <Notice kind="warning" text={showWords.absent[lang](absent.show[lang], names)} />;
  }
  if (cancelled) return <Notice kind="warning" text={showWords.cancelled[lang](cancelled.name[lang])} />;
  if (!mission || !isOver(visit, mission)) return null;
  return <Notice kind="info" text={showWords.ended[lang](mission.name[lang])} />;
}

function LeftOut({ visit, named }: { visit: Visit; named: Named }): VNode | null {
  const w = inLang(requestWords, visit.lang);
  const { unavailable, unknownCount } = named;
  const sentences = [
    unavailable.length > 0 && w.notAsked(unavailable.map((one) => one.name).join(', ')),
    unknownCount > 0 && w.unknown(unknownCount),
  ].filter(Boolean);
  return sentences.length === 0 ? null : <Notice kind="warning" text={sentences.join(' ')} />;
}

function outcomeText(visit: Visit): string | null {
  const w = inLang(requestWords, visit.lang);
  if (visit.url.searchParams.has('efface')) return w.erased;
  if (!visit.url.searchParams.has('envoi')) return null;
  return visit.site.mail === 'none' ? sentText(visit) : w.checkMail(introductionRetention.unconfirmedDays);
}

/** The form as a request for a meeting at a show. Of a whole delegation, the visitor ticks whom to meet. */
function atShow(
  { ctx, lang }: Visit,
  mission: MissionChoice,
  offered: readonly NamedCompany[],
): Partial<Omit<ActPage, 'values' | 'saved'>> & { values: object } {
  const { slug, name, endsOn } = mission;
  return {
    kicker: name[lang],
    title: (isOver({ ctx }, mission) ? introductionWords.ask : requestWords.meeting)[lang],
    crumbs: [{ path: `/international/missions/${slug}`, label: name[lang] }],
    path: withCompanies(
      `${requestPath}?mission=${slug}`,
      offered.map((one) => one.slug),
    ),
    values: {
      companies: offered.length === 1 ? offered : [],
      message: requestWords[endsOn < civilDay(ctx.now()) ? 'meetAfter' : 'meetAt'][lang](name[lang]),
    },
  };
}

/** /territoire/mise-en-relation?company=<slug>&company=<slug>&mission=<slug> */
export const requestForm = (findMissions: FindMissions): ActScreens =>
  fieldScreens({
    load: (visit) => load(visit, findMissions),
    fields: (visit: Visit, { offered }: Named) => ({
      companies: companiesField(offered),
      name: nameField,
      email: emailField,
      organisation: organisationField,
      message: messageField,
      privacy: ask.note(
        '',
        privacyNote(visit, requestWords.privacy[visit.lang](introductionRetention.months)),
      ),
    }),
    page: (visit, named) => {
      const { lang, site, url } = visit;
      const { offered } = named;
      const sent = outcomeText(visit);
      const slugs = offered.map((one) => one.slug);
      const shortlist = { path: withCompanies(shortlistPath, slugs), label: shortlistWords.title[lang] };
      const lead = site.mail === 'none' ? introductionWords.lead : requestWords.lead;
      return {
        title: introductionWords.ask[lang],
        lead: sent || offered.length === 0 ? undefined : lead[lang],
        crumbs: slugs.length > 1 ? [...directoryCrumbs(lang), shortlist] : directoryCrumbs(lang, offered[0]),
        path: withCompanies(requestPath, slugs),
        headers: { 'x-robots-tag': 'noindex' },
        before: (
          <>
            <ShowNotice visit={visit} named={named} />
            <LeftOut visit={visit} named={named} />
          </>
        ),
        closed: !sent && offered.length === 0 ? requestWords.noneNamed[lang] : null,
        sent,
        after: url.searchParams.has('envoi') && site.mail === 'outbox' && (
          <MailNotice visit={visit} forCompany />
        ),
        values: { companies: offered.slice(0, limits.companiesPerRequest) },
        button: submissionWords.send[lang],
        ...(named.mission && atShow(visit, named.mission, offered)),
      };
    },
    mails: toOne,
    act: async ({ ctx, site, lang }, { mission }, { values, key }) => {
      const actorIds = values.companies.map((one) => one.id);
      return sentOnce(
        await requestIntroductions(
          ctx,
          site,
          { ...values, lang, mission: mission?.slug },
          { actorIds, once: key },
        ),
      );
    },
    refusals: { ...submissionRefusals, ...requestRefusals },
    next: (_done, _visit, { mission }) => `${requestPath}?envoi${mission ? `&mission=${mission.slug}` : ''}`,
  });
