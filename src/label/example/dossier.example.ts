// Gives the rehearsal's draft a cover, tables, a plan and the territory's data. What it adds is fictitious, and says so.
import { readFile } from 'node:fs/promises';
import { sha256 } from '#kit/base/ids.ts';
import { assert, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { findCandidature } from '../candidatures/queries.ts';
import { saveAnswer } from '../dossier/answers/actions.ts';
import { editableText } from '../dossier/answers/rules.ts';
import { findAnswer } from '../dossier/draft.queries.ts';
import { saveCover } from '../dossier/embeds/actions.ts';
import type { AnswerImage, Cover, DossierAsset } from '../model/rich-answer.rules.ts';

type Shipped<Image> = Omit<Image, 'sha256'> & { readonly file: string };

/** The shape of `example/dossier.json`. */
interface Content {
  readonly slug: string;
  readonly cover: Shipped<Cover>;
  readonly images: readonly Shipped<AnswerImage>[];
  /** By question, the paragraphs that follow its answer. */
  readonly additions: Readonly<Record<string, readonly string[]>>;
}

const folder = new URL('../../../example/', import.meta.url);

/** The shipped pictures have their final size. */
async function storeFile(ctx: Ctx, name: string): Promise<string> {
  const bytes = await readFile(new URL(name, folder));
  await ctx.files.put(sha256(bytes), bytes, 'image/jpeg');
  return sha256(bytes);
}

/** Answers how many answers it changed. */
export async function illustrateRehearsal(ctx: Ctx, lead: Viewer): Promise<number> {
  const { slug, cover, images, additions }: Content = JSON.parse(
    await readFile(new URL('dossier.json', folder), 'utf8'),
  );
  const candidature = present(await findCandidature(ctx, slug), 'the example has its rehearsal');
  const { file: coverFile, ...photo } = cover;
  const covered = await saveCover(ctx, candidature, { ...photo, sha256: await storeFile(ctx, coverFile) });
  if (!covered.ok) return 0;
  const assets: DossierAsset[] = [];
  for (const { file, ...image } of images)
    assets.push({ kind: 'image', content: { ...image, sha256: await storeFile(ctx, file) } });
  for (const [question, paragraphs] of Object.entries(additions)) {
    const before = await findAnswer(ctx, candidature.id, question);
    const done = await saveAnswer(ctx, lead, {
      slug,
      question,
      text: [editableText(before), ...paragraphs].join('\n\n').trim(),
      syntax: 2,
      assets,
      blankReason: null,
      readiness: before?.readiness ?? 'ready',
      version: before?.version ?? 0,
    });
    assert(done.ok, `example/dossier.json was refused: ${question}`);
  }
  return Object.keys(additions).length;
}
