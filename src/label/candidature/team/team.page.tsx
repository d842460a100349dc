import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { may, roleNames } from '#kit/context/viewer.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { byField } from '#kit/forms/declare-form.tsx';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { leaverNotice } from '#people/parts.tsx';
import { hiddenFromDemo, type InvitedMember, invitedTeam, mayKeepMandate } from '#people/public.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { ownDossier } from '../candidatures/access.page.ts';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import type { Candidature } from '../candidatures/queries.ts';
import { takeLetterLink } from '../letters/link-cookie.page.ts';
import {
  editorInvitation,
  editorRemoval,
  readerInvitation,
  readerRemoval,
  showsReadingLink,
  teamPath,
} from './forms.page.ts';
import { accessWords, teamWords } from './messages.ts';
import { readingAddress } from './reading.page.tsx';
import { type ReadingLink, readingLinks } from './reading-links.queries.ts';
import { isInvitedRole } from './rules.ts';

type TeamMembersProps = {
  readonly visit: Visit;
  readonly team: readonly InvitedMember[];
  /** Whether this viewer keeps the mandates of editors: they alone see addresses and who came. */
  readonly keeps: 'yes' | 'no';
  /** By person: what their removal would leave without a holder, or stop. */
  readonly warnings: ReadonlyMap<string, VNode | null>;
};

/** Who holds a mandate on the file; for the lead, who came and the way to end one. */
export function TeamMembers({ visit, team, keeps, warnings }: TeamMembersProps) {
  const { lang } = visit;
  const w = inLang(teamWords, lang);
  return (
    <DataTable
      id="members"
      caption={w.members}
      rows={team}
      columns={[
        {
          head: w.member,
          cell: (one) => (
            <>
              {one.name ?? w.erased}
              {keeps === 'yes' && one.email && <p class="muted">{one.email}</p>}
            </>
          ),
        },
        { head: w.role, cell: (one) => <RoleAndAccess visit={visit} member={one} /> },
        {
          head: w.since,
          cell: ({ startsOn, endsOn }) =>
            formatPartialDate(startsOn, lang) +
            (endsOn === null ? '' : `, ${w.until(formatPartialDate(endsOn, lang))}`),
        },
        keeps === 'yes' && {
          head: w.came,
          cell: (one) => <FirstSignIn visit={visit} member={one} />,
        },
        keeps === 'yes' && {
          head: w.acts,
          // A lead's own role, and one with an end date, are changed on the page of roles.
          cell: (one) =>
            isInvitedRole(one.role) &&
            one.endsOn === null && (
              <editorRemoval.Form
                visit={visit}
                thing={one.mandateId}
                about={one.name ?? w.erased}
                intro={
                  <>
                    {warnings.get(one.personId)}
                    <p>{w.endMeans}</p>
                  </>
                }
              />
            ),
        },
      ]}
    />
  );
}

interface MemberProps {
  readonly visit: Visit;
  readonly member: InvitedMember;
}

function RoleAndAccess({ visit: { lang }, member: { role } }: MemberProps): VNode {
  return (
    <>
      {roleNames[role][lang]}
      {isInvitedRole(role) && <p class="muted">{accessWords[role].name[lang]}</p>}
    </>
  );
}

function FirstSignIn({ visit, member: { cameAt, role, mandateId, name } }: MemberProps): VNode {
  const w = inLang(teamWords, visit.lang);
  if (cameAt !== null) return <>{formatDay(new Date(cameAt), visit.lang)}</>;
  return (
    <>
      {w.notCame}
      {visit.site.mail === 'none' && isInvitedRole(role) && (
        <p>
          <a href={visit.href(`/mandats/${mandateId}`)}>
            {w.getLink}
            <span class="visually-hidden">, {name}</span>
          </a>
        </p>
      )}
    </>
  );
}

type TeamReadersProps = {
  readonly visit: Visit;
  readonly candidature: Candidature;
  readonly links: readonly ReadingLink[];
};

/** The guests who only read: where each link stands, how to close one, how to send another. */
export function TeamReaders({ visit, candidature, links }: TeamReadersProps) {
  const { lang } = visit;
  const w = inLang(teamWords, lang);
  return (
    <section aria-labelledby="readers">
      <h2 id="readers">{w.readers}</h2>
      <p>{w.readersLead}</p>
      {links.length === 0 && <p>{w.noReader}</p>}
      <ul class="stack">
        {links.map((one) => (
          <li key={one.id}>
            <strong>{one.reader ?? w.erased}</strong>,{' '}
            {one.state === 'waiting' && visit.site.mail === 'none' ? w.notSent : w[one.state]}. {w.ends}{' '}
            {formatDay(one.expiresAt, lang)}.
            {(one.state === 'waiting' || one.state === 'opened') && (
              <readerRemoval.Form visit={visit} thing={one.id} about={one.reader ?? w.erased} />
            )}
          </li>
        ))}
      </ul>
      <readerInvitation.Form visit={visit} thing={candidature} />
    </section>
  );
}

/** GET /candidatures/:slug/dossier/equipe: who writes, who was invited and came, who only reads. */
export const showTeam: Screen = async (visit) => {
  const candidature = await ownDossier(visit);
  const { lang, ctx, viewer } = visit;
  const w = inLang(teamWords, lang);
  const { id, title, organisationId } = candidature;
  const keeps = mayKeepMandate(viewer, 'territory_editor', organisationId);
  const lends = may(viewer, labelPermissions, 'candidature.lend', organisationId);
  const hiddenIds = await hiddenFromDemo(visit);
  const team = (await invitedTeam(ctx, organisationId)).filter((one) => !hiddenIds.has(one.mandateId));
  const warnings = new Map<string, VNode | null>();
  for (const { personId, role } of keeps ? team : [])
    if (isInvitedRole(role))
      warnings.set(personId, await leaverNotice(visit, { personId, organisationId, roles: [role] }));
  const link = takeLetterLink(visit, teamPath(visit), showsReadingLink(visit));
  return page(visit, {
    title: w.title,
    ...dossierFrame(lang, candidature),
    headers: { 'cache-control': 'private, no-store', ...link?.headers },
    heading: { kicker: title[lang], lead: w.lead },
    body: (
      <>
        {visit.site.mail === 'none' && keeps && <MissingMail visit={visit} advice={w.noMail} />}
        {link && (
          <Notice kind="success" title={w.linkOnce}>
            <p>
              <a href={visit.href(`/lectures/${link.secret}`)}>{readingAddress(visit, link.secret)}</a>
            </p>
            <p>{w.linkOnceHint}</p>
          </Notice>
        )}
        <TeamMembers visit={visit} team={team} warnings={warnings} keeps={keeps ? 'yes' : 'no'} />
        {keeps ? (
          <section aria-labelledby="invite-editor">
            <h2 id="invite-editor">{w.inviteEditor}</h2>
            <editorInvitation.Form visit={visit} thing={candidature} />
          </section>
        ) : (
          <p>{w.leadOnly}</p>
        )}
        {lends && <TeamReaders visit={visit} candidature={candidature} links={await readingLinks(ctx, id)} />}
      </>
    ),
  });
};

/** POST of the same, by the button pressed. */
export const postTeam: Screen = byField('act', {
  end: editorRemoval.postOn(showTeam),
  close: readerRemoval.postOn(showTeam),
  lend: readerInvitation.postOn(showTeam),
  '': editorInvitation.postOn(showTeam),
});
