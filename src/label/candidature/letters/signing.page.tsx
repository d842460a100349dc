import type { ComponentChildren } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { ok, type Result } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, formContent, hiddenField, type Shown } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { asTexts } from '#kit/forms/form-spec.ts';
import { redirect } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import { keepDuringReview } from '#kit/http/unsent/after-post.ts';
import { adoptFormsOfLink } from '#kit/http/unsent/kept-forms.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fold } from '#kit/ui/fold.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { linkPath } from './access.page.ts';
import { closedLinkPage } from './closed-link.page.tsx';
import { copyUrl, toLinkHolder } from './copies/page.ts';
import { NeededBy } from './deadline/component.tsx';
import { letterFields, type TypedLetter } from './fields.component.ts';
import { fileWords } from './files/messages.ts';
import { DataUse, LetterProof, LetterSheet } from './letter.component.tsx';
import type { LetterDraft } from './letter-form.rules.ts';
import { askedText, lineWords } from './line.messages.ts';
import { askedPromise } from './line.rules.ts';
import { findLetterLink, type LetterLink, type OpenLetterLink } from './link.queries.ts';
import { consentWords } from './listing.messages.ts';
import { ownListing } from './listing.page.ts';
import { letterWords } from './messages.ts';
import { langOf, textIn, withOrganisation } from './model/rules.ts';
import { privateHeaders } from './paths.rules.ts';
import { pledgeWords } from './pledge.messages.ts';
import { refusalWords } from './refusals/messages.ts';
import { ownRefusal } from './refusals/page.ts';
import { openLetter, signLetter } from './signing.actions.ts';
import { letterSigningWords, signingRefusals } from './signing.messages.ts';
import { consentOf } from './supporters/rules.ts';

/** Before anything is typed: who asks, for which project, and the way to send a PDF instead. */
export function LetterAsk({ visit, link }: { visit: Visit; link: OpenLetterLink }) {
  const w = inLang(letterSigningWords, visit.lang);
  const { ruleOne } = inLang(letterWords, visit.lang);
  const { lang } = visit;
  const { candidature, invitation, model } = link;
  return (
    <div class="prose">
      <NeededBy lang={lang} deadline={link.deadline} />
      <p>
        {w.whoAsksText(candidature.title[lang], invitation.structureName)}{' '}
        {w.whatForText(candidature.carrier, candidature.call[lang])}{' '}
        {candidature.isFiled ? w.alreadyFiled : w.willBeAttached}{' '}
        {candidature.oneSignatoryPerStructure === 'yes' && ruleOne}
      </p>
      {invitation.line && (
        <p>
          <strong>{askedText(invitation.line, lang)}</strong> {lineWords.confirm[lang]}
        </p>
      )}
      {model.summary.fr !== '' && (
        <section class="panel">
          <h2 class="panel-title">{w.project}</h2>
          <TypedText text={textIn(model.summary, lang)} lang={langOf(model.summary, lang)} />
        </section>
      )}
      <p>
        {fileWords.onPaper[lang]} <a href={visit.href(`${linkPath(visit)}/pdf`)}>{fileWords.send[lang]}</a>
      </p>
      {link.letters.length === 0 && (
        <p>
          <a href="#decliner">{refusalWords.ask[lang]}</a>
        </p>
      )}
    </div>
  );
}

/** A letter being written. Nothing is stored before it is signed: what was typed travels in the form. */
interface Writing {
  readonly link: OpenLetterLink;
  /** The signed version that the signatory has read; 0 for none. */
  readonly version: number;
  readonly values: Shown<TypedLetter>;
  /** `stale` when another version was signed meanwhile. */
  readonly stage: 'form' | 'stale' | 'preview';
}

function sentVersion(text: string): number {
  return /^\d{1,4}$/.test(text) ? Number(text) : 0;
}

