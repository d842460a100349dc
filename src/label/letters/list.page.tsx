import { inLang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { toOne } from '#kit/forms/mailed.ts';
import { redirect } from '#kit/http/answers.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { EmptyState } from '#kit/ui/empty-state.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { MailNotice } from '#people/parts.tsx';
import { findScope, mayInvite } from '#people/public.ts';
import { actorSuggestions } from '#register/parts.tsx';
import { namedActors, slugInLink } from '#register/public.ts';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import { findCandidature } from '../candidatures/queries.ts';
import { candidatureFor } from '../core/permissions.ts';
import { mayStillChange } from '../model/support-window.rules.ts';
import { invitationFields } from './fields.component.ts';
import { inviteLetter, remindLetter, revokeLetter } from './invitation.actions.ts';
import { AlsoSupports } from './letter.component.tsx';
import type { LetterState } from './letter.rules.ts';
import { carryLetterLink, letterAddress, takeLetterLink } from './link-cookie.page.ts';
import { letterRefusals, letterWords } from './messages.ts';
import { type TeamLetter, teamLetters } from './queries.ts';

export const lettersPath = (slug: string) => `/candidatures/${slug}/dossier/lettres`;

/** Invites a signatory; each personal datum says what it is for. */
export const invitation = fieldForm({
  load: async ({ ctx, viewer, params: { slug = '' } }) => {
    await candidatureFor(ctx, viewer, 'letter.manage', slug);
    return slug;
  },
  fields: (visit: Visit) => {
    const {
      lang,
      href,
      viewer: { acting },
    } = visit;
    const territory = acting && { slug: acting.organisationSlug, main: false };
    return invitationFields({
      suggestions: actorSuggestions({ lang, href: (path) => href(scopedPath('territory', territory, path)) }),
      slugOf: (typed) => slugOfTyped(visit, typed),
    });
  },
  form: ({ lang }, slug) => ({ path: lettersPath(slug), values: { lang }, button: letterWords.invite[lang] }),
  mails: toOne,
  act: (visit, slug, { values, key }) => {
    const linkTo = (secret: string): string => letterAddress(visit, secret, values.lang);
    return inviteLetter(visit.ctx, visit.viewer, { ...values, slug, once: key, linkTo });
  },
  refusals: letterRefusals,
  next: ({ secret }, visit, slug) =>
    redirect(visit, lettersPath(slug), carryLetterLink(visit, lettersPath(slug), secret)),
  back: (_, slug) => lettersPath(slug),
});

/** The profile that a link or a name of the team's directory means. Any other text is left for the form to judge as a slug. */
async function slugOfTyped({ ctx, viewer: { acting } }: Visit, typed: string): Promise<string> {
  if (!acting) return typed;
  const territory = (await findScope(ctx, 'territory', acting.organisationId)) ?? undefined;
  const [named, namesake] = await namedActors({ ...ctx, territory }, typed);
  return slugInLink(typed) ?? (named && !namesake ? named.slug : typed);
}

interface InvitationRow {
  readonly slug: string;
  readonly invitationId: string;
}

function invitationOf({ params: { slug = '', id = '' } }: Visit): InvitationRow {
  if (!isId(id)) throw new Stop('NOT_FOUND');
  return { slug, invitationId: id };
}

/** Writes again, with a new link. */
export const reminder = fieldForm({
  load: invitationOf,
  form: ({ lang }, { slug, invitationId }) => ({
    path: `${lettersPath(slug)}/${invitationId}/rappel`,
    button: { label: letterWords.remind[lang], kind: 'quiet' },
  }),
  mails: toOne,
  act: (visit, row, { once }) =>
    remindLetter(visit.ctx, visit.viewer, {
      ...row,
      once,
      linkTo: (secret, lang) => letterAddress(visit, secret, lang),
    }),
  refusals: letterRefusals,
  next: async ({ secret }, visit, { slug, invitationId }) => {
    const own = await candidatureFor(visit.ctx, visit.viewer, 'letter.manage', slug);
    const letter = (await visibleLetters(visit, own.id)).find((one) => one.invitationId === invitationId);
    const path = lettersPath(slug);
    // Whoever may not see the address does not get its personal link either.
    return redirect(visit, path, letter?.email ? carryLetterLink(visit, path, secret) : {});
  },
  back: (_, { slug }) => lettersPath(slug),
});

/** Withdraws an invitation, with its letter if there is one. */
const revocation = fieldForm({
  load: invitationOf,
  form: ({ lang }, { slug, invitationId }) => ({
    path: `${lettersPath(slug)}/${invitationId}/revocation`,
    folded: letterWords.revoke[lang],
    intro: letterWords.revokeMeans[lang],
    button: { label: letterWords.revokeNow[lang], kind: 'danger' },
  }),
  act: async ({ ctx, viewer }, row) => {
    const done = await revokeLetter(ctx, viewer, row);
    // A second click changes nothing.
    return !done.ok && done.refusals.includes('ALREADY_REVOKED') ? ok(null) : done;
  },
  refusals: letterRefusals,
  back: (_, { slug }) => lettersPath(slug),
});

export const postLetterRevocation: Screen = revocation.postOn(showLetters);

const tones: Readonly<Record<LetterState, string>> = {
  invited: 'todo',
  opened: 'info',
  signed: 'success',
  expired: 'warning',
  revoked: 'blank',
};

/** Every invitation with where it stands and what the team may do about it. `open` is false once the file is closed. */
export function LetterTable({
  visit,
  path,
  letters,
  changes,
}: {
  visit: Visit;
  /** `/candidatures/:slug/dossier/lettres` */
  path: string;
  letters: readonly TeamLetter[];
  changes: 'possible' | 'closed';
}) {
  const w = inLang(letterWords, visit.lang);
  return (
    <DataTable
      caption={w.title}
      id="letters-caption"
      note={w.elsewhereHint}
      rows={letters}
      rowAttributes={(letter) => ({ id: `lettre-${letter.invitationId}` })}
      columns={[
        {
          head: w.structure,
          cell: (letter) => (
            <>
              {letter.structureName}
              {letter.email && <p class="muted">{letter.email}</p>}
            </>
          ),
        },
        {
          head: w.state,
          cell: (letter) => (
            <span class="badge" data-tone={tones[letter.state]}>
              {w[letter.state]}
            </span>
          ),
        },
        {
          head: w.since,
          cell: (letter) => (
            <time datetime={letter.since.toISOString()}>{formatDay(letter.since, visit.lang)}</time>
          ),
        },
        {
          head: w.linkEnds,
          cell: (letter) => (
            <time datetime={letter.linksEndAt.toISOString()}>{formatDay(letter.linksEndAt, visit.lang)}</time>
          ),
        },
        {
          head: w.elsewhere,
          cell: (letter) =>
            letter.elsewhere.length === 0 ? (
              w.elsewhereNone
            ) : (
              <AlsoSupports visit={visit} also={letter.elsewhere} />
            ),
        },
        {
          head: w.actions,
          cell: (letter) => <LetterActs visit={visit} path={path} letter={letter} changes={changes} />,
        },
      ]}
    />
  );
}

function LetterActs({
  visit,
  path,
  letter,
  changes,
}: {
  visit: Visit;
  path: string;
  letter: TeamLetter;
  changes: 'possible' | 'closed';
}) {
  const w = inLang(letterWords, visit.lang);
  const named = <span class="visually-hidden">{w.forStructure(letter.structureName)}</span>;
  const row = { slug: visit.params['slug'] ?? '', invitationId: letter.invitationId };
  const waiting = letter.state !== 'signed' && letter.state !== 'revoked';
  return (
    <div class="row">
      {letter.version > 0 && (
        <a href={visit.href(`${path}/${letter.invitationId}`)}>
          {w.read}
          {named}
        </a>
      )}
      {changes === 'possible' && waiting && (
        <reminder.Form visit={visit} thing={row} about={letter.structureName} />
      )}
      {changes === 'possible' && letter.state !== 'revoked' && (
        <revocation.Form visit={visit} thing={row} about={letter.structureName} />
      )}
    </div>
  );
}

/** The invitations, without the addresses that a demo visitor may not see. */
export async function visibleLetters(visit: Visit, candidatureId: string): Promise<TeamLetter[]> {
  const letters: TeamLetter[] = [];
  for (const one of await teamLetters(visit.ctx, candidatureId))
    letters.push(
      one.email === null || (await mayInvite(visit, one.email.toLowerCase())) ? one : { ...one, email: null },
    );
  return letters;
}

/** GET /candidatures/:slug/dossier/lettres: who was invited, who opened, who signed. */
export async function showLetters(visit: Visit): Promise<Response> {
  const w = inLang(letterWords, visit.lang);
  const slug = visit.params['slug'] ?? '';
  const own = await candidatureFor(visit.ctx, visit.viewer, 'letter.manage', slug);
  const candidature = found(await findCandidature(visit.ctx, slug));
  const letters = await visibleLetters(visit, own.id);
  const changes = mayStillChange(candidature.state) ? 'possible' : 'closed';
  const path = lettersPath(slug);
  const link = takeLetterLink(visit, path);
  const { oneSignatoryPerStructure } = candidature.call.content.parameters;
  return page(visit, {
    title: w.title,
    ...dossierFrame(visit.lang, candidature),
    headers: { 'cache-control': 'private, no-store', ...link?.headers },
    heading: { kicker: candidature.title[visit.lang], lead: w.lead },
    body: (
      <>
        {visit.site.mail === 'none' && <MailNotice visit={visit} />}
        {link && (
          <Notice kind="success" title={w.linkOnce}>
            <p>
              <a href={`/lettres/${link.secret}`}>{letterAddress(visit, link.secret, 'fr')}</a>
            </p>
            <p>{w.linkOnceHint}</p>
          </Notice>
        )}
        <p>{oneSignatoryPerStructure === 'yes' ? w.ruleOne : w.ruleAny}</p>
        {letters.length === 0 ? (
          <EmptyState title={w.none} text={w.noneHint} />
        ) : (
          <LetterTable visit={visit} path={path} letters={letters} changes={changes} />
        )}
        {changes === 'possible' ? (
          <section aria-labelledby="invite-title">
            <h2 id="invite-title">{w.inviteTitle}</h2>
            <invitation.Form visit={visit} thing={slug} />
          </section>
        ) : (
          <Notice kind="info" text={w.closedTeam} />
        )}
      </>
    ),
  });
}
