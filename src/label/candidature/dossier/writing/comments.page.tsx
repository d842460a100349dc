import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { byField } from '#kit/forms/declare-form.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { type Discussion, ownDiscussion, questionCrumbs } from './access.page.ts';
import {
  commentAddition,
  commentCorrection,
  commentRemoval,
  commentReopening,
  commentResolution,
} from './comment-forms.page.ts';
import { writingWords } from './messages.ts';
import { ownerForm } from './owners.page.ts';
import { mayChangeComment, type QuestionComment } from './rules.ts';

interface Props {
  readonly visit: Visit;
  readonly discussion: Discussion;
}

function Comment({ visit, discussion, comment }: Props & { readonly comment: QuestionComment }): VNode {
  const { lang, viewer } = visit;
  const w = inLang(writingWords, lang);
  const author = comment.by ?? w.erased;
  const time = formatInstant(comment.at, lang);
  const form = { visit, thing: { ...discussion, comment }, about: `${author}, ${time}` };
  return (
    <article class="question-comment">
      <p class="muted">
        <strong>{author}</strong>, <time datetime={comment.at.toISOString()}>{time}</time>
        {comment.isCorrected && ` (${w.edited})`}
      </p>
      <TypedText text={comment.said} />
      <div class="teamwork-forms">
        {comment.isResolved ? <commentReopening.Form {...form} /> : <commentResolution.Form {...form} />}
        {mayChangeComment(viewer, comment, 'corrected') && <commentCorrection.Form {...form} />}
        {mayChangeComment(viewer, comment, 'removed') && <commentRemoval.Form {...form} />}
      </div>
    </article>
  );
}

function Comments({ visit, discussion }: Props): VNode {
  const w = inLang(writingWords, visit.lang);
  const all = discussion.work.comments.get(discussion.question.key) ?? [];
  const resolved = all.filter((one) => one.isResolved);
  const draw = (comment: QuestionComment): VNode => (
    <Comment key={comment.id} visit={visit} discussion={discussion} comment={comment} />
  );
  return (
    <>
      <p class="muted">{w.private}</p>
      {resolved.length > 0 && (
        <details open={visit.request.method === 'POST'}>
          <summary>{w.resolvedCount(resolved.length)}</summary>
          {resolved.map(draw)}
        </details>
      )}
      {all.filter((one) => !one.isResolved).map(draw)}
      <commentAddition.Form visit={visit} thing={discussion} />
    </>
  );
}

function OwnerAndVersions({ visit, discussion }: Props): VNode {
  const w = inLang(writingWords, visit.lang);
  const owner = discussion.work.owners.get(discussion.question.key);
  return (
    <div class="teamwork-line">
      <a href={visit.href(`${discussion.path}/versions`)}>{w.versions}</a>
      {owner && <strong>{w.ownedBy(owner.name)}</strong>}
      <div class="teamwork-forms">
        <ownerForm.Form visit={visit} thing={discussion} />
      </div>
    </div>
  );
}

/**
 * The owner, versions and comments, under an answer. A script saves the answer before one of these forms is sent. Without
 * scripts the style sheet hides them, and a link opens them in another tab.
 */
export function TeamworkSection({ visit, discussion, prefix }: Props & { readonly prefix: string }): VNode {
  const w = inLang(writingWords, visit.lang);
  const { work, question, path } = discussion;
  const owner = work.owners.get(question.key);
  return (
    <details class="teamwork no-print" data-under-answer open={work.comments.has(question.key)}>
      <summary id={`${prefix}commentaires`}>
        {w.teamwork}
        {owner && <span class="muted"> · {owner.name}</span>}
      </summary>
      <OwnerAndVersions visit={visit} discussion={discussion} />
      <Comments visit={visit} discussion={discussion} />
      <noscript>
        <a href={visit.href(`${path}/commentaires`)} target="_blank" rel="noopener">
          {w.inNewTab}
        </a>
      </noscript>
    </details>
  );
}

function draw(visit: Visit, discussion: Discussion): Response {
  return page(visit, {
    title: writingWords.comments[visit.lang],
    crumbs: questionCrumbs(visit.lang, discussion),
    heading: { lead: discussion.question.ask[visit.lang] },
    body: (
      <div class="panel teamwork">
        <OwnerAndVersions visit={visit} discussion={discussion} />
        <Comments visit={visit} discussion={discussion} />
      </div>
    ),
  });
}

/** GET /candidatures/:slug/dossier/questions/:key/commentaires */
export const showComments: Screen = async (visit) => draw(visit, await ownDiscussion(visit));

export const postComment: Screen = byField('act', {
  resolved: commentResolution.postOn(draw),
  reopened: commentReopening.postOn(draw),
  corrected: commentCorrection.postOn(draw),
  removed: commentRemoval.postOn(draw),
  '': commentAddition.postOn(draw),
});

export const postOwner: Screen = ownerForm.postOn(draw);
