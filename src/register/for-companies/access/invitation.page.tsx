import type { VNode } from 'preact';
import { nameWithAddress } from '#kit/base/email.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { refuse } from '#kit/base/result.ts';
import { isOffered } from '#kit/context/areas.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import { ifMailed } from '#kit/forms/mail-outcome.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { listWords } from '#kit/lists/messages.ts';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { closedField, SignInCommand } from '#people/parts.tsx';
import { uninvitableAmong, unsubscribedAmong } from '#people/public.ts';
import { closedAmong } from '#register/actors/core/closure.queries.ts';
import { itemLists } from '#register/actors/publishing/list.component.tsx';
import { companiesById } from '#register/community/companies/company.queries.ts';
import type { ListedCompany } from '#register/community/companies/company.rules.ts';
import { readPeople } from '#register/community/companies/people.queries.ts';
import { type CompanyPerson, roleForNewcomer } from '#register/community/companies/people.rules.ts';
import { contactRefusals } from '#register/community/contacts/messages.ts';
import { selectionTable } from '#register/team-table/table/list.page.tsx';
import { inviteContacts } from './invitation.actions.ts';
import { invitedAmong } from './invitation.rules.ts';
import { managedField } from './managed.component.ts';
import { invitationRefusals, invitationWords, managedWords } from './messages.ts';

const namesShown = 20;

interface Newcomer {
  readonly text: string;
  readonly isMain: boolean;
  readonly hasManager: boolean;
}

interface Selection {
  /** Those that have somebody to invite. */
  readonly companies: readonly ListedCompany[];
  readonly unreachable: readonly ListedCompany[];
  /** Of those, the ones that have closed: their names by id. */
  readonly closed: ReadonlyMap<string, string>;
  readonly barred: ReadonlySet<string>;
  readonly newcomers: readonly Newcomer[];
  /** How many people each choice would newly invite. */
  readonly counts: Readonly<Record<'main' | 'all', number>>;
  readonly back: { readonly path: string; readonly label: string };
  readonly hidden: Readonly<Record<'list' | 'seen', string>>;
}

function newcomersOf(
  company: ListedCompany,
  people: readonly CompanyPerson[],
  barred: ReadonlySet<string>,
): Newcomer[] {
  const [main] = invitedAmong(people, { whom: 'main', again: false }, barred);
  return invitedAmong(people, { whom: 'all', again: false }, barred).map((one) => ({
    text: `${nameWithAddress(one)} → ${company.name}`,
    isMain: one.email === main?.email,
    hasManager: roleForNewcomer(people) === 'company_member',
  }));
}

function newcomerLists(newcomers: readonly Newcomer[], lang: Lang): VNode {
  const lists = [true, false].map((isMain) => ({
    title: invitationWords[isMain ? 'mainContacts' : 'otherContacts'][lang],
    lines: newcomers
      .filter((one) => one.isMain === isMain)
      .map(({ text, hasManager }) => (hasManager ? `${text} (${managedWords.mark[lang]})` : text)),
  }));
  return itemLists(lists, lang);
}

async function load(request: Visit): Promise<Selection> {
  const visit = await withSelection(request);
  const table = await selectionTable(visit);
  const ids = (await selectedRows(visit, table)).map((one) => one.id);
  const selected = await companiesById(visit.ctx, ids);
  const people = await readPeople(visit.ctx, selected);
  const addresses = [...people.values()].flat().flatMap((one) => one.email ?? []);
  const barred = new Set([
    ...(await unsubscribedAmong(visit.ctx, addresses)),
    ...(await uninvitableAmong(visit, addresses)),
  ]);
  const reach = ({ id }: ListedCompany, whom: 'main' | 'all', again: boolean): number =>
    invitedAmong(people.get(id) ?? [], { whom, again }, barred).length;
  const companies = selected.filter((one) => reach(one, 'all', true) > 0);
  const closed = await closedAmong(
    visit.ctx,
    companies.map((one) => one.id),
  );
  const total = (whom: 'main' | 'all'): number =>
    selected.reduce((sum, one) => sum + (closed.has(one.id) ? 0 : reach(one, whom, false)), 0);
  return {
    companies,
    closed,
    unreachable: selected.filter((one) => reach(one, 'all', true) === 0),
    barred,
    newcomers: companies.flatMap((one) => newcomersOf(one, people.get(one.id) ?? [], barred)),
    counts: { main: total('main'), all: total('all') },
    back: { path: table.address, label: table.title },
    hidden: { list: visit.url.search, seen: sha256(ids.toSorted().join()) },
  };
}

