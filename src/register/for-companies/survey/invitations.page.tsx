import { counted } from '#kit/base/grammar.ts';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { List } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { stateChoices } from '#kit/lists/states.ts';
import { page } from '#kit/ui/page.tsx';
import { mailStatusesOf, messageStates, wasDropped } from '#people/public.ts';
import { contactWords } from '#register/community/contacts/messages.ts';
import { campaignFrame, loadCampaign } from './campaign.page.tsx';
import { campaignPath } from './campaign.rules.ts';
import { invitationExportNames } from './export-names.rules.ts';
import { awaitsAnswer, awaitsMail } from './links.actions.ts';
import { campaignWords, invitationStates, invitationWords } from './messages.ts';
import { type Invitation, readInvitations } from './queries.ts';
import type { Campaign } from './questions.rules.ts';

export interface InvitationRow extends Invitation {
  readonly state: keyof typeof invitationStates;
}

interface InvitationList extends List<InvitationRow> {
  readonly campaign: Campaign;
  readonly rows: readonly InvitationRow[];
}

/** What went to a contact's former address was not sent to the present one. */
function withoutFormerSending(one: Invitation): Invitation {
  const isFormer = one.contactId !== null && !one.hasLink && !one.isMailed && awaitsAnswer(one);
  return isFormer ? { ...one, sentAt: null, messageId: null } : one;
}

async function withStates({ ctx }: Visit, all: readonly Invitation[]): Promise<InvitationRow[]> {
  const messages = await messageStates(
    ctx,
    all.flatMap((one) => one.messageId ?? []),
  );
  const refusing = await mailStatusesOf(
    ctx,
    all.flatMap((one) => one.email ?? []),
  );
  const stateOf = (one: Invitation): InvitationRow['state'] => {
    if (one.isRevoked) return 'revoked';
    if (one.hasAnswered) return 'answered';
    const refusal = refusing.get(one.email ?? '');
    if (refusal) return refusal.status === 'dead' ? 'failed' : 'unsubscribed';
    if (wasDropped(messages.get(one.messageId ?? '')?.failure)) return 'unsent';
    if (messages.get(one.messageId ?? '')?.failed) return 'failed';
    return one.sentAt ? 'sent' : 'unsent';
  };
  return all.map((one) => ({ ...one, state: stateOf(one) }));
}

export async function invitationList(visit: Visit): Promise<InvitationList> {
  const { ctx, lang, href } = visit;
  const campaign = await loadCampaign(visit);
  const w = inLang(invitationWords, lang);
  const path = campaignPath(campaign, 'invitations');
  const isOpen = campaign.closesOn >= civilDay(ctx.now());
  const invitations = await readInvitations(ctx, campaign.id);
  const inviteAll = `/territoire/acteurs/selection/enquete?selection=tout&enquete=${campaign.id}`;
  return {
    campaign,
    path,
    title: w.title,
    fileName: `invitations-${campaign.year}`,
    exportNames: invitationExportNames,
    actionParameters: ['envoi=premier'],
    count: (count) => counted(count, lang, 'invitation'),
    rows: await withStates(visit, isOpen ? invitations.map(withoutFormerSending) : invitations),
    key: (row) => row.id,
    name: (row) => `${row.actorName} ${row.contactName ?? row.email ?? ''}`,
    columns: [
      {
        id: 'organisation',
        head: contactWords.organisation[lang],
        type: 'text',
        value: (row) => row.actorName,
      },
      { id: 'contact', head: w.contact, type: 'text', value: (row) => row.contactName },
      { id: 'courriel', head: contactWords.email[lang], type: 'text', value: (row) => row.email },
      {
        id: 'etat',
        head: w.state,
        type: 'choice',
        filter: true,
        choices: stateChoices(inLang(invitationStates, lang), {
          failed: 'failed',
          unsent: 'waiting',
          sent: 'waiting',
          answered: 'good',
          unsubscribed: 'neutral',
          revoked: 'neutral',
        }),
        value: (row) => row.state,
      },
      { id: 'envoi', head: w.sentOn, type: 'date', value: (row) => row.sentAt && civilDay(row.sentAt) },
      {
        type: 'links',
        head: w.actions,
        cell: (row) =>
          isOpen &&
          row.isListed && (
            <a href={href(`${path}/nouveau-lien/${row.id}`)}>
              {w.reissue}
              <span class="visually-hidden">, {row.actorName}</span>
            </a>
          ),
      },
    ],
    empty: { title: w.empty, text: w.emptyHint, action: isOpen && { path: inviteAll, label: w.inviteAll } },
    actions: [
      { path: `${path}/relance`, label: w.remind },
      { path: `${path}/desactivation`, label: w.revoke },
    ],
  };
}

/** GET /territoire/enquetes/:id/invitations */
export const showInvitations: Screen = async (visit) => {
  const { ctx, lang, url } = visit;
  const w = inLang(invitationWords, lang);
  const list = await invitationList(visit);
  const { campaign, rows } = list;
  const unreached = rows.filter((row) => row.state === 'failed' || row.state === 'unsent').length;
  const canRemind = campaign.closesOn >= civilDay(ctx.now()) && rows.some(awaitsAnswer);
  const canInvite =
    canRemind &&
    visit.site.mail !== 'none' &&
    rows.some((row) => awaitsMail(row) && row.state !== 'unsubscribed');
  return page(visit, {
    ...(await campaignFrame(visit, campaign)),
    actions: [
      canInvite && {
        path: `${list.path}/relance?selection=tout&envoi=premier`,
        label: w.mailAll,
        main: true,
      },
      canRemind && { path: `${list.path}/relance?selection=tout`, label: w.remindAll, main: !canInvite },
      { path: campaignPath(campaign, 'modifier'), label: campaignWords.edit[lang] },
    ],
    notice: url.searchParams.has('desactives')
      ? { kind: 'success', text: w.revoked }
      : unreached > 0 && { kind: 'warning', text: w.unreached(unreached) },
    body: await listView(visit, list),
  });
};