/** Shows the letter as it will read, goes back to the form, or signs, by the button pressed. */
const letter: DeclaredForm<Writing> = fieldForm({
  load: async (visit): Promise<Writing> => {
    const opened = await linkOf(visit);
    const link = found(opened.door === 'open' ? opened : null);
    const [version, current] = [
      sentVersion(await hiddenField(visit, 'version')),
      link.letters[0]?.version ?? 0,
    ];
    // Once both versions were shown, signing again replaces the other one.
    if ((await hiddenField(visit, 'step')) === 'sign' && version !== current)
      return { link, version: current, values: {}, stage: 'stale' };
    return { link, version, values: {}, stage: 'form' };
  },
  fields: (_, { link, stage }) =>
    ask
      .group({
        ...letterFields(link.candidature.isExternal, link.invitation.line),
        step: ask.hidden(),
        version: ask.hidden(),
      })
      .askedIf(stage !== 'preview'),
  form: ({ lang, path }, { link, version, values, stage }) => {
    const w = inLang(letterSigningWords, lang);
    // A POST that answers with a page is left to the browser.
    const shared = { path, values, data: { turbo: 'false' } };
    if (stage !== 'preview')
      return {
        ...shared,
        hidden: { version: String(version) },
        button: { label: w.preview, name: 'step', value: 'preview' },
      };
    const typed = formContent(ask.group(letterFields(link.candidature.isExternal)), { values }, lang).values;
    return {
      ...shared,
      hidden: { ...asTexts(typed), version: String(version) },
      button: [
        { label: w.sign, name: 'step', value: 'sign' },
        { label: w.edit, name: 'step', value: 'edit', kind: 'secondary' },
      ],
    };
  },
  act: async (visit, writing, { values, once }): Promise<Result<Response, FormRefusal<string>>> => {
    const { step, version, ...draft } = values;
    const typed = { ...writing, values: draft };
    if (step !== 'sign') keepDuringReview(visit);
    if (step === 'edit') return ok(letterFormPage(visit, typed));
    if (step !== 'sign') return ok(letterPreviewPage(visit, typed, draft));
    const input = { draft, basedOn: sentVersion(version), once, lang: visit.lang, isListed: draft.isListed };
    const done = await signLetter(visit.ctx, visit.params['token'] ?? '', {
      ...input,
      copyUrl: copyUrl(visit),
    });
    if (done.ok) return ok(redirect(visit, visit.path));
    return done.refusals.includes('LINK_GONE') ? ok(await showLetterLink(visit)) : done;
  },
  mails: (visit, { stage }) => (stage === 'preview' ? toLinkHolder(visit) : null),
  refusals: signingRefusals,
  faultFields: { STRUCTURE_ALREADY_SIGNED: 'structure' },
  next: (answer) => answer,
  back: (visit) => visit.path,
});

/** The form, empty, corrected or refused. */
function letterFormPage(visit: Visit, writing: Writing): Response {
  const w = inLang(letterSigningWords, visit.lang);
  const { link, stage } = writing;
  const [current] = link.letters;
  return letterPage(visit, link, [
    <LetterAsk key="ask" visit={visit} link={link} />,
    stage === 'stale' && current && (
      <section key="conflict" class="conflict" aria-labelledby="conflict-title">
        <h2 id="conflict-title">{w.otherVersion}</h2>
        <LetterSheet visit={visit} letter={current} />
      </section>
    ),
    <letter.Form key="form" visit={visit} thing={writing} />,
    <DataUse key="data" visit={visit} isExternal={link.candidature.isExternal} />,
    !current && (
      <section key="decline" class="stack" data-gap="small" aria-labelledby="decliner">
        <h2 id="decliner">{refusalWords.ask[visit.lang]}</h2>
        <ownRefusal.Form visit={visit} thing={link} />
      </section>
    ),
  ]);
}

/** What will be signed, as it will read. */
function letterPreviewPage(visit: Visit, writing: Writing, draft: LetterDraft): Response {
  const w = inLang(letterSigningWords, visit.lang);
  const signatoryLists = writing.values.isListed === true;
  const consent = consentOf({
    signatoryLists,
    signatoryHides: writing.link.invitation.signatoryHides && !signatoryLists,
    teamLists: null,
    isTextPublished: draft.publication === 'published',
  });
  return letterPage(visit, writing.link, [
    <NeededBy key="deadline" lang={visit.lang} deadline={writing.link.deadline} />,
    <section key="preview" class="stack" aria-labelledby="preview-title">
      {/* The page has the form's title, so only the focus tells a screen reader that it changed. */}
      <h2 id="preview-title" tabindex={-1} autofocus>
        {w.previewTitle}
      </h2>
      <p>{w.previewHint}</p>
      <LetterSheet visit={visit} letter={{ ...draft, lang: visit.lang, signedAt: null }} />
      {!writing.link.candidature.isExternal && (
        <p>{draft.publication === 'published' && consent !== 'refused' ? w.willPublish : w.wontPublish}</p>
      )}
      <p>{consentWords[consent][visit.lang]}</p>
      {draft.promise && <p>{pledgeWords.willBeFollowed[visit.lang]}</p>}
      <letter.Form visit={visit} thing={{ ...writing, stage: 'preview' }} intro={w.signMeans} />
    </section>,
  ]);
}

