import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import { toOne } from '#kit/forms/mailed.ts';
import { redirect } from '#kit/http/answers.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { EmptyState } from '#kit/ui/empty-state.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { findScope, personName } from '#people/public.ts';
import { actorSuggestions } from '#register/parts.tsx';
import { namedActors, slugInLink } from '#register/public.ts';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import { candidatureFor } from '../core/permissions.ts';
import { mayStillChange } from '../model/support-window.rules.ts';
import { invitationFields } from './fields.component.ts';
import { attachmentWarnings } from './files/attachments.component.tsx';
import { fileWords } from './files/messages.ts';
import { inviteLetter, remindLetter, revokeLetter } from './invitation.actions.ts';
import { AlsoSupports } from './letter.component.tsx';
import type { LetterState } from './letter.rules.ts';
import { carryLetterLink, letterAddress, takeLetterLink } from './link-cookie.page.ts';
import { letterRefusals, letterWords } from './messages.ts';
import { mergedText } from './model/fields.component.ts';
import { modelWords } from './model/messages.ts';
import { offerWords } from './offers/messages.ts';
import { countWaitingOffers } from './offers/queries.ts';
import { directoryTablePath, lettersPath, offersPath } from './paths.rules.ts';
import { type TeamLetter, visibleLetters } from './queries.ts';
import { bulkWithdrawal, loadRequests, type Requests } from './requests/forms.page.ts';
import { requestRefusals, requestWords } from './requests/messages.ts';
import { RequestProgress } from './requests/progress.page.tsx';
import { isAwaited } from './requests/rules.ts';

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
    const invited = invitationFields({
      suggestions: actorSuggestions({ lang, href: (path) => href(scopedPath('territory', territory, path)) }),
      slugOf: (typed) => slugOfTyped(visit, typed),
    });
    const message = mergedText(requestWords.message, { lines: 4 })
      .or('')
      .askedIf(visit.site.mail !== 'none');
    return ask.group({ message, invited }).folding(letterWords.more, ['message', 'lang', 'actor']);
  },
  form: ({ lang, site }, slug) => ({
    path: lettersPath(slug),
    texts: { values: { lang } },
    button: {
      label: (site.mail === 'none' ? requestWords.recordOne : letterWords.invite)[lang],
      kind: 'secondary',
    },
  }),
  mails: toOne,
  act: (visit, slug, { values: { invited, message }, key }) => {
    const linkTo = (secret: string): string => letterAddress(visit, secret, invited.lang);
    return inviteLetter(visit.ctx, visit.viewer, { ...invited, message, slug, once: key, linkTo });
  },
  refusals: requestRefusals,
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

type Names = ReadonlyMap<string, string | null>;

const tones: Readonly<Record<LetterState, string>> = {
  awaited: 'todo',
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
  names,
  recipients,
}: {
  visit: Visit;
  names: Names;
  recipients: Requests['recipients'];
  /** `/candidatures/:slug/dossier/lettres` */
  path: string;
  letters: readonly TeamLetter[];
  changes: 'possible' | 'closed';
}) {
  const w = inLang(letterWords, visit.lang);
  const obstacleOf = ({ invitationId }: TeamLetter): string | undefined => {
    const obstacle = visit.site.mail !== 'none' && recipients.get(invitationId)?.obstacle;
    return obstacle ? letterRefusals[obstacle]?.[visit.lang] : undefined;
  };
  const hasOthers = letters.some((one) => one.elsewhere.length > 0);
  return (
    <DataTable
      caption={w.title}
      id="letters-caption"
      note={hasOthers ? w.elsewhereHint : undefined}
      rows={letters}
      rowAttributes={(letter) => ({ id: `lettre-${letter.invitationId}` })}
      columns={[
        {
          head: w.structure,
          cell: (letter) => (
            <>
              {letter.structureName}
              <Addresses lang={visit.lang} letter={letter} />
            </>
          ),
        },
        {
          head: w.state,
          cell: (letter) => (
            <span class="badge" data-tone={tones[letter.state]}>
              {w[letter.state === 'invited' && visit.site.mail === 'none' ? 'awaited' : letter.state]}
            </span>
          ),
        },
        {
          head: w.since,
          cell: (letter) => (
            <time datetime={letter.since.toISOString()}>{formatDay(letter.since, visit.lang)}</time>
          ),
        },
        { head: w.details, cell: (letter) => obstacleOf(letter) ?? detailOf(visit, letter, names) },
        hasOthers && {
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
          cell: (letter) => (
            <LetterActs {...{ visit, path, letter, changes }} mayRemind={!obstacleOf(letter)} />
          ),
        },
      ]}
    />
  );
}

function Addresses({ lang, letter: { email, signatoryEmail } }: { lang: Lang; letter: TeamLetter }): VNode {
  return (
    <>
      {email && <p class="muted">{email}</p>}
      {signatoryEmail && signatoryEmail !== email && (
        <p class="muted">{fileWords.signatory[lang](signatoryEmail)}</p>
      )}
    </>
  );
}

