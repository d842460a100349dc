// The office's forms. They share one address, and a page that shows a selection, one territory, or the form that adds one.

import type { VNode } from 'preact';
import { keyIdOf } from '#journal/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { civilDay, formatInstant } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { byField } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { selectedRows } from '#kit/lists/rows.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { type Crumb, page } from '#kit/ui/page.tsx';
import type { LabelRow } from '#label/public.ts';
import { historyPath, readTerritories } from '#label/public.ts';
import type { Organisation } from '#people/public.ts';
import { failures, fullAddress, isRead, type Member, membersPath } from '../model/member.rules.ts';
import { failureTexts, networkWords, refusals } from '../model/messages.ts';
import { acceptKey, addMember, linkLabel, removeMembers } from './actions.ts';
import { confirmRequests, confirmSite } from './applicants.actions.ts';
import { applicantWords } from './applicants.messages.ts';
import {
  ApplicantLink,
  joinForm,
  localTerritories,
  requestFacts,
  separateForm,
  territoryField,
} from './applicants.page.tsx';
import { memberList, memberPath, refreshAllForm, refreshedPath, showMembers } from './list.page.tsx';
import { memberWords, sourceNames, statusNames } from './messages.ts';
import { activeMembers, givenLabels, listMembers } from './queries.ts';
import { type Outcome, refreshMembers } from './refresh.actions.ts';
import { territoryOfMember, withOtherSheets } from './sources.rules.ts';
import { sourceOf, statusOf } from './status.rules.ts';

interface Choices {
  readonly labels: readonly LabelRow[];
  readonly territories: readonly Organisation[];
}

interface Opened extends Choices {
  readonly member: Member;
}

function crumbs({ lang }: Visit): Crumb[] {
  return [{ path: membersPath, label: memberWords.title[lang] }];
}

function labelField(labels: readonly LabelRow[]): FormField<LabelRow | null> {
  if (labels.length === 0) return ask.fixed<LabelRow | null>(null);
  return ask
    .one(networkWords.label, labels, (one, lang) => ({ value: one.slug, label: one.title[lang] }), {
      kind: 'picker',
      hint: memberWords.labelHint,
    })
    .optional();
}

async function choicesOf(visit: Visit): Promise<Choices> {
  return { labels: await givenLabels(visit.ctx), territories: await localTerritories(visit) };
}

async function opened(visit: Visit): Promise<Opened> {
  const id = await hiddenField(visit, 'id');
  const member = found(withOtherSheets(await activeMembers(visit.ctx)).find((one) => one.id === id));
  return { member, ...(await choicesOf(visit)) };
}

async function postedMembers(visit: Visit): Promise<readonly Member[]> {
  const ids = new Set((await hiddenField(visit, 'ids')).split(' '));
  return withOtherSheets(await listMembers(visit.ctx)).filter((one) => ids.has(one.id));
}

const idsOf = (members: readonly Member[]): string[] => members.map((one) => one.id);

const addForm = fieldForm({
  load: (visit): Promise<Choices & { member?: Member }> => choicesOf(visit),
  fields: (_, { labels, territories }) => ({
    url: ask.text(memberWords.address, { hint: memberWords.addressHint, max: 500 }),
    label: labelField(labels),
    territory: territoryField(territories)
      .optional()
      .askedIf(territories.length > 0),
  }),
  form: ({ lang }, { labels, territories, member }) => ({
    path: membersPath,
    hidden: { act: 'add' },
    values: member && {
      url: member.kind === 'hosted' ? null : member.url,
      territory: territories.find((one) => one.id === member.territoryId),
      label: labels.find((one) => one.slug === member.labelSlug),
    },
    button: memberWords.addButton[lang],
  }),
  act: ({ ctx, site }, _, { values: { url, label, territory }, key }) => {
    const added = { url, labelSlug: label?.slug ?? null, once: key };
    return territory ? confirmSite(ctx, site, { ...added, territory }) : addMember(ctx, site, added);
  },
  refusals,
  faultFields: {
    ...Object.fromEntries(
      [...failures, 'URL_INVALID', 'URL_CREDENTIALS', 'SITE_TAKEN', 'THIS_SITE'].map((code) => [code, 'url']),
    ),
    LABEL_TAKEN: 'label',
    OTHER_APPLICANT: 'label',
  },
  back: () => membersPath,
});