/** The signed letter, for its signatory: the proof to keep, and the correction while it is possible. */
export function letterSignedPage(visit: Visit, link: OpenLetterLink): Response {
  const w = inLang(letterSigningWords, visit.lang);
  const [current] = link.letters;
  if (!current) return closedLinkPage(visit, { door: 'closed' });
  return letterPage(visit, link, [
    <Notice key="done" kind="success" title={w.signedTitle}>
      <p>{w.thanks}</p>
      {!current.fileSha256 && (
        <p>
          <a href={visit.href(`${linkPath(visit)}/lettre.pdf`)} download>
            {fileWords.download[visit.lang]}
          </a>
        </p>
      )}
    </Notice>,
    <LetterSheet key="sheet" visit={visit} letter={current} folder={linkPath(visit)} />,
    !link.candidature.isExternal && (
      <p key="publication">
        {current.publication === 'published' && link.invitation.consent !== 'refused'
          ? w.willPublish
          : w.wontPublish}
      </p>
    ),
    <ownListing.Form key="listing" visit={visit} thing={link} />,
    current.promise && <p key="pledge">{pledgeWords.willBeFollowed[visit.lang]}</p>,
    link.window === 'may_correct' ? (
      <div key="correct" class="blocked">
        <a
          class="button"
          data-kind="secondary"
          href={visit.href(linkPath(visit) + (current.fileSha256 ? '/pdf' : '?corriger=1'))}
        >
          {w.correct}
        </a>
        <p class="blocked-reason">{link.candidature.isFiled ? w.alreadyFiled : w.correctHint}</p>
      </div>
    ) : (
      <p key="frozen">{w.frozen}</p>
    ),
    <Fold key="proof" title={w.proof} compact>
      <LetterProof visit={visit} letter={current} />
    </Fold>,
  ]);
}

function declinedPage(visit: Visit, link: OpenLetterLink): Response {
  return letterPage(visit, link, [
    <Notice key="done" kind="info" text={refusalWords.declined[visit.lang](link.invitation.structureName)} />,
    <ownRefusal.Form key="back" visit={visit} thing={link} />,
  ]);
}

function letterPage(visit: Visit, link: OpenLetterLink, body: ComponentChildren): Response {
  const title = letterSigningWords.askTitle[visit.lang](link.candidature.title[visit.lang]);
  return page(visit, { title, heading: {}, headers: privateHeaders, body });
}

/** GET /lettres/:token: an outsider reads who asks and what for, writes, or finds the letter signed. No account. */
export const showLetterLink: Screen = async (visit) => {
  const link = await linkOf(visit);
  if (link.door !== 'open') return closedLinkPage(visit, link);
  const { invitation, window, letters } = link;
  if (window === 'closed') return closedLinkPage(visit, { door: 'closed' });
  if (invitation.openedAt === null) await openLetter(visit.ctx, invitation);
  await adoptFormsOfLink(visit, async (token) => {
    const other = await findLetterLink(visit.ctx, token);
    return 'invitation' in other && other.invitation.id === invitation.id;
  });
  if (invitation.isDeclined) return declinedPage(visit, link);
  const [current] = letters;
  const correcting = window === 'may_correct' && visit.url.searchParams.get('corriger') === '1';
  if (current && !correcting) return letterSignedPage(visit, link);
  const body =
    current && !current.fileSha256
      ? current.body
      : withOrganisation(textIn(link.model.body, visit.lang), invitation.structureName);
  const promise = invitation.line && askedPromise(invitation.line);
  const values = { ...invitation, promise, ...current, body };
  return letterFormPage(visit, { link, version: current?.version ?? 0, values, stage: 'form' });
};

/** POST /lettres/:token. */
export const postLetterLink: Screen = async (visit) => {
  const link = await linkOf(visit);
  if (link.door === 'open') return letter.postOn(letterFormPage)(visit);
  return closedLinkPage(visit, link, await hiddenField(visit, 'body'));
};

function linkOf(visit: Visit): Promise<LetterLink> {
  return findLetterLink(visit.ctx, visit.params['token'] ?? '');
}
