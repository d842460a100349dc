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
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { type Crumb, page } from '#kit/ui/page.tsx';
import type { LabelRow } from '#label/public.ts';
import { failures, fullAddress, isRead, type Member, membersPath } from '../model/member.rules.ts';
import { failureTexts, networkWords, refusals } from '../model/messages.ts';
import { acceptKey, addMember, linkLabel, removeMembers } from './actions.ts';
import { memberList, memberPath, refreshAllForm, refreshedPath, showMembers } from './list.page.tsx';
import { memberWords, sourceNames, statusNames } from './messages.ts';
import { activeMembers, givenLabels, listMembers } from './queries.ts';
import { type Outcome, refreshMembers } from './refresh.actions.ts';
import { sourceOf, statusOf } from './status.rules.ts';

interface Labels {
  readonly labels: readonly LabelRow[];
}

interface Opened extends Labels {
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

async function opened(visit: Visit): Promise<Opened> {
  const id = await hiddenField(visit, 'id');
  const member = found((await activeMembers(visit.ctx)).find((one) => one.id === id));
  return { member, labels: await givenLabels(visit.ctx) };
}

async function postedMembers(visit: Visit): Promise<readonly Member[]> {
  const ids = new Set((await hiddenField(visit, 'ids')).split(' '));
  return (await listMembers(visit.ctx)).filter((one) => ids.has(one.id));
}

const idsOf = (members: readonly Member[]): string[] => members.map((one) => one.id);

const addForm = fieldForm({
  load: async ({ ctx }): Promise<Labels & { member?: Member }> => ({ labels: await givenLabels(ctx) }),
  fields: (_, { labels }) => ({
    url: ask.text(memberWords.address, { hint: memberWords.addressHint, max: 500 }),
    label: labelField(labels),
  }),
  form: ({ lang }, { labels, member }) => ({
    path: membersPath,
    hidden: { act: 'add' },
    values: member && { url: member.url, label: labels.find((one) => one.slug === member.labelSlug) },
    button: memberWords.addButton[lang],
  }),
  act: ({ ctx, site }, _, { values, key }) =>
    addMember(ctx, site, { url: values.url, labelSlug: values.label?.slug ?? null, once: key }),
  refusals,
  faultFields: {
    ...Object.fromEntries([...failures, 'URL_INVALID', 'URL_CREDENTIALS'].map((code) => [code, 'url'])),
    LABEL_TAKEN: 'label',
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
  act: ({ ctx }, { member }, { values }) => linkLabel(ctx, member.id, values.label?.slug ?? null),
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
      intro: isRequest ? undefined : w.removeHint,
      button: { label: isRequest ? w.decline : w.remove, kind: 'danger' },
    };
  },
  act: ({ ctx }, members) => removeMembers(ctx, idsOf(members)),
  refusals,
  back: () => membersPath,
});

function addPage(visit: Visit, { labels }: Labels): Response {
  const w = inLang(memberWords, visit.lang);
  return page(visit, {
    title: w.add,
    crumbs: crumbs(visit),
    heading: { lead: w.addLead },
    body: <addForm.Form visit={visit} thing={{ labels }} />,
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

function memberPage(visit: Visit, thing: Opened): Response {
  const { lang } = visit;
  const { member, labels } = thing;
  const w = inLang(memberWords, lang);
  const body =
    member.state === 'asked' ? (
      <>
        <p>{w.asked}</p>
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
        {labels.length > 0 && <labelForm.Form visit={visit} thing={thing} />}
        <removeForm.Form visit={visit} thing={[member]} folded={w.remove} />
      </>
    );
  return page(visit, {
    title: member.name,
    crumbs: crumbs(visit),
    heading: {},
    actions: [isRead(member) && <refreshForm.Form visit={visit} thing={[member]} />],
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
  const labels = await givenLabels(visit.ctx);
  if (act === 'add') return addPage(visit, { labels });
  const members = await selectedRows(visit, await memberList(visit));
  const [member, other] = members;
  if (member && !other && act === null) return memberPage(visit, { member, labels });
  return selectionPage(visit, members, act === 'remove');
};

/** POST /reseau/territoires */
export const postMembers: Screen = byField('act', {
  add: addForm.postOn(addPage),
  label: labelForm.postOn(memberPage),
  key: keyForm.postOn(memberPage),
  refresh: refreshForm.postOn((visit, members) => selectionPage(visit, members, false)),
  remove: removeForm.postOn((visit, members) => selectionPage(visit, members, true)),
  'refresh-all': refreshAllForm.postOn(showMembers),
});