function LetterActs({
  visit,
  path,
  letter,
  changes,
  mayRemind,
}: {
  mayRemind: boolean;
  visit: Visit;
  path: string;
  letter: TeamLetter;
  changes: 'possible' | 'closed';
}) {
  const w = inLang(letterWords, visit.lang);
  const named = <span class="visually-hidden">{w.forStructure(letter.structureName)}</span>;
  const row = { slug: visit.params['slug'] ?? '', invitationId: letter.invitationId };
  const waiting = changes === 'possible' && isAwaited(letter);
  return (
    <div class="row">
      {letter.version > 0 && (
        <a href={visit.href(`${path}/${letter.invitationId}`)}>
          {w.read}
          {named}
        </a>
      )}
      {waiting && (
        <a href={visit.href(`${path}/${letter.invitationId}/pdf`)}>
          {fileWords.addHere[visit.lang]}
          {named}
        </a>
      )}
      {waiting && mayRemind && visit.site.mail !== 'none' && (
        <reminder.Form mails={null} visit={visit} thing={row} about={letter.structureName} />
      )}
      {changes === 'possible' && letter.state !== 'revoked' && (
        <revocation.Form visit={visit} thing={row} about={letter.structureName} />
      )}
    </div>
  );
}

function detailOf({ lang, site }: Visit, letter: TeamLetter, names: Names): string {
  if (letter.addedBy) return fileWords.addedBy[lang](names.get(letter.addedBy) ?? null);
  if (letter.isPdf) return fileWords.bySignatory[lang];
  if (site.mail === 'none' || !['invited', 'opened'].includes(letter.state)) return '';
  if (letter.remindedAt) return requestWords.remindedOn[lang](formatDay(letter.remindedAt, lang));
  return `${letterWords.linkEnds[lang]} ${formatDay(letter.linksEndAt, lang)}`;
}

function pageActions({ lang, href, viewer: { acting } }: Visit, slug: string): PageAction[] {
  const path = lettersPath(slug);
  const table = scopedPath(
    'territory',
    acting && { slug: acting.organisationSlug, main: false },
    directoryTablePath,
  );
  return [
    { path: table, label: requestWords.choose[lang], main: true },
    <a key="add" class="button" data-kind="secondary" href={href(`${path}/ajout`)}>
      {fileWords.add[lang]}
    </a>,
    { path: `${path}/modele`, label: modelWords.title[lang] },
    { path: `${path}/modele.docx`, label: modelWords.download[lang] },
    { path: offersPath(slug), label: offerWords.title[lang] },
  ];
}

/** Received letters first, withdrawn ones last. */
function inReadingOrder(letters: readonly TeamLetter[], lang: Lang): TeamLetter[] {
  const rank = (one: TeamLetter): number => Number(one.state === 'revoked') - Number(one.state === 'signed');
  const { compare } = new Intl.Collator(lang, { numeric: true });
  return letters.toSorted((a, b) => rank(a) - rank(b) || compare(a.structureName, b.structureName));
}

/** GET /candidatures/:slug/dossier/lettres: who was invited, who opened, who signed. */
export async function showLetters(visit: Visit): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(letterWords, lang);
  const requests = await loadRequests(visit);
  const { candidature, letters, recipients } = requests;
  const { slug } = candidature;
  const isOpen = mayStillChange(candidature.state);
  const changes = isOpen ? 'possible' : 'closed';
  const path = lettersPath(slug);
  const link = takeLetterLink(visit, path);
  const names = await personName(
    ctx,
    letters.flatMap((one) => one.addedBy ?? []),
  );
  const offers = isOpen ? await countWaitingOffers(ctx, candidature.id) : 0;
  return page(visit, {
    title: w.title,
    ...dossierFrame(lang, candidature),
    headers: { 'cache-control': 'private, no-store', ...link?.headers },
    heading: { kicker: candidature.title[lang], lead: isOpen && w.lead },
    actions: isOpen ? pageActions(visit, slug) : [],
    body: (
      <>
        <MissingMail visit={visit} advice={requestWords.withoutMail[lang]}>
          <p>
            <a href={visit.href(`${path}/modele.docx`)}>{modelWords.download[lang]}</a>
          </p>
        </MissingMail>
        {await attachmentWarnings(visit, candidature)}
        {link && <DemoLink visit={visit} secret={link.secret} />}
        {offers > 0 && (
          <Notice kind="info">
            <p>
              <a href={visit.href(offersPath(slug))}>{offerWords.toRead[lang](offers)}</a>
            </p>
          </Notice>
        )}
        {candidature.call.content.parameters.oneSignatoryPerStructure === 'yes' && <p>{w.ruleOne}</p>}
        {letters.length === 0 ? (
          <EmptyState title={w.none} text={w.noneHint} />
        ) : (
          <>
            <RequestProgress visit={visit} requests={requests} />
            <LetterTable
              {...{ visit, path, changes, names, recipients }}
              letters={inReadingOrder(letters, lang)}
            />
          </>
        )}
        {isOpen && letters.filter(isAwaited).length > 1 && (
          <bulkWithdrawal.Form visit={visit} thing={requests} />
        )}
        {isOpen ? (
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

function DemoLink({ visit, secret }: { visit: Visit; secret: string }): VNode {
  return (
    <Notice kind="success" title={letterWords.linkOnce[visit.lang]}>
      <p>
        <a href={`/lettres/${secret}`}>{letterAddress(visit, secret, 'fr')}</a>
      </p>
      <p>{letterWords.linkOnceHint[visit.lang]}</p>
    </Notice>
  );
}
