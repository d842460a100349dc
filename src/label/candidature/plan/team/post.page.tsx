import { newId } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { photoRefusals } from '#kit/fields/image.messages.ts';
import { photoFileField, photoLimits } from '#kit/fields/image-fields.ts';
import { imageRefusals } from '#kit/files/images.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { storeImage } from '#kit/files/stored-image.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { isSamePerson } from '#kit/imports/person-names.ts';
import { loadTeam } from './access.page.ts';
import { removePost, savePost, type TeamEdit } from './actions.ts';
import { TeamPicture } from './component.tsx';
import { teamRefusals, teamWords as w } from './messages.ts';
import { newPostId, type TeamPost, teamPath } from './rules.ts';

const portraitSize = { width: 600, height: 600, format: 'jpeg' } as const;

interface PostAnswers extends Omit<TeamPost, 'id' | 'portrait'> {
  readonly hasAgreed: boolean;
  readonly dropsPortrait: boolean;
  readonly files: IncomingFile | null;
}

function postFields(stored: TeamPost | null): FormField<PostAnswers> {
  return ask
    .group<PostAnswers>({
      title: ask.text(w.postTitle, { max: 200 }),
      line: ask.text(w.line, { hint: w.lineHint, max: 200 }).or(''),
      isFilled: ask
        .choice(w.status, { filled: w.filled, vacant: w.vacant }, { kind: 'radio' })
        .map<boolean>(
          (status) => status === 'filled',
          (isFilled) => (isFilled ? 'filled' : 'vacant'),
        )
        .named('status'),
      since: ask.date(w.since).optional(),
      isLeader: ask.tick(w.leads, { hint: w.leadsHint }).named('leads'),
      source: ask.source().optional().shownWhen('leads', ['yes']),
      ...ask.section(w.holder, {
        name: ask.text(w.name, { hint: w.nameHint, max: 200, autocomplete: 'off' }).optional(),
        hasAgreed: ask.tick(w.agreed, { hint: w.agreedHint }).named('agreed'),
        dropsPortrait: ask.tick(w.removePortrait).askedIf(Boolean(stored?.portrait)),
        files: photoFileField(w.portrait).optional(),
      }),
    })
    .check(({ name, files }) => files && !name && { field: 'name', code: 'PORTRAIT_WITHOUT_NAME' })
    .check(({ name, files, hasAgreed }) => {
      const isNew = files !== null || (name !== null && name !== stored?.name);
      return isNew && !hasAgreed && { field: 'hasAgreed', code: 'AGREEMENT_REQUIRED' };
    });
}

async function save(
  ctx: Ctx,
  edit: TeamEdit,
  stored: TeamPost | null,
  { hasAgreed, dropsPortrait, files, ...typed }: PostAnswers,
) {
  const keepsPortrait = stored && !dropsPortrait && typed.name && isSamePerson(stored.name, typed.name);
  const portrait = files
    ? await storeImage(ctx.files, files, portraitSize)
    : ok(keepsPortrait ? stored.portrait : null);
  if (!portrait.ok) return refuse(...portrait.refusals.map((code) => ({ field: 'files', code })));
  const id = stored?.id ?? newId(ctx.now());
  return savePost(ctx, edit, { ...typed, id, portrait: portrait.value }, hasAgreed);
}

/** /candidatures/:slug/dossier/plan/equipe/:id */
export const postForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const edited = await loadTeam(visit);
    const { id } = visit.params;
    const post = id === newPostId ? null : found(edited.team.posts.find((one) => one.id === id));
    return { ...edited, post };
  },
  files: photoLimits,
  fields: (_, { post }) => ({ act: ask.hidden(), answers: postFields(post) }),
  page: (visit, edited) => {
    const { lang } = visit;
    const { candidature, crumbs, post } = edited;
    const removal = { label: w.removePost[lang], kind: 'danger', name: 'act', value: 'remove' } as const;
    const answers = post && { ...post, hasAgreed: false, dropsPortrait: false, files: null };
    return {
      title: (post ? w.editPost : w.addPost)[lang],
      crumbs: [...crumbs, { path: teamPath(candidature.slug), label: w.title[lang] }],
      before: (
        <TeamPicture
          visit={visit}
          edited={edited}
          image={post?.portrait}
          alt={post?.name ?? ''}
          height={120}
        />
      ),
      saved: answers && { answers },
      button: [{ label: w.save[lang] }, ...(post ? [removal] : [])],
    };
  },
  act: ({ ctx }, { candidature, post }, { values: { act, answers }, key }) => {
    const edit = { candidatureId: candidature.id, once: key };
    return post && act === 'remove' ? removePost(ctx, edit, post.id) : save(ctx, edit, post, answers);
  },
  refusals: { ...imageRefusals, ...photoRefusals, ...teamRefusals },
});