function namesOf(companies: readonly ListedCompany[]): string {
  const names = companies.slice(0, namesShown).map((one) => one.name);
  return names.join(', ') + (companies.length > namesShown ? `… (${companies.length})` : '');
}

/** The team gets no sign-in link for a company, since it could then act in its name. */
function WithoutMail({ visit, selection }: { readonly visit: Visit; readonly selection: string }): VNode {
  const w = inLang(invitationWords, visit.lang);
  const path = '/territoire/acteurs/selection/enquete';
  return (
    <MissingMail visit={visit} advice={w.noMail}>
      {isOffered(visit.ctx, { path }) && (
        <p>
          <a href={visit.href(path + selection)}>{w.useSurvey}</a>
        </p>
      )}
      <p>
        {w.hostLink} <SignInCommand lang={visit.lang} email={null} />
      </p>
    </MissingMail>
  );
}

function MissingContacts({
  visit,
  companies,
}: {
  readonly visit: Visit;
  readonly companies: readonly ListedCompany[];
}): VNode {
  const w = inLang(invitationWords, visit.lang);
  return (
    <>
      <p>
        {w.unreachable} {w.addContacts}
      </p>
      <ul>
        {companies.slice(0, namesShown).map(({ slug, name }) => (
          <li key={slug}>
            <a href={visit.href(`/acteurs/${slug}/contacts/nouveau`)}>{name}</a>
          </li>
        ))}
        {companies.length > namesShown && <li>… ({companies.length})</li>}
      </ul>
    </>
  );
}

/** /territoire/acteurs/selection/invitation */
export const invitationForm: ActScreens = fieldScreens({
  load,
  fields: ({ lang, site }: Visit, { counts, closed, companies, newcomers }: Selection) => ({
    whom: ask.choice(
      invitationWords.whom,
      { main: invitationWords.main[lang](counts.main), all: invitationWords.all[lang](counts.all) },
      { kind: 'radio', hint: invitationWords.whomHint },
    ),
    closed: closedField([...closed.values()], lang),
    managed: managedField(companies.length > 1 && newcomers.some((one) => one.hasManager)),
    again: ask.tick(invitationWords.again).askedIf(site.mail !== 'none'),
    note: ask
      .long(invitationWords.note, { hint: invitationWords.noteHint, max: 2000 })
      .optional()
      .askedIf(site.mail !== 'none'),
    seen: ask.hidden(),
  }),
  page: (visit, { companies, unreachable, back, hidden, newcomers }) => {
    const w = inLang(invitationWords, visit.lang);
    return {
      title: w.title,
      lead: w.lead,
      crumbs: [back],
      closed: companies.length + unreachable.length === 0 ? listWords.noneSelected[visit.lang] : null,
      instead: companies.length === 0 && <MissingContacts visit={visit} companies={unreachable} />,
      before: companies.length > 0 && (
        <>
          <WithoutMail visit={visit} selection={hidden.list} />
          <p>{namesOf(companies)}</p>
          {newcomerLists(newcomers, visit.lang)}
          {unreachable.length > 0 && <Notice kind="info" text={`${w.unreachable} ${namesOf(unreachable)}`} />}
        </>
      ),
      hidden,
      values: { whom: 'main' as const, closed: 'skip' as const, managed: 'skip' as const },
      button: ifMailed(visit, w.send, w.giveAccess),
    };
  },
  act: async (visit, selection, sent) => {
    if (sent.values.seen !== selection.hidden.seen) return refuse('SELECTION_CHANGED' as const);
    const isKept = ({ id }: ListedCompany): boolean =>
      sent.values.closed === 'include' || !selection.closed.has(id);
    return inviteContacts(visit, { ...selection, companies: selection.companies.filter(isKept) }, sent);
  },
  refusals: { ...invitationRefusals, SELECTION_CHANGED: contactRefusals.SELECTION_CHANGED },
  next: (count, _, { back: { path } }) => `${path}${path.includes('?') ? '&' : '?'}envoyes=${count}`,
});
