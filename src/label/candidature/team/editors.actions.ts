import { type Repeated, runAction } from '#journal/action.ts';
import { addressIn, inLang, type Lang } from '#kit/base/i18n.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { hidden } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { aboutRole, invitedTeam, mayKeepMandate, teamOf } from '#people/public.ts';
import { addMessage, endMandates, enterPerson, entrustMandate } from '#people/writes.ts';
import { labelPermissions, ownCandidature } from '../../core/permissions.ts';
import { isTeamRole } from '../candidatures/membership.queries.ts';
import { findCandidature } from '../candidatures/queries.ts';
import { teamWords } from './messages.ts';
import { type EditorInvited, isInvitedRole } from './rules.ts';

export type InviteEditorRefusal = 'ALREADY_HELD' | 'HAS_WIDER_ACCESS';

type Invitation = EditorInvited & {
  readonly slug: string;
  readonly once: string;
  readonly lang: Lang;
  readonly publicUrl: string;
};

/** Invites somebody to write the file: an account when they have none, a mandate from today, and the message that says so. */
export async function inviteEditor(
  ctx: Ctx,
  viewer: Viewer,
  { name, email, role, slug, once, lang, publicUrl }: Invitation,
): Promise<Result<string, InviteEditorRefusal | Repeated>> {
  const { organisationId } = await ownCandidature(ctx, viewer, slug);
  if (!mayKeepMandate(viewer, role, organisationId)) throw new Stop('FORBIDDEN');
  // A narrower role would not take the wider one away.
  const isMember = (await invitedTeam(ctx, organisationId)).some(
    (one) => one.email === email && one.endsOn === null && isTeamRole(one.role),
  );
  if (role === 'territory_writer' && isMember) return refuse('HAS_WIDER_ACCESS');
  const { title } = present(await findCandidature(ctx, slug), 'an owned candidature exists');
  const acting = present(viewer.acting, 'a lead acts under a mandate');
  const at = ctx.now();
  const startsOn = civilDay(at);
  const mail = translatedMail((each) => {
    const w = inLang(teamWords, each);
    const href = `${publicUrl}${addressIn(each, '/connexion')}?vers=${encodeURIComponent(`/candidatures/${slug}/dossier`)}`;
    return {
      subject: w.editorSubject(title[each]),
      body: w.editorBody(title[each], acting.organisationName, href),
    };
  }, lang);
  return runAction<string, InviteEditorRefusal>(ctx, {
    allowed: hidden(labelPermissions, 'candidature.edit'),
    once,
    events: (id) => ({
      event: 'mandate.granted',
      subject: `people/mandate/${id}`,
      data: { organisation: organisationId, role, starts_on: startsOn, ends_on: null },
    }),
    work: async (tx) => {
      const personId = await enterPerson(tx, { name, email, standing: 'user' }, at);
      const held = { personId, organisationId, role, startsOn, grantedBy: acting.id } as const;
      const id = await entrustMandate(tx, held, at);
      await addMessage(tx, { recipient: email, ...mail, about: aboutRole(held) }, at);
      return ok(id);
    },
    constraints: {
      mandate_held_once: 'ALREADY_HELD',
      mandate_same_start: 'ALREADY_HELD',
    },
  });
}

/** Ends an editor's mandate now. Ended already, or not an editor of this team: nothing is found. */
export async function endEditor(
  ctx: Ctx,
  viewer: Viewer,
  { slug, mandateId }: { readonly slug: string; readonly mandateId: string },
): Promise<void> {
  const { organisationId } = await ownCandidature(ctx, viewer, slug);
  if (!mayKeepMandate(viewer, 'territory_editor', organisationId)) throw new Stop('FORBIDDEN');
  const team = await teamOf(ctx, organisationId);
  const member = team.find((one) => one.mandateId === mandateId && isInvitedRole(one.role));
  if (!member) throw new Stop('NOT_FOUND');
  const today = civilDay(ctx.now());
  const event = { event: 'mandate.ended', subject: `people/mandate/${mandateId}`, data: { ends_on: today } };
  const done = await runAction(ctx, {
    allowed: hidden(labelPermissions, 'candidature.edit'),
    once: null,
    events: event,
    work: async (tx) => {
      const held = { personId: member.personId, organisationId, roles: [member.role] };
      await endMandates(tx, held, today, today);
      return ok(null);
    },
  });
  present(done.ok ? true : null, 'a mandate in force may end');
}
