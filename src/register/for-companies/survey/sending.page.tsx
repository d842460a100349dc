// The forms that mail or download links, and the one that revokes them.

import { counted } from '#kit/base/grammar.ts';
import { inLang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { toCsv } from '#kit/formats/csv.ts';
import { type ActPage, type ActScreens, actScreens, type Sent } from '#kit/forms/act-screens.tsx';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import { ifMailed } from '#kit/forms/mail-outcome.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { csvDownload } from '#kit/http/answers.ts';
import type { Objection } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { listWords } from '#kit/lists/messages.ts';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import { closedQuestion, signatureOf, skipsClosed } from '#people/parts.tsx';
import { unsubscribedAmong } from '#people/public.ts';
import { closedAmong } from '#register/actors/core/closure.queries.ts';
import { addressFaults } from '#register/actors/updates/claims.rules.ts';
import { generalAddressees } from '#register/community/companies/people.rules.ts';
import { contactList } from '#register/community/contacts/list.page.tsx';
import { contactRefusals, contactWords } from '#register/community/contacts/messages.ts';
import { readContacts } from '#register/community/contacts/queries.ts';
import { selectionTable } from '#register/team-table/table/list.page.tsx';
import { campaignPath, surveysPath } from './campaign.rules.ts';
import { invitationExportNames } from './export-names.rules.ts';
import { type InvitationRow, invitationList } from './invitations.page.tsx';
import {
  awaitsAnswer,
  awaitsMail,
  type Guest,
  type Issued,
  invite,
  reissue,
  remind,
  revokeLinks,
  type Sending,
} from './links.actions.ts';
import { campaignWords, invitationWords, surveyRefusals } from './messages.ts';
import { readCampaigns, readInvitations } from './queries.ts';
import type { Campaign } from './questions.rules.ts';

const refusals = { ...contactRefusals, ...surveyRefusals };

interface Addressed {
  readonly email: string | null;
}

/** The buttons, and how many of the selection have an address. */
function sendingLook(visit: Visit, people: readonly Addressed[] | null): Partial<ActPage> {
  const { lang, site } = visit;
  const w = inLang(invitationWords, lang);
  const canMail = site.mail !== 'none';
  const download = { label: w.download, name: 'act', value: 'download' };
  const mailed = people?.filter((one) => one.email !== null).length ?? 0;
  return {
    before: (
      <>
        <MissingMail visit={visit} advice={w.noMail} />
        {people && <p>{w.counts(mailed, people.length - mailed)}</p>}
      </>
    ),
    button: canMail ? [{ label: w.send }, { ...download, kind: 'secondary' }] : download,
    data: { turbo: 'false' },
  };
}

/** Answers the page that counts the mails, or the file of links. */
async function sendLinks(
  visit: Visit,
  campaignId: string,
  { form, once }: Sent,
  issue: (sending: Sending) => Issued,
): Promise<Result<string | Response, keyof typeof refusals | Objection<'ALREADY_DONE'>>> {
  const { lang, site } = visit;
  const byMail = site.mail !== 'none' && form.text('act') !== 'download';
  const { publicUrl } = site;
  const linkBase = publicUrl + visit.href('/territoire/questionnaire/');
  const done = await issue({
    campaignId,
    byMail,
    lang,
    publicUrl,
    linkBase,
    once,
    signature: await signatureOf(visit),
  });
  if (!done.ok) return done;
  if (byMail) return ok(campaignPath({ id: campaignId }, `invitations?envoyes=${done.value.length}`));
  const { organisation, contact, courriel, lien } = invitationExportNames;
  const heads = [organisation, contact, courriel, lien];
  // An organisation whose contacts have no address is invited without one: the file still says whom to ask for.
  const contacts = await readContacts(
    visit.ctx,
    done.value.filter((one) => one.contactId === null).map((one) => one.actorId),
  );
  const named = Map.groupBy(
    contacts.filter((one) => one.name !== null),
    (one) => one.actorId,
  );
  const rows = done.value.map((one) => [
    one.actorName,
    one.contactId === null ? (named.get(one.actorId)?.[0]?.name ?? null) : one.contactName,
    one.email,
    one.url,
  ]);
  return ok(
    csvDownload(
      toCsv(
        heads.map((head) => head[lang]),
        rows,
      ),
      'liens.csv',
    ),
  );
}

function without<Row extends { readonly actorId: string }>(
  closed: ReadonlyMap<string, string>,
  rows: readonly Row[],
): Row[] {
  return rows.filter((row) => !closed.has(row.actorId));
}

/** Each organisation's main contact, or else all those who have an address. */
async function guestsOfTable(visit: Visit): Promise<(Guest & Addressed)[]> {
  const ids = (await selectedRows(visit, await selectionTable(visit))).map((one) => one.id);
  const contacts = (await readContacts(visit.ctx, ids)).filter((one) => one.email !== null);
  const byActor = Map.groupBy(contacts, (one) => one.actorId);
  return ids.flatMap((actorId): (Guest & Addressed)[] => {
    const own = byActor.get(actorId);
    if (!own) return [{ actorId, contactId: null, email: null }];
    return generalAddressees(own).map(({ id, email }) => ({ actorId, contactId: id, email }));
  });
}

async function guestsOfContacts(visit: Visit): Promise<(Guest & Addressed)[]> {
  const contacts = await selectedRows(visit, await contactList(visit));
  return contacts
    .filter((one) => one.isListed)
    .map(({ id, actorId, email }) => ({ actorId, contactId: id, email }));
}

/** For each survey that can be chosen, how many of these guests it would mail. */
async function mailCounts(
  { ctx, lang, site }: Visit,
  campaigns: readonly Campaign[],
  guests: readonly (Guest & Addressed)[],
): Promise<Question[]> {
  if (site.mail === 'none') return [];
  const refusing = await unsubscribedAmong(
    ctx,
    guests.flatMap((one) => one.email ?? []),
  );
  const reachable = guests.filter(({ email }) => email !== null && !refusing.has(email));
  const notes: Question[] = [];
  for (const { id, title } of campaigns) {
    const invitations = await readInvitations(ctx, id);
    const answered = new Set(invitations.filter((one) => one.hasAnswered).map((one) => one.actorId));
    const skipped = new Set(invitations.filter((one) => !awaitsMail(one)).map((one) => one.contactId));
    const mailed = reachable.filter((one) => !answered.has(one.actorId) && !skipped.has(one.contactId));
    notes.push({
      kind: 'note',
      name: `mails-${id}`,
      label: invitationWords.mailCount[lang](title, mailed.length),
    });
  }
  return notes;
}

/** /territoire/acteurs/selection/enquete and /territoire/contacts/selection/enquete */
export const invitationForm: ActScreens = actScreens({
  load: async (request: Visit) => {
    const visit = await withSelection(request);
    const guests = await (visit.path.includes('/contacts/') ? guestsOfContacts(visit) : guestsOfTable(visit));
    const campaigns = (await readCampaigns(visit.ctx)).filter(
      (one) => one.closesOn >= civilDay(visit.ctx.now()),
    );
    const closed = await closedAmong(
      visit.ctx,
      guests.map((one) => one.actorId),
    );
    const counts = await mailCounts(visit, campaigns, without(closed, guests));
    return { guests, closed, campaigns, counts, query: visit.url.searchParams };
  },
  page: (visit, { guests, closed, campaigns, counts, query }) => {
    const { lang } = visit;
    const closedChoice = closedQuestion(closed, lang);
    const w = inLang(invitationWords, lang);
    const choices = campaigns.map((one) => ({ value: one.id, label: one.title }));
    return {
      ...sendingLook(visit, without(closed, guests)),
      title: contactWords.invite[lang],
      lead: ifMailed(visit, w.inviteLead, w.linksLead),
      crumbs: [{ path: surveysPath, label: campaignWords.title[lang] }],
      closed:
        campaigns.length === 0 ? w.noCampaign : guests.length === 0 ? listWords.noneSelected[lang] : null,
      hidden: { list: String(query) },
      questions: [
        { kind: 'choice', name: 'campaign', label: campaignWords.survey[lang], choices, prompt: false },
        ...counts,
        ...closedChoice.questions,
      ],
      values: { ...closedChoice.values, campaign: query.get('enquete') },
      after: campaigns.length === 0 && (
        <p>
          <a href={visit.href(`${surveysPath}/nouvelle`)}>{campaignWords.create[lang]}</a>
        </p>
      ),
    };
  },
  act: async (visit, { guests, closed, campaigns }, sent) => {
    const campaign = campaigns.find((one) => one.id === sent.form.text('campaign'));
    if (!campaign) return refuse({ field: 'campaign', code: 'NOT_OFFERED' } as const);
    const chosen = (await skipsClosed(visit, sent.form)) ? without(closed, guests) : guests;
    return sendLinks(visit, campaign.id, sent, (sending) => invite(visit.ctx, sending, chosen));
  },
  refusals,
  next: (answer) => answer,
});

interface Selection {
  readonly campaign: Campaign;
  readonly rows: readonly InvitationRow[];
  readonly list: string;
}

async function loadSelection(request: Visit): Promise<Selection> {
  const visit = await withSelection(request);
  const list = await invitationList(visit);
  return { campaign: list.campaign, rows: await selectedRows(visit, list), list: visit.url.search };
}

function selectionFrame({ lang }: Visit, { campaign, rows, list }: Selection): Omit<ActPage, 'title'> {
  return {
    crumbs: [{ path: campaignPath(campaign, 'invitations'), label: campaign.title }],
    closed: rows.length === 0 ? listWords.noneSelected[lang] : null,
    hidden: { list },
  };
}

function isFirstMail({ list }: Selection): boolean {
  return new URLSearchParams(list).get('envoi') === 'premier';
}

/** /territoire/enquetes/:id/invitations/relance. With `envoi=premier`, the invitation itself, to those who were never mailed. */
export const reminderForm: ActScreens = actScreens({
  load: async (visit: Visit) => {
    const selection = await loadSelection(visit);
    const waiting = selection.rows.filter(isFirstMail(selection) ? awaitsMail : awaitsAnswer);
    return {
      ...selection,
      waiting,
      closed: await closedAmong(
        visit.ctx,
        waiting.map((row) => row.actorId),
      ),
    };
  },
  page: (visit, selection) => {
    const w = inLang(invitationWords, visit.lang);
    const isFirst = isFirstMail(selection);
    const rows = without(selection.closed, selection.waiting);
    return {
      ...selectionFrame(visit, selection),
      ...sendingLook(
        visit,
        rows.filter((row) => row.state !== 'unsubscribed'),
      ),
      ...closedQuestion(selection.closed, visit.lang),
      mails: {
        to: selection.waiting.filter((row) => row.email !== null && row.state !== 'unsubscribed').length,
        atMost: selection.closed.size > 0,
      },
      title: isFirst ? w.mailAll : w.remindAll,
      lead: isFirst ? w.mailLead : w.remindLead,
    };
  },
  act: async (visit, selection, sent) => {
    const rows = (await skipsClosed(visit, sent.form))
      ? without(selection.closed, selection.rows)
      : selection.rows;
    return sendLinks(visit, selection.campaign.id, sent, (sending) =>
      isFirstMail(selection)
        ? invite(
            visit.ctx,
            sending,
            rows
              .filter((row) => row.email !== null)
              .map(({ actorId, contactId }) => ({ actorId, contactId })),
          )
        : remind(visit.ctx, sending, rows),
    );
  },
  refusals,
  next: (answer) => answer,
});

/** /territoire/enquetes/:id/invitations/nouveau-lien/:invitation */
export const reissueForm: ActScreens = actScreens({
  load: async (visit: Visit) => {
    const { campaign, rows } = await invitationList(visit);
    return { campaign, row: found(rows.find((one) => one.id === visit.params['invitation'])) };
  },
  page: (visit, { campaign, row }) => {
    const { lang } = visit;
    const w = inLang(invitationWords, lang);
    const { actorName, contactName, email } = row;
    return {
      crumbs: [{ path: campaignPath(campaign, 'invitations'), label: campaign.title }],
      ...sendingLook(visit, null),
      kicker: contactName ? `${actorName} · ${contactName}` : actorName,
      title: w.reissue,
      lead: w.reissueLead,
      questions: [
        {
          kind: 'email',
          name: 'email',
          label: contactWords.email[lang],
          hint: w.emailHint,
          autocomplete: 'off',
          optional: true,
        },
      ],
      saved: { email },
    };
  },
  mails: { to: 1, atMost: true },
  act: async (visit, { campaign, row }, sent) => {
    const email = sent.form.text('email').toLowerCase() || null;
    if (email !== null && addressFaults(email, null).length > 0) return refuse('ADDRESS_INVALID' as const);
    return sendLinks(visit, campaign.id, sent, (sending) => reissue(visit.ctx, sending, row.id, email));
  },
  refusals,
  faultFields: { ADDRESS_INVALID: 'email', ADDRESS_TAKEN: 'email', UNSUBSCRIBED: 'email' },
  next: (answer) => answer,
});

/** /territoire/enquetes/:id/invitations/desactivation */
export const revocationForm: ActScreens = actScreens({
  load: loadSelection,
  page: (visit, selection) => ({
    ...selectionFrame(visit, selection),
    kicker: counted(selection.rows.length, visit.lang, 'invitation'),
    title: invitationWords.revoke[visit.lang],
    lead: invitationWords.revokeLead[visit.lang],
    button: { label: invitationWords.revoke[visit.lang], kind: 'danger' },
  }),
  act: ({ ctx }, { campaign, rows }, { once }) =>
    revokeLinks(
      ctx,
      campaign.id,
      rows.map((row) => row.id),
      once,
    ),
  refusals,
  next: (_done, _visit, { campaign }) => campaignPath(campaign, 'invitations?desactives'),
});