const labelForm = fieldForm({
  load: opened,
  fields: (_, { labels }) => ({ label: labelField(labels) }),
  form: ({ lang }, { member, labels }) => ({
    path: membersPath,
    hidden: { act: 'label', id: member.id },
    saved: { label: labels.find((one) => one.slug === member.labelSlug) ?? null },
    button: { label: memberWords.saveLabel[lang], kind: 'secondary' },
  }),
  act: ({ ctx }, { member }, { values }) => linkLabel(ctx, member, values.label?.slug ?? null),
  refusals,
  faultFields: { LABEL_TAKEN: 'label' },
  back: (_, { member }) => memberPath(member.id),
});

const keyForm = fieldForm({
  load: opened,
  fields: { key: ask.hidden() },
  form: ({ lang }, { member }) => ({
    path: membersPath,
    hidden: { act: 'key', id: member.id, key: member.offeredKey ?? '' },
    button: memberWords.acceptKey[lang],
  }),
  act: async ({ ctx, site }, { member }, { values, key }) => {
    const done = await acceptKey(ctx, member.id, values.key, key);
    const accepted = (await activeMembers(ctx)).filter((one) => one.id === member.id);
    if (done.ok) await refreshMembers(ctx, site, accepted);
    return done;
  },
  refusals,
  back: (_, { member }) => memberPath(member.id),
});

const refreshForm = fieldForm({
  load: postedMembers,
  form: ({ lang }, members) => ({
    path: membersPath,
    hidden: { act: 'refresh', ids: idsOf(members).join(' ') },
    button: { label: memberWords.refresh[lang], kind: 'secondary' },
  }),
  act: async ({ ctx, site }, members) => ok(await refreshMembers(ctx, site, members)),
  refusals,
  back: () => membersPath,
  next: (outcomes: readonly Outcome[]) => refreshedPath(outcomes),
});

const removeForm = fieldForm({
  load: postedMembers,
  form: ({ lang }, members) => {
    const w = inLang(memberWords, lang);
    const isRequest = members.every((one) => one.state === 'asked');
    return {
      path: membersPath,
      hidden: { act: 'remove', ids: idsOf(members).join(' ') },
      intro: isRequest
        ? undefined
        : members.some((one) => isRead(one) && one.sheets)
          ? `${w.removeHint} ${w.sheetsStay}`
          : w.removeHint,
      button: { label: isRequest ? w.decline : w.remove, kind: 'danger' },
    };
  },
  act: ({ ctx }, members) => removeMembers(ctx, idsOf(members)),
  refusals,
  back: () => membersPath,
});

const confirmForm = fieldForm({
  load: postedMembers,
  form: ({ lang }, members) => ({
    path: membersPath,
    hidden: { act: 'confirm', ids: idsOf(members).join(' ') },
    button: applicantWords.confirm[lang],
  }),
  act: ({ ctx, site }, members, { key }) => confirmRequests(ctx, site, members, key),
  refusals,
  back: () => membersPath,
});

async function confirmPage(visit: Visit, members: readonly Member[]): Promise<Response> {
  const w = inLang(memberWords, visit.lang);
  const requests = members.filter((one) => one.state === 'asked');
  const sections = requests.map(async (one) => (
    <section key={one.id} class="stack">
      <h2>{one.name}</h2>
      {await requestFacts(visit, one)}
    </section>
  ));
  return page(visit, {
    title: applicantWords.confirm[visit.lang],
    crumbs: crumbs(visit),
    heading: { lead: requests.length > 0 ? w.count(requests.length) : applicantWords.noRequest[visit.lang] },
    body: requests.length > 0 && (
      <>
        {await Promise.all(sections)}
        <confirmForm.Form visit={visit} thing={requests} />
      </>
    ),
  });
}

function addPage(visit: Visit, choices: Choices): Response {
  const w = inLang(memberWords, visit.lang);
  return page(visit, {
    title: w.add,
    crumbs: crumbs(visit),
    heading: { lead: w.addLead },
    body: <addForm.Form visit={visit} thing={choices} />,
  });
}

function MemberFacts({ visit: { ctx, lang, site }, member }: { visit: Visit; member: Member }): VNode {
  const w = inLang({ ...networkWords, ...memberWords }, lang);
  const url = fullAddress(member.url, site.publicUrl);
  return (
    <dl class="facts">
      <Fact term={w.status}>{statusNames[statusOf(member, civilDay(ctx.now()))][lang]}</Fact>
      <Fact term={w.source}>{sourceNames[sourceOf(member)][lang]}</Fact>
      {url && (
        <Fact term={w.address}>
          <a href={url}>{url}</a>
        </Fact>
      )}
      {member.readAt && <Fact term={w.updated}>{formatInstant(member.readAt, lang)}</Fact>}
      {member.failure && member.triedAt && (
        <Fact term={w.lastAttempt}>{formatInstant(member.triedAt, lang)}</Fact>
      )}
      {member.publicKey && <Fact term={w.key}>{keyIdOf(member.publicKey)}</Fact>}
    </dl>
  );
}

