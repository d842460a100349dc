import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import { toOne } from '#kit/forms/mailed.ts';
import { redirect } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { findScope } from '#people/public.ts';
import { actorSuggestions } from '#register/parts.tsx';
import { namedActors, slugInLink } from '#register/public.ts';
import { candidatureFor } from '../../core/permissions.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import { teamCopies } from './copies/page.ts';
import { deadlineWords } from './deadline/messages.ts';
import { wasToldLater } from './deadline/rules.ts';
import { invitationFields } from './fields.component.ts';
import { attachmentWarnings } from './files/attachments.component.tsx';
import { fileWords } from './files/messages.ts';
import { inviteLetter } from './invitation.actions.ts';
import { askedText, lineWords } from './line.messages.ts';
import { findLine } from './line.queries.ts';
import type { AskedLine } from './line.rules.ts';
import { carryLetterLink, letterAddress, takeLetterLink } from './link-cookie.page.ts';
import { letterWords } from './messages.ts';
import { mergedText } from './model/fields.component.ts';
import { modelWords } from './model/messages.ts';
import { offerWords } from './offers/messages.ts';
import { PersonalCount } from './offers/personal.component.tsx';
import { countPersonalSupporters, countWaitingOffers } from './offers/queries.ts';
import { pairQuestions } from './pairs/page.tsx';
import { directoryTablePath, lettersPath, lineRequestPath, offersPath } from './paths.rules.ts';
import { mayRecordRefusal, teamRefusals } from './refusals/page.ts';
import { bulkWithdrawal, loadRequests, mailingOf, type Requests } from './requests/forms.page.ts';
import { requestRefusals, requestWords } from './requests/messages.ts';
import { RequestProgress } from './requests/progress.page.tsx';
import { copyAddress, isUnsigned } from './requests/rules.ts';
import { requestTable } from './requests/table.page.tsx';

interface Inviting {
  readonly slug: string;
  /** The plan's funding line that the address names. */
  readonly line: AskedLine | null;
}

async function loadInviting({ ctx, viewer, url, params: { slug = '' } }: Visit): Promise<Inviting> {
  const { id } = await candidatureFor(ctx, viewer, 'letter.manage', slug);
  const lineId = url.searchParams.get('ligne');
  return { slug, line: lineId === null ? null : found(await findLine(ctx, id, lineId)) };
}

/** Invites a signatory; each personal datum says what it is for. */
export const invitation = fieldForm({
  load: loadInviting,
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
  form: ({ lang, site }, { slug, line }) => ({
    path: line ? lineRequestPath(slug, line.id) : lettersPath(slug),
    intro: line && `${askedText(line, lang)} ${lineWords.willAnswer[lang]}`,
    texts: { values: { lang, structure: line?.funder } },
    button: {
      label: (site.mail === 'none' ? requestWords.recordOne : letterWords.invite)[lang],
      kind: 'secondary',
    },
  }),
  mails: toOne,
  act: async (visit, { slug, line }, { values: { invited, message }, key }) =>
    inviteLetter(visit.ctx, visit.viewer, {
      ...invited,
      ...(await mailingOf(visit, message)),
      slug,
      line,
      once: key,
    }),
  refusals: requestRefusals,
  next: ({ secret }, visit, { slug }) =>
    redirect(visit, lettersPath(slug), carryLetterLink(visit, lettersPath(slug), secret)),
  back: (_, { slug }) => lettersPath(slug),
});

/** The profile that a link or a name of the team's directory means. Any other text is left for the form to judge as a slug. */
async function slugOfTyped({ ctx, viewer: { acting } }: Visit, typed: string): Promise<string> {
  if (!acting) return typed;
  const territory = (await findScope(ctx, 'territory', acting.organisationId)) ?? undefined;
  const [named, namesake] = await namedActors({ ...ctx, territory }, typed);
  return slugInLink(typed) ?? (named && !namesake ? named.slug : typed);
}

/** A site that sends no mail cannot ask, so its team adds the letters that it has gathered. */
function pageActions({ lang, site, viewer: { acting } }: Visit, slug: string): PageAction[] {
  const path = lettersPath(slug);
  const table = scopedPath(
    'territory',
    acting && { slug: acting.organisationSlug, main: false },
    directoryTablePath,
  );
  return [
    { path: table, label: requestWords.choose[lang], main: site.mail !== 'none' },
    { path: `${path}/ajout`, label: fileWords.add[lang], main: site.mail === 'none' },
    { path: `${path}/modele`, label: modelWords.title[lang] },
    { path: `${path}/modele.docx`, label: modelWords.download[lang] },
    { path: offersPath(slug), label: offerWords.title[lang] },
  ];
}

