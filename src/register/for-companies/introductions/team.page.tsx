// /territoire/acteurs/selection/mise-en-relation: for the table's selection, or for `?company=<slug>` from a panel.

import { inLang, type Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { listWords } from '#kit/lists/messages.ts';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { Crumb } from '#kit/ui/page.tsx';
import { teamReader } from '#register/actors/core/visibility.queries.ts';
import {
  type NamedCompany,
  namedCompanies,
  refusingAmong,
} from '#register/community/shortlist-links/companies.queries.ts';
import { actingOf, editors } from '#register/team-table/table/change.actions.ts';
import { selectionTable } from '#register/team-table/table/list.page.tsx';
import { setRefusal } from './answer.actions.ts';
import { companiesField, missionField } from './fields.component.ts';
import { byAct } from './follow-up.page.ts';
import { countContacts } from './mailed.queries.ts';
import { introductionWords } from './messages.ts';
import { recipientsOf } from './queries.ts';
import { requestRefusals, requestWords } from './request.messages.ts';
import { type FindMissions, limits, type MissionChoice, queuePath } from './rules.ts';
import { introduce } from './team.actions.ts';
import { obstacleNames, teamWords } from './team.messages.ts';

interface Selection {
  readonly companies: readonly NamedCompany[];
  readonly back: Crumb;
  readonly hidden: Readonly<Record<'list' | 'seen', string>>;
}

async function loadSelection(request: Visit): Promise<Selection> {
  const visit = await withSelection(request);
  actingOf(visit);
  const named = visit.url.searchParams.getAll('company');
  const table = await selectionTable(visit);
  const slugs = named.length > 0 ? named : (await selectedRows(visit, table)).map((one) => one.slug);
  const companies = await namedCompanies(teamReader(visit.ctx), slugs);
  const only = named.length === 1 ? companies[0] : undefined;
  return {
    companies,
    back: only
      ? { path: `/acteurs/${only.slug}`, label: only.name }
      : { path: table.address, label: table.title },
    hidden: { list: visit.url.search, seen: sha256(companies.map((one) => one.id).join()) },
  };
}

const namesShown = 20;

function namesOf(companies: readonly NamedCompany[]): string {
  const names = companies.slice(0, namesShown).map((one) => one.name);
  return names.join(', ') + (companies.length > namesShown ? '…' : '');
}

interface Introducing extends Selection {
  readonly offered: readonly NamedCompany[];
  readonly leftOut: ReadonlyMap<keyof typeof obstacleNames, readonly NamedCompany[]>;
  readonly missions: readonly MissionChoice[];
}

const languages: Readonly<Record<Lang, string>> = { fr: 'Français', en: 'English' };

function introductionForm(findMissions: FindMissions): ActScreens {
  return fieldScreens({
    load: async (visit: Visit): Promise<Introducing> => {
      const selection = await loadSelection(visit);
      const { companies } = selection;
      const recipients = await recipientsOf(
        visit.ctx,
        companies.map((one) => ({ actorId: one.id })),
      );
      const isOffered = (one: NamedCompany): boolean => one.obstacle === null && recipients.has(one.id);
      const others = companies.filter((one) => !isOffered(one));
      return {
        ...selection,
        offered: companies.filter(isOffered),
        leftOut: Map.groupBy(others, (one) => one.obstacle ?? 'noContact'),
        missions: await findMissions(visit.ctx),
      };
    },
    fields: (_: Visit, { offered, missions }: Introducing) => ({
      companies: companiesField(offered),
      name: ask.text(teamWords.person, { autocomplete: 'off' }).named('author'),
      email: ask.email(teamWords.personEmail, { autocomplete: 'off' }),
      organisation: ask.text(teamWords.personOrganisation, { autocomplete: 'off' }).optional(),
      lang: ask.choice(teamWords.personLang, languages, { kind: 'radio' }),
      message: ask.long(introductionWords.message, {
        hint: teamWords.messageHint,
        max: limits.messageLength,
      }),
      mission: missionField(missions).askedIf(missions.length > 0),
      isAgreed: ask.tick(teamWords.isAgreed).or(false),
    }),
    page: ({ lang, site }, { offered, leftOut, back, hidden }) => {
      const w = inLang(teamWords, lang);
      return {
        title: w.introduce,
        lead: site.mail === 'none' ? undefined : w.introduceLead,
        crumbs: [back],
        before: [...leftOut].map(([obstacle, some]) => (
          <Notice key={obstacle} kind="warning" title={obstacleNames[obstacle][lang]} text={namesOf(some)} />
        )),
        closed: offered.length === 0 ? w.noneSelected : null,
        hidden: { list: hidden.list },
        values: { companies: offered.slice(0, limits.companiesPerRequest), lang },
        button: w.send,
      };
    },
    mails: async ({ ctx }, { offered }) => {
      const rows = offered.map(({ id }) => ({ actorId: id }));
      return { to: 1 + (await countContacts(ctx, rows)), atMost: true };
    },
    act: ({ ctx, site }, _, { values: { companies, mission, isAgreed, ...request }, key }) => {
      const actorIds = companies.map((one) => one.id);
      return introduce(ctx, site, { request, actorIds, isAgreed, mission: mission?.slug ?? null }, key);
    },
    refusals: { ...requestRefusals, NO_CONTACT: requestRefusals.COMPANY_UNAVAILABLE },
    next: () => queuePath,
  });
}

const refusalForm: ActScreens = fieldScreens({
  load: async (visit: Visit) => {
    const selection = await loadSelection(visit);
    const ids = selection.companies.map((one) => one.id);
    return { ...selection, ids, refusing: await refusingAmong(visit.ctx, ids) };
  },
  fields: {
    requests: ask.choice(
      teamWords.requests,
      { take: teamWords.takes, refuse: teamWords.refuses },
      { kind: 'radio' },
    ),
    seen: ask.hidden(),
  },
  page: ({ lang }, { companies, refusing, back, hidden }) => {
    const refusers = companies.filter((one) => refusing.has(one.id));
    const isMixed = refusers.length > 0 && refusers.length < companies.length;
    return {
      title: teamWords.preference[lang],
      lead: teamWords.preferenceLead[lang],
      crumbs: [back],
      before: (
        <>
          <p>{namesOf(companies)}</p>
          {isMixed && <Notice kind="info" title={obstacleNames.refusesAll[lang]} text={namesOf(refusers)} />}
        </>
      ),
      closed: companies.length === 0 ? listWords.noneSelected[lang] : null,
      hidden,
      saved: isMixed ? {} : { requests: refusers.length > 0 ? ('refuse' as const) : ('take' as const) },
      button: requestWords.save[lang],
    };
  },
  act: async ({ ctx }, { ids, hidden }, { values }) => {
    if (values.seen !== hidden.seen) return refuse('SELECTION_CHANGED' as const);
    return setRefusal({ ctx, allowed: editors }, ids, values.requests === 'refuse');
  },
  refusals: { SELECTION_CHANGED: listWords.selectionChanged },
});

export function teamForm(findMissions: FindMissions): ActScreens {
  return byAct({ '': introductionForm(findMissions), refus: refusalForm });
}