function Sheets({ visit, member: { id, sheets = [] } }: { visit: Visit; member: Member }): VNode | null {
  if (sheets.every((one) => one.id === id)) return null;
  const w = inLang(memberWords, visit.lang);
  return (
    <DataTable
      caption={w.sheets}
      rows={sheets}
      columns={[
        {
          head: w.sheetName,
          cell: (one) => (one.id === id ? one.name : <a href={visit.href(memberPath(one.id))}>{one.name}</a>),
        },
        {
          head: w.sheetYears,
          cell: ({ content }) => [...new Set(content?.totals.map((one) => one.year))].join(', '),
        },
      ]}
    />
  );
}

async function memberPage(visit: Visit, { member }: Pick<Opened, 'member'>): Promise<Response> {
  const { lang } = visit;
  const thing = { member, ...(await choicesOf(visit)) };
  const w = inLang(memberWords, lang);
  const territory = territoryOfMember(member, await readTerritories(visit.ctx));
  const body =
    member.state === 'asked' ? (
      <>
        <p>{w.asked}</p>
        {await requestFacts(visit, member)}
        <addForm.Form visit={visit} thing={thing} />
        <removeForm.Form visit={visit} thing={[member]} />
      </>
    ) : (
      <>
        {member.failure && (
          <Notice kind="warning" text={failureTexts[member.failure][lang]}>
            {member.offeredKey && <p>{w.newKey(keyIdOf(member.offeredKey))}</p>}
            {member.offeredKey && <keyForm.Form visit={visit} thing={thing} />}
          </Notice>
        )}
        <MemberFacts visit={visit} member={member} />
        <Sheets visit={visit} member={member} />
        {thing.labels.length > 0 && <labelForm.Form visit={visit} thing={thing} />}
        <ApplicantLink visit={visit} thing={thing} />
        {member.kind === 'spreadsheet' && <addForm.Form visit={visit} thing={thing} folded={w.takeOver} />}
        {member.kind === 'hosted' && (
          <addForm.Form visit={visit} thing={thing} folded={applicantWords.join[lang]} />
        )}
        <removeForm.Form visit={visit} thing={[member]} folded={w.remove} />
      </>
    );
  return page(visit, {
    title: member.name,
    crumbs: crumbs(visit),
    heading: {},
    actions: [
      isRead(member) && <refreshForm.Form visit={visit} thing={[member]} />,
      territory && { path: `${historyPath}/${territory.slug}`, label: w.history },
    ],
    body,
  });
}

function selectionPage(visit: Visit, members: readonly Member[], isRemoval: boolean): Response {
  const w = inLang(memberWords, visit.lang);
  const { Form } = isRemoval ? removeForm : refreshForm;
  return page(visit, {
    title: isRemoval ? w.remove : w.refresh,
    crumbs: crumbs(visit),
    heading: { lead: members.length > 0 ? w.count(members.length) : w.noSelection },
    body: members.length > 0 && (
      <>
        <p>{members.map((one) => one.name).join(', ')}</p>
        <Form visit={visit} thing={members} />
      </>
    ),
  });
}

/** GET /reseau/territoires/selection */
export const showSelection: Screen = async (visit) => {
  const act = visit.url.searchParams.get('act');
  if (act === 'add') return addPage(visit, await choicesOf(visit));
  const members = await selectedRows(visit, await memberList(visit));
  const sheet = async (): Promise<Member | undefined> =>
    withOtherSheets(await activeMembers(visit.ctx)).find(
      ({ id }) => id === visit.url.searchParams.get('ligne'),
    );
  const [member = await sheet(), other] = members;
  if (member && !other && act === null) return memberPage(visit, { member });
  if (act === 'confirm') return confirmPage(visit, members);
  return selectionPage(visit, members, act === 'remove');
};

/** POST /reseau/territoires */
export const postMembers: Screen = byField('act', {
  add: addForm.postOn(addPage),
  label: labelForm.postOn(memberPage),
  join: joinForm.postOn(memberPage),
  separate: separateForm.postOn(memberPage),
  confirm: confirmForm.postOn(async (visit) => confirmPage(visit, await postedMembers(visit))),
  key: keyForm.postOn(memberPage),
  refresh: refreshForm.postOn((visit, members) => selectionPage(visit, members, false)),
  remove: removeForm.postOn((visit, members) => selectionPage(visit, members, true)),
  'refresh-all': refreshAllForm.postOn(showMembers),
});