function deadlineLine({ lang, href }: Visit, { candidature, deadline, remindable }: Requests): VNode {
  const w = inLang(deadlineWords, lang);
  const toldLater = remindable.filter((one) => wasToldLater(one, deadline)).length;
  return (
    <>
      <p>
        {deadline ? w.announced(deadline.text[lang]) : w.none}{' '}
        <a href={href(`${lettersPath(candidature.slug)}/modele`)}>{w.change}</a>
      </p>
      {toldLater > 0 && <Notice kind="warning" text={`${w.toldLater(toldLater)}.`} />}
    </>
  );
}

function SelectionForms({ visit, requests }: { visit: Visit; requests: Requests }): VNode {
  const { candidature, letters } = requests;
  const isOpen = mayStillChange(candidature.state);
  return (
    <>
      {isOpen && letters.some(mayRecordRefusal) && <teamRefusals.Form visit={visit} thing={requests} />}
      {visit.site.mail !== 'none' && letters.some(copyAddress) && (
        <teamCopies.Form visit={visit} thing={requests} />
      )}
      {isOpen && letters.filter(isUnsigned).length > 1 && (
        <bulkWithdrawal.Form visit={visit} thing={requests} />
      )}
    </>
  );
}

/** Coming from a line of the plan, the team sees the form alone. */
function lineRequestPage(visit: Visit, { candidature }: Requests, inviting: Inviting): Response {
  const w = inLang(letterWords, visit.lang);
  const { crumbs } = dossierFrame(visit.lang, candidature);
  return page(visit, {
    title: w.inviteTitle,
    crumbs: [...crumbs, { path: lettersPath(candidature.slug), label: w.title }],
    headers: { 'cache-control': 'private, no-store' },
    heading: { kicker: candidature.title[visit.lang] },
    body: <invitation.Form visit={visit} thing={inviting} />,
  });
}

/** GET /candidatures/:slug/dossier/lettres: who was invited, who opened, who signed. */
export async function showLetters(visit: Visit): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(letterWords, lang);
  const requests = await loadRequests(visit);
  const { candidature, letters } = requests;
  const { slug } = candidature;
  const isOpen = mayStillChange(candidature.state);
  const inviting = await loadInviting(visit);
  if (isOpen && inviting.line) return lineRequestPage(visit, requests, inviting);
  const path = lettersPath(slug);
  const link = takeLetterLink(visit, path);
  const questions = await pairQuestions(visit, candidature, isOpen ? letters : []);
  const offers = isOpen ? await countWaitingOffers(ctx, candidature.id) : 0;
  // Without mail, the first thing to do is in the notice.
  const isUnbegun = letters.length === 0 && visit.site.mail === 'none';
  return page(visit, {
    title: w.title,
    ...dossierFrame(lang, candidature),
    headers: { 'cache-control': 'private, no-store', ...link?.headers },
    heading: { kicker: candidature.title[lang], lead: letters.length === 0 && w.none },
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
        <PersonalCount lang={lang} count={await countPersonalSupporters(ctx, candidature.id)} />
        {questions.open}
        {isOpen && !isUnbegun && deadlineLine(visit, requests)}
        {candidature.call.content.parameters.oneSignatoryPerStructure === 'yes' && <p>{w.ruleOne}</p>}
        {letters.length === 0 ? (
          isOpen && visit.site.mail !== 'none' && <p>{w.lead}</p>
        ) : (
          <>
            <RequestProgress visit={visit} requests={requests} />
            {await requestTable(visit, requests)}
          </>
        )}
        <SelectionForms visit={visit} requests={requests} />
        {questions.answered}
        {isOpen && isUnbegun ? (
          <invitation.Form visit={visit} thing={inviting} folded={w.inviteTitle} />
        ) : isOpen ? (
          <section aria-labelledby="invite-title">
            <h2 id="invite-title">{w.inviteTitle}</h2>
            <invitation.Form visit={visit} thing={inviting} />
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
