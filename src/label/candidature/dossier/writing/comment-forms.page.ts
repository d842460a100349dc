import { noteMax } from '#intake/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type Discussion, discussionAddress, ownDiscussion } from './access.page.ts';
import { addComment, changeComment } from './actions.ts';
import { writingWords as w, writingRefusals } from './messages.ts';
import { type CommentChange, mayChangeComment, type QuestionComment } from './rules.ts';

interface OnComment extends Discussion {
  /** Undefined if it was removed meanwhile. */
  readonly comment: QuestionComment | undefined;
}

async function loadComment(visit: Visit): Promise<OnComment> {
  const discussion = await ownDiscussion(visit);
  const id = await hiddenField(visit, 'comment');
  return {
    ...discussion,
    comment: discussion.work.comments.get(discussion.question.key)?.find((one) => one.id === id),
  };
}

function textField(label: Said): FormField<string> {
  return ask.long(label, { max: noteMax, lines: 3 }).codes({ REQUIRED: 'COMMENT_REQUIRED' });
}

export const commentAddition: DeclaredForm<Discussion> = fieldForm({
  load: ownDiscussion,
  fields: { said: textField(w.newComment) },
  form: ({ lang }, { path, from }) => ({
    path: `${path}/commentaires`,
    hidden: { from },
    button: { label: w.add[lang], kind: 'secondary' },
  }),
  act: ({ ctx, viewer }, { candidature: { slug }, question }, { values: { said }, key }) =>
    addComment(ctx, viewer, { slug, question: question.key, said, once: key }),
  refusals: writingRefusals,
  back: (_, discussion) => discussionAddress(discussion),
});

export const commentCorrection: DeclaredForm<OnComment> = fieldForm({
  load: async (visit) => {
    const loaded = await loadComment(visit);
    if (!mayChangeComment(visit.viewer, found(loaded.comment), 'corrected')) throw new Stop('FORBIDDEN');
    return loaded;
  },
  fields: { said: textField(w.text) },
  form: ({ lang }, { path, from, comment }) => ({
    path: `${path}/commentaires`,
    hidden: { act: 'corrected', from, comment: found(comment).id },
    saved: { said: comment?.said },
    folded: w.correct[lang],
    button: { label: w.corrected[lang], kind: 'secondary' },
  }),
  act: ({ ctx, viewer }, { candidature: { slug }, comment }, { values, key }) =>
    changeComment(ctx, viewer, {
      slug,
      comment: { ...found(comment), ...values },
      change: 'corrected',
      once: key,
    }),
  refusals: writingRefusals,
  back: (_, discussion) => discussionAddress(discussion),
});

function commentButton(change: Exclude<CommentChange, 'corrected'>): DeclaredForm<OnComment> {
  return fieldForm({
    load: loadComment,
    form: ({ lang }, { path, from, comment }) => ({
      path: `${path}/commentaires`,
      hidden: { act: change, from, comment: comment?.id ?? '' },
      folded: change === 'removed' ? w.remove[lang] : undefined,
      button: { label: w[change][lang], kind: change === 'removed' ? 'danger' : 'quiet' },
    }),
    act: async ({ ctx, viewer }, { candidature: { slug }, comment }, { key }) =>
      comment ? changeComment(ctx, viewer, { slug, comment, change, once: key }) : ok(null),
    refusals: {},
    back: (_, discussion) => discussionAddress(discussion),
  });
}

export const commentResolution: DeclaredForm<OnComment> = commentButton('resolved');
export const commentReopening: DeclaredForm<OnComment> = commentButton('reopened');
export const commentRemoval: DeclaredForm<OnComment> = commentButton('removed');
