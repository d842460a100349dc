import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { download } from '#kit/http/answers.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderDocx } from '#kit/pdf/docx.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { letterheadOf } from '#people/public.ts';
import { itemPapersWords } from '../agenda/papers.messages.ts';
import { sharedPapersOf } from '../agenda/papers.queries.ts';
import { mayShareText } from '../agenda/papers.rules.ts';
import { readDraft } from '../agenda/queries.ts';
import { preparationPath } from '../agenda/request.page.ts';
import { convocationPermissions } from '../core/permissions.ts';
import { titleSaid } from '../core/wording.rules.ts';
import { DocumentBlocks } from '../minutes/document-blocks.component.tsx';
import { type SavedText, textParts } from '../model/resolution-text.rules.ts';
import type { SittingNow } from '../model/sitting.rules.ts';
import { findSitting } from '../sittings/sitting.queries.ts';
import { isItemPublished, readText } from './extract.queries.ts';
import { draftText } from './register.component.ts';
import { preparingRefusals, preparingWords } from './register.messages.ts';
import { saveText } from './text.actions.ts';
import { extractsPath, textPath } from './text.rules.ts';

/** A sitting of the public assembly that this person prepares, drafted or not. */
export async function preparedSitting({ ctx, viewer, params }: Visit): Promise<SittingNow> {
  const sitting = found(await findSitting(ctx, params['slug'] ?? ''));
  const { openTo, organisationId } = sitting.assembly;
  if (openTo !== 'everybody' || !may(viewer, convocationPermissions, 'sitting.prepare', organisationId))
    throw new Stop('NOT_FOUND');
  return sitting;
}

interface ItemText {
  readonly sitting: SittingNow;
  readonly item: { readonly id: string; readonly rank: number; readonly title: Said };
  readonly text: SavedText | null;
  readonly isPublished: boolean;
  /** Whether the members read this very version. */
  readonly isShared: boolean;
}

export async function loadText(visit: Visit): Promise<ItemText> {
  const { db } = visit.ctx;
  const sitting = await preparedSitting(visit);
  const draft = sitting.state === 'drafted' ? await readDraft(db, sitting.slug) : null;
  const items: readonly ItemText['item'][] =
    draft?.items.map((one) => ({ ...one, title: titleSaid(one.titleFr, one.titleEn) })) ?? sitting.items;
  const item = found(items.find((one) => one.id === visit.params['id']));
  const text = await readText(db, item.id);
  const { texts } = await sharedPapersOf(db, item.id);
  return {
    sitting,
    item,
    text,
    isShared: texts.some(({ version }) => version === text?.version),
    isPublished: await isItemPublished(db, item.id),
  };
}

export function textQuestions(lang: Lang): Question[] {
  const w = inLang(preparingWords, lang);
  return textParts.map(
    (name): Question => ({
      kind: 'long',
      name,
      label: w[name],
      hint: w[`${name}Hint`],
      optional: true,
      markdown: name === 'report' || name === 'articles',
      lines: 6,
      maxlength: 50_000,
    }),
  );
}

export const textForm: ActScreens = actScreens({
  load: loadText,
  page: (visit, { sitting, item, text, isPublished, isShared }) => {
    const { lang } = visit;
    const w = inLang(preparingWords, lang);
    const back =
      sitting.state === 'drafted'
        ? { path: preparationPath(sitting.slug, `/points/${item.id}`), label: item.title[lang] }
        : { path: extractsPath(sitting.slug), label: w.extracts };
    const share: Question = {
      kind: 'tick',
      name: 'share',
      label: itemPapersWords.share[lang],
      hint: itemPapersWords.shareHint[lang],
    };
    return {
      kicker: item.title[lang],
      title: w.text,
      lead: w.textLead,
      button: w.save,
      crumbs: [back],
      closed: isPublished ? preparingRefusals.TEXT_PUBLISHED[lang] : null,
      before: visit.url.searchParams.has('enregistre') && <Notice kind="success" text={w.saved} />,
      saved: {
        ...Object.fromEntries(textParts.map((part) => [part, text?.[part] ?? ''])),
        share: isShared ? 'yes' : '',
      },
      questions: [...textQuestions(lang), ...(mayShareText(sitting, item.id) ? [share] : [])],
      after: text && (
        <section class="stack" aria-labelledby="saved-text">
          <h2 id="saved-text">{w.preview}</h2>
          <p>
            <a href={visit.href(`${textPath(sitting.slug, item.id)}/projet.docx`)}>{w.docx}</a>
          </p>
          <div class="extract" lang="fr">
            <DocumentBlocks top={2} blocks={draftText(lang, item.title[lang], text, text.at).blocks} />
          </div>
        </section>
      ),
    };
  },
  act: async ({ ctx }, { sitting, item }, sent) => {
    const shares = sent.form.text('share') !== '';
    if (shares && !mayShareText(sitting, item.id))
      return refuse({ field: null, code: 'TEXT_NOT_SHARED' as const });
    return saveText(ctx, { assemblyId: sitting.assembly.id, itemId: item.id, shares }, sent);
  },
  refusals: preparingRefusals,
  next: (_done, _visit, { sitting, item }) => `${textPath(sitting.slug, item.id)}?enregistre`,
});

export const downloadDraftText: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const { sitting, item, text } = await loadText(visit);
  const letterhead = await letterheadOf(ctx, sitting.assembly.organisationId);
  const file = await renderDocx(draftText(lang, item.title[lang], text, ctx.now()), letterhead);
  return download(file, `projet-${sitting.slug}-point-${item.rank}.docx`, mediaTypes.docx);
};
